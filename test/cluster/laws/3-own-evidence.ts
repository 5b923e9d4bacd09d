/** No verdict contradicts the evidence of its own run. */

import type { Traffic } from '../../../lib/balancers/traffic/traffic.ts'
import { findRule } from '../../../lib/cluster/rules/rule-index.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { type Alarm, addAlarm, listAlarms } from './support/alarms.ts'
import type { Context, Law, Trial } from './support/law.ts'
import { loseEvidence } from './support/losses.ts'
import { isAlarm, Output, readMail } from './support/output.ts'
import { listHolders } from './support/snapshots.ts'

/** These get the alarm of each rule. All their requests were answered, and their logs show clients without a failure. */
const healthy: readonly string[] = [
  'dr/ip-local-port-range',
  'nat/arp-ignore',
  'haproxy/output-reject',
  'nginx/ip-local-port-range',
].map(name => `random-changes/${name}/before/status`)

export const ownEvidence: Law = {
  title: '3: no verdict contradicts the evidence',
  needs: [...healthy, '"answers":false'],
  minTrials: {
    'failed requests': [1, 200],
    'failed clients': [0, 20],
    'good requests': [5, 800],
    added: [40, 1_000],
    'added contradicted': [2, 20],
    'added harm': [6, 6],
    'an inference without evidence': [2, 20],
    '--state': [10, 800],
  },
  *tryOn(output, context) {
    yield* tryRecorded(output)
    for (const { rule } of context.dice.choose(output.status.causes.filter(isAlarm), 1))
      for (const state of context.dice.choose(['OK', 'WARNING', 'CRITICAL'] as const, 1))
        yield tryState(output.snapshot, rule, state)
    if (healthy.includes(context.name)) yield* tryEachRule(output, context)
  },
}

function* tryRecorded({ snapshot, status, clients, redundancy }: Output): Generator<Trial> {
  const requests = snapshot.reports.filter(({ check }) => check === 'check_vip_service')
  const subject: string = status.causes.map(({ rule }) => rule).join(', ')
  const words: string = [status.sentence, readMail(clients), readMail(redundancy)].join('\n')
  const notServed = { 'nothing says "served"': !/clients are (?:still )?served(?!.*, except)/i.test(words) }
  const hasFailed: boolean = requests.some(({ problems }) =>
    problems.some(each => isAlarm(each) && each.clients === 'all fail'),
  )
  const traffic: Traffic[] = listHolders(snapshot)
    .flatMap(({ programs = [] }) => programs)
    .flatMap(({ pools }) => pools.flatMap(pool => pool.traffic ?? []))
  if (hasFailed) yield { kind: 'failed requests', subject, demands: notServed }
  if (traffic.some(isFailing)) yield { kind: 'failed clients', subject, demands: notServed }
  if (requests.length > 0 && requests.every(({ state }) => state === 'OK')) {
    const isDenied: boolean = requests.some(({ host, port }) =>
      words.includes(`Clients get no answer from ${host}:${port}`),
    )
    yield { kind: 'good requests', subject, demands: { 'nothing says "get no answer"': !isDenied } }
  }
}

/** The limits are far above those of the product, so that only clear cases count. */
function isFailing({ source, buckets }: Traffic): boolean {
  const recent = buckets.filter(({ age }) => age < 10)
  const failed: number = recent.reduce((sum, each) => sum + each.failed, 0)
  return source === 'log' && failed >= 10 && recent.every(each => each.failed > each.requests / 4)
}

function* tryEachRule({ snapshot, status, clients }: Output, context: Context): Generator<Trial> {
  const { dice, isSample, recordings, name } = context
  if (status.state !== 'OK' || !readMail(clients).includes('none failed'))
    throw new Error(`${name} must be healthy, with good traffic`)
  for (const [kind, alarms] of Map.groupBy(listAlarms(isSample ? [] : recordings), classify))
    for (const alarm of isSample ? dice.choose(alarms, 6) : alarms) {
      const changed: Snapshot | undefined = addAlarm(snapshot, alarm)
      if (changed === undefined) continue
      const { rule, state, variant = '' } = alarm.problem
      const output = new Output(changed)
      yield {
        kind: `added ${kind}`,
        subject: `${state} ${rule} ${variant}`,
        demands: listDemands(alarm, output),
      }
      if (kind !== 'contradicted inference' || !output.problems.some(each => each.rule === rule)) continue
      yield tryState(changed, rule, 'CRITICAL')
      const { problems } = new Output(loseEvidence(changed))
      yield {
        kind: 'an inference without evidence',
        subject: `${state} ${rule} ${variant}`,
        demands: { 'its alarm stays': problems.some(each => each.rule === rule && isAlarm(each)) },
      }
    }
}

type Kind = 'harm that a request can miss' | 'contradicted inference' | 'risk or lint' | 'other alarm'

/** Good requests disprove "all fail", but not "some fail". An observed harm is evidence itself. */
function classify({ check, problem: { rule, clients } }: Alarm): Kind {
  const isOfSomeRoutes: boolean = rule === 'no-route-back' && clients === 'some fail'
  if (rule === 'split-brain' || rule === 'sorry-server-active' || isOfSomeRoutes)
    return 'harm that a request can miss'
  const basis = findRule(check, rule)?.basis
  if (basis === 'risk' || basis === 'lint') return 'risk or lint'
  return basis === 'inferred' && clients === 'all fail' ? 'contradicted inference' : 'other alarm'
}

/** The good news and the claim share a line. The numbers of the traffic do not count, because `status -v` always has them. */
const bothFacts: RegExp =
  /(?:\bwork(?:s|ed)?|succeeds?|served|no request fails)\b.*(?:, although|, but|\.) \S/

function listDemands(alarm: Alarm, { status, clients, redundancy, views }: Output): Trial['demands'] {
  switch (classify(alarm)) {
    case 'harm that a request can miss':
      return { 'Clients alarms': isAlarm(clients) }
    case 'risk or lint':
      return { 'Clients stays OK': clients.state === 'OK' }
    case 'other alarm':
      return { 'Clients does not claim an outage': !/Clients get no answer/.test(readMail(clients)) }
    case 'contradicted inference': {
      const words: string = [views.text, readMail(clients), readMail(redundancy)].join('\n')
      const actions = [...(alarm.problem.actions ?? []), ...status.causes.flatMap(({ steps }) => steps)]
      return {
        'nothing is CRITICAL': [status, clients, redundancy].every(({ state }) => state !== 'CRITICAL'),
        'no command changes a host': !actions.some(
          ({ kind, command }) => kind === 'fix' && command && words.includes(command),
        ),
        'status shows both facts': bothFacts.test(views.text),
      }
    }
  }
}

function tryState(snapshot: Snapshot, rule: string, state: 'OK' | 'WARNING' | 'CRITICAL'): Trial {
  const { problems } = new Output({ ...snapshot, states: [...(snapshot.states ?? []), { rule, state }] })
  const own = problems.filter(each => each.rule === rule)
  // The failures of real clients replace our own failed request if they are worse.
  const isReplaced: boolean =
    (rule === 'website-failed' || findRule('check_vip_service', rule) !== undefined) &&
    state === 'WARNING' &&
    problems.some(each => each.rule === 'requests-failing' && each.state === 'CRITICAL')
  const isObeyed: boolean =
    own.every(each => each.state === state) && (state === 'OK' || own.length > 0 || isReplaced)
  return { kind: '--state', subject: `${rule}=${state}`, demands: { 'the rule has that state': isObeyed } }
}
