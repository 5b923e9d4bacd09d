/** Judges one pool or one real server from the monitoring host, for `--remote`. */

import { groupAlike, namesOf } from '@lvs/host/data'
import { fix, inspect } from '@lvs/host/findings'
import { countMetric, judgeMetric, type Metric, state, worst, worstFirst } from '@lvs/plugin'
import { count, formatPhrase, joinWords, withVerb } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import { type DriftRule, driftRules, report } from '../../rules.ts'
import { type FailedRequest, listAnswers, listFaults, listReported, type NamedPools } from '../evidence.ts'
import type { PoolState, RemoteFacts } from '../facts.ts'
import { poolThresholds, type RemoteOptions } from '../options.ts'
import { ifNoDirectorAnswers } from '../rules.ts'

/** The rules of check_lvs_realserver that explain a failed health check. */
const closedPorts: readonly (string | undefined)[] = [
  'service-down',
  'service-not-on-vip',
  'health-port-closed',
  'firewall',
  'firewall-refuses',
]

export function listRemoteLabels({ pool }: RemoteOptions): string[] {
  return pool === undefined
    ? ['time']
    : ['real_servers', 'real_servers_up', 'active_connections', 'inactive_connections']
}

export function judgeRemote(facts: RemoteFacts, options: RemoteOptions): Finding {
  const { pool, realserver } = options
  const answers: NamedPools[] = listAnswers(facts).map(answer => ({
    ...answer,
    pools: answer.pools.map(each => applyThresholds(each, options)),
  }))
  const having: NamedPools[] = answers.filter(({ pools, servers }) => pools.length + servers.length > 0)
  const subject: string = pool ?? joinWords(realserver)
  const [reported] = worstFirst(listProblems(having))
  // The subject is only missing if all directors answer, because a silent one may be the one that has it.
  if (having.length === 0 && answers.length === facts.directors.length)
    return report('not-in-cluster', `no director has ${subject} in its configuration`, {
      actions: [fix('If it was removed on purpose, run lvs-checks objects again, and install the new files')],
    })
  if (pool === undefined) return judgeServer(subject, facts, having, reported)
  const states: PoolState[] = having.flatMap(({ pools }) => pools).filter(({ isSuspended }) => !isSuspended)
  const [smallest] = states.toSorted((one, other) => one.up - other.up)
  if (smallest === undefined) return reportUnknown(subject, facts)
  const { up, configured, virtualServers } = smallest
  // The sync daemon copies the connections to the standby, so a sum would count them twice.
  const [active = 0, inactive = 0] = (['active', 'inactive'] as const).map(kind =>
    Math.max(...states.map(each => each[kind])),
  )
  const sum: string = virtualServers > 1 ? `, summed over ${count(virtualServers, 'virtual server')}` : ''
  const text = `${pool} has ${up} of ${count(configured, 'real server')} up on ${joinWords(namesOf(having))}, and ${count(active, 'active connection')}${sum}`
  const metrics: Metric[] = [
    countMetric('real_servers', configured),
    { ...countMetric('real_servers_up', up), max: configured },
    countMetric('active_connections', active),
    countMetric('inactive_connections', inactive),
  ]
  return { ...(reported ?? state('OK', text)), metrics }
}

/** Replaces the thresholds of a director with those of this call, if it has any. An outage stays. */
function applyThresholds(pool: PoolState, options: RemoteOptions): PoolState {
  const { name, up, configured, share, problem, isSuspended } = pool
  const isOutage: boolean = problem !== undefined && problem.rule !== 'servers-up'
  if (isOutage || isSuspended || !poolThresholds.some(each => options[each])) return pool
  const state = worst([
    judgeMetric({ label: '', value: share, unit: '%', warning: options.warning, critical: options.critical }),
    judgeMetric({ ...countMetric('', up), warning: options['up-warning'], critical: options['up-critical'] }),
  ])
  if (state !== 'WARNING' && state !== 'CRITICAL') return { ...pool, problem: undefined }
  const text = `${name} has only ${up} of ${count(configured, 'real server')} up`
  const actions = [inspect('Show which have failed', 'check_ipvs_drift')]
  return { ...pool, problem: { rule: 'servers-up', text, actions, ...problem, state } }
}

