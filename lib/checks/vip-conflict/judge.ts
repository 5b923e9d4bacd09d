import { groupAlike } from '@lvs/host/data'
import { thisHost } from '@lvs/host/findings'
import { macsOf } from '@lvs/host/network'
import { countMetric, type Gap, group, type Metric, state } from '@lvs/plugin'
import { count, formatPhrase, mentionGaps, type Phrase, plural, say, withVerb } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import { checkRealServer } from './actions.ts'
import { judgeAdverts, judgeOtherClusters } from './adverts/judge.ts'
import { judgeAnswers } from './answers/judge/answers.ts'
import { judgeOwner, nameOfThisHost, showThisHost } from './answers/judge/directors.ts'
import type { ConflictFacts, RoutedVip, VipFacts } from './facts.ts'
import type { ConflictOptions } from './options.ts'
import { countVipOwners, nameVips, type ProbedVip, toProbedVip } from './probed-vip.ts'
import { findReason, judgeUnprobedVip } from './requests/judge.ts'
import { reportFailure } from './rules.ts'

/** Decides whether one director, and no other host, holds each VIP. */
export function judgeConflict(facts: ConflictFacts, options: ConflictOptions): Finding {
  return { ...judgeVipOwners(facts, options), unchecked: listOwnArpGaps(facts) }
}

/**
 * Returns a gap ("not checked") if this host has a VIP on a loopback: it cannot receive its own ARP replies, which may be wrong.
 * On a director with the VIP on lo, other checks cover them.
 */
function listOwnArpGaps(facts: ConflictFacts): Gap[] | undefined {
  const own = facts.vips.find(
    ({ family, place }) => family === 4 && place.ok && place.value.onLoopback && !place.value.held,
  )
  if (own === undefined || facts.isDirector || nameOfThisHost(facts) !== undefined) return undefined
  const actions = [checkRealServer(own.vip, 'Run here')]
  return [
    { subject: 'the ARP answers of this host', reason: `it has ${own.vip} itself, on a loopback`, actions },
  ]
}

function judgeVipOwners(facts: ConflictFacts, options: ConflictOptions): Finding {
  const { problem, peerProblem, vips, routed = [], withoutVips, withoutVrrp } = facts
  if (problem !== undefined) return reportFailure('nothing-to-ask', '', problem)
  if (withoutVips !== undefined)
    return state('OK', `${withVerb(withoutVips, 'has', 'have')} no VIP: there is nothing to ask for`)
  const asked = vips.flatMap(vip => toProbedVip(vip, facts, options) ?? [])
  const findings = [
    ...judgeVips(facts, options),
    ...asked.filter(vip => judgeAnswers(vip).length === 0).map(describeVipOwner),
    ...describeRouted(routed),
    ...(withoutVrrp && (withoutVrrp.length > 0 || vips.length === 0)
      ? [describeWithoutVrrp(withoutVrrp)]
      : []),
    ...judgeOwner(facts, options),
    ...(facts.adverts ?? []).flatMap(heard => judgeAdverts(heard, facts)),
    ...judgeOtherClusters(facts),
    ...(peerProblem
      ? [reportFailure('file-unreadable', '--peer: ', peerProblem, { file: options.peer })]
      : []),
  ]
  const total = vips.length + routed.length
  const metrics = vips.flatMap(vip => metricsFor(vip, asked, total === 1 ? '' : `${vip.vip}_`))
  const [first] = findings
  if (first !== undefined && findings.length === 1) return { ...first, metrics }
  const isFine = findings.every(finding => finding.state === 'OK')
  const subject = total === 1 ? `${(vips[0] ?? routed[0])?.vip}` : `${total} VIPs`
  const unasked: string = mentionGaps(
    isFine && routed.length > 0 ? [`the owner of ${nameVips(routed.map(({ vip }) => vip))}`] : [],
  )
  return group(isFine && asked.length === total ? describeVipOwners(asked) : subject + unasked, findings, {
    metrics,
  })
}

/**
 * Reports the problems of all VIPs.
 * VIPs whose problems have the same facts share one finding: the first is evaluated again, with the names of all.
 */
