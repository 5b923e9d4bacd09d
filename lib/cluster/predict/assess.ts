/** Builds a prediction for `lvs-checks what-if` from simulated events, and combines several predictions. */

import { orderBy, uniqueBy } from '@lvs/host/data'
import type { DescribedModel } from '@lvs/host/keepalived-conf'
import {
  type Event,
  moveServices,
  type PredictedServiceImpact,
  type SimulatedCluster,
  type SimulatedDirector,
  translateKey,
  type VipFailoverResult,
} from '@lvs/host/simulation'
import { severity } from '@lvs/plugin'
import { withVerb } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { judgeCables } from './cables.ts'
import { listGeneralDoubts } from './doubts.ts'
import { listGeneralGaps } from './gaps.ts'
import { judgeLeaders } from './leaders.ts'
import {
  findLeaders,
  findSimulated,
  formatLongestOutage,
  hasMoved,
  listNames,
  listVariants,
  makeIdleEvent,
  nameVipOwners,
  simulateEvents,
} from './moves.ts'
import { describeDifferences, judgeGateway } from './path/differences.ts'
import type { StateAfterEvent } from './path/follow.ts'
import { judgeServicePaths } from './path/judge.ts'
import { listProvenFailovers } from './path/past-failovers.ts'
import { listScripts } from './path/standby-faults.ts'
import {
  countBroken,
  listAssumptions,
  makePrediction,
  type Prediction,
  type SimulatedPrediction,
  sortConcerns,
  stateOf,
  type WhatIfQuestion,
} from './prediction.ts'
import { judgePresent } from './present-problems.ts'
import { judgeStandbyData } from './replicas.ts'
import { judgeCutConnections } from './services/cut-connections.ts'

/**
 * Predicts what clients get after `events`. `question` names the prediction: each kind but `fail` is planned work.
 * It simulates VRRP (`moves`: the owners of each VIP before and after), moves the virtual servers, and collects the concerns.
 * If chance decides which standby takes over, each possible winner is a variant. The concerns of all variants count.
 */
export function assess(
  cluster: Cluster,
  question: WhatIfQuestion,
  events: readonly Event[],
): SimulatedPrediction {
  const isPlanned = question.kind !== 'fail'
  const { after, vips: moves } = simulateEvents(cluster, events)
  const variants = listVariants(moves).map(vips => {
    const services = moveServices(cluster.situation, { after, vips }, findLeaders(cluster))
    const ofReplicas = judgeStandbyData(vips, cluster)
    // Recorded failovers of the same kind that have worked. They settle some doubts, and the result quotes them as `precedents`.
    const proven = listProvenFailovers(events, vips, cluster)
    const concerns = [
      ...judgeServicePaths(cluster, { events, after, vips, services, isPlanned }),
      ...judgeLeaders(vips, after, cluster),
      ...ofReplicas.concerns,
      ...judgeGateway(vips, cluster, proven),
      ...judgePresent(vips, cluster),
    ]
    return {
      proven,
      services,
      concerns,
      unseen: [...listScripts(vips, cluster, proven), ...ofReplicas.unseen],
    }
  })
  const generalDoubts = listGeneralDoubts(cluster)
  const cutConnections = judgeCutConnections(moves, cluster, isPlanned)
  const cables = judgeCables(cluster, question, events, moves)
  const ofEvent = [
    ...variants.flatMap(({ concerns }) => concerns),
    ...cutConnections.concerns,
    ...cables.concerns,
  ]
  // The result shows the services of the variant with the worst state.
  const { services = [] } = variants.toSorted(orderBy(each => severity(stateOf(each))))[0] ?? {}
  // No `moves` means no VRRP instance. A router then chooses the next director, which may not know the open connections.
  const diesOrStops: boolean = events.some(({ kind }) => kind === 'dies' || kind === 'stops')
  const isRerouted: boolean = diesOrStops && moves.length === 0 && generalDoubts.length === 0
  const hasOthers: boolean = cluster.situation.directors.length > 1
  const prediction = makePrediction(question, {
    outcome: isRerouted && hasOthers ? 'the other directors get its clients' : describeMoves(moves),
    // A general doubt means that the initial state may be wrong. The other concerns could then be false, so it replaces them.
    concerns:
      generalDoubts.length > 0 ? generalDoubts : variants.length > 1 ? keepDistinct(ofEvent) : ofEvent,
    precedents: variants.flatMap(({ proven }) => proven.map(({ text }) => text)),
    vips: moves,
    services,
    // The number of connections that break. It is unknown if no host was queried (`isFilesOnly`), or if a router decides.
    broken: cluster.isFilesOnly || isRerouted ? undefined : countBroken([...services, cutConnections]),
    notes: [
      ...cutConnections.notes,
      ...(isRerouted ? ['its open connections may break'] : []),
      ...(isPlanned && diesOrStops ? describeDifferences(moves, cluster) : []),
    ],
    unseen: [...variants.flatMap(({ unseen }) => unseen), ...cables.unseen, ...listGeneralGaps(cluster)],
  })
  return { ...prediction, after }
}

/**
 * Predicts a start of keepalived with an empty IPVS table.
 * Without `model`, keepalived loads the configuration that it had before.
 */
