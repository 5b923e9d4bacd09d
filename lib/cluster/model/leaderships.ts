/**
 * Finds the role of each director for each leader script. A VIP may follow the leader of a database: a tracked script then
 * passes on that director, and fails on each follower on purpose.
 */

import { namesOf } from '@lvs/host/data'
import type { DescribedInstance, DescribedModel } from '@lvs/host/keepalived-conf'
import type { TrackerRef } from '@lvs/host/simulation'
import { uniq } from 'es-toolkit/array'
import type { Instance } from '#wire/answer.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { listInstanceVips } from './filtered-adverts.ts'
import type { Director, LeaderCandidate, Leadership } from './parts.ts'

export function findLeaderships({ leaderScripts }: Snapshot, directors: readonly Director[]): Leadership[] {
  return uniq(leaderScripts ?? []).map(script => ({
    script,
    members: directors.flatMap(director => readCandidate(director, script) ?? []),
  }))
}

/** The VRRP instances that track a script, themselves or through their sync group. They are not database followers. */
export function listFollowers(
  { instances, syncGroups }: DescribedModel,
  script: string,
): DescribedInstance[] {
  const tracks = ({ trackScripts }: Pick<DescribedInstance, 'trackScripts'>): boolean =>
    trackScripts.some(({ value }) => value === script)
  const grouped = new Set(
    syncGroups.filter(tracks).flatMap(({ members }) => members.map(({ value }) => value)),
  )
  return instances.filter(instance => tracks(instance) || grouped.has(instance.name))
}

/** Returns the role of a director for a leader script. Undefined if its host is down, or if no instance tracks the script. */
function readCandidate(director: Director, script: string): LeaderCandidate | undefined {
  if (!director.isUp.or(true)) return undefined
  const isScript = ({ kind, name }: TrackerRef): boolean => kind === 'script' && name === script
  const failures = director.failing.filter(isScript)
  const findTracker = ({ standing }: Instance) => standing?.trackers.find(isScript)
  const named = new Set([
    ...namesOf(listFollowers(director.model, script)),
    ...failures.flatMap(({ instances }) => instances),
  ])
  const instances = director.instances
    .or(undefined)
    ?.filter(instance => named.has(instance.name) || findTracker(instance))
  if (instances?.length === 0) return undefined
  const { state = 'unknown', weight } = instances?.map(findTracker).find(Boolean) ?? {}
  const isVipOwner: boolean = instances?.some(({ role }) => role === 'MASTER') === true
  const findRole = (): LeaderCandidate['role'] => {
    if (instances === undefined || instances.some(({ role }) => role === 'stopped') || state === 'not run')
      return 'unknown'
    if (state === 'fails' || failures.length > 0) return 'follower'
    // Without a weight, only a director that passes can be MASTER.
    return state !== 'unknown' || (isVipOwner && weight === 0) ? 'leader' : 'unknown'
  }
  return {
    host: director.name,
    instances: namesOf(instances ?? []),
    vips: instances?.flatMap(listInstanceVips) ?? [],
    isHolder: isVipOwner,
    role: findRole(),
  }
}

/**
 * True if this director is a database follower for this VIP.
 * A follower may refuse what only a leader can do, which says nothing about the time after its promotion.
 */
export function isFollowerOf(vip: string, host: string, leaderships: readonly Leadership[]): boolean {
  return leaderships.some(({ members }) =>
    members.some(
      member =>
        member.host === host && member.role === 'follower' && !member.isHolder && member.vips.includes(vip),
    ),
  )
}
