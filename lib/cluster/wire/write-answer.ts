/** Serializes the response of an agent, and shortens it until it fits into the size limit of NRPE. */

import { limitSources, type SourceReport, withoutTree } from '@lvs/balancers/pools'
import {
  hasImpact,
  mayAlarm,
  type ServerTraffic,
  shortenPast,
  sumBuckets,
  type Traffic,
} from '@lvs/balancers/traffic'
import { version } from '@lvs/checks/runtime'
import { outputLimits } from '@lvs/host/data'
import { cutLists, renderFacts } from '@lvs/plugin/runner'
import { formatSize } from '@lvs/plugin/text'
import type { HostView } from './answer.ts'
import { clusterLimits } from './limits.ts'
import type { SettingsSection } from './settings/schema.ts'
import type { Snapshot } from './snapshot.ts'

/** The notes in a History that show whether keepalived runs. Agents send these words, so they must not change. */
export const logNotes = {
  boot: 'the host started',
  start: 'keepalived started',
  reload: 'keepalived reloaded its configuration',
  stop: 'keepalived stopped',
} as const

/** The format number of the results. A later agent may add keys. Any other change needs a new number. */
export const answerFormat = 2

/** The maximum size of a response in bytes. NRPE silently cuts one at 64 KiB. */
const maxBytes = 60_000

/** The entry among the sources that tells the monitoring host that the traffic was dropped. */
const droppedTraffic: SourceReport = {
  name: 'the traffic',
  isReadable: false,
  reason: `the answer of the agent would exceed the limit of ${maxBytes} bytes`,
  hidesRequests: true,
}

/**
 * Writes the response of an agent as one line of JSON, which read-answer.ts reads. A long response is compressed. If that is
 * not enough, it drops in turn the time series of its traffic, its traffic, its counters, its connections, its table, then
 * its performance data, the ends of long lists and the less important problems.
 * `reserved` is the number of bytes that will be added: the response is compressed for them, but loses nothing.
 */
export function writeAnswer(
  { problem, began, ended, reports, views: [view] }: Snapshot,
  reserved: number = 0,
): string {
  const whole = { format: answerFormat, version, problem, began, ended, results: reports, view }
  const plain = renderFacts(whole)
  if (Buffer.byteLength(plain) + reserved < maxBytes) return `${plain}\n`
  // The reduced parts of the view: the kernel without its connections, and the counters without those of single real servers.
  const kernel = view?.kernel && { settings: view.kernel.settings }
  const counters = view?.counters?.map(({ key, traffic }) => ({ key, traffic }))
  const hasTraffic: boolean = (view?.programs ?? view?.served) !== undefined
  const sources = limitSources([...(hasTraffic ? [droppedTraffic] : []), ...(view?.sources ?? [])])
  // Each shortened response lacks the traffic that IPVS has `forwarded`, and so the flag that this is complete.
  const withViewParts = (parts: Partial<HostView>) => ({
    ...whole,
    view: { ...view, forwarded: undefined, hasAllTraffic: undefined, sources, ...parts },
  })
  const programs = view?.programs?.map(program =>
    program.pools.length === 0 ? program : withoutTree(program),
  )
  const withoutTable = withViewParts({ kernel, counters: undefined, table: undefined, programs })
  const withFewerProblems = (max: number, maxListLength: number) => ({
    ...withoutTable,
    results: reports.map(report => ({
      ...report,
      problems: report.problems
        .slice(0, max)
        .map(one => ({ ...one, about: one.about && cutLists(one.about, maxListLength) })),
      metrics: [],
    })),
  })
  // Not imported: few answers need it, and it would slow down each start.
  const { deflateSync } = process.getBuiltinModule('node:zlib')
  const withSuspiciousTraffic = withViewParts({
    forwarded: view?.forwarded && selectSuspiciousTraffic(view.forwarded),
    sources: view?.sources,
  })
  const shorter = [
    withViewParts({}),
    ...(counters ? [withViewParts({ counters }), withViewParts({ counters: undefined })] : []),
    withViewParts({ kernel, counters: undefined }),
    withoutTable,
    withFewerProblems(20, 20_000),
    withFewerProblems(20, 200),
    withFewerProblems(1, 20),
  ]
  // From the whole response to the shortest one. The iterator is lazy, so it only compresses until one fits.
  const attempts: [answer: object, edit: TrafficEdit][] = [
    [whole, all => all],
    ...trafficEdits.map((edit): [object, TrafficEdit] => [withSuspiciousTraffic, edit]),
    ...shorter.map((each): [object, TrafficEdit] => [each, dropTraffic]),
  ]
  const packed = attempts
    .values()
    .map(([each, edit]) => Buffer.from(stringify(each, edit)))
    .filter(({ length }) => length <= clusterLimits.unpackedAnswer)
    .map(each => deflateSync(each).toString('base64'))
    .find(({ length }) => length < maxBytes)
  const tooLong = {
    format: answerFormat,
    problem: { text: `its results are longer than the limit of ${maxBytes} bytes` },
    began,
    ended,
    results: [],
  }
  return `${JSON.stringify(packed === undefined ? tooLong : { packed })}\n`
}

