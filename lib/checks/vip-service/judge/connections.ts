import { type Finding, group, measure, state } from '../../../core/finding.ts'
import type { Metric } from '../../../core/metric.ts'
import { severity, worst } from '../../../core/state.ts'
import { count, shorten } from '../../../core/text.ts'
import type { TcpGiven } from '../tcp-options.ts'
import { countCertificates } from './old-certificates.ts'
import { formatSeconds, measureTime, type TimeLimits, type Verdict, withoutMetrics } from './verdict.ts'

export type ConnectionLimits = TimeLimits & Pick<TcpGiven, 'failed-warning' | 'failed-critical'>

/**
 * The verdict on the connections through a VIP. Of several, the share that fails is judged by --failed-warning and
 * --failed-critical, but the result is never worse than the worst of the failures.
 * @param hint what to do if there is a problem without a hint of its own
 */
export function judgeConnections(
  vip: string,
  verdicts: readonly Verdict[],
  options: ConnectionLimits,
  hint?: string,
): Finding {
  const [first] = verdicts
  if (first !== undefined && verdicts.length === 1)
    return hint === undefined ? first.finding : { ...first.finding, hint: first.finding.hint ?? hint }
  const tried = verdicts.filter(each => each.finding.state !== 'UNKNOWN')
  const untried = verdicts.filter(each => each.finding.state === 'UNKNOWN')
  const [example] = untried
  if (example === undefined) return judgeShare(vip, tried, options, hint)
  if (tried.length === 0) return example.finding
  const text = `${vip}: ${count(untried.length, 'connection')} could not be tried: ${example.reason}`
  const unasked = state('UNKNOWN', text, { rule: 'cannot-ask', hint: example.finding.hint })
  return group(vip, [judgeShare(vip, tried, options, hint), unasked])
}

/** Judges the share of connections that fail. */
export function judgeShare(
  vip: string,
  tried: readonly Verdict[],
  options: ConnectionLimits,
  hint: string | undefined,
): Finding {
  const failed = tried.filter(each => each.finding.state !== 'OK')
  const percent = Math.round((1000 * failed.length) / tried.length) / 10
  const seconds = tried.flatMap(each => each.seconds ?? []).toSorted((a, b) => a - b)
  const median = seconds[Math.floor((seconds.length - 1) / 2)]
  const share: Metric = {
    label: 'failed',
    value: percent,
    unit: '%',
    warning: options['failed-warning'],
    critical: options['failed-critical'],
    min: 0,
    max: 100,
  }
  const text =
    failed.length === 0
      ? `${vip} answers on all ${tried.length} connections, median ${formatSeconds(median)}`
      : `${describeFailures(vip, tried)}: ${percent} %`
  const finding = measure(text, share, {
    rule: 'connections-failed',
    hint,
    metrics: [
      measureTime(options, median),
      measureTime(options, seconds.at(-1), 'time_max'),
      { label: 'connections', value: tried.length, unit: '', min: 0 },
    ],
    children: showExamples(failed),
  })
  const worstFailure = worst([...failed.map(each => each.finding.state), 'OK'])
  return severity(worstFailure) > severity(finding.state) ? { ...finding, state: worstFailure } : finding
}

/** `192.0.2.10:80: 2 of 8 connections failed (connection refused)` */
export function describeFailures(vip: string, verdicts: readonly Verdict[]): string {
  const tried = verdicts.filter(each => each.finding.state !== 'UNKNOWN')
  const failed = tried.filter(each => each.finding.state !== 'OK')
  const certificates = countCertificates(tried)
  if (certificates !== undefined)
    return `${vip}: ${certificates}, on ${failed.length} of ${tried.length} connections`
  return `${vip}: ${failed.length} of ${count(tried.length, 'connection')} failed (${countReasons(failed)})`
}

/** `2 x connection refused, 1 x 404 Not Found`, the most frequent first; a single reason without its number. */
function countReasons(failed: readonly Verdict[]): string {
  const groups = [...Map.groupBy(failed, ({ reason }) => reason)]
  const sorted = groups.toSorted(([, a], [, b]) => b.length - a.length)
  const [[only] = ['']] = sorted
  return shorten(
    sorted.length === 1 ? only : sorted.map(([reason, { length }]) => `${length} x ${reason}`).join(', '),
    200,
  )
}

/** One finding for each reason, as evidence. */
function showExamples(failed: readonly Verdict[]): Finding[] {
  const examples = new Map(failed.toReversed().map(({ reason, finding }) => [reason, finding]))
  return [...examples.values()].toReversed().slice(0, 10).map(withoutMetrics)
}
