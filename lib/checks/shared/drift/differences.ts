/** Compares the settings of one virtual server, real server or sorry server with its entry in the kernel's table. */

import { formatMask, type TableServer, type TableService, type Tunnel } from '@lvs/host/ipvs'
import { granularityOf, type RealServer } from '@lvs/host/keepalived-conf'
import type { ExpectedServer, ExpectedService } from './expected.ts'
import { fitsUsualRate } from './jiffies.ts'

export interface TableDifference {
  readonly rule:
    | `${'port' | 'weight' | 'forward' | 'threshold' | 'scheduler' | 'persistence' | 'netmask'}-differs`
    | 'flags-differ'
    | 'real-server-missing'
    | 'real-server-inhibited'
  /** `weight`, `persistence engine`. Absent: the real server is missing. */
  readonly setting?: string
  readonly found?: string | number
  /** Absent if the real server is missing or has weight 0. */
  readonly expected?: string | number
}

/**
 * The status of a configured real server. `up`: it accepts connections. `drained`: weight 0 is configured.
 * `inhibited`: its health check may have set weight 0. `weightless`: something else has.
 * `suspended`: its health checks wait for the VIP.
 * `standby`: its health check tests for a role that another real server has.
 */
export type ServerStatus = 'up' | 'drained' | 'inhibited' | 'weightless' | 'missing' | 'suspended' | 'standby'

export function statusOf({ real }: ExpectedServer, found: TableServer | undefined): ServerStatus {
  if (found === undefined) return 'missing'
  if (found.weight > 0) return 'up'
  if (real.weight === 0) return 'drained'
  return (real.inhibitOnFailure && real.checkers.length > 0) || real.dynamicWeight
    ? 'inhibited'
    : 'weightless'
}

export function compareServer(
  { real, port }: ExpectedServer,
  found: TableServer | undefined,
  status: ServerStatus,
): TableDifference[] {
  if (found === undefined) return [{ rule: 'real-server-missing' }]
  const differences: TableDifference[] = []
  const add = (
    rule: TableDifference['rule'],
    setting: string,
    values: Pick<TableDifference, 'found' | 'expected'>,
  ) => differences.push({ rule, setting, ...values })
  if (found.port !== port) add('port-differs', 'port', { expected: port })
  differences.push(...compareForwarding(real, found), ...compareThresholds(real, found))
  // Both cases omit `expected`. Callers recognize a real server that is down by that.
  if (status === 'inhibited') add('real-server-inhibited', 'weight', { found: 0 })
  else if (status === 'weightless') add('weight-differs', 'weight', { found: 0 })
  else if (!isPossibleWeight(real, found.weight)) {
    const expected: string | number = real.dynamicWeight ? describeLimit(real) : real.weight
    add('weight-differs', 'weight', { found: found.weight, expected })
  }
  return differences
}

/** True if keepalived or a health check can have set this weight. */
export function isPossibleWeight(real: RealServer, weight: number): boolean {
  return weight === real.weight || (real.dynamicWeight && weight <= (real.weightLimit ?? weight))
}

function describeLimit({ weight, weightLimit = 0 }: RealServer): string {
  return `${weight > weightLimit ? `${weight}, or ` : ''}at most ${weightLimit} with misc_dynamic`
}

/**
 * Compares a sorry server with its entry. With sorry_server_inhibit, it waits in the table with weight 0.
 * Otherwise it waits outside.
 */
export function compareSorry({ real }: ExpectedServer, found: TableServer | undefined): TableDifference[] {
  if (found === undefined) return real.inhibitOnFailure ? [{ rule: 'real-server-missing' }] : []
  const isLeft = found.weight === 0 && !real.inhibitOnFailure
  if (isLeft) return [{ rule: 'weight-differs', setting: 'weight', found: 0, expected: 'no entry' }]
  return [...compareForwarding(real, found), ...compareThresholds(real, found)]
}

