/** Matches the configured virtual servers and real servers with the kernel's IPVS table, and lists the differences. */

import { formatEndpoint, formatService, type ServiceId } from '@lvs/host/addresses'
import type { TableServer, TableService } from '@lvs/host/ipvs'
import type { HealthCheckResult } from '@lvs/host/keepalived'
import type { Outcome } from '@lvs/host/probes'
import { sumBy } from 'es-toolkit/math'
import {
  compareServer,
  compareService,
  compareSorry,
  type ServerStatus,
  statusOf,
  type TableDifference,
} from './differences.ts'
import { type Configured, type ExpectedServer, type ExpectedService, listExpected } from './expected.ts'
import type { HealthFact, TableFacts } from './facts.ts'
import { deduceRate, fitsUsualRate } from './jiffies.ts'

/** A configured real server, and its entry in the kernel. */
export interface ServerPair {
  readonly expected: ExpectedServer
  readonly found: TableServer | undefined
  readonly status: ServerStatus
  readonly differences: readonly TableDifference[]
  /** The result of its health check, if this check has repeated it. */
  readonly health?: HealthFact | undefined
}

/** A configured virtual server, and its entry in the kernel. */
export interface ServiceDrift {
  readonly expected: ExpectedService
  readonly found: TableService | undefined
  /** Empty if the virtual server itself is missing. */
  readonly pairs: readonly ServerPair[]
  /** Real servers of the kernel that are not configured. */
  readonly strays: readonly TableServer[]
  /** The sorry server if the kernel has it, whatever its weight. */
  readonly sorry: TableServer | undefined
  readonly sorryDifferences: readonly TableDifference[]
  /** Whose entry the kernel has, if the sorry server is also a real server. */
  readonly twin?: SharedEntryRole
  /** Differences of the virtual server itself. */
  readonly differences: readonly TableDifference[]
}

/** A real server, and the virtual server that should have it. */
export interface ServerInService {
  readonly drift: ServiceDrift
  readonly pair: ServerPair
}

export interface Drift {
  readonly services: readonly ServiceDrift[]
  /** Virtual servers of the kernel that are not configured. */
  readonly strays: readonly TableService[]
  /**
   * Persistent virtual servers whose timeouts in jiffies cannot all be right, whatever a jiffy is. Which of them are wrong
   * is unknown.
   */
  readonly inconsistentTimeouts: readonly ServiceId[]
  /** True if the configuration has more virtual servers than were compared. */
  readonly excess: boolean
}

/**
 * Compares the configuration with the kernel's table, in linear time.
 * @param addresses those of this host, if they are known: with ha_suspend, real servers may be missing while the VIP is not here
 * @param health the repeated health checks
 */
export function compare(
  configured: Configured,
  table: Pick<TableFacts, 'source' | 'services' | 'hz'>,
  addresses?: Outcome<readonly string[]>,
  health: readonly HealthFact[] = [],
): Drift {
  const { services, excess } = listExpected(configured)
  const { found, strays } = matchServices(services, table.services)
  const timeouts =
    table.source === 'proc' ? services.flatMap(service => timeoutsOf(service, found.get(service))) : []
  // Units of a persistence timeout per second: /proc shows jiffies, ipvsadm shows seconds. undefined if it is unknown.
  const rate = table.source === 'proc' ? (table.hz ?? deduceRate(timeouts)) : 1
  const verdicts = new Map(health.map(fact => [`${fact.service} ${fact.server}`, fact.verdict]))
  const isInconsistent = rate === undefined && timeouts.every(fitsUsualRate)
  return {
    services: services.map(service => pairServers(service, found.get(service), rate, addresses, verdicts)),
    // Those that were not compared may be configured, too.
    strays: excess ? [] : strays,
    inconsistentTimeouts: isInconsistent ? timeouts.map(({ service }) => service) : [],
    excess,
  }
}

export function isAsConfigured(drift: ServiceDrift): boolean {
  const { found, pairs, strays, differences, sorryDifferences } = drift
  const isSame = found !== undefined && strays.length + differences.length + sorryDifferences.length === 0
  return isSame && pairs.every(pair => pair.differences.length === 0)
}

export function listServers(services: readonly ServiceDrift[]): ServerInService[] {
  return services.flatMap(drift => drift.pairs.map(pair => ({ drift, pair })))
}

const counts = new WeakMap<ServiceDrift, Map<unknown, number>>()

/**
 * Counts the real servers that pass a test. Each of them may have a finding that needs this number, so it is cached.
 * @param test a named function, because it is the key of the cache
 */
export function countPairs(drift: ServiceDrift, test: (pair: ServerPair) => boolean): number {
  return counts
    .getOrInsertComputed(drift, () => new Map())
    .getOrInsertComputed(test, () => drift.pairs.filter(test).length)
}

