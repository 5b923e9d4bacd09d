import { parseAddress } from '../../../core/address.ts'
import { type Extras, type Finding, group, measure, reportUnknown, state } from '../../../core/finding.ts'
import type { Metric } from '../../../core/metric.ts'
import { atLeast, formatNumber } from '../../../core/range.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { count } from '../../../core/text.ts'
import type { PingReply } from '../../../probe/net/ping.ts'
import { type Failure, type FailureKind, failure, type Outcome } from '../../../probe/outcome.ts'
import type { PingFacts, TargetFacts } from '../facts.ts'
import type { Limits } from '../option-types.ts'
import { reportAskedItself } from './asked-itself.ts'
import { adviseNext, blameOwnHost, reportOwnNetwork } from './first-hop.ts'

/** A value that reaches its limit is too high, as in check_ping and check_icmp. */
export interface Thresholds {
  readonly warning: Limits
  readonly critical: Limits
}

interface Metrics {
  readonly rta: Metric
  readonly pl: Metric
  readonly rtmin: Metric
  readonly rtmax: Metric
}

export function judgePing({ problem, targets }: PingFacts, thresholds: Thresholds): Finding {
  if (problem !== undefined) return reportUnknown('no-targets', problem)
  const own = targets.filter(each => each.own !== undefined)
  const unreached = targets.filter(({ firstHop }) => blameOwnHost(firstHop) !== undefined)
  const others = targets.filter(each => !own.includes(each) && !unreached.includes(each))
  if (others.length === targets.length) return adviseNext(judgePings(targets, thresholds), targets)
  const prefixOf = ({ target }: TargetFacts) => (targets.length === 1 ? '' : `${target}_`)
  const leaveOut = (each: TargetFacts) => Object.values(measureAnswer(unmeasured, thresholds, prefixOf(each)))
  const itself = reportAskedItself(
    own.flatMap(each => each.own ?? []),
    'the ping did not leave it',
    { metrics: own.flatMap(leaveOut) },
  )
  const findings = [
    ...(own.length === 0 ? [] : [itself]),
    ...reportOwnNetwork(unreached, leaveOut),
    ...others.map(each => adviseNext(judgeTarget(each, thresholds, prefixOf(each)), targets)),
  ]
  const [only] = findings
  return only !== undefined && findings.length === 1 ? only : group(describeTargets(others), findings)
}

const unmeasured = failure('missing', 'not asked')

/** The verdict on all targets: on the only one, or a group with a finding for each. */
export function judgePings(targets: readonly TargetFacts[], thresholds: Thresholds): Finding {
  const [only] = targets
  if (only !== undefined && targets.length === 1) return judgeTarget(only, thresholds, '')
  const findings = targets.map(each => judgeTarget(each, thresholds, `${each.target}_`))
  return group(describeTargets(targets), findings)
}

/** `2 of 3 targets answer within 0.2 ms, loss at most 0 %` */
function describeTargets(targets: readonly TargetFacts[]): string {
  const replies = targets.flatMap(({ answer }) =>
    answer.ok && answer.value.received > 0 ? answer.value : [],
  )
  const share = replies.length === targets.length ? '' : ` of ${targets.length}`
  if (replies.length === 0) return `none${share} targets answers`
  const slowest = Math.max(...replies.map(({ rta = 0 }) => rta))
  const loss = Math.max(...replies.map(reply => lossOf(reply) ?? 0))
  return `${replies.length}${share} targets answer within ${formatMs(slowest)}, loss at most ${formatPercent(loss)}`
}

/** @param prefix of the labels in the performance data */
function judgeTarget(
  { target, answer, firstHop }: TargetFacts,
  thresholds: Thresholds,
  prefix: string,
): Finding {
  const { rta, pl, rtmin, rtmax } = measureAnswer(answer, thresholds, prefix)
  const metrics = [rta, pl, rtmin, rtmax]
  if (!answer.ok) return judgeFailure(target, answer, metrics)
  const reply = answer.value
  const subject = describeSubject(target, reply)
  const extras = { details: describeDetails(reply), metrics }
  if (reply.received === 0) return judgeSilence(subject, reply, firstHop?.answersArp === true, extras)
  const time = `${subject} answers in ${formatMs(rta.value)}`
  const problems = [
    reply.sent === undefined
      ? judgeUnfinished(subject, reply)
      : measure(`${subject}: ${formatPercent(pl.value)} packet loss`, pl, { rule: 'loss' }),
    measure(time, rta, { rule: 'slow' }),
    ...judgeDuplicates(subject, target, reply),
  ].filter(each => each.state !== 'OK')
  const text = `${time}, loss ${formatPercent(pl.value)}`
  const [first = state('OK', text)] = problems
  if (problems.length < 2) return { ...first, ...extras }
  return group(
    text,
    problems.map(each => ({ ...each, metrics: [] })),
    extras,
  )
}

