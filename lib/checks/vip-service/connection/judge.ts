import { parseEndpoint } from '../../../core/endpoint.ts'
import { type About, type Extras, type Finding, group, type Reporter } from '../../../core/finding.ts'
import type { Metric } from '../../../core/metric.ts'
import { hostAt, type Phrase, say } from '../../../core/phrase.ts'
import type { Range } from '../../../core/range.ts'
import type { TlsFacts } from '../../../probe/net/connection-facts.ts'
import type { Failure, FailureKind } from '../../../probe/outcome.ts'
import { report, type serverRules, type serviceRules } from '../rules.ts'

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

/** The verdict on a real server that was asked directly. */
export interface RealServerVerdict extends Verdict {
  /** `192.0.2.11:80` */
  readonly name: string
  readonly address: string
}

/** The server that one attempt has asked. */
export interface Server {
  /** It begins each sentence. */
  readonly name: Phrase
  /** Adds what the finding is about. */
  readonly report: Reporter<typeof serviceRules>
}

/** @param about has `host` if a real server was asked directly: that does not show what clients get */
export function describeServer(endpoint: string, about: About): Server {
  if (about.host === undefined)
    return { name: endpoint, report: (rule, text, facts) => report(rule, text, { ...facts, about }) }
  const port = parseEndpoint(endpoint)?.port
  return {
    name: hostAt(about.host, endpoint),
    report: (rule, text, facts) =>
      report(rule, text, { ...facts, about, clients: 'nothing yet', values: { port, ...facts?.values } }),
  }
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

const ruleOfFailure: Readonly<Record<FailureKind, keyof typeof serverRules>> = {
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
export function judgeFailure({ name, report }: Server, failure: Failure, extras: Extras = {}): Finding {
  const { kind, text, hint, code } = failure
  const rule = code === undefined ? ruleOfFailure[kind] : 'cannot-ask'
  return report(rule, say`${name}: ${text}`, { actions: hint, ...extras })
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

/** The reason of the first problem, or '' if there is none. */
export function findReason(
  [first]: readonly Finding[],
  reasons: Readonly<Partial<Record<string, string>>>,
): string {
  return reasons[first?.rule ?? ''] ?? ''
}

/** The server was asked, and something is wrong. */
export function hasFailed({ state }: Finding): boolean {
  return state === 'WARNING' || state === 'CRITICAL'
}
