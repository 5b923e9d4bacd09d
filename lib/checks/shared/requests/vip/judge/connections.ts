import type { Action, Impact, ProblemSubjects } from '@lvs/host/findings'
import {
  countMetric,
  group,
  type Metric,
  measure,
  severity,
  statementsOf,
  worst,
  worstFirst,
} from '@lvs/plugin'
import { count, shorten } from '@lvs/plugin/text'
import { withoutMetrics } from '#core/finding.ts'
import type { Finding } from '#findings.ts'
import {
  type AttemptVerdict,
  formatSeconds,
  hasFailed,
  isAboutUdp,
  measureTime,
} from '../../connection/judge.ts'
import type { ServiceOptions } from '../../options.ts'
import { report } from '../../rules.ts'
import { countCertificates } from '../../tls/judge/certificate.ts'
import type { ConnectionValues } from '../rules.ts'

/** The service behind a VIP. */
export interface TestedService {
  /** The name for output: `192.0.2.10:80`, `192.0.2.10:53/udp` */
  readonly name: string
  /** `192.0.2.10:53` */
  readonly endpoint: string
  readonly about: ProblemSubjects
}

/**
 * Evaluates the connections through a VIP. Of several, the share that fails is compared with --failed-warning and
 * --failed-critical, but the result is never worse than the worst of the failures.
 * `actions` are used for a problem that has none of its own.
 */
export function judgeConnections(
  vip: TestedService,
  verdicts: readonly AttemptVerdict[],
  options: ServiceOptions,
  actions?: readonly Action[],
): Finding {
  const [first] = verdicts
  if (first !== undefined && verdicts.length === 1) {
    const finding = addReason(first.finding, first.reason)
    return actions === undefined || finding.actions?.length ? finding : { ...finding, actions }
  }
  const tried = verdicts.filter(verdict => verdict.finding.state !== 'UNKNOWN')
  const untried = verdicts.filter(verdict => verdict.finding.state === 'UNKNOWN')
  const [example] = untried
  if (example === undefined) return judgeShare(vip, tried, options, actions)
  if (tried.length === 0) return example.finding
  const text = `${vip.name}: ${count(untried.length, 'connection')} could not be judged: ${example.reason}`
  const unasked = report('cannot-ask', text, { about: vip.about, actions: example.finding.actions })
  return group(vip.name, [judgeShare(vip, tried, options, actions), unasked])
}

/** Adds the values `reason` and `symptom` to the finding of a single failed connection. */
function addReason(finding: Finding, symptom: string): Finding {
  if (finding.kind === 'group')
    return { ...finding, children: finding.children.map(child => addReason(child, symptom)) }
  return hasFailed(finding)
    ? { ...finding, values: { reason: finding.rule, symptom, ...finding.values } }
    : finding
}

/**
 * True if some datagrams were refused and all others got no response.
 * Linux limits the rate of its ICMP errors, so a closed UDP port refuses only some datagrams.
 */
export function isRefusedOverUdp(verdicts: readonly AttemptVerdict[]): boolean {
  const rules = verdicts.map(({ finding }) => finding.rule)
  const isUdp = isAboutUdp(verdicts[0]?.finding.about)
  return isUdp && rules.includes('refused') && rules.every(rule => rule === 'refused' || rule === 'no-answer')
}

/** Summarizes the connections through a VIP: the impact on clients, and the most frequent reason for failures. */
export function summarizeAttempts(verdicts: readonly AttemptVerdict[]): {
  readonly clients: Impact
  readonly values: ConnectionValues
} {
  const tried = verdicts.filter(({ finding }) => finding.state !== 'UNKNOWN')
  const failed = tried
    .map(({ finding }) => worstFirst(statementsOf(finding).filter(hasFailed)))
    .filter(({ length }) => length > 0)
  const countWith = (impact: Impact) =>
    failed.filter(all => all.some(finding => finding.clients === impact)).length
  const reasons = groupByFrequency(failed, ([first]) => first?.rule)
  const isClosedUdpPort = isRefusedOverUdp(tried)
  const commonest = isClosedUdpPort ? reasons.find(([rule]) => rule === 'refused') : reasons[0]
  const numbers = verdicts.length > 1 ? { connections: tried.length, failed: failed.length } : {}
  const [symptom] = groupByFrequency(
    tried.filter(({ finding }) => hasFailed(finding) && (!isClosedUdpPort || finding.rule === 'refused')),
    ({ reason }) => reason,
  )
  // These flags must hold for all failures with the commonest rule. `namesCause`: the server itself has explained the failure.
  const isConnected = commonest?.[1].every(([first]) => first?.values?.isConnected) || undefined
  const answeredFrom = tried.find(verdict => verdict.answeredFrom !== undefined)?.answeredFrom
  const namesCause = commonest?.[1].every(([first]) => first?.values?.namesCause) || undefined
  const values = {
    reason: commonest?.[0],
    symptom: symptom?.[0],
    status: commonest?.[1][0]?.[0]?.values?.status,
    isConnected,
    namesCause,
    answeredFrom,
    ...numbers,
  }
  const affected = countWith('all fail')
  if (affected > 0) return { clients: affected === tried.length ? 'all fail' : 'some fail', values }
  return { clients: countWith('slow') > 0 ? 'slow' : 'nothing yet', values }
}

