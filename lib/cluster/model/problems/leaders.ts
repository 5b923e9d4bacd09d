/** A VIP may follow the leader of a database: a tracked script then passes on that director, and fails on each standby on purpose. */

import { type Action, elsewhere, fix, look } from '../../../core/action.ts'
import { type Phrase, placeholder, say, spell } from '../../../core/phrase.ts'
import { joinWords } from '../../../core/text.ts'
import type { DescribedInstance, DescribedModel } from '../../../parsers/keepalived/configuration.ts'
import type { Situation } from '../../../simulation/situation.ts'
import { play } from '../../../simulation/vrrp/play.ts'
import { clusterRules } from '../../rules/cluster.ts'
import { hasTrait } from '../../rules/rule-index.ts'
import type { Instance, Report, SentProblem, View } from '../../wire/answer.ts'
import type { DirectAnswer, Look } from '../../wire/look.ts'
import { observeUp } from '../hosts.ts'
import { toReport } from './statements.ts'

/** One director that tracks a leader script, and whose host is not down. */
interface Member {
  readonly host: string
  /** The names of its instances that follow the script. */
  readonly instances: readonly string[]
  readonly vips: readonly string[]
  readonly isHolder: boolean
  /** undefined if that is unknown, or if keepalived does not run the script. */
  readonly passes: boolean | undefined
}

export interface Leadership {
  readonly script: string
  readonly members: readonly Member[]
}

export function findLeaderships(facts: Look): Leadership[] {
  return [...new Set(facts.leaderScripts)].map(script => ({
    script,
    members: facts.layout.directors.flatMap(({ name }) => readMember(name, script, facts) ?? []),
  }))
}

/** The instances that track a script, themselves or through their sync group. */
export function listFollowers(
  { instances, syncGroups }: DescribedModel,
  script: string,
): DescribedInstance[] {
  const tracks = ({ trackScripts }: Pick<DescribedInstance, 'trackScripts'>): boolean =>
    trackScripts.some(({ value }) => value === script)
  const grouped = new Set(
    syncGroups.filter(tracks).flatMap(({ members }) => members.map(({ value }) => value)),
  )
  return instances.filter(each => tracks(each) || grouped.has(each.name))
}

function readMember(host: string, script: string, { views, reports, sources }: Look): Member | undefined {
  const isOwn = (each: { readonly host: string }): boolean => each.host === host
  const [view, own] = [views.find(isOwn), reports.filter(isOwn)]
  if (!observeUp(view, own).or(true)) return undefined
  const failures = own.flatMap(({ problems }) => problems.filter(each => listFailed(each).includes(script)))
  const findTracker = ({ standing }: Instance) =>
    standing?.trackers.find(({ kind, name }) => kind === 'script' && name === script)
  const model = sources?.find(({ name }) => name === host)?.model
  const named = new Set([
    ...(model === undefined ? [] : listFollowers(model, script).map(({ name }) => name)),
    ...failures.flatMap(({ about }) => about?.instances ?? []),
  ])
  const instances = view?.instances?.filter(each => named.has(each.name) || findTracker(each))
  if (instances?.length === 0) return undefined
  const { state = 'unknown', weight } = instances?.map(findTracker).find(Boolean) ?? {}
  const isHolder = instances?.some(({ role }) => role === 'MASTER') === true
  const isRun = instances?.every(({ role }) => role !== 'stopped') === true && state !== 'not run'
  // Without a weight, only a director that passes can be MASTER.
  const passes =
    state === 'fails' || failures.length > 0
      ? false
      : state !== 'unknown' || (isHolder && weight === 0) || undefined
  return {
    host,
    instances: instances?.map(({ name }) => name) ?? [],
    vips: instances?.flatMap(({ held, notHeld }) => [...held, ...notHeld]) ?? [],
    isHolder,
    passes: isRun ? passes : undefined,
  }
}

function listFailed({ rule, about }: SentProblem): readonly string[] {
  return rule === 'script-failed' || rule === 'no-takeover' ? (about?.trackers ?? []) : []
}