function compareForwarding({ method, tunnel = ipip }: RealServer, found: TableServer): TableDifference[] {
  // `Local` is a real server that is the director itself, whatever method is configured.
  if (found.forward === 'Local') return []
  if (found.forward !== method) return differ('forward-differs', 'forwarding method', found.forward, method)
  if (method !== 'TUN' || found.tunnel === undefined) return []
  const show = ({ type, port }: Tunnel) => (port === undefined ? type : `${type} on port ${port}`)
  const types = differ('forward-differs', 'tunnel type', show(found.tunnel), show(tunnel))
  if (types.length > 0) return types
  const { checksum = 'nocsum' } = found.tunnel
  return differ('flags-differ', 'tunnel checksum', checksum, tunnel.checksum ?? 'nocsum')
}

const ipip: Tunnel = { type: 'ipip' }

function compareThresholds({ upper, lower }: RealServer, found: TableServer): TableDifference[] {
  return [
    ...differ('threshold-differs', 'uthreshold', found.upper ?? upper, upper),
    ...differ('threshold-differs', 'lthreshold', found.lower ?? lower, lower),
  ]
}

function differ<Value extends string | number>(
  rule: TableDifference['rule'],
  setting: string,
  found: Value,
  expected: Value,
): TableDifference[] {
  return found === expected ? [] : [{ rule, setting, found, expected }]
}

/**
 * Compares what the table shows of a virtual server: /proc has neither scheduler flags nor persistence engines.
 * @param rate how many units of its persistence timeouts make a second, if that is known
 */
export function compareService(
  { block, service }: ExpectedService,
  found: TableService,
  rate: number | undefined,
): TableDifference[] {
  const differences: TableDifference[] = []
  const compare = (rule: TableDifference['rule'], setting: string, value: string, expected: string) => {
    differences.push(...differ(rule, setting, value, expected))
  }
  compare('scheduler-differs', 'scheduler', found.scheduler, block.scheduler)
  const [expected, there] = [block.persistence, found.persistence]
  if (!isSameTimeout(expected?.timeout, there, rate)) {
    const timeout = expected === undefined ? 'off' : `${expected.timeout} s`
    compare('persistence-differs', 'persistence', describeTimeout(there, rate), timeout)
  }
  if (expected !== undefined && there !== undefined) {
    // A source that shows the flags also shows the engine.
    if (found.flags !== undefined) {
      const engine = expected.engine ?? 'none'
      compare('persistence-differs', 'persistence engine', there.engine ?? 'none', engine)
    }
    const showMask = (bits: number) => (service.family === 6 ? `/${bits}` : formatMask(bits, 4))
    const mask = showMask(granularityOf(block, service))
    compare('netmask-differs', 'persistence netmask', showMask(there.granularity), mask)
  }
  if (found.onePacket !== undefined) {
    const show = (isOn: boolean) => (isOn ? 'on' : 'off')
    compare('flags-differ', 'one-packet scheduling', show(found.onePacket), show(block.onePacket))
  }
  // Another scheduler has other flags.
  if (found.flags !== undefined && found.scheduler === block.scheduler) {
    const showFlags = (flags: readonly string[]) => flags.toSorted().join(',') || 'none'
    compare('flags-differ', 'scheduler flags', showFlags(found.flags), showFlags(block.flags))
  }
  return differences
}

type Persistence = TableService['persistence']

function isSameTimeout(seconds: number | undefined, found: Persistence, rate: number | undefined): boolean {
  if (seconds === undefined || found === undefined) return seconds === undefined && found === undefined
  const { timeout: jiffies } = found
  // If the unit is unknown, only a timeout that fits no unit is a difference.
  return rate === undefined ? fitsUsualRate({ seconds, jiffies }) : jiffies === seconds * rate
}

function describeTimeout(found: Persistence, rate: number | undefined): string {
  if (found === undefined) return 'off'
  return rate === undefined
    ? `${found.timeout} jiffies`
    : `${Math.round((found.timeout / rate) * 1000) / 1000} s`
}