function judgeVips(facts: ConflictFacts, options: ConflictOptions): Finding[] {
  const judge = (vip: VipFacts, vips: readonly string[]) => {
    const asked = toProbedVip(vip, facts, options, vips)
    return asked === undefined ? judgeUnprobedVip(vip, facts, nameVips(vips)) : judgeAnswers(asked)
  }
  const problems = facts.vips.flatMap(vip =>
    judge(vip, [vip.vip]).map((finding, at) => ({ vip, finding, at })),
  )
  const groups = groupAlike(problems, ({ vip, finding: { rule, about, values, state } }) =>
    // The values contain only the kind of a failure, but not its message.
    JSON.stringify([
      rule,
      about,
      values,
      (state === 'UNKNOWN' || vip.isExcused) && findReason(vip)?.[1].text,
    ]),
  )
  return groups.map(same => {
    const [{ vip, finding, at }] = same
    const vips = same.map(each => each.vip.vip)
    return { ...(judge(vip, vips)[at] ?? finding), about: { vips, ...finding.about } }
  })
}

/** Builds the OK results for VIPs of another network. Only the agents of all directors together know who has them. */
function describeRouted(routed: readonly RoutedVip[]): Finding[] {
  return groupAlike(routed, ({ held, askedOn }) => `${held} ${askedOn}`).map(same => {
    const [{ held, askedOn }] = same
    const vips = `${plural(same.length, 'VIP', 'VIPs')} ${nameVips(same.map(({ vip }) => vip))}`
    const result: string =
      askedOn === undefined
        ? 'the check sent no request'
        : `no director answers on ${askedOn}, so a router may be in between`
    const text = say`${thisHost} ${held ? 'has' : 'does not have'} the ${vips} of another network: ${result}`
    return state('OK', text, { details: ['check_lvs_cluster compares the addresses of all directors'] })
  })
}

function describeWithoutVrrp(vips: readonly string[]): Finding {
  if (vips.length === 0)
    return state(
      'OK',
      say`${thisHost} uses no VRRP, and no virtual server names a VIP: there is nothing to ask for`,
    )
  const text = say`${thisHost} uses no VRRP, so other directors may have ${nameVips(vips)} too: the check sent no request`
  const details = [
    'the check only asks for a VIP that is on an interface in its network, or that -H names',
    'check_lvs_director reports a VIP that is missing here',
  ]
  return state('OK', text, { details })
}

/** Builds the OK result for a VIP without problems. */
function describeVipOwner({ vip, place, round, owners, facts }: ProbedVip): Finding {
  const [owner, ...others] = owners
  const requests = round.sent === undefined ? '' : ` to ${count(round.sent, 'request')}`
  const now = macsOf(round)
  const hasMoved = vip.rounds?.some(round => macsOf(round).some(mac => !now.includes(mac))) === true
  const text = place.held
    ? say`only ${showThisHost(facts)} holds ${vip.vip}`
    : say`only ${owner?.kind === 'unknown' ? owner.mac : (owner?.shown ?? '')} answers for ${vip.vip}`
  return state('OK', text, {
    details: [
      `${count(round.replies, 'answer')}${requests} on ${place.interface}`,
      ...others.map(
        ({ shown }) => `${formatPhrase(shown)} answers too: it is another interface of the same host`,
      ),
      ...(hasMoved ? ['the VIP moved during the check'] : []),
    ],
  })
}

/** Summarizes all VIPs, if none has a problem. */
function describeVipOwners(asked: readonly ProbedVip[]): Phrase {
  const [only] = asked
  if (only !== undefined && asked.length === 1) return describeVipOwner(only).text
  const names = new Set(asked.map(({ place, owners }) => (place.held ? 'this host' : `${owners[0]?.name}`)))
  const vipOwners = names.size > 3 ? '' : ` (${[...names].join(', ')})`
  return `${asked.length} VIPs, each held by only one host${vipOwners}`
}

function metricsFor(vip: VipFacts, all: readonly ProbedVip[], prefix: string): Metric[] {
  const asked = all.find(probedVip => probedVip.vip === vip)
  const round = vip.rounds?.at(-1)
  const time = round?.answers[0]?.time
  return [
    countMetric(`${prefix}holders`, asked && countVipOwners(asked)),
    countMetric(`${prefix}replies`, round?.replies),
    ...(time === undefined ? [] : [{ label: `${prefix}time`, value: time, unit: 'ms' as const, min: 0 }]),
  ]
}