/** A name with the address that was pinged, because a name can have several. */
function describeSubject(target: string, { address }: PingReply): string {
  return address === undefined || address === target ? target : `${target} (${address})`
}

/** A value that was not measured stays undefined. If no packet was answered, only the loss is known. */
function measureAnswer(
  answer: Outcome<PingReply>,
  { warning, critical }: Thresholds,
  prefix: string,
): Metrics {
  const reply = answer.ok ? answer.value : undefined
  const isAnswered = reply !== undefined && reply.received > 0
  const time = (label: string, value: number | undefined): Metric => ({
    label: prefix + label,
    value: isAnswered ? value : undefined,
    unit: 'ms',
    min: 0,
  })
  return {
    rta: { ...time('rta', reply?.rta), warning: atLeast(warning.rta), critical: atLeast(critical.rta) },
    pl: {
      label: `${prefix}pl`,
      value: reply === undefined ? undefined : lossOf(reply),
      unit: '%',
      warning: atLeast(warning.loss),
      critical: atLeast(critical.loss),
      min: 0,
      max: 100,
    },
    rtmin: time('rtmin', reply?.rtmin),
    rtmax: time('rtmax', reply?.rtmax),
  }
}

function lossOf({ sent, received }: PingReply): number | undefined {
  if (sent === undefined) return received === 0 ? 100 : undefined
  return sent === 0 ? undefined : (100 * (sent - received)) / sent
}

/** No packet was answered. If a router has reported why, the target is unreachable. */
function judgeSilence(
  subject: string,
  { sent, notices }: PingReply,
  answersArp: boolean,
  extras: Extras,
): Finding {
  if (sent === 0)
    return state('UNKNOWN', `${subject} was not pinged: ping sent no packet`, {
      rule: 'ping-failed',
      ...extras,
    })
  const [notice] = notices
  if (notice !== undefined) {
    const text = `${subject} is unreachable: ${notice.from} reports ${notice.text}`
    return state('CRITICAL', text, { rule: 'unreachable', ...extras })
  }
  const silence =
    sent === undefined
      ? 'did not answer ping before the deadline'
      : `does not answer ping (${count(sent, 'packet')} sent)`
  if (!answersArp) return state('CRITICAL', `${subject} ${silence}`, { rule: 'no-reply', ...extras })
  // The host is up, and the network between the two works.
  const hint = 'On the active director, find what drops packets from here: check_lvs_director --firewall'
  return state('CRITICAL', `${subject} ${silence}, but it answers ARP`, { rule: 'no-reply', hint, ...extras })
}

function judgeUnfinished(subject: string, { received }: PingReply): Finding {
  const text = `${subject} answered ${count(received, 'packet')}, but ping did not end before the deadline: the packet loss is unknown`
  return state('UNKNOWN', text, { rule: 'ping-hung' })
}

function judgeDuplicates(subject: string, target: string, { duplicates }: PingReply): Finding[] {
  if (duplicates === 0) return []
  const text = `${subject} sent ${count(duplicates, 'duplicate answer')}: probably two hosts have this address`
  return [
    state('WARNING', text, { rule: 'duplicates', hint: `Run check_vip_conflict -H ${quoteWord(target)}` }),
  ]
}

const ruleOf: Readonly<Record<FailureKind, string>> = {
  missing: 'no-ping',
  denied: 'not-permitted',
  unresolved: 'name-not-resolved',
  unreachable: 'own-network',
  timeout: 'ping-hung',
  refused: 'ping-failed',
  closed: 'ping-failed',
  malformed: 'ping-failed',
  untrusted: 'ping-failed',
}

/** Ping could not do its work. That proves nothing about the target. */
function judgeFailure(target: string, { kind, text, hint }: Failure, metrics: readonly Metric[]): Finding {
  // Ping waits for the name server and prints nothing.
  const isName = kind === 'timeout' && parseAddress(target) === undefined
  return state('UNKNOWN', `${target} could not be pinged: ${text}`, {
    rule: ruleOf[kind],
    metrics,
    hint: isName ? `Check the name: getent hosts ${quoteWord(target)}` : hint,
  })
}

function describeDetails({ notices, redirects, damaged }: PingReply): string[] {
  const lines = [...notices, ...redirects].map(
    ({ from, text, count: times }) => `${from} reports ${text}${times === 1 ? '' : ` (${times} times)`}`,
  )
  return damaged === 0 ? lines : [...lines, `${count(damaged, 'answer')} came back damaged`]
}

function formatMs(value: number | undefined): string {
  return value === undefined ? 'unknown time' : `${formatNumber(Math.round(value * 1000) / 1000)} ms`
}

function formatPercent(value: number | undefined): string {
  return value === undefined ? 'unknown' : `${formatNumber(Math.round(value * 10) / 10)} %`
}
