/** Finds the state of each server of HAProxy. The first source that shows it counts: the statistics, the log, a connection. */

import { isLoopbackAddress, parseEndpoint } from '@lvs/host/addresses'
import { advisePermissions } from '@lvs/host/files'
import { fix, type Hint } from '@lvs/host/findings'
import { type Failure, failure, noteGap, type Probes, pause } from '@lvs/host/probes'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import { sumBy } from 'es-toolkit/math'
import { reportSource, type SourceReport } from '#pools/source.ts'
import { listPoolNames } from '#pools/tree.ts'
import { connectToUnknown } from '#proxy/connect.ts'
import { askPatroni } from '#proxy/patroni.ts'
import { joinPortGroups, type PortGroup } from '#proxy/port-groups.ts'
import type {
  ConfiguredPool,
  ConnectionUsage,
  PortsRequest,
  PortsTraffic,
  ProxyConfig,
  ProxyObservation,
  ProxyObservationRequest,
} from '#proxy/proxy.ts'
import { explainUnloaded } from '#proxy/reload.ts'
import { demandReportedRoles } from '#proxy/reported-roles.ts'
import { failRoleless } from '#proxy/roles.ts'
import { joinTraffic } from '#traffic/join.ts'
import { applyStates, type Reported } from './apply-states.ts'
import { readLoggedStates } from './logged-states.ts'
import { type HaproxyState, parseStatistics } from './state.ts'
import { testAsClient } from './test-as-client.ts'
import { addTraffic, followLogAlone, followStatistics } from './traffic.ts'

/** The pause before the second sample of the statistics. Each busy proxy has a queue for a moment. */
const secondReadingMs: number = 1_500

const queuesGap: string = 'the queues and limits of HAProxy'

const offerStatistics: Hint = [
  fix('Give HAProxy a stats socket, and reload it. See', 'lvs-checks docs back-ends'),
]

