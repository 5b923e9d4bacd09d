/** The ways in which a run loses a source. Each leaves the trace that the real loss does. */

import type { SourceReport } from '../../../../lib/balancers/pools/source.ts'
import type { TimeBucket, Traffic } from '../../../../lib/balancers/traffic/traffic.ts'
import { undescribed } from '../../../../lib/cluster/load/file/directors.ts'
import type { HostView, TrackerState } from '../../../../lib/cluster/wire/answer.ts'
import type { Report } from '../../../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../../../lib/cluster/wire/snapshot.ts'
import {
  addCollectionError,
  changeReport,
  changeView,
  findReport,
  isFromOutside,
  makeProblem,
  replaceKey,
} from './snapshots.ts'

export interface Loss {
  readonly kind: string
  readonly subject: string
  readonly apply: () => Snapshot
}

const silence: string = 'no answer in time'

export function listLosses(snapshot: Snapshot): Loss[] {
  return [
    ...snapshot.views.flatMap(view => [...loseOnHost(snapshot, view)]),
    ...loseResults(snapshot),
    ...loseDescriptions(snapshot),
    ...loseLogs(snapshot),
    ...loseWebsites(snapshot),
  ]
}

function addGap(snapshot: Snapshot, host: string, check: string, subject: string): Snapshot {
  const report: Report | undefined = findReport(snapshot, host, check)
  if (report === undefined) return snapshot
  const gap = { subject, reason: 'permission denied', actions: [] }
  return changeReport(snapshot, report, { unchecked: [...(report.unchecked ?? []), gap] })
}

function* loseOnHost(snapshot: Snapshot, { host, instances = [], services }: HostView): Generator<Loss> {
  const silent: Snapshot = {
    ...snapshot,
    reports: snapshot.reports.filter(
      each => each.host !== host || each.peer || isFromOutside(snapshot, each),
    ),
    views: snapshot.views.filter(each => each.host !== host),
    direct: snapshot.direct?.filter(each => each.host !== host || each.from !== 'agent'),
  }
  if (!snapshot.layout.isOneHost)
    yield {
      kind: 'silent agent',
      subject: host,
      apply: () =>
        addCollectionError(silent, { kind: 'silent agent', host, transport: 'ssh', reason: silence }),
    }

  // The problems of a host may come from the sources below, and would vanish with them.
  if (snapshot.reports.some(each => each.host === host && each.state !== 'OK')) return
  const lose = (source: string, check: string, change: Partial<HostView>): Loss => ({
    kind: `unreadable ${source}`,
    subject: host,
    apply: () => addGap(changeView(snapshot, host, change), host, check, `the ${source}`),
  })
  if (instances.length > 0)
    yield lose('log of keepalived', 'check_lvs_director', {
      history: undefined,
      instances: instances.map(({ past: _, standing, ...each }) => ({
        ...each,
        standing: standing && {
          ...standing,
          effectivePriority: undefined,
          trackers: standing.trackers.map((tracker): TrackerState => ({ ...tracker, state: 'unknown' })),
        },
      })),
    })
  if (services?.length)
    yield lose('sockets', 'check_lvs_realserver', {
      services: services.map(each => ({ ...each, socket: 'unknown' })),
    })
}

/** These parts of a view come from the facts of one check. */
const partsOfCheck: Readonly<Record<string, Partial<HostView>>> = {
  check_ipvs_drift: { table: undefined, kernel: undefined, counters: undefined, forwarded: undefined },
  check_lvs_director: { instances: undefined },
  check_lvs_realserver: { services: undefined, programs: undefined, served: undefined },
}

function* loseResults(snapshot: Snapshot): Generator<Loss> {
  for (const report of snapshot.reports) {
    const { host, check, target, peer } = report
    if (peer || check === 'check_lvs_cluster' || isFromOutside(snapshot, report)) continue
    const apply = (): Snapshot =>
      changeReport(changeView(snapshot, host, partsOfCheck[check] ?? {}), report, {
        state: 'UNKNOWN',
        problems: [makeProblem('not-checked', 'UNKNOWN', `${check} did not finish within 10 s`)],
        observed: {},
        metrics: [],
        certificates: undefined,
        certificateEnd: undefined,
        unchecked: undefined,
      })
    yield { kind: `timeout of ${check}`, subject: `${host} ${target}`, apply }
  }
  const { direct = [] } = snapshot
  for (const [at, { host, key, problem }] of direct.entries())
    if (problem === undefined)
      yield {
        kind: 'no direct answer',
        subject: `${host} ${key}`,
        apply: () => ({ ...snapshot, direct: direct.toSpliced(at, 1) }),
      }
}

