/** Records failovers: which VIPs have moved since the last run, and which services the new director serves. */

import type { Setting } from '@lvs/host/data'
import { keyOfTracker } from '@lvs/host/simulation'
import { type Failover, type Failovers, type HostSums, maxFailovers } from '#wire/failovers.ts'
import { Unpacker } from '#wire/settings/pack.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { Cluster } from '../cluster.ts'
import { isClockSetBack } from '../evidence/failovers.ts'
import type { Service } from '../parts.ts'
import type { Problem } from '../problem.ts'
import { checksumHosts, checksumSection } from '../settings/checksums.ts'

/** How long after a failover a response still counts. A later response may follow a manual repair. */
const maxDelayMs: number = 3 * 60_000
/** The maximum age of the run before a failover. An older run does not show the settings with which the standby took over. */
const maxPauseMs: number = 15 * 60_000
/** The precision of a time in a log, which only shows whole seconds. */
const logPrecisionMs: number = 1_000

/**
 * Returns the records to save: the VIP owners and the checksums of the settings in this run (`last`), and the failovers.
 * Predictions use a recorded failover as a proof that the next one works. It `isOpen` while its target keeps the VIPs.
 */
export function continueFailovers(snapshot: Snapshot, cluster: Cluster): Failovers | undefined {
  const { began, directors, vips } = cluster
  const saved: Failovers | undefined = snapshot.occurrences?.failovers
  if (directors.length < 2) return saved
  const vipOwners = directors.map(({ name: host }) => ({
    host,
    vips: vips.flatMap(({ address }) => (findVipOwner(address, cluster) === host ? address : [])),
  }))
  const present: Failovers['last'] = { time: began, holders: vipOwners, hosts: checksumHosts(snapshot) }
  if (saved === undefined) return { last: present, list: [] }
  if (isClockSetBack(snapshot))
    return {
      last: present,
      list: saved.list.map(each => ({ ...each, isOpen: undefined, hasUnknownAge: true })),
    }
  const { last } = saved
  // Two runs may end in the wrong order.
  if (began < last.time) return saved
  // The saved failovers have happened before this run, so they are settled (`true`).
  const known: Failover[] = saved.list.map(each => updateFailover(correctEvent(each, cluster), cluster, true))
  // While a VIP has no single owner, keep the old record for a while, so that a later run still sees the whole move.
  const isMoving: boolean = last.holders.some(holder => holder.vips.some(vip => !findVipOwner(vip, cluster)))
  if (isMoving && began - last.time < maxDelayMs) return { last, list: known }
  return { last: present, list: dropOutdated([...listNew(last, present, cluster), ...known]) }
}

function findVipOwner(vip: string, { findVip }: Cluster): string | undefined {
  const { holders, instances } = findVip(vip)
  return holders.length === 1 && instances.size > 0 ? holders[0] : undefined
}

/** Lists the failovers between two runs. Without a time in the log, a failover gets that of the earlier run. */
function listNew(last: Failovers['last'], present: Failovers['last'], cluster: Cluster): Failover[] {
  return last.holders.flatMap(({ host: from, vips: before }) =>
    present.holders.flatMap(({ host: to, vips: after }): Failover | [] => {
      const vips: string[] = from === to ? [] : [...new Set(before).intersection(new Set(after))]
      if (vips.length === 0) return []
      const { ahead = 0, error = 0 } = cluster.findDirector(to)?.clock ?? {}
      // When each VIP has come to the new director, on the clock of this host. 0 or less if its log does not show that.
      const logged: number[] = vips.map(vip => {
        const { kind, since = 0 } = cluster.findVip(vip).instances.get(to)?.past?.master ?? {}
        return kind === 'before the log' ? 0 : since - ahead
      })
      const isLogged: boolean = logged.every(each => each > last.time && each <= cluster.ended)
      const time: number = isLogged ? Math.min(...logged) : last.time
      // Without checksums, the failover is recorded, but proves nothing.
      const hosts: readonly HostSums[] = time - last.time > maxPauseMs ? [] : last.hosts
      const failover: Failover = { from, to, time, vips, served: [], failed: [], hosts, isOpen: true }
      const isSettled: boolean = isLogged && Math.max(...logged) + logPrecisionMs + error < cluster.began
      return updateFailover({ ...failover, event: findEvent(failover, cluster) }, cluster, isSettled)
    }),
  )
}

/** Returns the trigger of a failover: `stop` of keepalived, `death` of the host, or its only failing tracker. */
function findEvent(failover: Failover, cluster: Cluster): Failover['event'] {
  const director = cluster.findDirector(failover.from)
  if (director === undefined) return undefined
  const { keepalived, isUp, answersPing, isPlanned, name } = director
  if (!keepalived.or(true) || hasLoggedStop(failover, cluster)) return 'stop'
  // The host is gone. If `isUp` is unknown, a ping without a result counts as failed: its agent and its adverts have ended
  // together. In a downtime (`isPlanned`), that was a clean shutdown.
  if (!isUp.or(answersPing.or(false))) return isPlanned ? 'stop' : 'death'
  const [only, other] = cluster.situation.directors.find(director => director.name === name)?.failing ?? []
  return only && !other ? keyOfTracker(only) : undefined
}

