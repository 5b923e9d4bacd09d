/**
 * Lists the changes that somebody has made to the settings of the hosts. The monitoring host keeps a journal of them for each
 * host. A good snapshot is the last one without some fault, and `until` is the time of the first snapshot with a change.
 */

import { healthCheckedSettings } from '@lvs/balancers/ipvs'
import { groupAlike, namesOf } from '@lvs/host/data'
import { uniq } from 'es-toolkit/array'
import { findRule } from '#rules/rule-index.ts'
import type { SectionDifference, SettingChange } from '#wire/settings/pack.ts'
import { joinHosts, type OnHosts, sumChanges } from '../../settings/changes.ts'
import type { GoodSnapshot } from '../../settings/settings.ts'
import type { FaultContext } from '../context.ts'

/** True if the journal of a host has all changes since the last good snapshot. */
export function isCoveredByJournal(
  host: string,
  good: GoodSnapshot | undefined,
  { settings }: FaultContext,
): boolean {
  return good !== undefined && Number(settings.readJournal(host)?.since) <= good.time
}

/** Returns the net changes of these hosts after a time. A change that was undone is left out. */
export function listChanges(
  hosts: readonly string[],
  since: number,
  context: FaultContext,
): (OnHosts<SettingChange> & { found: 'changed' })[] {
  const all = hosts.flatMap(host => {
    const changes = context.settings.readChanges(host).filter(({ until }) => until > since)
    return withoutKeepalivedIpvsChanges(sumChanges(changes), host, context)
  })
  return joinHosts(all).map(each => ({ ...each, found: 'changed' }))
}

/** Returns all changes after a time, including those that were undone: one list for each snapshot that found some, oldest first. */
export function listAllChanges(since: number, context: FaultContext): OnHosts<SettingChange>[][] {
  const { settings, directors } = context
  const all = uniq([...namesOf(directors), ...settings.listHosts()]).flatMap(host => {
    const changes = settings.readChanges(host).filter(({ until }) => until > since)
    return groupAlike(changes, ({ until }) => until).flatMap(own =>
      withoutKeepalivedIpvsChanges(own, host, context),
    )
  })
  return groupAlike(
    all.sort((one, other) => one.until - other.until),
    ({ until }) => until,
  ).map(joinHosts)
}

/** True if this director has a VIP, but had none in the good snapshot. */
export function hasTakenOver(
  host: string,
  { active }: GoodSnapshot,
  { findDirector }: FaultContext,
): boolean {
  return findDirector(host)?.isActive === true && !active.includes(host)
}

/**
 * Drops the IPVS changes that keepalived made itself, according to its file and its health checks.
 * Only changes that others made to the IPVS table count.
 */
export function withoutKeepalivedIpvsChanges<Own extends SectionDifference>(
  all: readonly Own[],
  host: string,
  { problems, findDirector }: FaultContext,
): OnHosts<Own>[] {
  // True if a rule has found that somebody has changed the IPVS table while keepalived runs.
  const isTableEditedByHand: boolean =
    all.some(({ kind }) => kind === 'ipvs') &&
    findDirector(host)?.keepalived.or(false) === true &&
    problems.some(
      problem => problem.host === host && findRule(problem.check, problem.rule)?.blames?.includes('ipvs'),
    )
  // The virtual servers whose block in keepalived.conf has changed too.
  const edited = new Set(all.flatMap(({ kind, within }) => (kind === 'keepalived' ? within.slice(0, 1) : [])))
  const isByKeepalived = ({ kind, name, after, within: [service] }: Own): boolean => {
    if (kind !== 'ipvs') return false
    // After an edit by hand, only two changes are dropped: a removed real server, which the rules name in any case, and a weight
    // of a virtual server whose block has changed too.
    if (isTableEditedByHand)
      return name === healthCheckedSettings.server
        ? after === undefined
        : name === healthCheckedSettings.weight && edited.has(service ?? '')
    // Otherwise keepalived accounts for whole virtual servers, all in an edited block, and the real servers and weights.
    if (service === undefined) return name === 'virtual server'
    return (
      edited.has(service) || name === healthCheckedSettings.server || name === healthCheckedSettings.weight
    )
  }
  return all.flatMap(own => (isByKeepalived(own) ? [] : { ...own, hosts: [host] }))
}
