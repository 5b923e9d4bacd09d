import { parseAddress } from '@lvs/host/addresses'
import { elsewhere, fix, hostAt, inspect, type ProblemSubjects } from '@lvs/host/findings'
import type { FirstHop } from '@lvs/host/network'
import { type Failure, type FailureKind, valueIfOk } from '@lvs/host/probes'
import type { PingReply } from '@lvs/host/requests'
import { atLeast, type Extras, group, type Metric, type State, state } from '@lvs/plugin'
import { override } from '@lvs/plugin/runner'
import { count, formatNumber, type Phrase, quoteWord, say } from '@lvs/plugin/text'
import { combineProblems } from '#core/finding.ts'
import { requestingHost } from '#core/phrase.ts'
import type { Finding } from '#findings.ts'
import { addressOf, type PingFacts, type TargetFacts } from './facts.ts'
import { adviseNext, findOwnHostFault, reportOwnNetwork, reportProbedItself } from './judge-own-host.ts'
import type { PingOptions } from './options.ts'
import { type pingRules, report } from './rules.ts'

type Facts = Extras & { readonly about: ProblemSubjects }

/**
 * Turns the pings into the result of check_vip_ping. A target is not judged if this host has it itself (`own`), or if the
 * network of this host is at fault.
 */
export function judgePing({ problem, targets }: PingFacts, thresholds: PingOptions): Finding {
  if (problem !== undefined) return report('no-targets', problem.text, { actions: problem.hint })
  const own = targets.filter(target => target.own !== undefined)
  const unreached = targets.filter(({ firstHop }) => findOwnHostFault(firstHop) !== undefined)
  const others = targets.filter(target => !own.includes(target) && !unreached.includes(target))
  const prefixOf = ({ target }: TargetFacts) => (targets.length === 1 ? '' : `${target}_`)
  const itself = reportProbedItself(
    own.flatMap(each => each.own ?? []),
    'the ping did not leave it',
    { about: { vips: own.map(addressOf) } },
  )
  const unasked = [...(own.length === 0 ? [] : [itself]), ...reportOwnNetwork(unreached)]
  const asked = others.map(other =>
    adviseNext(judgeTarget(other, thresholds, { vips: [addressOf(other)] }, prefixOf(other))),
  )
  const findings = applyMinAlive(asked, unasked, thresholds) ?? [...unasked, ...asked]
  const [only] = findings
  return only !== undefined && findings.length === 1 ? only : group(describeTargets(others), findings)
}

/** Applies -m: only the best targets decide the state. Returns undefined if all targets count. */
function applyMinAlive(
  asked: readonly Finding[],
  unasked: readonly Finding[],
  { 'min-alive': needed, state: restated }: PingOptions,
): Finding[] | undefined {
  if (needed === undefined) return undefined
  const states = new Map(restated.map(each => [each.rule, each.state]))
  const select = (...allowed: State[]) =>
    asked.filter(finding => allowed.includes(override(finding, states).state))
  const enough = [select('OK'), select('OK', 'WARNING')].find(({ length }) => length >= needed)
  const children = [...unasked, ...asked.filter(finding => !enough?.includes(finding))]
  if (enough === undefined || children.length === 0) return undefined
  return [...enough, state('OK', `the other targets do not count, because of -m ${needed}`, { children })]
}

/** Summarizes the targets: `2 of 3 targets answer within 0.2 ms, loss at most 0 %`. */
function describeTargets(targets: readonly TargetFacts[]): string {
  if (targets.length === 0) return 'no target could be tested'
  const replies = targets.flatMap(({ answer }) =>
    answer.ok && answer.value.received > 0 ? answer.value : [],
  )
  const share = replies.length === targets.length ? '' : ` of ${targets.length}`
  if (replies.length === 0) return `none${share} targets answers`
  const slowest = Math.max(...replies.map(({ rta = 0 }) => rta))
  const loss = Math.max(...replies.map(reply => lossOf(reply) ?? 0))
  return `${replies.length}${share} targets answer within ${formatMs(slowest)}, loss at most ${formatPercent(loss)}`
}

/**
 * Evaluates the pings of one target. `about` has `host` if the target is a director or a real server, not a VIP.
 * `prefix` goes before the labels in the performance data.
 */
export function judgeTarget(
  { target, answer, firstHop }: TargetFacts,
  thresholds: PingOptions,
  about: ProblemSubjects,
  prefix = '',
): Finding {
  const metrics = measureAnswer(valueIfOk(answer), thresholds, prefix)
  const [rta, pl] = metrics
  const name = about.host === undefined ? target : hostAt(about.host, target)
  if (!answer.ok) return judgeFailure(name, target, answer, { about, metrics })
  const reply = answer.value
  // A name can have several addresses.
  const subject =
    reply.address === undefined || reply.address === target ? name : say`${name} (${reply.address})`
  const extras = { details: describeDetails(reply), metrics }
  if (reply.received === 0) return judgeSilence(subject, reply, firstHop, { about, ...extras })
  const time = say`${subject} answers in ${formatMs(rta.value)}`
  // `sent` is absent if ping was killed before its summary.
  const { sent, received } = reply
  const judged = [
    sent === undefined
      ? judgeUnfinished(subject, reply, about)
      : report('loss', say`${subject}: ${formatPercent(pl.value)} packet loss`, {
          about,
          values: { sent, received },
          metric: pl,
        }),
    report('slow', time, { about, values: { roundTripMs: rta.value }, metric: rta }),
    ...judgeDuplicates(subject, target, reply.duplicates, about),
  ]
  return combineProblems(state('OK', say`${time}, loss ${formatPercent(pl.value)}`, extras), judged)
}