/** The facts, in which a standby is BACKUP and has no problem. Only the whole cluster shows a wrong number of leaders. */
export function followLeaders(facts: Look, leaderships: readonly Leadership[]): Look {
  if (leaderships.length === 0) return facts
  const scripts = new Set(leaderships.map(({ script }) => script))
  const { isOneHost } = facts.layout
  const isExpected = (problem: SentProblem): boolean => {
    const failed = listFailed(problem)
    const isFault = (isOneHost && problem.rule === 'no-takeover') || /timed/.test(`${problem.values?.logged}`)
    return failed.length > 0 && failed.every(each => scripts.has(each)) && !isFault
  }
  const correctReport = (report: Report): Report => {
    const problems = report.problems.filter(each => !isExpected(each))
    const isCured = problems.length === 0 && report.problems.length > 0
    return { ...report, problems, state: isCured ? 'OK' : report.state }
  }
  const reports = facts.reports.map(correctReport)
  const standbys = leaderships.flatMap(({ members }) => members.filter(({ passes }) => passes === false))
  const correctView = (view: View): View => {
    const problems = reports.flatMap(each => (each.host === view.host ? each.problems : []))
    const isStandby = ({ name, role, standing }: Instance): boolean =>
      role === 'FAULT' &&
      standbys.some(({ host, instances }) => host === view.host && instances.includes(name)) &&
      !standing?.trackers.some(each => each.state === 'fails' && !scripts.has(each.name)) &&
      !problems.some(({ state, about }) => state === 'CRITICAL' && about?.instances?.includes(name))
    const instances = view.instances?.map(
      (each): Instance => (isStandby(each) ? { ...each, role: 'BACKUP' } : each),
    )
    return { ...view, instances }
  }
  // A standby may refuse what only a leader can do. That says nothing about the time after its promotion.
  const isRefusal = ({ host, key, problem }: DirectAnswer): boolean => {
    const { vip = '' } = facts.layout.services.find(each => each.key === key) ?? {}
    return (
      hasTrait(problem?.rule, 'answered') &&
      standbys.some(each => each.host === host && !each.isHolder && each.vips.includes(vip))
    )
  }
  return {
    ...facts,
    reports: [...reports, ...(isOneHost ? [] : leaderships.flatMap(judgeLeadership))],
    views: facts.views.map(correctView),
    direct: facts.direct?.filter(each => !isRefusal(each)),
  }
}

function judgeLeadership({ script, members }: Leadership): Report | [] {
  const list = (test: (member: Member) => boolean): string[] => members.filter(test).map(({ host }) => host)
  const [leaders, failing] = [list(({ passes }) => passes === true), list(({ passes }) => passes === false)]
  const [holder] = list(({ isHolder }) => isHolder)
  const [wrong] = list(({ isHolder, passes }) => isHolder && passes === false)
  const vips = [...new Set(members.flatMap(each => each.vips))]
  const instances = [...new Set(members.flatMap(each => each.instances))]
  const held = joinWords(vips, 3) || 'the role MASTER'
  const askDatabase = elsewhere(look('Ask the database which host is its leader'))
  const report = (rule: LeaderRule, host: string, phrase: Phrase, action: Action): Report => {
    const { state, clients } = clusterRules[rule]
    const about = { vips, instances, trackers: [script] }
    const data = { about, clients, values: {}, actions: [action], mentions: [] }
    return toReport(host, 'check_lvs_cluster', { rule, state, text: spell(phrase), phrase, ...data })
  }
  const name = (hosts: readonly string[], own: string): Phrase => {
    const others = hosts.filter(each => each !== own)
    return say`${placeholder('host', own)}${others.length === 0 ? '' : `${others.length === 1 ? ' and' : ','} ${joinWords(others, 3)}`}`
  }
  if (leaders[0] !== undefined && leaders.length > 1) {
    const text = say`${name(leaders, leaders[0])} pass the leader script ${script}, but only one may`
    return report('two-leaders', leaders[0], text, askDatabase)
  }
  if (failing[0] !== undefined && failing.length === members.length) {
    const host = holder ?? failing[0]
    const text = say`no director is the leader: the script ${script} fails on ${name(failing, host)}`
    return report('no-leader', host, text, askDatabase)
  }
  if (wrong === undefined) return []
  const text = say`${name([], wrong)} holds ${held}, but ${leaders[0] === undefined ? 'fails' : `only ${leaders[0]} passes`} the leader script ${script}`
  const advice = elsewhere(
    fix(`Give ${script} weight 0 on all directors, so that only the leader can be MASTER`),
  )
  return report('vip-not-on-leader', wrong, text, leaders.length === 0 ? askDatabase : advice)
}

type LeaderRule = 'no-leader' | 'two-leaders' | 'vip-not-on-leader'

/** A leader script fails on each director that is not MASTER, unless it is known to pass there. Files and old logs do not show that. */
export function addStandbys(situation: Situation, leaderships: readonly Leadership[]): Situation {
  let result: Situation = situation
  for (const { script, members } of leaderships) {
    for (const { name: director, model, instances, failing, keepalived } of situation.directors) {
      const own = listFollowers(model, script)
      const isStandby =
        keepalived === 'running' &&
        own.length > 0 &&
        own.every(({ name }) => instances[name]?.role !== 'MASTER') &&
        !members.some(({ host, passes }) => host === director && passes)
      if (isStandby && !failing.some(({ name }) => name === script))
        result = play(result, { kind: 'fails', director, tracker: { kind: 'script', name: script } }).after
    }
  }
  return result
}
