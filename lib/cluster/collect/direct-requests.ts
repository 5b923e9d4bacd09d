/** Asks each director what the VIP is asked: at its own address, or else through its agent. */

import type { Conversation, ServiceFacts } from '@lvs/checks/facts'
import { isUnheard } from '@lvs/checks/facts'
import { type Probes, type Target, waitAtMost } from '@lvs/checks/probe'
import { describeTarget } from '@lvs/checks/runtime'
import { limitWaiting, readCall, type Timer } from '@lvs/plugin/runner'
import { type Checked, runCheck } from '#agent/run-check.ts'
import { runInTurns } from '#probe/concurrency.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { agentCommands, agentWords } from '#site/options/agent-commands.ts'
import { type Call, type Checks, checkOf, commandOf } from '#site/options/call.ts'
import type { PlanHost } from '#site/plan/plan.ts'
import type { Report, View } from '#wire/answer.ts'
import { readAnswer } from '#wire/read-answer.ts'
import type { DirectAnswer } from '#wire/snapshot.ts'
import type { AgentContext } from './agents.ts'
import { callAgent } from './transport.ts'

/** Milliseconds for a connection. The kernel repeats a lost SYN after one second. */
const connectMs = 1_300
/** A proxy with one broken backend fails now and then on each director. So only an error that repeats counts. */
const tries = 3

/** A request to one director, with its command line. */
type DirectCall = Pick<DirectAnswer, 'host' | 'key'> & { readonly words: readonly string[] }

/** The answers at the own addresses of the directors. A request without a connection has none. */
export async function askDirectly(
  hosts: readonly PlanHost[],
  checks: Checks,
  asking: AgentContext,
): Promise<DirectAnswer[]> {
  const all = hosts.flatMap(({ name: host, local }) =>
    (local?.requests ?? []).map(
      ({ key, call }): DirectCall => ({ host, key, words: commandOf(call, checks) }),
    ),
  )
  const answers = await runInTurns(all, each => asking.once([each], () => askUntilSure(each, asking)))
  return answers.flatMap(each => each ?? [])
}

async function askUntilSure(question: DirectCall, asking: AgentContext): Promise<DirectAnswer | undefined> {
  let answer: DirectAnswer | undefined
  for (let tried = 0; tried < tries; tried++) {
    const began = asking.deadline.elapsed()
    const checked = await runUnlessFiltered(question, asking)
    const attempts = (checked?.facts as ServiceFacts<Conversation> | undefined)?.vip ?? []
    if (checked === undefined || attempts.every(isUnheard)) return undefined
    answer = toAnswer(question, checked.report, 'monitoring host', asking)
    if (answer?.problem === undefined || asking.deadline.elapsed() - began > connectMs) break
  }
  return answer
}

/** A firewall may open the port only for the VIP. That must not use up the time of a healthy run. */
function runUnlessFiltered(
  { host, key, words }: DirectCall,
  asking: AgentContext,
): Promise<Checked | undefined> {
  // UDP has no connection that could show an open port.
  if (key.startsWith('UDP ')) return waitAtMost(connectMs, runCheck(words, asking, host))
  const { promise: filtered, resolve } = Promise.withResolvers<undefined>()
  let timer: Timer | undefined
  const watch = <Request extends { readonly target: Target }>(request: Request): Request => {
    timer ??= limitWaiting(connectMs, () => resolve(undefined))
    return { ...request, target: { ...request.target, onOpen: timer.stop } }
  }
  const probes: Probes = {
    ...asking.probes,
    tcp: (request, deadline) => asking.probes.tcp(watch(request), deadline),
    http: (request, deadline) => asking.probes.http(watch(request), deadline),
  }
  return Promise.race([runCheck(words, { ...asking, probes }, host), filtered])
}

/** Asks the agents for the services that listen on all addresses, but that the monitoring host does not reach there. */
export async function askThroughAgents(
  hosts: readonly PlanHost[],
  views: readonly View[],
  known: readonly DirectAnswer[],
  checks: Checks,
  asking: AgentContext,
): Promise<DirectAnswer[]> {
  const answers = await runInTurns(hosts, async ({ name, address, local }) => {
    const { services = [] } = views.find(({ host }) => host === name) ?? {}
    const isMissing = (key: string): boolean =>
      services.some(each => each.key === key && each.socket === 'open') &&
      !known.some(each => each.host === name && each.key === key)
    const missing = (local?.requests ?? []).flatMap(({ key, agentCall: call }) =>
      call !== undefined && isMissing(key) ? { key, call } : [],
    )
    if (missing.length === 0) return []
    const calls = missing.map(({ call }) => commandOf(call, checks))
    const words = (seconds: number) => agentWords(calls, seconds)
    const run = await asking.once([name, address, calls], () =>
      callAgent({ name, address }, { command: agentCommands.requests, words }, readAnswer, asking),
    )
    return missing.flatMap(({ key, call }) => {
      // NRPE runs the requests of its file, which may be others.
      const target = targetOf(call, checks)
      const report = run.ok ? run.value.reports.find(one => one.target === target) : undefined
      // An agent does not show whether it had a connection.
      const isHeard = report?.problems.every(({ rule }) => !hasTrait(rule, 'no connection'))
      return (report && isHeard && toAnswer({ host: name, key }, report, 'agent', asking)) || []
    })
  })
  return answers.flat()
}

function targetOf(call: Call, checks: Checks): string | undefined {
  const read = readCall(checkOf(call, checks), commandOf(call, checks).slice(1))
  return 'exitCode' in read ? undefined : describeTarget(read)
}

function toAnswer(
  { host, key }: Pick<DirectAnswer, 'host' | 'key'>,
  { state, problems: all, certificateEnd, observed }: Omit<Report, 'host'>,
  from: DirectAnswer['from'],
  { deadline }: AgentContext,
): DirectAnswer | undefined {
  if (state === 'UNKNOWN') return undefined
  const [database] = observed?.databases ?? []
  const seen = { ...(certificateEnd && { certificateEnd }), ...(database && { database }) }
  const heard = { host, key, from, time: deadline.today(), ...seen }
  const problems = all.filter(({ rule }) => !hasTrait(rule, 'of database'))
  // A certificate that is about to expire must not hide a wrong answer.
  const problem = problems.find(({ clients }) => clients !== 'nothing yet') ?? problems[0]
  if (problem === undefined) return heard
  const { rule, values, text, clients } = problem
  const symptom = `${values?.symptom ?? text}`
  return { ...heard, problem: { rule, symptom, doesHurt: clients !== 'nothing yet' } }
}
