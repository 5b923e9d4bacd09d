import { type Extras, type Finding, group, state } from '../../../core/finding.ts'
import type { Metric } from '../../../core/metric.ts'
import type { Range } from '../../../core/range.ts'
import type { TlsFacts } from '../../../probe/net/connection-facts.ts'
import { type Failure, type FailureKind, isPeersFault } from '../../../probe/outcome.ts'

/** The verdict on one attempt. */
export interface Verdict {
  readonly finding: Finding
  /** What is wrong, without subject and figures, so that equal problems of many attempts can be counted. */
  readonly reason: string
  /** How long the answer took; undefined if none came. */
  readonly seconds: number | undefined
  /** The certificate at the VIP or at the real server, if one was seen. */
  readonly tls?: TlsFacts
}

/** The thresholds for the time of an answer. */
export interface TimeLimits {
  readonly warning: Range | undefined
  readonly critical: Range | undefined
  readonly timeout: number
}

/** The time that -w and -c are about. */
export function measureTime(limits: TimeLimits, seconds: number | undefined, label = 'time'): Metric {
  const { warning, critical, timeout } = limits
  return { label, value: seconds, unit: 's', warning, critical, min: 0, max: timeout }
}

/** With three decimal places; the perfdata has six. */
export function formatSeconds(seconds: number | undefined): string {
  return seconds === undefined ? 'unknown time' : `${seconds.toFixed(3)} s`
}

const ruleOfFailure: Readonly<Record<FailureKind, string>> = {
  timeout: 'no-answer',
  refused: 'refused',
  unreachable: 'unreachable',
  closed: 'broken-off',
  malformed: 'malformed',
  untrusted: 'certificate-untrusted',
  denied: 'cannot-ask',
  missing: 'cannot-ask',
  unresolved: 'cannot-ask',
}

/** No usable answer: CRITICAL if the server is at fault, UNKNOWN if this host could not ask. */
export function judgeFailure(subject: string, failure: Failure, extras: Extras = {}): Finding {
  const { kind, text, hint, code } = failure
  const isAsked = isPeersFault(kind) && code === undefined
  const rule = isAsked ? ruleOfFailure[kind] : 'cannot-ask'
  return state(isAsked ? 'CRITICAL' : 'UNKNOWN', `${subject}: ${text}`, { rule, hint, ...extras })
}

/** One finding with these metrics: the only problem, or a group of all problems, or `well`. */
export function combineProblems(
  well: Finding,
  problems: readonly Finding[],
  extras: Pick<Finding, 'metrics' | 'details'>,
): Finding {
  const [first = well] = problems
  if (problems.length < 2) return { ...first, metrics: extras.metrics, details: extras.details }
  return group(well.text, problems.map(withoutMetrics), extras)
}

/** For a part of a finding: its metrics are in the whole. */
export function withoutMetrics(finding: Finding): Finding {
  return { ...finding, metrics: [], children: finding.children.map(withoutMetrics) }
}

/** `no answer within 10 s` from `192.0.2.10:80: no answer within 10 s`. */
export function withoutSubject(subject: string, text: string): string {
  return text.slice(subject.length).replace(/^:? /, '')
}
