/** Losing a source, or letting it grow old, never makes a claim stronger. If an alarm rested on it, the result is not a plain OK. */

import { stateOf } from '../../../lib/cluster/predict/prediction.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { formatPhrase } from '../../../lib/plugin/result/phrase.ts'
import type { State } from '../../../lib/plugin/result/state.ts'
import type { Dice } from './support/dice.ts'
import type { Law, Trial } from './support/law.ts'
import {
  ageAnswers,
  ageTraffic,
  listLosses,
  listPermanentLosses,
  loseLogs,
  reloadProxies,
} from './support/losses.ts'
import { isAlarm, Output, readMail } from './support/output.ts'

export const lostSources: Law = {
  title: '1: a lost source makes no claim stronger',
  needs: ['"rule":"no-route-back"', '"kind":"discovered"', '"failure":{"kind":"status"'],
  always: ['incidents/new-cache/before/status'],
  minTrials: {
    '': [25, 3_000],
    'silent agent': [1, 200],
    timeout: [10, 1_000],
    unreadable: [2, 400],
    'old answers': [1, 200],
    'old traffic': [2, 100],
    'a reload': [1, 50],
    'a source stays lost': [1, 50],
  },
  async *tryOn(before, { dice, isAlways }) {
    const kinds = [...Map.groupBy(listLosses(before.snapshot), ({ kind }) => kind).values()]
    // If all our requests work, an alarm about clients rests on one other source. So more losses are worth their time.
    const isFragile: boolean =
      isAlarm(before.clients) &&
      before.snapshot.reports.every(({ check, state }) => check !== 'check_vip_service' || state === 'OK')
    const count: number = isFragile ? 8 : before.status.state === 'OK' ? 1 : 2
    for (const { kind, subject, apply } of dice.choose(kinds, count).flatMap(same => dice.choose(same, 1))) {
      const after = new Output(addSilences(apply(), before), before)
      const demands = { ...compareVerdicts(before, after), ...(await comparePredictions(before, after)) }
      yield { kind, subject, demands }
    }
    yield* tryOldAnswers(before)
    if (before.status.state !== 'OK') return
    for (const tryMore of dice.choose(
      [tryOldTraffic, tryReload, tryLostLog, tryLastingLoss],
      isAlways ? 4 : 1,
    ))
      yield* tryMore(before, dice)
  },
}

/** An alarm about vanished clients may rest on the log of the former MASTER, so the next run needs its saved entry. */
function addSilences(snapshot: Snapshot, { saved }: Output): Snapshot {
  const silences = saved?.list.filter(({ silence }) => silence?.suspect) ?? []
  const { occurrences = { list: [] } } = snapshot
  return silences.length === 0
    ? snapshot
    : { ...snapshot, occurrences: { ...occurrences, list: [...occurrences.list, ...silences] } }
}

/** These words limit good news. */
const reservation: RegExp =
  /, but |not checked|no check|nothing confirms|the test request|accepts? connections|beyond what| old\b/i

/** These words admit a loss. "Our own requests work" does not: a healthy cluster without logs gets that too. */
const admission: RegExp = /not checked|unknown|no check|no results?|not tested/i

function isPlainOk(state: State, sentence: string): boolean {
  return state === 'OK' && !reservation.test(sentence)
}

function compareVerdicts(before: Output, after: Output): Trial['demands'] {
  const holds = (isStrong: (output: Output) => boolean): boolean => isStrong(before) || !isStrong(after)
  return {
    'status does not become a plain OK': holds(({ status }) => isPlainOk(status.state, status.sentence)),
    'Clients does not become a plain OK': holds(({ clients }) =>
      isPlainOk(clients.state, formatPhrase(clients.text)),
    ),
    'a recovery of Clients admits the loss':
      !isAlarm(before.clients) || after.clients.state !== 'OK' || admission.test(readMail(after.clients)),
    'Redundancy does not become a plain OK': holds(({ redundancy }) =>
      isPlainOk(redundancy.state, formatPhrase(redundancy.text)),
    ),
  }
}

async function comparePredictions(before: Output, after: Output): Promise<Trial['demands']> {
  const unsafe = new Set(
    (await before.views.predictions()).flatMap(each => (stateOf(each) === 'OK' ? [] : each.condition)),
  )
  const later = unsafe.size === 0 ? [] : await after.views.predictions()
  return {
    'no prediction becomes plainly safe': later.every(
      each => !unsafe.has(each.condition) || stateOf(each) !== 'OK' || each.unseen.length > 0,
    ),
  }
}