/** Lists what the directors report. The same sentence of several directors is one finding. */
function listProblems(answers: readonly NamedPools[]): Finding[] {
  const all = answers.flatMap(answer =>
    listReported(answer).map(problem => ({ ...problem, name: answer.name })),
  )
  return groupAlike(all, ({ text }) => text).map(same => {
    const [{ rule, state, text, actions, name }] = same
    const known = (Object.hasOwn(driftRules, rule) ? rule : 'servers-up') as DriftRule
    const steps = actions.map(({ kind, text, command, isElsewhere, isAlternative }) => ({
      kind,
      text: isElsewhere ? text : `On ${name}: ${text}`,
      command,
      isAlternative,
    }))
    return { ...report(known, `on ${joinWords(namesOf(same))}, ${text}`, { actions: steps }), state }
  })
}

function judgeServer(
  subject: string,
  facts: RemoteFacts,
  having: readonly NamedPools[],
  reported: Finding | undefined,
): Finding {
  const passed = facts.requests.filter(({ verdict }) => verdict.result === 'passed')
  const value: number | undefined =
    passed.length === 0 ? undefined : Math.max(...passed.map(({ seconds }) => seconds))
  const metrics: Metric[] = [{ label: 'time', value, unit: 's', min: 0 }]
  const [fault] = listFaults(facts)
  const problem: Finding | undefined = reported ?? (fault && reportFault(fault, having.length > 0))
  if (problem !== undefined)
    return {
      ...addCause(problem, fault, facts.agent),
      actions: listSteps(problem, fault, facts.agent),
      metrics,
    }
  if (passed.length + having.length === 0) return reportUnknown(subject, facts)
  const evidence: string[] = [
    ...(passed.length === 0 ? [] : [`it passes ${count(passed.length, 'health check')} of this host`]),
    ...(having.length === 0 ? [] : [`${withVerb(namesOf(having), 'reports', 'report')} no failure`]),
  ]
  return state('OK', `${subject}: ${evidence.join(', and ')}`, { metrics })
}

function reportFault(fault: FailedRequest, hasDirectorAnswer: boolean): Finding {
  return report('health-check-fails', describeFault(fault), {
    case: hasDirectorAnswer ? undefined : ifNoDirectorAnswers,
    actions: [
      inspect(`Check the service on ${fault.endpoint}`),
      fix(
        'If only the directors may connect, write ask-real-servers: false for its service in the site file',
      ),
    ],
  })
}

function describeFault({ endpoint, verdict }: FailedRequest): string {
  return `${endpoint} fails its health check: ${verdict.text}`
}

/**
 * Adds what the monitoring host (`fault`) and the check on the real server (`agent`) have seen.
 * The server knows best why a port is closed, so its sentence then comes first.
 */
function addCause(problem: Finding, fault: FailedRequest | undefined, agent: RemoteFacts['agent']): Finding {
  const ofServer: string | undefined = agent?.isCritical ? agent.text : undefined
  // No health check sees a fault such as a missing VIP, so the server may still get clients of other virtual servers.
  if (ofServer !== undefined && !closedPorts.includes(agent?.rule))
    return { ...problem, state: 'CRITICAL', text: ofServer, explanation: [formatPhrase(problem.text)] }
  if (ofServer !== undefined && fault?.verdict.status === undefined)
    return { ...problem, text: ofServer, explanation: [formatPhrase(problem.text)] }
  const [text = '', ...explanation] = [
    ...(fault && problem.rule !== 'health-check-fails' ? [describeFault(fault)] : []),
    formatPhrase(problem.text),
    ...(ofServer === undefined ? [] : [`on the real server, ${ofServer}`]),
  ]
  return { ...problem, text, explanation }
}

/**
 * Returns the hints of the real server, or else those of the problem. While the server fails, the fixes of a director are
 * dropped: it may offer to add the server again, which would give clients a failed one.
 */
function listSteps(
  { rule, actions = [] }: Finding,
  fault: FailedRequest | undefined,
  agent: RemoteFacts['agent'],
): Finding['actions'] {
  if (agent?.hints?.length) return agent.hints.map(hint => inspect(hint))
  const isFailing: boolean = fault !== undefined || agent?.isCritical === true
  return isFailing && rule !== 'health-check-fails' ? actions.filter(({ kind }) => kind !== 'fix') : actions
}

function reportUnknown(subject: string, { directors }: RemoteFacts): Finding {
  const [first] = directors.flatMap(({ name, answer }) => (answer.ok ? [] : { name, ...answer }))
  const reason: string =
    first === undefined ? 'none that has it checks its real servers' : `${first.name}: ${first.text}`
  return report('pools-unknown', `no director reports the state of ${subject} (${reason})`, {
    actions: first?.hint ?? [inspect('Check the services NRPE and IPVS table of the directors')],
  })
}