export function assessStart(
  cluster: Cluster,
  question: WhatIfQuestion,
  model?: DescribedModel,
): SimulatedPrediction {
  const empty = { keepalived: 'stopped', instances: {}, table: undefined, kernel: undefined } as const
  const situation = changeDirector(cluster.situation, question.host, model ? { ...empty, model } : empty)
  return assess({ ...cluster, situation }, question, [{ kind: 'starts', director: question.host }])
}

export function changeDirector(
  { directors }: SimulatedCluster,
  host: string,
  change: Partial<SimulatedDirector>,
): SimulatedCluster {
  return {
    directors: directors.map(director => (director.name === host ? { ...director, ...change } : director)),
  }
}

function keepDistinct<Item>(items: readonly Item[]): Item[] {
  return uniqueBy(items, item => JSON.stringify(item))
}

/** Describes the moves, such as `192.0.2.10 moves to lvs2, and clients get no answer for up to 3.6 s`. */
function describeMoves(moves: readonly VipFailoverResult[]): string {
  const moved = moves.filter(move => hasMoved(move) && move.after.length > 0)
  const parts = [...Map.groupBy(moved, result => nameVipOwners(result) ?? 'an unknown director')].map(
    ([holder, own]) => `${withVerb(own.flatMap(listNames), 'moves', 'move', 3)} to ${holder}`,
  )
  const gap = formatLongestOutage(moves)
  const start = parts.length === 0 ? 'no VIP moves' : parts.join(', ')
  return gap === undefined ? start : `${start}, and clients get no answer for up to ${gap}`
}

/** Merges into a prediction what else happens in the same event. */
export function combinePredictions(main: Prediction, others: readonly Prediction[]): Prediction {
  if (others.length === 0) return main
  const all = [main, ...others]
  return {
    ...main,
    outcome: all.map(({ outcome }) => outcome).join('; '),
    concerns: sortConcerns(keepDistinct(all.flatMap(({ concerns }) => concerns))),
    services: all.flatMap(({ services }) => services),
    broken: countBroken(all),
    notes: keepDistinct(all.flatMap(({ notes }) => notes)),
    unseen: keepDistinct(all.flatMap(({ unseen }) => unseen)),
    assumptions: listAssumptions(all),
  }
}

/**
 * Adds to the prediction for a director the `losses` of the servers that run on it.
 * Impacts on the same service and director become one. `translateKey` matches firewall marks that differ between directors.
 */
export function addServers(
  main: Prediction,
  losses: readonly Prediction[],
  { situation }: Cluster,
): Prediction {
  const services = new Map<string, PredictedServiceImpact>()
  for (const impact of [main, ...losses].flatMap(prediction => prediction.services)) {
    const director = findSimulated(situation, impact.director)
    const serviceOnDirector = `${impact.director} ${director && translateKey(impact.key, director, situation)} ${impact.pool}`
    const earlier = services.get(serviceOnDirector)
    services.set(serviceOnDirector, earlier === undefined ? impact : joinImpacts(earlier, impact))
  }
  return { ...combinePredictions(main, losses), services: [...services.values()] }
}

/** Joins two successive impacts on one service. A server remains unless one of the two has removed it. */
function joinImpacts(earlier: PredictedServiceImpact, later: PredictedServiceImpact): PredictedServiceImpact {
  const { key, before, was, after } = earlier
  const remaining = later.after.filter(each => after.includes(each) || !later.before.includes(each))
  return { ...earlier, ...later, key, before, was, after: remaining, broken: countBroken([earlier, later]) }
}

/** Judges the cluster as it is, without an event. An event that moves no VIP is only safe if clients already pass each hop. */
export function judgeIdle(cluster: Cluster): Pick<StateAfterEvent, 'vips'> & Pick<Prediction, 'concerns'> {
  const { after, vips } = simulateEvents(cluster, [makeIdleEvent(cluster)])
  const doubts = listGeneralDoubts(cluster)
  const unchanged = { events: [], after, vips, services: [], isPlanned: false }
  return { vips, concerns: doubts.length > 0 ? doubts : judgeServicePaths(cluster, unchanged) }
}

/**
 * Adds the present concerns of the directors to predictions about real servers, whose clients need a director too.
 * A general doubt, such as an unknown configuration, replaces all other concerns.
 */
export function addDirectors(predictions: readonly Prediction[], cluster: Cluster): Prediction[] {
  const { vips, concerns: ofDirectors } = judgeIdle(cluster)
  const doubts = listGeneralDoubts(cluster)
  const gaps = listGeneralGaps(cluster)
  return predictions.map(prediction => ({
    ...prediction,
    vips,
    concerns:
      doubts.length > 0
        ? doubts
        : sortConcerns([
            ...ofDirectors.filter(one => !repeats(one, prediction)),
            ...prediction.concerns,
            ...judgePresent(vips, cluster, prediction.question.host),
          ]),
    unseen: [...prediction.unseen, ...gaps],
  }))
}

/** True if the prediction for a real server already has this doubt about a director, such as its unknown table. */
function repeats({ rule, state, about }: Concern, { concerns }: Prediction): boolean {
  return state === 'UNKNOWN' && concerns.some(own => own.rule === rule && own.about.host === about.host)
}
