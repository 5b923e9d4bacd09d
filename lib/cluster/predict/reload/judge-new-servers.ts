/** Judges whether the real servers that a new file adds are ready for the clients of a director. */

import { addressesOf } from '@lvs/host/addresses'
import { groupAlike, namesOf } from '@lvs/host/data'
import { type Action, elsewhere, fix, inspect, joinCommands } from '@lvs/host/findings'
import { isServing } from '@lvs/host/simulation'
import type { Gap } from '@lvs/plugin'
import { formatPhrase, joinWords, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import type { RuleId } from '#rules/findings.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { SentProblem } from '#wire/report.ts'
import type { Prediction } from '../prediction.ts'
import { aboutServices, addHost, makeGap, nameServices } from '../sentences.ts'
import type { NewCheckResults } from './health.ts'
import type { NewServer } from './new-servers.ts'
import type { Readiness } from './readiness.ts'
import { listServerCalls, writeServerCall } from './server-calls.ts'

/** The director that loads the file. */
interface ReloadingDirector {
  readonly host: string
  isActive(service: NewServer['service']): boolean
  /** The results of the new health checks. Absent if none was run. */
  readonly health: NewCheckResults | undefined
}

type Group = readonly [Readiness, ...Readiness[]]

/**
 * Returns concerns for the problems of the new servers, and for those whose readiness is unknown (`doubt`).
 * A host with a harmful problem needs no doubt besides. With files alone, no host was asked, so a doubt is only a gap.
 */
export function judgeNewServers(
  all: readonly Readiness[],
  director: ReloadingDirector,
  { isFilesOnly }: Cluster,
): Pick<Prediction, 'concerns' | 'notes' | 'unseen'> {
  const failing = new Set(namesOf(all.filter(({ problems }) => problems.some(isHarmful))))
  const doubted: Group[] = groupAlike(
    all.filter(({ name, doubt }) => doubt !== undefined && !failing.has(name)),
    ({ name }) => name,
  )
  const problems: Concern[] = judgeProblems(all, director)
  if (isFilesOnly) return { concerns: problems, notes: [], unseen: doubted.map(describeGap) }
  const concerns: Concern[] = [...problems, ...doubted.map(each => reportDoubt(each, director))]
  return { concerns, notes: [...describeProofs(all)], unseen: [] }
}

function isHarmful({ state, clients }: SentProblem): boolean {
  return state === 'CRITICAL' || clients === 'some fail' || clients === 'all fail'
}

/** Returns one concern for each problem of a host. It is CRITICAL if it affects clients, and they go there at once. */
function judgeProblems(all: readonly Readiness[], director: ReloadingDirector): Concern[] {
  const found = all.flatMap(({ server, name, problems }) =>
    problems.map(problem => ({ server, name, problem, delay: describePrecondition(server, director) })),
  )
  const alike = groupAlike(found, ({ name, problem, delay }) => `${name} ${problem.text} ${delay}`)
  return alike.map(same => {
    const [{ name, problem, delay }] = same
    const services = same.map(({ server }) => server.service)
    // A missing service or VIP (`absence`) is mild for the check, which expects no clients there. A new server does get them.
    const affects: boolean = isHarmful(problem) || hasTrait(problem.rule as RuleId, 'absence')
    const text: string = affects
      ? `${delay}clients of ${nameServices(services)} go to ${name}, which is not ready for them`
      : `${name} has a problem as a new server of ${nameServices(services)}`
    return {
      rule: 'new-server-not-ready',
      state: affects && delay === '' ? 'CRITICAL' : 'WARNING',
      text,
      because: describeProblem(problem, name),
      actions: listFixes(problem).map((fix, at) => (at === 0 ? addHost(fix, name) : elsewhere(fix))),
      about: aboutServices(services, director.host, uniq(same.map(({ server }) => server.address))),
      values: { rule: problem.rule },
    }
  })
}

/** Returns the words for what must happen before clients go to a new server. Empty if they go there at once. */
function describePrecondition(
  { service, member }: NewServer,
  { host, isActive, health }: ReloadingDirector,
): string {
  const { real, isSorry } = member
  if (!isActive(service)) return `after a failover to ${host}, `
  if (isSorry) return isServing(member) ? '' : 'when the real servers fail, '
  // With alpha, a server that has failed its new health check in a trial gets no clients until it passes.
  const waits: boolean =
    real?.checkers.some(({ alpha }) => alpha) === true && health?.failures.has(real) === true
  return waits || !isServing(member) ? 'when its health check passes, ' : ''
}

/** Writes the sentence of a problem with the name of its host, and without its forecast. */
function describeProblem({ phrase, text }: SentProblem, name: string): string {
  const whole = phrase ?? text
  const namesHost: boolean = typeof whole === 'object' && whole.parts.some(part => Object(part).of === 'host')
  const words: string = formatPhrase(whole, placeholder =>
    placeholder.of === 'host' ? name : placeholder.of === 'forecast' ? '' : placeholder.text,
  )
  return namesHost ? words : `on ${name}, ${words}`
}

/**
 * Returns the fixes of a problem.
 * The hint of `drained` is reworded, because it is meant for planned work on a server that has had clients.
 */
function listFixes({ rule, actions = [] }: SentProblem): readonly Action[] {
  if (rule !== 'drained') return actions
  const text: string = 'Run this, then start the service'
  return actions.flatMap(action => (action.isLasting ? action : action.command ? { ...action, text } : []))
}

function reportDoubt(group: Group, { host }: ReloadingDirector): Concern {
  const [{ name, doubt }] = group
  const servers: NewServer[] = group.map(({ server }) => server)
  const addresses: string[] = uniq(addressesOf(servers))
  return {
    rule: 'new-server-unseen',
    state: 'UNKNOWN',
    text: `it is unknown ${describeUnseen(group)}`,
    because: `a health check does not show that, and ${doubt}`,
    actions: [adviseCheck(group), elsewhere(fix(`If all is well, ask again with --confirmed ${name}`))],
    about: aboutServices(
      servers.map(({ service }) => service),
      host,
      addresses,
    ),
  }
}

/** Turns a doubt into a gap. A prediction from files alone assumes that all hosts are healthy. */
function describeGap(group: Group): Gap {
  return makeGap(describeUnseen(group), 'a health check does not show that', adviseCheck(group))
}

function describeUnseen(group: Group): string {
  const [{ name }] = group
  const servers: NewServer[] = group.map(({ server }) => server)
  const { nat = [], direct = [] } = Object.groupBy(servers, ({ method }) =>
    method === 'NAT' ? 'nat' : 'direct',
  )
  const names: string[] = direct.flatMap(({ vips, service }) =>
    vips.length > 0 ? vips : `the VIP of ${nameServices([service])}`,
  )
  const how: string = direct.some(({ method }) => method === 'TUN') ? ' through the tunnel' : ''
  const parts: string[] = [
    ...(direct.length > 0 ? [`accepts packets for ${joinWords(uniq(names), 3)}${how}`] : []),
    ...(nat.length > 0 ? ['sends its answers back through the director'] : []),
  ]
  return `whether ${name} ${parts.join(', and ')}`
}

/** Advises how to check a host. If it is a director with the VIP (`isMaster`), a check does not show what it has as standby. */
function adviseCheck(group: Group): Action {
  if (group.some(({ isMaster }) => isMaster))
    return elsewhere(
      fix(`Make sure that ${group[0].name} accepts the VIP as standby too: on lo, or by a rule`),
    )
  const calls: string[] = listServerCalls(group.map(({ server }) => server)).map(writeServerCall)
  const lead: string = `On ${group[0].name}, run`
  return elsewhere(
    calls.length > 0
      ? inspect(`${lead} as root`, joinCommands(calls))
      : inspect(`${lead} check_lvs_realserver with the VIP and the port of the firewall mark`),
  )
}

function* describeProofs(all: readonly Readiness[]): Generator<string> {
  const hosts: Group[] = groupAlike(all, ({ name }) => name)
  const ready: string[] = hosts
    .filter(group => group.every(({ proof, problems }) => proof === 'agent' && problems.length === 0))
    .map(([{ name }]) => name)
  const confirmed: string[] = hosts
    .filter(group => group.some(({ proof }) => proof === 'user'))
    .map(([{ name }]) => name)
  if (ready.length > 0)
    yield `${withVerb(ready, 'passes', 'pass', 3)} check_lvs_realserver for the new services`
  if (confirmed.length > 0) yield `you have confirmed that ${withVerb(confirmed, 'is', 'are', 3)} ready`
}
