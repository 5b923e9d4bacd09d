import { type Finding, group, state } from '../../core/finding.ts'
import type { Metric } from '../../core/metric.ts'
import { type Phrase, say, spell } from '../../core/phrase.ts'
import { count } from '../../core/text.ts'
import { macsOf } from '../../parsers/arp/round.ts'
import { judgeOtherClusters } from './adverts/judge/other-clusters.ts'
import { judgeAdverts } from './adverts/judge/senders.ts'
import { judgeAnswers } from './answers/judge/answers.ts'
import { judgeOwner } from './answers/judge/directors.ts'
import { showThisHost } from './answers/judge/held-here.ts'
import { type AskedVip, countHolders, describeAnswers } from './asked-vip.ts'
import type { ConflictFacts, VipFacts } from './facts.ts'
import type { ConflictOptions } from './options.ts'
import { judgeNotAsked } from './requests/judge.ts'
import { report } from './rules.ts'
import { reportVips } from './vip-problem.ts'

/** Decides whether one director, and no other host, holds each VIP. */
export function judgeConflict(facts: ConflictFacts, options: ConflictOptions): Finding {
  const { problem, peerProblem, vips } = facts
  if (problem !== undefined)
    return report('nothing-to-ask', problem.text, {
      values: { failure: problem.kind },
      actions: problem.hint,
    })
  const asked = vips.flatMap(vip => describeAnswers(vip, facts, options) ?? [])
  const judged = asked.map(each => ({ each, problems: judgeAnswers(each) }))
  const findings = [
    ...reportVips([
      ...judged.flatMap(({ each, problems }) => problems.map(problem => [each.vip.vip, problem] as const)),
      ...vips.flatMap(vip => judgeNotAsked(vip, facts).map(problem => [vip.vip, problem] as const)),
    ]),
    ...judged.flatMap(({ each, problems }) => (problems.length === 0 ? describeHolder(each) : [])),
    ...judgeOwner(facts, options),
    ...(facts.adverts ?? []).flatMap(heard => judgeAdverts(heard, facts)),
    ...judgeOtherClusters(facts),
    ...(peerProblem === undefined
      ? []
      : [
          report('file-unreadable', `--peer: ${peerProblem.text}`, {
            values: { file: options.peer, failure: peerProblem.kind },
            actions: peerProblem.hint,
          }),
        ]),
  ]
  const metrics = vips.flatMap(vip =>
    metricsFor(
      vip,
      asked.find(each => each.vip === vip),
      vips.length === 1 ? '' : `${vip.vip}_`,
    ),
  )
  const [first] = findings
  if (first !== undefined && findings.length === 1) return { ...first, metrics }
  const isFine = findings.every(each => each.state === 'OK')
  return group(isFine ? describeHolders(asked) : nameVips(vips), findings, { metrics })
}

function nameVips(vips: readonly VipFacts[]): string {
  return vips.length === 1 ? `${vips[0]?.vip}` : `${vips.length} VIPs`
}

/** A VIP without problems. */
function describeHolder({ vip, place, round, owners, facts }: AskedVip): Finding {
  const [owner, ...others] = owners
  const requests = round.sent === undefined ? '' : ` to ${count(round.sent, 'request')}`
  const now = macsOf(round)
  const hasMoved = vip.rounds?.some(each => macsOf(each).some(mac => !now.includes(mac))) === true
  const text = place.held
    ? say`only ${showThisHost(facts)} holds ${vip.vip}`
    : say`only ${owner?.kind === 'unknown' ? owner.mac : (owner?.shown ?? '')} answers for ${vip.vip}`
  return state('OK', text, {
    details: [
      `${count(round.replies, 'answer')}${requests} on ${place.interface}`,
      ...others.map(({ shown }) => `${spell(shown)} answers too: it is another interface of the same host`),
      ...(hasMoved ? ['the VIP moved during the check'] : []),
    ],
  })
}

/** All VIPs, if none has a problem. */
function describeHolders(asked: readonly AskedVip[]): Phrase {
  const [only] = asked
  if (only !== undefined && asked.length === 1) return describeHolder(only).text
  const names = new Set(asked.map(({ place, owners }) => (place.held ? 'this host' : `${owners[0]?.name}`)))
  const holders = names.size > 3 ? '' : ` (${[...names].join(', ')})`
  return `${asked.length} VIPs, each held by only one host${holders}`
}

function metricsFor({ rounds }: VipFacts, asked: AskedVip | undefined, prefix: string): Metric[] {
  const round = rounds?.at(-1)
  const time = round?.answers[0]?.time
  return [
    { label: `${prefix}holders`, value: asked && countHolders(asked), unit: '', min: 0 },
    { label: `${prefix}replies`, value: round?.replies, unit: '', min: 0 },
    ...(time === undefined ? [] : [{ label: `${prefix}time`, value: time, unit: 'ms' as const, min: 0 }]),
  ]
}