/** Reports the percentage of failed connections, with the metrics of all. `tried` has no UNKNOWN results. */
export function judgeShare(
  { name: vip, about }: TestedService,
  tried: readonly AttemptVerdict[],
  options: ServiceOptions,
  actions: readonly Action[] | undefined,
): Finding {
  const failed = tried.filter(verdict => verdict.finding.state !== 'OK')
  const percent = Math.round((1000 * failed.length) / tried.length) / 10
  const median = findMedianTime(tried)
  // -E and -B show the connection with the median time.
  const typical = tried.find(verdict => verdict.seconds === median)?.finding
  const limits = { warning: options['failed-warning'], critical: options['failed-critical'] }
  const share: Metric = { label: 'failed', value: percent, unit: '%', ...limits, min: 0, max: 100 }
  const text =
    failed.length === 0
      ? `${vip} answers on all ${tried.length} connections, median ${formatSeconds(median)}`
      : `${describeFailures(vip, tried)}: ${percent} %`
  const measured = measure(text, share)
  const worstFailure = worst([...failed.map(verdict => verdict.finding.state), 'OK'])
  // No threshold makes it OK that all connections fail.
  const isTotalFailureOk: boolean = percent === 100 && measured.state === 'OK'
  return report('connections-failed', measured.text, {
    state:
      isTotalFailureOk || severity(worstFailure) > severity(measured.state) ? worstFailure : measured.state,
    about,
    ...summarizeAttempts(tried),
    actions,
    metrics: [
      share,
      measureTime(options, median),
      measureTime(options, listTimes(tried).at(-1), 'time_max'),
      countMetric('connections', tried.length),
      ...(typical?.metrics ?? []).filter(({ label }) => label.startsWith('time_')),
    ],
    children: failed.length === 0 && typical?.kind === 'statement' ? typical.children : showExamples(failed),
  })
}

/** Returns the response times, the shortest first. */
function listTimes(verdicts: readonly AttemptVerdict[]): number[] {
  return verdicts.flatMap(({ seconds }) => seconds ?? []).toSorted((one, other) => one - other)
}

export function findMedianTime(verdicts: readonly AttemptVerdict[]): number | undefined {
  const times: number[] = listTimes(verdicts)
  return times[Math.floor((times.length - 1) / 2)]
}

/** Describes the failures: `192.0.2.10:80: 2 of 8 connections failed (connection refused)`. */
export function describeFailures(vip: string, verdicts: readonly AttemptVerdict[]): string {
  const tried = verdicts.filter(verdict => verdict.finding.state !== 'UNKNOWN')
  const failed = tried.filter(verdict => verdict.finding.state !== 'OK')
  const certificates = countCertificates(tried)
  if (certificates !== undefined)
    return `${vip}: ${certificates}, on ${failed.length} of ${tried.length} connections`
  return `${vip}: ${failed.length} of ${count(tried.length, 'connection')} failed (${countReasons(failed)})`
}

/** Counts the reasons, the most frequent first: `2 x connection refused, 1 x 404 Not Found`. A single reason has no number. */
function countReasons(failed: readonly AttemptVerdict[]): string {
  const groups = groupByFrequency(failed, ({ reason }) => reason)
  const counted = groups.map(([reason, { length }]) =>
    groups.length === 1 ? reason : `${length} x ${reason}`,
  )
  return shorten(counted.join(', '), 200)
}

/** Groups items by key, the largest group first. */
function groupByFrequency<T, Key>(items: readonly T[], keyOf: (item: T) => Key): [Key, T[]][] {
  return [...Map.groupBy(items, keyOf)].toSorted(([, a], [, b]) => b.length - a.length)
}

/** One finding for each reason, as evidence. */
function showExamples(failed: readonly AttemptVerdict[]): Finding[] {
  const examples = new Map(failed.toReversed().map(({ reason, finding }) => [reason, finding]))
  return [...examples.values()].toReversed().slice(0, 10).map(withoutMetrics)
}
