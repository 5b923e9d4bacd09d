/** Sends test requests to each director itself, past the VIP. */

import { failedToConnect, type ServiceAttempt, type ServiceFacts } from '@lvs/checks/facts'
import { describeTarget } from '@lvs/checks/runtime'
import { type Probes, waitAtMost } from '@lvs/host/probes'
import type { Target } from '@lvs/host/requests'
import { type CheckCall, type Checks, checkOf, commandOf } from '@lvs/objects/plan'
import { limitWaiting, readCall, type Timer } from '@lvs/plugin/runner'
import { runInTurns } from '#agent/concurrency.ts'
import { type CheckRun, runCheck } from '#agent/run-check.ts'
import { agentCommands, agentWords } from '#load/options/agent-commands.ts'
import type { ClusterHost } from '#load/plan/cluster-plan.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { HostView } from '#wire/answer.ts'
import { readAnswer } from '#wire/read-answer.ts'
import type { Report } from '#wire/report.ts'
import type { DirectAnswer } from '#wire/snapshot.ts'
import type { AgentContext } from './agents.ts'
import { callAgent } from './transport.ts'

/** Milliseconds for a connection. The kernel repeats a lost SYN after one second. */
const connectMs = 1_300

/** How often a failing request is sent. A proxy with one broken backend fails now and then, so only a repeated error counts. */
const tries = 3

/** A request to one director, with its command line. */
type DirectCall = Pick<DirectAnswer, 'host' | 'key'> & { readonly words: readonly string[] }

/** Sends the test request of each VIP to the own addresses of the directors. A request without a connection has no result. */
export async function askDirectly(
  hosts: readonly ClusterHost[],
  checks: Checks,
  context: AgentContext,
): Promise<DirectAnswer[]> {
  const all = hosts.flatMap(({ name: host, local }) =>
    (local?.requests ?? []).map(
      ({ key, call }): DirectCall => ({ host, key, words: commandOf(call, checks) }),
    ),
  )
  const answers = await runInTurns(all, call => context.once([call], () => askUntilSure(call, context)))
  return answers.flatMap(answer => answer ?? [])
}

/** Repeats a request while it fails quickly, and returns the last response. undefined if a try gets no connection. */
async function askUntilSure(question: DirectCall, context: AgentContext): Promise<DirectAnswer | undefined> {
  let answer: DirectAnswer | undefined
  for (let tried = 0; tried < tries; tried++) {
    const began = context.deadline.elapsed()
    const checked = await runUnlessFiltered(question, context)
    const attempts = (checked?.facts as ServiceFacts<ServiceAttempt> | undefined)?.vip ?? []
    if (checked === undefined || attempts.every(failedToConnect)) return undefined
    answer = toAnswer(question, checked.report, 'monitoring host', context)
    if (answer?.problem === undefined || context.deadline.elapsed() - began > connectMs) break
  }
  return answer
}

/** Runs a check, but returns undefined early if no connection opens: a firewall may open the port only for the VIP. */
function runUnlessFiltered(
  { host, key, words }: DirectCall,
  context: AgentContext,
): Promise<CheckRun | undefined> {
  // UDP has no connection that could show an open port.
  if (key.startsWith('UDP ')) return waitAtMost(connectMs, runCheck(words, context, host))
  const { promise: filtered, resolve } = Promise.withResolvers<undefined>()
  let timer: Timer | undefined
  const watch = <Request extends { readonly target: Target }>(request: Request): Request => {
    timer ??= limitWaiting(connectMs, () => resolve(undefined))
    return { ...request, target: { ...request.target, onOpen: timer.stop } }
  }
  const probes: Probes = {
    ...context.probes,
    tcp: (request, deadline) => context.probes.tcp(watch(request), deadline),
    http: (request, deadline) => context.probes.http(watch(request), deadline),
  }
  return Promise.race([runCheck(words, { ...context, probes }, host), filtered])
}

/** Lets each agent test the services that listen on all addresses (`open`), but have given no response to askDirectly(). */
export async function askThroughAgents(
  hosts: readonly ClusterHost[],
  views: readonly HostView[],
  answered: readonly DirectAnswer[],
  checks: Checks,
  context: AgentContext,
): Promise<DirectAnswer[]> {
  const answers = await runInTurns(hosts, async ({ name, address, local }) => {
    const { services = [] } = views.find(({ host }) => host === name) ?? {}
    const isMissing = (key: string): boolean =>
      services.some(service => service.key === key && service.socket === 'open') &&
      !answered.some(each => each.host === name && each.key === key)
    const missing = (local?.requests ?? []).flatMap(({ key, agentCall: call }) =>
      call !== undefined && isMissing(key) ? { key, call } : [],
    )
    if (missing.length === 0) return []
    const calls = missing.map(({ call }) => commandOf(call, checks))
    const words = (seconds: number) => agentWords(calls, seconds)
    const run = await context.once([name, address, calls], () =>
      callAgent({ name, address }, { command: agentCommands.requests, words }, readAnswer, context),
    )
    return missing.flatMap(({ key, call }) => {
      // NRPE runs the requests of its file, which may be others.
      const target = targetOf(call, checks)
      const report = run.ok ? run.value.reports.find(one => one.target === target) : undefined
      // An agent does not show whether it had a connection, so the rules of its problems must show that.
      const hasConnected = report?.problems.every(({ rule }) => !hasTrait(rule, 'no connection'))
      return (report && hasConnected && toAnswer({ host: name, key }, report, 'agent', context)) || []
    })
  })
  return answers.flat()
}

function targetOf(call: CheckCall, checks: Checks): string | undefined {
  const read = readCall(checkOf(call, checks), commandOf(call, checks).slice(1))
  return 'exitCode' in read ? undefined : describeTarget(read)
}

/** Converts the report of a test request to one director. `clients: 'nothing yet'` marks a problem that is only a risk. */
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
  // A problem that a database reports about itself is the same on each path, so it says nothing about this director.
  const problems = all.filter(({ rule }) => !hasTrait(rule, 'of database'))
  // A certificate that is about to expire must not hide a wrong answer.
  const problem = problems.find(({ clients }) => clients !== 'nothing yet') ?? problems[0]
  if (problem === undefined) return heard
  const { rule, values, text, clients } = problem
  const symptom = `${values?.symptom ?? text}`
  return { ...heard, problem: { rule, symptom, doesHurt: clients !== 'nothing yet' } }
}