export function countUp(drift: ServiceDrift): number {
  return countPairs(drift, isUp)
}

function isUp({ status }: ServerPair): boolean {
  return status === 'up'
}

export function totalWeight({ pairs }: ServiceDrift): number {
  return sumBy(pairs, pair => pair.found?.weight ?? 0)
}

/** True unless the total weight is below quorum minus hysteresis. Only then does keepalived regard a quorum as lost. */
export function hasQuorum(drift: ServiceDrift): boolean {
  const { quorum, hysteresis } = drift.expected.block
  return totalWeight(drift) >= Math.max(1, quorum - hysteresis)
}

function matchServices(expected: readonly ExpectedService[], services: readonly TableService[]) {
  const left = new Map(services.map(service => [formatService(service.service), service]))
  const found = new Map<ExpectedService, TableService>()
  const marks = indexMarks(services)
  // Certain keys go first, so that a guess never takes the virtual server of another.
  for (const keyOf of [({ service }: ExpectedService) => formatService(service), guessKey]) {
    for (const expectedService of expected) {
      const key = found.has(expectedService) ? undefined : keyOf(expectedService, left, marks)
      const service = key === undefined ? undefined : left.get(key)
      if (key === undefined || service === undefined) continue
      found.set(expectedService, service)
      left.delete(key)
    }
  }
  return { found, strays: [...left.values()] }
}

/** The keys of the firewall marks, by their family and the name of a real server. */
type MarkIndex = ReadonlyMap<string, Set<string>>

function indexMarks(services: readonly TableService[]): MarkIndex {
  const marks = new Map<string, Set<string>>()
  for (const { service, servers } of services)
    for (const server of service.kind === 'fwmark' ? servers : [])
      marks.getOrInsert(`${service.family} ${nameOf(server)}`, new Set()).add(formatService(service))
  return marks
}

/**
 * Guesses the key of a firewall mark whose family is unknown (`familyAssumed`), or whose number keepalived has chosen
 * (`chosenMark`). The latter is recognized by its real servers.
 */
function guessKey(
  { service, chosenMark, servers }: ExpectedService,
  left: ReadonlyMap<string, TableService>,
  marks: MarkIndex,
): string | undefined {
  if (service.kind !== 'fwmark') return undefined
  const otherKey = formatService({ ...service, family: service.family === 4 ? 6 : 4 })
  if (left.get(otherKey)?.familyAssumed === true) return otherKey
  if (!chosenMark) return undefined
  for (const { name } of servers) {
    const keys = marks.get(`${service.family} ${name}`) ?? new Set()
    // Many groups may share a real server. Each key is removed, so that the next group does not try it again.
    for (const key of keys) if (keys.delete(key) && left.has(key)) return key
  }
  return undefined
}

function timeoutsOf({ service, block }: ExpectedService, found: TableService | undefined) {
  const [seconds, jiffies] = [block.persistence?.timeout, found?.persistence?.timeout]
  return seconds === undefined || jiffies === undefined || block.origin === 'table'
    ? []
    : [{ service, seconds, jiffies }]
}

/**
 * Compares one virtual server and its real servers with the kernel's entry. `block.origin` is absent for keepalived.conf.
 * `table` means that the expectation was copied from the table, so the settings of the virtual server are not compared.
 */
function pairServers(
  configured: ExpectedService,
  found: TableService | undefined,
  rate: number | undefined,
  addresses: Outcome<readonly string[]> | undefined,
  verdicts: Verdicts,
): ServiceDrift {
  if (found === undefined) {
    const nothing = { pairs: [], strays: [], sorry: undefined, sorryDifferences: [], differences: [] }
    return { expected: configured, found, ...nothing }
  }
  const expected = configured.chosenMark ? { ...configured, service: found.service } : configured
  const left = new Map(found.servers.map(server => [nameOf(server), server]))
  const take = (name: string) => {
    const server = left.get(name)
    left.delete(name)
    return server
  }
  const twin = findSharedEntryRole(expected, left, verdicts)
  const isShared = expected.servers.some(({ name }) => name === expected.sorry?.name)
  const sorry =
    expected.sorry && (!isShared || twin === 'sorry server') ? take(expected.sorry.name) : undefined
  const exact = expected.servers.map(server => [server, take(server.name)] as const)
  // A real server that is missing while the kernel has one of the same address: it has another port.
  const byAddress = Map.groupBy(left.values(), ({ address }) => address)
  const isWaiting = isSuspended(expected, addresses)
  const pairs = exact.map(([written, same]): ServerPair => {
    const other = same === undefined ? byAddress.get(written.real.address)?.shift() : undefined
    if (other !== undefined) left.delete(nameOf(other))
    const real = same ?? other
    const server = expected.block.origin === 'rules file' ? addThresholds(written, real) : written
    const status = statusOf(server, real)
    if (isWaiting && status !== 'up' && status !== 'drained') {
      return { expected: server, found: real, status: 'suspended', differences: [] }
    }
    return { expected: server, found: real, status, differences: compareServer(server, real, status) }
  })
  const differences = expected.block.origin === 'table' ? [] : compareService(expected, found, rate)
  const isCompared = sorry !== undefined || !(isShared || isWaiting)
  const sorryDifferences = expected.sorry && isCompared ? compareSorry(expected.sorry, sorry) : []
  return { expected, found, pairs, strays: [...left.values()], sorry, sorryDifferences, twin, differences }
}

