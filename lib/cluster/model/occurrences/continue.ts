/** Adds one run to the occurrences of the earlier ones. */

import { groupAlike, uniqueBy } from '@lvs/checks/core'
import { shorten } from '@lvs/plugin/text'
import { clusterLimits } from '#core/limits.ts'
import { identifyOccurrence, identifyReplica, isCurrent, isWaitingReplica } from '#wire/occurrence-times.ts'
import type { Occurrence, Seen } from '#wire/occurrences.ts'
import { readOlderOccurrences } from '#wire/older-occurrences.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { Facts } from '../facts.ts'
import type { Fault } from '../fault.ts'
import type { Problem } from '../problem.ts'
import { continueAlarms } from './alarms.ts'
import { listPresentOutages } from './outages.ts'
import { continueSources } from './sources.ts'
import { findFamily, gracePeriods, identifyPage, identifyProblem, listTroubles } from './troubles.ts'

interface Present extends Facts {
  readonly problems: readonly Problem[]
  readonly evaluated: readonly Problem[]
  readonly faults: readonly Fault[]
  readonly grace: number
}

export function continueOccurrences(snapshot: Snapshot, cluster: Present): Occurrence[] {
  const { sightings, began, ended: now } = snapshot
  if (sightings === undefined) return readOlderOccurrences(snapshot)
  const { run, list } = sightings
  const present = new Map(listSeen(snapshot, cluster).map(each => [identifyOccurrence(each), each]))
  const isKept = (each: Occurrence): boolean => isCurrent(each, now, gracePeriods * cluster.grace * 1000)
  const known: Occurrence[] = list
    .filter(each => each.kind !== 'source' && each.kind !== 'alarm' && isKept(each))
    .map(each => {
      const isUnknown: boolean = each.kind === 'replica' && snapshot.replicas === undefined
      if (each.after !== undefined || isUnknown) return each
      return present.delete(identifyOccurrence(each)) ? { ...each, last: now } : { ...each, after: now }
    })
  // A fault may show in another way from run to run. So a problem continues one of its family that has just ended.
  const ended = new Map(
    known.filter(each => each.kind === 'problem' && each.after === now).map(each => [findFamily(each), each]),
  )
  const begun = [...present.values()].map((each): Occurrence => {
    if (each.kind !== 'problem') return { ...each, before: run?.ended ?? began, first: now, last: now }
    const { before, active, first } = ended.get(findFamily(each)) ?? {
      before: run?.ended,
      active: run?.active,
      first: now,
    }
    return { ...each, before, active, first, last: now }
  })
  const all: Occurrence[] = [
    ...withoutRepeats([...known.filter(isKept), ...begun, ...continueAlarms(cluster, cluster.evaluated)]),
    ...continueSources(cluster, cluster.faults),
  ]
  // The oldest ones stay, because a trouble that began again in each run would never notify.
  return groupAlike(all, ({ kind }) => kind).flatMap(same => same.slice(0, clusterLimits.sightings))
}

/** Some kinds stay for days, but only their last end counts. */
function withoutRepeats(all: readonly Occurrence[]): Occurrence[] {
  const isRepair = ({ kind, after }: Occurrence): boolean =>
    after !== undefined && (kind === 'outage' || kind === 'planned' || kind === 'alarm')
  const repairs: Occurrence[] = all.filter(isRepair).sort((one, other) => one.last - other.last)
  const newest = uniqueBy(repairs, each => `${identifyOccurrence(each)} ${each.alarm?.services}`)
  return [...all.filter(each => !isRepair(each)), ...newest]
}

function listSeen(snapshot: Snapshot, { problems, planned, findDirector }: Present): Seen[] {
  const replicas = (snapshot.replicas ?? []).filter(isWaitingReplica)
  return [
    ...planned.filter(findDirector).map((subject): Seen => ({ kind: 'downtime', subject })),
    ...(snapshot.planned ?? [])
      .filter(each => !findDirector(each))
      .map((subject): Seen => ({ kind: 'planned', subject })),
    ...problems.flatMap(listTroubles),
    ...problems.map((each): Seen => ({ kind: 'problem', subject: identifyProblem(each) })),
    ...problems
      .filter(({ isDoubted, place }) => isDoubted && place === 'service')
      .map((each): Seen => ({ kind: 'unused page', subject: identifyPage(each) })),
    ...listPresentOutages(snapshot),
    ...replicas.map((each): Seen => ({ kind: 'replica', subject: identifyReplica(each) })),
  ].map(each => ({ ...each, subject: shorten(each.subject, 300) }))
}
