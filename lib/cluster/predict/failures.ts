/** Predicts the effect of unplanned failures: the death of a director or a server, or a failing tracker. */

import { familyOf, isLoopbackAddress } from '@lvs/host/addresses'
import { keysOf, namesOf } from '@lvs/host/data'
import { elsewhere } from '@lvs/host/findings'
import type { DescribedInstance } from '@lvs/host/keepalived-conf'
import {
  type Event,
  isSameTracker,
  listTracked,
  listWatches,
  type SimulatedDirector,
  type TrackerRef,
} from '@lvs/host/simulation'
import { joinWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { addDirectors, addServers, assess } from './assess.ts'
import { explainByProblem, findBrokenScript, isCertain } from './broken.ts'
import { playScripts } from './failed-scripts.ts'
import { describePromotions, listPromotions } from './leaders.ts'
import { findSimulated, listVipAddresses, makeIdleEvent } from './moves.ts'
import { explainStay } from './no-failover.ts'
import { describeQuestion, type Prediction, sortConcerns, stateOf } from './prediction.ts'
import { listKnownPrograms, listSelfFinding, predictUntracked } from './programs.ts'
import { cannotPredict, joinServices, unpredictable } from './sentences.ts'
import { findServerOn, findUsedServer, listPrograms } from './services/places.ts'
import { predictLoss, predictServerFailure } from './services/server.ts'
import { listSubjects } from './services/subjects.ts'
import { judgeUnknownPools } from './services/takeover.ts'

/** A failure to simulate: a director dies, or one of its trackers fails. */
export interface FailureEvent {
  readonly host: string
  readonly tracker?: TrackerRef
}

/**
 * Predicts every single failure: of each director, everything that it tracks, its programs, each server, and each host with
 * several servers.
 */
export function predictFailures(cluster: Cluster): Prediction[] {
  // Judge the present state too, as a question without a host. A failure may end a split brain, but the cluster is not safe.
  const present = assess(cluster, { kind: 'fail', host: '' }, [makeIdleEvent(cluster)])
  return [
    ...(stateOf(present) === 'CRITICAL' ? [present] : []),
    ...predictDirectorFailures(cluster),
    ...addDirectors(predictServerFailures(cluster), cluster),
  ]
}

/** Predicts the failure of each director, of everything that it tracks, and of its programs. */
export function predictDirectorFailures(cluster: Cluster): Prediction[] {
  return cluster.situation.directors.flatMap(director => [
    ...listFailures(director).map(failure => predictFailure(cluster, [failure])),
    ...predictUntracked(director.name, cluster),
  ])
}

/** Predicts the failures of the servers alone, without the state of the directors. */
export function predictServerFailures(cluster: Cluster): Prediction[] {
  // A real server that runs on a director is skipped: the failure of that director covers it.
  const onDirectors = new Set(
    cluster.situation.directors.flatMap(({ name }) => findServerOn(name, cluster)?.name ?? []),
  )
  return listSubjects(cluster).flatMap(subject =>
    onDirectors.has(subject.name) ? [] : predictServerFailure(cluster, subject),
  )
}

/** Lists what can still fail on a director: its host, and the trackers that do not fail already, unless keepalived is stopped. */
function listFailures(director: SimulatedDirector): FailureEvent[] {
  const { name: host, keepalived, failing } = director
  if (keepalived === 'host down') return []
  const isIntact = (tracker: TrackerRef) => !failing.some(ref => isSameTracker(ref, tracker))
  const trackers = keepalived === 'stopped' ? [] : listTracked(director).filter(isIntact)
  return [{ host }, ...trackers.map(tracker => ({ host, tracker }))]
}

/**
 * Predicts what happens if all of these failures occur. It turns them into events, and simulates those together with the
 * `promotions`, in which a database chooses a new leader. Then it adds the loss of the servers that run on these directors.
 */
export function predictFailure(
  cluster: Cluster,
  failures: readonly [FailureEvent, ...FailureEvent[]],
): Prediction {
  const unnoticed = failures.flatMap(failure => judgeUnnoticed(failure, cluster))
  const events = failures.flatMap(({ host: director, tracker }): Event[] => {
    if (tracker === undefined) return [{ kind: 'dies', director }]
    // If keepalived does not notice the failure, the event is `recovers`, which changes nothing.
    const isUnnoticed = unnoticed.some(
      ({ state, about }) =>
        state === 'CRITICAL' && about.host === director && about.trackers?.includes(tracker.name),
    )
    return [{ kind: isUnnoticed ? 'recovers' : 'fails', director, tracker }]
  })
  const promotions = listPromotions(cluster, events)
  const { after, ...prediction } = playScripts(events, cluster, some =>
    assess(cluster, { kind: 'fail', ...failures[0] }, [...some, ...promotions]),
  )
  const condition = joinWords(failures.map(failure => describeQuestion({ kind: 'fail', ...failure })))
  const deadHosts = failures.flatMap(({ host, tracker }) => (tracker === undefined ? host : []))
  const clusterAfter = { ...cluster, situation: after }
  const unreachableHosts = uniq([
    ...deadHosts,
    ...failures.flatMap(each => (isCutOff(each, clusterAfter) ? each.host : [])),
  ])
  const concerns = sortConcerns([
    ...prediction.concerns,
    ...unnoticed,
    ...failures.flatMap(failure => judgeLostLink(failure, clusterAfter)),
    ...unreachableHosts.flatMap(each => judgeUnknownPools(clusterAfter, each)),
    ...deadHosts.flatMap(each => adviseTracking(each, cluster)),
  ])
  const servers = unreachableHosts.flatMap(each => findUsedServer(each, clusterAfter) ?? [])
  return addServers(
    { ...prediction, condition, concerns, outcome: prediction.outcome + describePromotions(promotions) },
    servers.map(server => predictServerFailure(clusterAfter, server)),
    cluster,
  )
}

/** True if a director loses the interface of its only IPv4 address, and so its servers. Without its settings, any one counts. */
function isCutOff({ host, tracker }: FailureEvent, { findDirector, settings }: Cluster): boolean {
  const addresses: readonly string[] = findDirector(host)?.description?.addresses ?? []
  const own: string[] = addresses.filter(address => familyOf(address) === 4 && !isLoopbackAddress(address))
  if (tracker?.kind !== 'interface' || own.length !== 1) return false
  return settings
    .listOwnSubnets(host)
    .every(({ address, device }) => address !== own[0] || device === tracker.name)
}

/**
 * Returns doubts about the servers on a director that loses one of several interfaces: it is unknown which one they use.
 * Each CRITICAL or UNKNOWN concern about the loss of these servers becomes such a doubt.
 */
function judgeLostLink(failure: FailureEvent, clusterAfter: Cluster): Concern[] {
  const { host, tracker } = failure
  const subject = tracker?.kind === 'interface' ? findUsedServer(host, clusterAfter) : undefined
  if (subject === undefined || isCutOff(failure, clusterAfter)) return []
  return predictLoss(clusterAfter, subject).concerns.flatMap(({ state, text, because, about }) =>
    state === 'OK' || state === 'WARNING'
      ? []
      : cannotPredict(`${because}, and the other directors may reach it through ${tracker?.name}`, [], {
          text: state === 'UNKNOWN' ? text : `it is unknown whether ${text}`,
          about,
          values: { reason: 'link of servers' },
          isByDesign: true,
        }),
  )
}

/**
 * Returns a concern if keepalived would not notice this tracker failing on a director with VIPs: it does not run the script, the
 * script always finds itself among the processes, or it is broken in another way.
 */
function judgeUnnoticed({ host, tracker }: FailureEvent, cluster: Cluster): Concern | [] {
  const instances = cluster.findDirector(host)?.instances.or([]) ?? []
  const selfFinding = listSelfFinding(host, cluster)
  // `held` are the VIPs that an instance has. `standing` has its trackers, each with the state that the agent has reported.
  const blindInstances = instances.flatMap(({ name, held, standing }) => {
    const trackersWithoutInterfaces = standing?.trackers.filter(({ kind }) => kind !== 'interface') ?? []
    // Another tracker may notice what a script that finds itself misses.
    const found = trackersWithoutInterfaces.find(
      each =>
        each.name === tracker?.name &&
        (each.state === 'not run' ||
          (trackersWithoutInterfaces.length === 1 && selfFinding.has(each.program))),
    )
    return found === undefined || held.length === 0 ? [] : { name, held, found }
  })
  if (blindInstances[0] === undefined) return judgeBrokenTracker({ host, tracker }, cluster)
  const { name: instance, found } = blindInstances[0]
  const vips = blindInstances.flatMap(({ held }) => held)
  const kind = found.state === 'not run' ? 'not-run' : 'finds-itself'
  const [because, action] = explainStay({ kind, trackers: [found] }, { instance, vips, trackers: [] })
  return {
    ...describeUnnoticed(vips),
    because,
    actions: [elsewhere(action)],
    about: { host, vips, instances: namesOf(blindInstances), trackers: [found.name] },
    values: { reason: kind === 'not-run' ? 'not run' : 'finds itself' },
  }
}

function describeUnnoticed(vips: readonly string[]): Pick<Concern, 'rule' | 'state' | 'text'> {
  const text: string = `keepalived does not notice it, and keeps ${joinWords(vips, 3) || 'the role MASTER'} there`
  return { rule: 'vip-would-stay', state: 'CRITICAL', text }
}

/**
 * Returns a concern if a tracked script is broken, so that keepalived would not notice the failure.
 * The log does not show every such script.
 */
function judgeBrokenTracker({ host, tracker }: FailureEvent, cluster: Cluster): Concern | [] {
  const director = findSimulated(cluster.situation, host)
  if (tracker?.kind !== 'script' || director === undefined) return []
  const findWatch = (instance: DescribedInstance) =>
    listWatches(instance).find(watch => isSameTracker(watch, tracker))
  const users = director.model.instances.filter(
    instance => director.instances[instance.name]?.role === 'MASTER' && findWatch(instance),
  )
  const watch = users[0] && findWatch(users[0])
  const problem =
    watch &&
    findBrokenScript(cluster, host, { keyword: 'script', tracker: watch.name, program: watch.program })
  if (problem === undefined) return []
  const vips: string[] = listVipAddresses(users)
  const instances: string[] = namesOf(users)
  const common = {
    ...explainByProblem(problem, cluster),
    about: { host, vips, instances, trackers: [tracker.name] },
  }
  if (!isCertain(problem)) return { ...common, ...unpredictable, text: 'keepalived may not notice it' }
  return { ...common, ...describeUnnoticed(vips) }
}

/**
 * Advises a tracker if no VIP would move when only the program behind a service dies, which is more common than a dead host.
 * A program that the agent has identified is skipped, because predictUntracked() covers it.
 */
function adviseTracking(host: string, cluster: Cluster): Concern | [] {
  const director = findSimulated(cluster.situation, host)
  // The MASTER instances without a sync group that track only interfaces or BFD. `candidate` has their election settings.
  const untracked = (director?.model.instances ?? []).filter(
    ({ name, candidate }) =>
      director?.instances[name]?.role === 'MASTER' &&
      candidate?.trackers.every(({ kind }) => kind === 'interface' || kind === 'bfd') &&
      candidate.group === undefined,
  )
  const vips = listVipAddresses(untracked)
  const known = new Set(listKnownPrograms(host, cluster).flatMap(program => program.services))
  const services = listPrograms(cluster, new Set(vips)).filter(({ key }) => !known.has(key))
  if (services.length === 0) return []
  const instances = namesOf(untracked)
  const subject = { instance: joinWords(instances, 3), vips: [], trackers: [] }
  const [because, action] = explainStay({ kind: 'untracked' }, subject)
  return {
    rule: 'service-untracked',
    state: 'OK',
    text: `its VIP moves, but not if only the program behind ${joinServices(services)} dies`,
    because,
    actions: [elsewhere(action)],
    about: { host, instances, services: keysOf(services) },
  }
}
