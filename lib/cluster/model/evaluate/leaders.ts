/**
 * Reports the problems of VIPs that follow the leader of a database.
 * A leader script is a tracked script that passes only on the director with the leader, and fails on each follower on purpose.
 */

import { type Action, elsewhere, fix, inspect, type ProblemSubjects, placeholder } from '@lvs/host/findings'
import { joinWords, type Phrase, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { report } from '#rules/cluster.ts'
import type { RuleHandlers } from '../handlers.ts'
import { toProblem } from '../normalize/findings.ts'
import type { ClusterParts, LeaderCandidate, Leadership } from '../parts.ts'
import type { Problem } from '../problem.ts'

export const leaderHandlers: RuleHandlers = {
  'no-takeover': { isUsual: (finding, facts) => !facts.isOneHost && isOfFollower(finding, facts) },
  'script-failed': { isUsual: isOfFollower },
}

/**
 * True if a problem only reports the failure of a leader script.
 * That is the usual state of a follower, unless the script has timed out.
 */
function isOfFollower(
  { host, about: { trackers = [] } }: Problem,
  { leaderships, findDirector }: ClusterParts,
): boolean {
  const isExpected = (name: string): boolean =>
    leaderships.some(({ script }) => script === name) &&
    findDirector(host)?.failing.some(tracker => tracker.name === name && tracker.hasTimedOut) !== true
  return trackers.length > 0 && trackers.every(isExpected)
}

/** Reports a wrong number of leaders, or a VIP on a follower. Only the whole cluster shows that. */
export function judgeLeaderships(parts: ClusterParts): Problem[] {
  return parts.isOneHost ? [] : parts.leaderships.flatMap(leadership => judgeLeadership(leadership, parts))
}

function judgeLeadership({ script, members }: Leadership, parts: ClusterParts): Problem | [] {
  const list = (test: (member: LeaderCandidate) => boolean): string[] =>
    members.filter(test).map(({ host }) => host)
  const leaders: string[] = list(({ role }) => role === 'leader')
  const failing: string[] = list(({ role }) => role === 'follower')
  const [holder] = list(({ isHolder }) => isHolder)
  const [wrong] = list(({ isHolder, role }) => isHolder && role === 'follower')
  const vips = uniq(members.flatMap(member => member.vips))
  const instances = uniq(members.flatMap(member => member.instances))
  const held = joinWords(vips, 3) || 'the role MASTER'
  const askDatabase = elsewhere(inspect('Ask the database which host is its leader'))
  const about: ProblemSubjects = { vips, instances, trackers: [script] }
  const reportOn = (rule: LeaderRule, host: string, text: Phrase, action: Action): Problem =>
    toProblem(host, report(rule, text, { about, actions: [action] }), parts)
  const name = (hosts: readonly string[], own: string): Phrase => {
    const others = hosts.filter(host => host !== own)
    return say`${placeholder('host', own)}${others.length === 0 ? '' : `${others.length === 1 ? ' and' : ','} ${joinWords(others, 3)}`}`
  }
  if (leaders[0] !== undefined && leaders.length > 1) {
    const text = say`${name(leaders, leaders[0])} pass the leader script ${script}, but only one may`
    return reportOn('two-leaders', leaders[0], text, askDatabase)
  }
  if (failing[0] !== undefined && failing.length === members.length) {
    const host = holder ?? failing[0]
    const text = say`no director is the leader: the script ${script} fails on ${name(failing, host)}`
    return reportOn('no-leader', host, text, askDatabase)
  }
  if (wrong === undefined) return []
  const text = say`${name([], wrong)} holds ${held}, but ${leaders[0] === undefined ? 'fails' : `only ${leaders[0]} passes`} the leader script ${script}`
  const advice = elsewhere(
    fix(`Give ${script} weight 0 on all directors, so that only the leader can be MASTER`),
  )
  return reportOn('vip-not-on-leader', wrong, text, leaders.length === 0 ? askDatabase : advice)
}

type LeaderRule = 'no-leader' | 'two-leaders' | 'vip-not-on-leader'