function* loseDescriptions(snapshot: Snapshot): Generator<Loss> {
  const { sources = [], origins, reports } = snapshot
  for (const [at, { name: host, configId, description }] of sources.entries()) {
    if (description === undefined || sources.length === 1) continue
    const apply = (): Snapshot => ({
      ...addCollectionError(snapshot, { kind: 'no description', host, isOld: false, usesSsh: true }),
      reports: reports.filter(each => !each.peer || ![each.host, each.peer].includes(host)),
      sources: sources.with(at, {
        name: host,
        configId,
        model: undescribed({}).model,
        silence: { text: silence },
      }),
      origins: origins?.map(each => (each.host === host ? { host, from: 'nothing', silence } : each)),
    })
    yield { kind: 'no description', subject: host, apply }
  }
}

/** An agent sends no traffic from a log that it cannot read, or whose lines have waited in a buffer for minutes. */
export function* loseLogs(snapshot: Snapshot): Generator<Loss> {
  const hasLog = (part: unknown = []): boolean => JSON.stringify(part).includes('"source":"log"')
  if (!snapshot.views.some(({ programs, served }) => hasLog([programs, served]))) return
  const dropLog = (all: Traffic | Traffic[]): unknown =>
    Array.isArray(all) ? all.filter(({ source }) => source !== 'log') : all
  const lose = (kind: string, isReadable: boolean, reason: string): Loss => {
    const sources: SourceReport[] = [{ name: 'the access log', isReadable, reason, hidesRequests: true }]
    const views: HostView[] = snapshot.views.map(view => ({
      ...view,
      ...(hasLog(view.served) && { sources }),
      programs: view.programs?.map(each => (hasLog(each) ? { ...each, sources } : each)),
    }))
    return {
      kind,
      subject: 'all hosts',
      apply: () => ({ ...snapshot, views: replaceKey(views, 'traffic', dropLog) }),
    }
  }
  yield lose('unreadable access log', false, 'permission denied')
  yield lose('buffered access log', true, 'nginx keeps new lines in a buffer')
}

function* loseWebsites(snapshot: Snapshot): Generator<Loss> {
  const { websites } = snapshot
  if (!websites?.visits.some(({ answer }) => answer)) return
  const unreached = [...new Set(websites.visits.map(each => each.service))].map(service => ({
    service,
    reason: silence,
  }))
  const aged = ageAnswers(snapshot).websites ?? websites
  yield {
    kind: 'unreached websites',
    subject: 'all',
    apply: () => ({ ...snapshot, websites: { ...aged, unreached } }),
  }
}

/** Makes each stored answer of a website three hours older. */
export function ageAnswers(snapshot: Snapshot): Snapshot {
  const { websites } = snapshot
  return {
    ...snapshot,
    websites: websites && replaceKey(websites, 'time', (time: number) => time - 3 * 3_600_000),
  }
}

/** Makes all traffic older, as if no source had shown a request since. */
export function ageTraffic(snapshot: Snapshot, seconds: number): Snapshot {
  const age = (buckets: readonly TimeBucket[]): TimeBucket[] =>
    buckets.map(bucket => ({ ...bucket, age: bucket.age + seconds }))
  return { ...snapshot, views: replaceKey(snapshot.views, 'buckets', age) }
}

/** Reloads each proxy, after its last request and after the last answer of each website. */
export function reloadProxies(snapshot: Snapshot): Snapshot {
  const { views, websites } = ageTraffic(snapshot, 1)
  return {
    ...snapshot,
    views: views.map(view => ({
      ...view,
      programs: view.programs?.map(program => ({ ...program, load: { id: 1, seconds: 0 } })),
    })),
    websites: websites && {
      ...websites,
      visits: websites.visits.map(visit => ({ ...visit, generation: 'after the reload' })),
    },
  }
}

/** Lists the permanent sources that are readable, such as a log. Each loss makes one of them unreadable. */
export function listPermanentLosses(snapshot: Snapshot): Loss[] {
  return snapshot.views.flatMap(view =>
    [view, ...(view.programs ?? [])]
      .flatMap(({ sources = [] }) => sources)
      .filter(({ isReadable, isPartial }) => isReadable && !isPartial)
      .map(({ name }) => {
        const lose = (sources: readonly SourceReport[]): SourceReport[] =>
          sources.map(each =>
            each.name === name ? { name, isReadable: false, reason: 'permission denied' } : each,
          )
        const apply = (): Snapshot => changeView(snapshot, view.host, replaceKey(view, 'sources', lose))
        return { kind: 'a source stays lost', subject: `${view.host} ${name}`, apply }
      }),
  )
}

/** Removes all that shows whether the services work: the test requests and the traffic. */
export function loseEvidence(snapshot: Snapshot): Snapshot {
  const { reports, ...rest } = ageTraffic(snapshot, 3_600)
  return {
    ...rest,
    reports: reports.filter(({ check }) => check !== 'check_vip_service'),
    direct: undefined,
    websites: undefined,
  }
}