function hasRequests(part: object): boolean {
  return /"requests":[1-9]/.test(JSON.stringify(part))
}

/** Only good answers grow old, because each run repeats the bad ones. */
function* tryOldAnswers(before: Output): Generator<Trial> {
  const { visits = [], ofServices = [] } = before.snapshot.websites ?? {}
  if (before.status.state !== 'OK' || !visits.some(({ answer }) => answer)) return
  const after = new Output(ageAnswers(before.snapshot), before)
  const visited: string[] = before.snapshot.views
    .flatMap(({ programs = [] }) => programs)
    .flatMap(({ websites = [], pools }) => {
      const busy: unknown[] = pools.filter(hasRequests).map(({ name }) => name)
      return websites.filter(each => hasRequests(each) || each.routes.some(({ pool }) => busy.includes(pool)))
    })
    .flatMap(({ names }) => names)
  const fresh = new Set([...ofServices, ...visited])
  const demands = {
    ...compareVerdicts(before, after),
    'only websites with fresh evidence count as answering': countAnswering(after) <= fresh.size,
  }
  yield { kind: 'old answers', subject: 'all websites', demands }
  if (visited.length === 0) return
  const deserted = new Output(ageTraffic(after.snapshot, 3_600), before)
  yield {
    kind: 'old answers and old traffic',
    subject: 'all websites',
    demands: { 'no old answer counts': countAnswering(deserted) <= ofServices.length },
  }
}

function countAnswering({ status }: Output): number {
  return Number(/(\d+) websites? answer/.exec(status.sentence)?.[1] ?? 0)
}

function saysServed({ status, clients, redundancy }: Output): boolean {
  return /clients are (?:still )?served/i.test(
    [status.sentence, readMail(clients), readMail(redundancy)].join(),
  )
}

/** Requests prove nothing about the present after 30 s, when they still count for the last minute, or after an hour. */
function* tryOldTraffic(before: Output): Generator<Trial> {
  if (!saysServed(before)) return
  for (const seconds of [30, 3_600]) {
    const after = new Output(ageTraffic(before.snapshot, seconds), before)
    yield {
      kind: 'old traffic',
      subject: `${seconds} s`,
      demands: { 'nothing says "served"': !saysServed(after) },
    }
  }
}

/** After a reload, only the test requests of this run show that a proxy works. */
function* tryReload(before: Output): Generator<Trial> {
  const { websites, views } = before.snapshot
  const hasProxy: boolean = views.some(({ instances, programs }) => instances && programs?.length)
  if (!hasProxy || !websites?.visits.some(({ answer }) => answer)) return
  const after = new Output(reloadProxies(before.snapshot), before)
  const demands = {
    'nothing says "served"': !saysServed(after),
    'no earlier answer counts': countAnswering(after) <= (websites.ofServices?.length ?? 0),
  }
  yield { kind: 'a reload', subject: 'all proxies', demands }
}

/** The access log has shown that clients are served. Without it, an OK result must name the gap. */
function* tryLostLog(before: Output, dice: Dice): Generator<Trial> {
  if (!saysServed(before)) return
  for (const { kind, subject, apply } of dice.choose([...loseLogs(before.snapshot)], 1)) {
    const { clients } = new Output(apply(), before)
    yield { kind, subject, demands: { 'Clients admits the loss': admission.test(readMail(clients)) } }
  }
}

/** A source that has worked fails in three runs, one minute apart. */
function* tryLastingLoss({ snapshot }: Output, dice: Dice): Generator<Trial> {
  if (snapshot.planned?.length || snapshot.trafficSettings?.some(({ isOff }) => isOff)) return
  const run = (base: Snapshot, minutes: number, previous?: Output): Output => {
    const [began, ended] = [base.began + minutes * 60_000, base.ended + minutes * 60_000]
    const occurrences = previous?.saved ?? { list: [] }
    return new Output({ ...base, began, ended, observer: 'service redundancy', occurrences }, previous)
  }
  for (const { kind, subject, apply } of dice.choose(listPermanentLosses(snapshot), 1)) {
    const lost: Snapshot = apply()
    const last: Output = [1, 2, 3].reduce(
      (previous, minutes) => run(lost, minutes, previous),
      run(snapshot, 0),
    )
    const demands = {
      'status reports the loss': last.problems.some(({ rule }) => rule === 'source-lost'),
      'Redundancy is not OK': last.redundancy.state !== 'OK',
    }
    yield { kind, subject, demands }
  }
}