/** Returns the pools with the state and the traffic of each server, and the connection limits that HAProxy has reached. */
export async function observeHaproxy(
  request: ProxyObservationRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<ProxyObservation> {
  const complete = async (pools: readonly ConfiguredPool[]): Promise<ConfiguredPool[]> => {
    const connected = failRoleless(await connectToUnknown({ ...request, pools }, probes, deadline))
    const tested = await testAsClient({ ...request, pools: connected }, probes, deadline)
    const asked = await askPatroni(tested, probes, deadline)
    return request.trustsRoleChecks ? asked : demandReportedRoles(asked, probes, deadline)
  }
  const { state: first, refusal, problem } = await readStatistics(request.config, probes, deadline)
  request.noteSource?.(reportStatistics(problem))
  if (first === undefined) {
    if (refusal !== undefined) noteGap(queuesGap, refusal, probes)
    const [pools, traffic] = await Promise.all([
      readLoggedStates(request, refusal, probes, deadline).then(complete),
      followLogAlone(request, probes, deadline),
    ])
    // A refusal was just noted as a gap ("not checked" in the output). The flag is for statistics that are otherwise missing.
    const lacksStatistics = refusal === undefined || undefined
    return { ...addTraffic(pools, traffic), lacksStatistics }
  }
  const readAgain = async (): Promise<HaproxyState | undefined> =>
    (await readStatistics(request.config, probes, deadline)).state
  const confirmQueues = async (): Promise<HaproxyState | undefined> => {
    await pause(secondReadingMs, deadline)
    const later = await readStatistics(request.config, probes, deadline)
    if (later.problem !== undefined) noteGap(queuesGap, later.problem, probes)
    return later.state
  }
  const watch = async (): Promise<ProxyObservation> => {
    const second = isBusy(first) ? await confirmQueues() : undefined
    const pools = await complete(applyStatistics(request, first, second, probes, deadline))
    return { pools, ...(second && compareLimits(first, second)) }
  }
  const [watched, traffic] = await Promise.all([
    watch(),
    followStatistics(request, first, readAgain, probes, deadline),
  ])
  return { ...watched, ...addTraffic(watched.pools, traffic) }
}

/** Reads the traffic of each port for a HAProxy on a real server. Ports that share a pool get one result. */
export async function readPortsTraffic(
  { proxy, config, ports, noteSource }: PortsRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<PortsTraffic[]> {
  const groups: PortGroup[] = joinPortGroups(
    ports.map(({ key, entrances }) => ({
      keys: [key],
      records: new Set(listPoolNames(entrances.flatMap(({ websites }) => websites))),
    })),
  )
  const pools = config.pools.filter(({ name }) => groups.some(({ records }) => records.has(name)))
  const request = { proxy, config, pools, services: ports.map(({ key }) => key), isEdited: false, noteSource }
  const read = async (): Promise<HaproxyState | undefined> =>
    (await readStatistics(config, probes, deadline)).state
  const { state: first, problem } = await readStatistics(config, probes, deadline)
  noteSource?.(reportStatistics(problem))
  const all = await (first
    ? followStatistics(request, first, read, probes, deadline)
    : followLogAlone(request, probes, deadline))
  return groups.flatMap(({ keys, records }) => {
    const own = [...records]
      .flatMap(name => all.get(name) ?? [])
      .filter(({ source }) => source !== 'connections')
    const whole = own.length > 1 ? joinTraffic('counters', own) : own[0]
    // The judge only compares real servers that have the same source. So traffic from the log is labelled `counters` too.
    return whole?.buckets.length ? { keys, traffic: [{ ...whole, source: 'counters' as const }] } : []
  })
}

/** Applies the statistics to the configured pools. `second` is a later sample, which is only taken of a busy HAProxy. */
function applyStatistics(
  request: ProxyObservationRequest,
  first: HaproxyState,
  second: HaproxyState | undefined,
  probes: Probes,
  deadline: Deadline,
): ConfiguredPool[] {
  const age: number = (deadline.today() - request.proxy.loaded) / 1000
  return request.pools.flatMap((pool): ConfiguredPool | [] => {
    const seen = (second ?? first).pools.get(pool.name)
    if (seen === undefined) {
      noteGap(`the pool ${pool.name}`, explainUnloaded(request.proxy), probes)
      return []
    }
    const listed = new Map(pool.servers.map(server => [server.name, server]))
    const role = pool.needs === 'any' ? 'none' : 'unknown'
    const pairs = [...seen.servers].flatMap(([name, state]): Reported | [] => {
      // A server-template keeps free slots.
      if (!listed.has(name) && (state.defect?.kind === 'unresolved' || state.status === 'maintenance'))
        return []
      return {
        server: listed.get(name) ?? { name, address: '', inUse: 'unknown', alive: 'unknown', role, link: {} },
        state,
      }
    })
    return {
      ...applyStates(pool, pairs, age),
      queued: second && first.pools.get(pool.name)?.queued ? seen.queued : 0,
      hadClient: seen.hadClient,
      isPartial: undefined,
    }
  })
}

/**
 * Reports the statistics as a source. Only a socket or page that fails (`closed`) is said to hide requests.
 * A missing socket and a missing permission have remarks of their own.
 */
function reportStatistics(problem: Failure | undefined): SourceReport {
  return {
    ...reportSource('the statistics of HAProxy', problem),
    hidesRequests: problem?.kind === 'closed' || undefined,
  }
}

/**
 * Reads the statistics from a socket, or else from a stats page on the loopback.
 * A page comes last, because HAProxy logs each request for it. Another address may lead to the other director.
 * Without a `state`, `problem` says why, and `refusal` is set if this user lacks a permission.
 */
async function readStatistics(
  { statistics }: ProxyConfig,
  probes: Probes,
  deadline: Deadline,
): Promise<{
  readonly state?: HaproxyState
  readonly refusal?: Failure | undefined
  readonly problem?: Failure
}> {
  const places = [
    ...statistics.filter(({ address }) => address.startsWith('/')),
    ...statistics.filter(({ address }) => isLoopbackAddress(parseEndpoint(address)?.host ?? '')),
  ]
  let refusal: Failure | undefined
  let problem: Failure = failure('missing', 'its configuration has no stats socket', offerStatistics)
  for (const place of places.slice(0, 4)) {
    const text = await probes.statistics(place, withinSeconds(1.5, deadline))
    const state = text.ok ? parseStatistics(text.value) : undefined
    if (state !== undefined) return { state }
    const reason: string = text.ok ? 'the answer has an unknown format' : text.text
    const start: string = reason.includes(place.address) ? '' : `${place.address}: `
    problem = failure('closed', start + reason, [fix('Reload HAProxy, so that it opens its socket again')])
    if (!text.ok && text.kind === 'denied')
      refusal ??= probes.helper ? text : { ...text, hint: advisePermissions() }
  }
  return { refusal, problem: refusal ?? problem }
}

/** The share of a connection limit from which it counts as nearly reached. A single reading may show a short burst. */
const nearLimitShare: number = 0.9
/**
 * The smallest maxconn of a server that counts.
 * A smaller one is meant to be reached: it only lets so many requests work at once.
 */
const smallestLimit: number = 30

function isBusy(state: HaproxyState): boolean {
  return listNearLimit(state).length > 0 || state.pools.values().some(({ queued }) => queued)
}

/** Finds the connection limits that HAProxy has reached, or nearly, in both samples. A single sample may show a short burst. */
export function compareLimits(
  first: HaproxyState,
  second: HaproxyState,
): Pick<ProxyObservation, 'full' | 'nearlyFull'> {
  const earlier = new Map(listNearLimit(first).map(usage => [`${usage.scope} ${usage.name}`, usage]))
  const full = new Map<string, number>()
  const nearlyFull: ConnectionUsage[] = []
  for (const usage of listNearLimit(second)) {
    const before: ConnectionUsage | undefined = earlier.get(`${usage.scope} ${usage.name}`)
    if (before === undefined) continue
    const isFull: boolean = [before, usage].every(({ used, limit }) => used >= limit)
    // A pool is only full if it has a queue.
    if (isFull && usage.scope !== 'pool') full.set(usage.name, usage.limit)
    else nearlyFull.push(usage)
  }
  return { full, nearlyFull }
}

function listNearLimit({ usage, pools }: HaproxyState): ConnectionUsage[] {
  const ofPools = [...pools].flatMap(([name, { servers }]): ConnectionUsage | [] => {
    const able = [...servers.values()].filter(({ status }) => ['up', 'changing', 'no check'].includes(status))
    const chosen = able.some(({ isBackup }) => !isBackup) ? able.filter(({ isBackup }) => !isBackup) : able
    if (chosen.length === 0 || chosen.some(({ limit = 0 }) => limit < smallestLimit)) return []
    const add = (key: 'connections' | 'limit'): number => sumBy(chosen, state => state[key] ?? 0)
    return { scope: 'pool', name, used: add('connections'), limit: add('limit') }
  })
  return [...usage, ...ofPools].filter(({ used, limit }) => used >= nearLimitShare * limit)
}
