/** The types and helpers that all protocols of check_vip_service use to evaluate one test request. */

import { parseEndpoint } from '@lvs/host/addresses'
import { hostAt, type ProblemSubjects } from '@lvs/host/findings'
import type { Timed, TlsFacts } from '@lvs/host/requests'
import type { Metric } from '@lvs/plugin'
import { overload } from '@lvs/plugin/runner'
import { type Phrase, say } from '@lvs/plugin/text'
import { combineProblems, type Reporter } from '#core/finding.ts'
import type { Finding } from '#findings.ts'
import type { ServiceOptions } from '../options.ts'
import { report, type serviceRules } from '../rules.ts'

/** The result of one test request. */
export interface AttemptVerdict {
  readonly finding: Finding
  /** What is wrong, without subject and figures, so that equal problems of many attempts can be counted. */
  readonly reason: string
  /** How long the response took, if one came. */
  readonly seconds?: number
  /** The certificate at the VIP or at the real server, if one was seen. */
  readonly tls?: TlsFacts
  /** Over UDP: the other endpoint that the response came from. */
  readonly answeredFrom?: string
  /** Over UDP: the number of datagrams that were lost before the response. */
  readonly lost?: number
  /** Over UDP: no response came, and none is needed. */
  readonly isSilent?: true
}

/** What is wrong with the content of a response. */
export type ResponseProblem = Pick<AttemptVerdict, 'finding' | 'reason'>

/** The result for a real server that was probed directly. */
export interface RealServerVerdict extends AttemptVerdict {
  /** `192.0.2.11:80` */
  readonly name: string
  readonly address: string
}

/** The server that one test request went to, as the subject of findings. */
export interface ProbedServer {
  /** The name with which each sentence about the server begins. */
  readonly name: Phrase
  /** Reports a finding, and adds what it is about. */
  readonly report: Reporter<typeof serviceRules>
}

export function hostOf(endpoint: string): string {
  return parseEndpoint(endpoint)?.host ?? endpoint
}

export function isAboutUdp(about: ProblemSubjects | undefined): boolean {
  return about?.services?.[0]?.startsWith('UDP ') === true
}

/** Names a VIP endpoint, with `/udp` for UDP, because a name server has two virtual servers on one port. */
export function nameVip(endpoint: string, about: ProblemSubjects): string {
  return isAboutUdp(about) ? `${endpoint}/udp` : endpoint
}

/**
 * Builds the name and the reporter for a server.
 * `about` has `host` if a real server was probed directly, which does not show what clients get.
 */
export function describeServer(endpoint: string, about: ProblemSubjects): ProbedServer {
  if (about.host === undefined)
    return {
      name: nameVip(endpoint, about),
      report: (rule, text, facts) => report(rule, text, { ...facts, about }),
    }
  const port = parseEndpoint(endpoint)?.port
  return {
    name: hostAt(about.host, endpoint),
    report(rule, text, facts) {
      const finding = report(rule, text, { ...facts, about, clients: 'nothing yet' })
      return { ...finding, values: { port, ...finding.values } }
    },
  }
}

/** Builds the metric for the response time, with the thresholds of -w and -c. */
export function measureTime(limits: ServiceOptions, seconds: number | undefined, label = 'time'): Metric {
  const { warning, critical, timeout } = limits
  return { label, value: seconds, unit: 's', warning, critical, min: 0, max: timeout }
}

/**
 * Evaluates the response time. `lostMs` was subtracted from `totalMs`, because this host was overloaded.
 * The result is UNKNOWN if the response is only fast enough without that time.
 */
export function judgeTime(
  server: ProbedServer,
  text: Phrase,
  { totalMs, lostMs = 0 }: Partial<Timed>,
  limits: ServiceOptions,
  values: { readonly lost?: number } = {},
): Finding {
  const judge = (ms: number | undefined): Finding => {
    const seconds: number | undefined = toSeconds(ms)
    return server.report('slow', text, {
      metric: measureTime(limits, seconds),
      values: { seconds, ...values },
    })
  }
  const withoutLostTime: Finding = judge(totalMs)
  if (withoutLostTime.state !== 'OK' || lostMs === 0 || judge((totalMs ?? 0) + lostMs).state === 'OK')
    return withoutLostTime
  return server.report(
    'cannot-ask',
    say`${server.name} answers, but its speed is unknown, because ${overload.text}`,
    {
      actions: overload.hint,
    },
  )
}

export function toSeconds(ms: number | undefined): number | undefined {
  return ms === undefined ? undefined : ms / 1000
}

/** Formats seconds with three decimal places; the perfdata has six. */
export function formatSeconds(seconds: number | undefined): string {
  return seconds === undefined ? 'unknown time' : `${seconds.toFixed(3)} s`
}

/**
 * Combines all findings about one response into its result. `well` is the finding if nothing is wrong.
 * `reasons` has a short reason for each rule.
 */
export function judgeAnswer(
  well: Finding,
  judged: readonly Finding[],
  reasons: Readonly<Partial<Record<string, string>>>,
): AttemptVerdict {
  const first = judged.find(finding => finding.state !== 'OK')
  const all: typeof reasons = { 'cannot-ask': overload.text, ...reasons }
  return { finding: combineProblems(well, judged), reason: all[first?.rule ?? ''] ?? '' }
}

/** True if the server was probed, and something is wrong. */
export function hasFailed({ state }: Finding): boolean {
  return state === 'WARNING' || state === 'CRITICAL'
}