/** Shortens or drops a list of traffic. `owner` is the tree, website, pool or server that has it. */
type TrafficEdit = (all: readonly Traffic[], owner: object) => readonly Traffic[] | undefined

const dropTraffic: TrafficEdit = () => undefined
/** The steps that shorten the traffic: merge the buckets, then also drop the traffic of each server, which has an `address`. */
const trafficEdits: readonly TrafficEdit[] = [
  all => all.map(mergeTimeBuckets),
  (all, owner) => ('address' in owner ? undefined : all.map(mergeTimeBuckets)),
]

/**
 * Selects the virtual servers whose traffic may show a fault: the lifetimes of connections, which are only sent if they differ
 * between real servers, a history that could open an alarm, or more than one time bucket.
 */
function selectSuspiciousTraffic(all: readonly ServerTraffic[]): ServerTraffic[] {
  const isSuspicious = ({ traffic }: ServerTraffic): boolean =>
    traffic.some(
      ({ source, buckets, past }) => source === 'lifetimes' || mayAlarm(past) || buckets.length > 1,
    )
  const services = new Set(all.filter(isSuspicious).map(({ service }) => service))
  return all.filter(({ service }) => services.has(service))
}

/**
 * Merges the time buckets into four, split at the ages of 3, 55 and 150 seconds. They still show a repair, the last minute, and
 * how long a fault has lasted. The history (`past`) is shortened to 6 buckets, or dropped if it shows no failed or slow request.
 */
function mergeTimeBuckets(traffic: Traffic): Traffic {
  const groups = Map.groupBy(traffic.buckets, ({ age }) => [3, 55, 150].findIndex(end => age < end))
  const past = traffic.past?.some(hasImpact) ? shortenPast(traffic.past, 6) : undefined
  return { ...traffic, buckets: [...groups.values()].map(sumBuckets), past }
}

function stringify(answer: object, edit: TrafficEdit): string {
  return JSON.stringify(answer, function (this: object, key: string, value: unknown) {
    // The counters of IPVS have a key with the same name.
    return key === 'traffic' && Array.isArray(value) ? edit(value, this) : value
  })
}

/** The responses for lvs_describe, lvs_services and the single checks, within that for lvs_status. Each is a line of JSON. */
export type MoreAnswers = {
  readonly describe?: string
  readonly services?: string
  readonly outputs?: string
  readonly settings?: string
}

/** Adds each further response as a key of the JSON in `answer`, unless it would exceed the size limit of the transport. */
export function addAnswers(answer: string, more: MoreAnswers, isNrpe: boolean): string {
  return Object.entries(more).reduce((sent, [key, line]) => {
    const longer = `${sent.trimEnd().slice(0, -1)},"${key}":${line.trimEnd()}}\n`
    return Buffer.byteLength(longer) < findMaxAnswerBytes(isNrpe) ? longer : sent
  }, answer)
}

/** Returns the size limit of the transport. With ssh, it is half of the output that the monitoring host reads from a program. */
function findMaxAnswerBytes(isNrpe: boolean): number {
  return isNrpe ? maxBytes : outputLimits.other / 2
}

/** Adds the settings in the space that is left. The largest sections are replaced by a note about the limit until the rest fits. */
export function addSettings(answer: string, sections: readonly SettingsSection[], isNrpe: boolean): string {
  if (sections.length === 0) return answer
  const longer: string = addAnswers(answer, { settings: renderFacts(sections) }, isNrpe)
  const measure = ({ used = '', pending = '' }: SettingsSection): number => used.length + pending.length
  const largest: SettingsSection = sections.reduce((one, other) =>
    measure(other) > measure(one) ? other : one,
  )
  if (longer !== answer || measure(largest) === 0) return longer
  const gap: string = `the answer would exceed the limit of ${formatSize(findMaxAnswerBytes(isNrpe))}${isNrpe ? ', so use ssh' : ''}`
  const shorter = sections.map(section =>
    section === largest ? { name: section.name, kind: section.kind, gap } : section,
  )
  return addSettings(answer, shorter, isNrpe)
}
