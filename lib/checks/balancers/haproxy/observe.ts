/** Finds the state of each server of HAProxy. The first source that shows it counts: the statistics, the log, a connection. */

import { type Deadline, withinSeconds } from '@lvs/plugin'
import { fix, type Hint } from '#core/action.ts'
import { isOfLoopback } from '#core/address.ts'
import { parseEndpoint } from '#core/endpoint.ts'
import { advisePermissions } from '#probe/files/grant-access.ts'
import { noteGap } from '#probe/gaps.ts'
import { type Failure, failure } from '#probe/outcome.ts'
import { pause } from '#probe/pause.ts'
import type { Probes } from '#probe/probes.ts'
import { connectToUnknown } from '../proxy/connect.ts'
import { askPatroni } from '../proxy/patroni.ts'
import { joinPortGroups, type PortGroup } from '../proxy/port-groups.ts'
import type {
  ConfiguredPool,
  PortsRequest,
  PortsTraffic,
  ProxyConfig,
  Watched,
  WatchRequest,
} from '../proxy/proxy.ts'
import { explainUnloaded } from '../proxy/reload.ts'
import { failRoleless } from '../proxy/roles.ts'
import { reportSource, type SourceReport } from '../source.ts'
import { joinTraffic } from '../traffic/join.ts'
import { listPoolNames } from '../tree.ts'
import { applyStates, type Reported } from './apply-states.ts'
import { askAsClient } from './ask-as-client.ts'
import { compareLimits, isBusy } from './limits.ts'
import { readLoggedStates } from './logged-states.ts'
import { type HaproxyState, parseStatistics } from './state.ts'
import { addTraffic, followLogAlone, followStatistics } from './traffic.ts'

/** Each busy proxy has a queue for a moment. */
const secondReadingMs: number = 1_500

const queuesGap: string = 'the queues and limits of HAProxy'

const offerStatistics: Hint = [
  fix('Give HAProxy a stats socket, and reload it. See', 'lvs-checks docs back-ends'),
]

export async function observeHaproxy(
  request: WatchRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<Watched> {
  const complete = async (pools: readonly ConfiguredPool[]): Promise<ConfiguredPool[]> => {
    const connected = failRoleless(await connectToUnknown({ ...request, pools }, probes, deadline))
    return askPatroni(await askAsClient({ ...request, pools: connected }, probes, deadline), probes, deadline)
  }
  const { state: first, refusal, problem } = await readStatistics(request.config, probes, deadline)
  request.noteSource?.(reportStatistics(problem))
  if (first === undefined) {
    if (refusal !== undefined) noteGap(queuesGap, refusal, probes)
    const [pools, traffic] = await Promise.all([
      readLoggedStates(request, refusal, probes, deadline).then(complete),
      followLogAlone(request, probes, deadline),
    ])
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
  const watch = async (): Promise<Watched> => {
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
    // Only a failing HAProxy has its log read, but the judge compares real servers with the same source.
    return whole?.stretches.length ? { keys, traffic: [{ ...whole, source: 'counters' as const }] } : []
  })
}

/** @param second only of a busy HAProxy */
function applyStatistics(
  request: WatchRequest,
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
    const listed = new Map(pool.servers.map(each => [each.name, each]))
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

/** A missing socket and a missing permission have remarks of their own. */
function reportStatistics(problem: Failure | undefined): SourceReport {
  return {
    ...reportSource('the statistics of HAProxy', problem),
    hidesRequests: problem?.kind === 'closed' || undefined,
  }
}

/** A page on a port comes last, because HAProxy logs each request for it. Another address may lead to the other director. */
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
    ...statistics.filter(({ address }) => isOfLoopback(parseEndpoint(address)?.host ?? '')),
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
      refusal ??= probes.door ? text : { ...text, hint: advisePermissions() }
  }
  return { refusal, problem: refusal ?? problem }
}