/**
 * Builds the metrics of one target. If no packet was answered, only the loss is known.
 * A value that reaches its threshold is too high, as in check_ping and check_icmp.
 */
function measureAnswer(
  reply: PingReply | undefined,
  { warning, critical }: PingOptions,
  prefix: string,
): [rta: Metric, pl: Metric, ...others: Metric[]] {
  const time = (label: 'rta' | 'rtmin' | 'rtmax'): Metric => ({
    label: prefix + label,
    value: reply?.received ? reply[label] : undefined,
    unit: 'ms',
    min: 0,
  })
  const limit = (of: 'rta' | 'loss') => ({ warning: atLeast(warning[of]), critical: atLeast(critical[of]) })
  return [
    { ...time('rta'), ...limit('rta') },
    { label: `${prefix}pl`, value: reply && lossOf(reply), unit: '%', ...limit('loss'), min: 0, max: 100 },
    time('rtmin'),
    time('rtmax'),
  ]
}

function lossOf({ sent, received }: PingReply): number | undefined {
  if (sent === undefined) return received === 0 ? 100 : undefined
  return sent === 0 ? undefined : (100 * (sent - received)) / sent
}

/** Reports a target that answered no packet. If a router has reported why, the target is unreachable. */
function judgeSilence(subject: Phrase, reply: PingReply, hop: FirstHop | undefined, facts: Facts): Finding {
  const { answersArp, movedTo, neighbour } = hop ?? {}
  const { sent, notices } = reply
  if (sent === 0) return report('ping-failed', say`${subject} was not pinged: ping sent no packet`, facts)
  const [notice] = notices
  if (notice !== undefined) {
    const text = say`${subject} is unreachable: ${notice.from} reports ${notice.text}`
    return report('unreachable', text, { ...facts, values: { reportedBy: notice.from } })
  }
  const silence =
    sent === undefined
      ? 'did not answer ping before the deadline'
      : `does not answer ping (${count(sent, 'packet')} sent)`
  if (movedTo !== undefined && neighbour !== undefined) {
    const text = say`${subject} ${silence}: ${requestingHost} sent them to ${neighbour.mac ?? ''}, but the address has moved to ${movedTo}`
    const flush: string = `ip neigh flush to ${neighbour.address}`
    const actions = [elsewhere(fix('Remove the old entry on routers and other hosts', flush))]
    return report('no-reply', text, {
      ...facts,
      values: { sent, oldMac: neighbour.mac, macs: movedTo, namesCause: true },
      actions,
    })
  }
  if (!answersArp) return report('no-reply', say`${subject} ${silence}`, { ...facts, values: { sent } })
  // The host is up, and the network between the two works.
  const search = inspect(
    'On the active director, find what drops packets from here',
    'check_lvs_director --firewall',
  )
  const text = say`${subject} ${silence}, but it answers ARP`
  return report('no-reply', text, { ...facts, values: { sent, answersArp }, actions: [elsewhere(search)] })
}

function judgeUnfinished(subject: Phrase, { received }: PingReply, about: ProblemSubjects): Finding {
  const text = say`${subject} answered ${count(received, 'packet')}, but ping did not end before the deadline: the packet loss is unknown`
  return report('ping-hung', text, { about, values: { received } })
}

function judgeDuplicates(
  subject: Phrase,
  target: string,
  duplicates: number,
  about: ProblemSubjects,
): Finding[] {
  if (duplicates === 0) return []
  const text = say`${subject} sent ${count(duplicates, 'duplicate answer')}: probably two hosts have this address`
  const actions = [inspect('Run', `check_vip_conflict -H ${quoteWord(target)}`)]
  return [report('duplicates', text, { about, values: { duplicates }, actions })]
}

const ruleOf: Partial<Record<FailureKind, keyof typeof pingRules>> = {
  missing: 'no-ping',
  denied: 'not-permitted',
  unresolved: 'name-not-resolved',
  unreachable: 'own-network',
  timeout: 'ping-hung',
}

/** Reports that ping could not do its work. That proves nothing about the target. */
function judgeFailure(
  name: Phrase,
  target: string,
  { kind, text, hint, cause }: Failure,
  facts: Facts,
): Finding {
  // For a name, a timeout suggests the resolver: ping prints nothing while it waits for the name server.
  const isName = kind === 'timeout' && parseAddress(target) === undefined
  return report(
    ruleOf[cause === 'overloaded' ? 'timeout' : kind] ?? 'ping-failed',
    say`${name} could not be pinged: ${text}`,
    {
      ...facts,
      actions: isName ? [inspect('Check the name', `getent hosts ${quoteWord(target)}`)] : hint,
    },
  )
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
