import { formatMask } from '../../../parsers/ipvs/field.ts'
import type { TableServer, TableService } from '../../../parsers/ipvs/table.ts'
import { granularityOf } from '../../../parsers/keepalived/services.ts'
import type { DriftRule } from '../rules.ts'
import type { ExpectedServer, ExpectedService } from './expected.ts'
import { fitsUsualRate } from './jiffies.ts'

/** A setting that differs between the kernel and the configuration. */
export interface Difference {
  readonly rule: Extract<
    DriftRule,
    `${string}-differ${'s' | ''}` | 'real-server-missing' | 'real-server-inhibited'
  >
  /** `weight`, `persistence engine`. Absent: the real server is missing. */
  readonly setting?: string
  readonly found?: string | number
  /** Absent if the real server is missing or has weight 0. */
  readonly expected?: string | number
}

/**
 * How a configured real server is. `up`: it accepts connections. `drained`: weight 0 is configured. `inhibited`: its health
 * check may have set weight 0. `weightless`: something else has. `suspended`: its health checks wait for the VIP.
 */
export type ServerStatus = 'up' | 'drained' | 'inhibited' | 'weightless' | 'missing' | 'suspended'

export function statusOf({ real }: ExpectedServer, found: TableServer | undefined): ServerStatus {
  if (found === undefined) return 'missing'
  if (found.weight > 0) return 'up'
  if (real.weight === 0) return 'drained'
  return real.inhibitOnFailure || real.dynamicWeight ? 'inhibited' : 'weightless'
}

export function compareServer(
  { real, port }: ExpectedServer,
  found: TableServer | undefined,
  status: ServerStatus,
): Difference[] {
  if (found === undefined) return [{ rule: 'real-server-missing' }]
  const differences: Difference[] = []
  const add = (rule: Difference['rule'], setting: string, values: Pick<Difference, 'found' | 'expected'>) =>
    differences.push({ rule, setting, ...values })
  if (found.port !== port) add('port-differs', 'port', { expected: port })
  // `Local` is a real server that is the director itself, whatever method is configured.
  if (found.forward !== 'Local' && found.forward !== real.method) {
    add('forward-differs', 'forwarding method', { found: found.forward, expected: real.method })
  }
  if (status === 'inhibited') add('real-server-inhibited', 'weight', { found: 0 })
  else if (status === 'weightless') add('weight-differs', 'weight', { found: 0 })
  else if (!real.dynamicWeight && found.weight !== real.weight) {
    add('weight-differs', 'weight', { found: found.weight, expected: real.weight })
  }
  return differences
}

/**
 * Compares what the table shows of a virtual server: /proc has neither scheduler flags nor persistence engines.
 * @param rate how many units of its persistence timeouts make a second, if that is known
 */
export function compareService(
  { block, service }: ExpectedService,
  found: TableService,
  rate: number | undefined,
): Difference[] {
  const differences: Difference[] = []
  const compare = (rule: Difference['rule'], setting: string, value: string, expected: string) => {
    if (value !== expected) differences.push({ rule, setting, found: value, expected })
  }
  compare('scheduler-differs', 'scheduler', found.scheduler, block.scheduler)
  const [expected, there] = [block.persistence, found.persistence]
  if (!isSameTimeout(expected?.timeout, there, rate)) {
    const timeout = expected === undefined ? 'off' : `${expected.timeout} s`
    compare('persistence-differs', 'persistence', describeTimeout(there, rate), timeout)
  }
  if (expected !== undefined && there !== undefined) {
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