/** Takes the connection thresholds of a real server from the table, unless the rules file has its own. ipvsadm-save omits them. */
function addThresholds(server: ExpectedServer, found: TableServer | undefined): ExpectedServer {
  const { upper = 0, lower = 0 } = found ?? {}
  return server.real.upper > 0 ? server : { ...server, real: { ...server.real, upper, lower } }
}

/**
 * True if real servers may be missing because their health checks wait: with ha_suspend they do not run while the VIP is
 * on another host, and with alpha a real server is missing until its first check succeeds (seen with keepalived 2.2.7).
 */
function isSuspended(
  { service, block }: ExpectedService,
  addresses: Outcome<readonly string[]> | undefined,
): boolean {
  const { haSuspend, alpha, realServers } = block
  if (!haSuspend) return false
  if (!alpha && !realServers.some(({ checkers }) => checkers.some(checker => checker.alpha))) return false
  // If nobody knows where the VIP is, a missing real server is not an alarm.
  return service.kind === 'fwmark' || addresses?.ok !== true || !addresses.value.includes(service.address)
}

/** True if a real server is missing or inhibited, so its health check has probably failed. */
export function isFailed({ status }: ServerPair): boolean {
  return status === 'missing' || status === 'inhibited'
}

/** True if a real server is up, has weight 0 as configured, or is a standby. */
export function isHealthy({ status }: ServerPair): boolean {
  return status === 'up' || status === 'drained' || status === 'standby'
}

/** `192.0.2.11:80` */
export function nameOf(server: TableServer): string {
  return formatEndpoint(server.address, server.port)
}

/** The results of repeated health checks, by `VIRTUAL_SERVER REAL_SERVER`. */
type Verdicts = ReadonlyMap<string, HealthCheckResult>

/**
 * Whose entry the kernel has, if a real server is also the sorry server.
 * `either`: only the health check of the real server can decide.
 */
type SharedEntryRole = 'real server' | 'sorry server' | 'either'

/**
 * Decides whose entry the kernel has for a real server that is also the sorry server. When keepalived loses its quorum, it
 * withdraws all real servers, and gives this entry weight 1 and the method of the sorry server (update_quorum_state in
 * ipwrapper.c).
 * @param entries the real servers of the kernel, by their names
 * @returns undefined if the kernel has no such entry
 */
function findSharedEntryRole(
  { service, block: { quorum, hysteresis }, servers, sorry }: ExpectedService,
  entries: ReadonlyMap<string, TableServer>,
  verdicts: Verdicts,
): SharedEntryRole | undefined {
  const twin = servers.find(({ name }) => name === sorry?.name)
  const found = twin && entries.get(twin.name)
  if (twin === undefined || found === undefined) return undefined
  const { real, name } = twin
  const others = servers.filter(server => server !== twin).map(server => entries.get(server.name))
  if (found.weight !== 1 || others.some(other => (other?.weight ?? 0) > 0)) return 'real server'
  const hasOwnMethod = sorry?.real.method !== real.method
  if (hasOwnMethod && found.forward === real.method) return 'real server'
  if (hasOwnMethod && found.forward === sorry?.real.method) return 'sorry server'
  const weight = real.dynamicWeight ? found.weight : real.weight
  if (weight < Math.max(1, quorum - hysteresis)) return 'sorry server'
  const verdict = verdicts.get(`${formatService(service)} ${name}`)
  if (real.checkers.length === 0 || verdict?.result === 'passed') {
    // Within the hysteresis, a lost quorum stays lost.
    return weight !== 1 && weight < quorum + hysteresis ? 'sorry server' : 'real server'
  }
  // `denied` is no proof, because keepalived may have more permissions than this check.
  const hasFailed = verdict?.result === 'failed' && verdict.kind !== 'denied'
  return hasFailed || weight !== 1 ? 'sorry server' : 'either'
}