/**
 * Changes the event of a failover from `death` to `stop` if the log shows a stop.
 * A clean shutdown looks like a crash until the director is back with its log.
 */
function correctEvent(failover: Failover, cluster: Cluster): Failover {
  return failover.event === 'death' && hasLoggedStop(failover, cluster)
    ? { ...failover, event: 'stop' }
    : failover
}

function hasLoggedStop({ from, vips, time }: Failover, { findVip, began, ended }: Cluster): boolean {
  const { upsets: disruptions = [] } = findVip(vips[0]).instances.get(from)?.past ?? {}
  // `seconds` is an age that the agent has measured at some moment of this run.
  const toleranceMs: number = ended - began + 5 * logPrecisionMs
  return disruptions.some(
    ({ kind, seconds }) => kind === 'stop' && Math.abs(ended - seconds * 1000 - time) < toleranceMs,
  )
}

/**
 * Updates an open failover with the services that work or fail on the new director.
 * `isSettled` is true if the VIPs had moved before this run began.
 * Otherwise the former director may have answered the test requests.
 */
function updateFailover(failover: Failover, cluster: Cluster, isSettled: boolean): Failover {
  const { to, time, isOpen } = failover
  if (!isOpen) return failover
  if (failover.vips.some(vip => findVipOwner(vip, cluster) !== to)) return { ...failover, isOpen: undefined }
  const vips = new Set<string | undefined>(failover.vips)
  const services: Service[] = cluster.services.filter(({ vip }) => vips.has(vip))
  const affecting: Problem[] = cluster.faults.flatMap(fault => [
    ...fault.hurting,
    ...fault.impacts.map(({ problem }) => problem),
  ])
  // A problem that names no service concerns all services of its VIPs, and one without VIPs concerns all.
  const fails = (service: Service): boolean =>
    !service.answers.or(true) ||
    affecting.some(problem =>
      problem.services?.size
        ? problem.services.has(service)
        : !problem.vips?.size || problem.vips.has(service.vip ?? ''),
    )
  const failed = new Set([...failover.failed, ...services.filter(fails).map(({ key }) => key)])
  const isInTime: boolean = isSettled && cluster.began - time <= maxDelayMs && failover.hosts.length > 0
  const answered: string[] = services.flatMap(({ key, answers }) =>
    isInTime && answers.or(false) ? key : [],
  )
  return {
    ...failover,
    served: [...new Set([...failover.served, ...answered]).difference(failed)],
    failed: [...failed],
    hosts: failover.hosts.map(host =>
      isInTime && host.host === to ? dropUnwatchedSums(host, cluster) : host,
    ),
  }
}

/** The directories whose files the agent of a standby watches, although no program has loaded them. */
const watched: RegExp = /^\/etc\/(?:keepalived|haproxy|nginx)\/|^\/usr\/share\/nginx\//

/**
 * Drops the checksums of a director that has loaded a file on becoming MASTER which its agent does not watch on a standby.
 * A later change of that file would go unnoticed, so this failover proves nothing. A section without a sum is unreadable.
 */
function dropUnwatchedSums(sums: HostSums, { settings }: Cluster): HostSums {
  const isUnwatched = ({ file, block = [] }: Setting): boolean =>
    (file !== undefined && !watched.test(file)) || block.some(isUnwatched)
  // A section of keepalived or a proxy that has changed since before the failover, and has such a file or is unreadable.
  const unwatchedSection = settings
    .of(sums.host)
    .sections.find(
      section =>
        (section.kind === 'keepalived' || section.kind === 'proxy') &&
        checksumSection(section, new Unpacker()) !==
          sums.sections.find(({ name }) => name === section.name)?.sum &&
        (settings.read(section)?.some(isUnwatched) ?? true),
    )
  return unwatchedSection ? { ...sums, sections: [{ name: unwatchedSection.name }] } : sums
}

/**
 * Drops outdated evidence of failovers. A failure cancels the evidence of each earlier failover to that director, and a
 * result replaces the earlier one of its kind.
 */
function dropOutdated(newestFirst: readonly Failover[]): Failover[] {
  const hasResult = ({ served, failed }: Failover): boolean => served.length + failed.length > 0
  const identify = ({ from, event, vips }: Failover): string => `${from} ${event} ${vips}`
  return newestFirst
    .flatMap((failover, at): Failover | [] => {
      // A later failover of the same kind replaces this one, unless only this one has a result.
      const later: Failover[] = newestFirst.slice(0, at).filter(({ to }) => to === failover.to)
      if (
        later.some(each => identify(each) === identify(failover) && (hasResult(each) || !hasResult(failover)))
      )
        return []
      const failed = new Set([failover, ...later].flatMap(each => each.failed))
      return { ...failover, served: failover.served.filter(key => !failed.has(key)), failed: [...failed] }
    })
    .slice(0, maxFailovers)
}
