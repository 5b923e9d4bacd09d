/**
 * Decides whether a past failover proves that the next one will work: it must be recent, of the same kind, and with
 * unchanged settings.
 */

import { findNamed, orderBy } from '@lvs/host/data'
import type { Failover, HostSums } from '#wire/failovers.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { clusterFiles } from '#wire/stored-files.ts'
import type { ClusterParts, Service } from '../parts.ts'
import { checksumHosts } from '../settings/checksums.ts'
import { formatSection } from '../settings/sentences.ts'
import type { Evidence, PastFailover, PossibleFailover } from './evidence.ts'

const maxDays: number = 90

/** True if the last saved run lies in the future. */
export function isClockSetBack({ occurrences, ended }: Snapshot): boolean {
  return (occurrences?.failovers?.last.time ?? 0) > ended + clusterFiles.occurrences.maxAhead
}

/**
 * Returns a function that finds the best recorded failover for a possible one, with the reason (`flaw`) why it proves nothing.
 * Its `event` is `stop` (of keepalived), `death` (of the host) or a tracker. `hosts` has the checksums of the settings.
 */
export function indexFailovers(snapshot: Snapshot, parts: ClusterParts): Evidence['ofFailover'] {
  const all: readonly Failover[] = snapshot.occurrences?.failovers?.list ?? []
  let present: readonly HostSums[] | undefined
  const changes = new Map<Failover, Map<string, string | undefined>>()
  const findChange = (failover: Failover, host: string): string | undefined =>
    changes.getOrInsert(failover, new Map()).getOrInsertComputed(host, () => {
      present ??= checksumHosts(snapshot)
      const [before, now] = [failover.hosts, present].map(sums => sums.find(sum => sum.host === host))
      return compareSums(host, before, now)
    })
  // `served` and `failed` are the services that have worked or failed after it. `hosts` is empty without a run shortly before.
  const findFlaw = (failover: Failover, service: Service, next: PossibleFailover): string | undefined => {
    const { from, to, event, time, vips, served, failed } = failover
    if (failover.hasUnknownAge || isClockSetBack(snapshot)) return 'the clock has been set back since'
    if (snapshot.ended - time > maxDays * 86_400_000) return `it is more than ${maxDays} days old`
    if (failed.includes(service.key)) return `clients have had errors on ${to}`
    if (!isSameEvent(failover, next))
      return `it followed ${describeEvent(event)}, not ${describeEvent(next.event)}`
    if (event === 'death' && hasLeader(service, parts)) return 'the database may have shut down cleanly'
    if (failover.hosts.length === 0) return 'no check ran shortly before it'
    if (!served.includes(service.key)) return 'no check saw an answer right after it'
    if (!vips.every(vip => next.vips.has(vip))) return 'it moved other VIPs too'
    return [to, from, ...parts.index.serversOf(service)]
      .values()
      .map(host => findChange(failover, host))
      .find(Boolean)
  }
  return (service, next) => {
    const found: PastFailover[] = all
      .filter(
        ({ from, to, vips }) => from === next.from && to === next.to && vips.includes(service.vip ?? ''),
      )
      .sort(orderBy(each => !isSameEvent(each, next)))
      .map(each => ({ time: each.time, flaw: findFlaw(each, service, next) }))
    return found.find(({ flaw }) => flaw === undefined) ?? found[0]
  }
}

/** True if a past failover had the same trigger as the next one. From outside, a director without its link looks dead. */
function isSameEvent({ event }: Failover, next: PossibleFailover): boolean {
  return event === next.event || (event === 'death' && next.event.startsWith('interface '))
}

function describeEvent(event: string | undefined): string {
  if (event === undefined) return 'an unknown event'
  if (event === 'stop') return 'a stop of keepalived'
  return event === 'death' ? 'the loss of the host' : `a failure of the ${event}`
}

/**
 * True if the service is a database with a leader: it has replicas, a director responds as a database, or a leader script exists.
 */
function hasLeader({ vip = '', replicas, direct }: Service, { leaderships }: ClusterParts): boolean {
  return (
    replicas.length > 0 ||
    direct.some(({ database }) => database) ||
    leaderships.some(({ members }) => members.some(({ vips }) => vips.includes(vip)))
  )
}

/** Returns why the settings of a host may differ from those before the failover, or undefined if they are the same. */
function compareSums(
  host: string,
  before: HostSums | undefined,
  now: HostSums | undefined,
): string | undefined {
  const describe = (verb: string, section?: string): string =>
    `the settings of ${host} ${verb}${section ? ` (${formatSection(section)})` : ''}`
  // A section without a `sum` was unreadable.
  const [unread, unreadBefore] = [now, before].map(each =>
    each?.sections.find(({ sum }) => sum === undefined),
  )
  if (now === undefined || unread) return describe('are unreadable', unread?.name)
  if (before === undefined || unreadBefore) return describe('were unreadable', unreadBefore?.name)
  const findSum = ({ sections }: HostSums, name: string): number | undefined => findNamed(sections, name)?.sum
  const changed = [...before.sections, ...now.sections].find(
    ({ name }) => findSum(before, name) !== findSum(now, name),
  )
  return changed && describe('have changed', changed.name)
}
