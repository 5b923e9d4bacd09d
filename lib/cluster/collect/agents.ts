/** Queries the agents of the directors and real servers from the monitoring host, and gives up early on hosts that are down. */

import { type Failure, failure, type Outcome, success, waitAtMost } from '@lvs/host/probes'
import { buildNrpeVersionRequest } from '@lvs/host/requests'
import { findOwnPort, type Site } from '@lvs/objects/site'
import { chosenFamily, withinSeconds } from '@lvs/plugin'
import { quoteWords } from '@lvs/plugin/text'
import { type Context, findSince, secondsLeft } from '#agent/run-check.ts'
import type { ConfiguredDirector } from '#load/file/directors.ts'
import { agentCommands, agentWords } from '#load/options/agent-commands.ts'
import type { ClusterOptions } from '#load/options/options.ts'
import type { ClusterHost, ClusterPlan } from '#load/plan/cluster-plan.ts'
import type { HostView } from '#wire/answer.ts'
import type { CollectionError } from '#wire/collection-error.ts'
import { splitAnswers } from '#wire/envelope.ts'
import { readStoredList } from '#wire/fields.ts'
import { readAnswer } from '#wire/read-answer.ts'
import type { Report } from '#wire/report.ts'
import { sectionsSchema } from '#wire/settings/schema.ts'
import type { MoreAnswers } from '#wire/write-answer.ts'
import { estimateQueue } from './ssh.ts'
import type { Survey } from './survey.ts'
import { type AgentRequest, callAgent, nameTransport, type Remote } from './transport.ts'

/** A host with the command lines of its checks. */
interface Agent extends Remote, Pick<ClusterHost, 'kind' | 'description'> {
  readonly calls: readonly (readonly string[])[]
  /** The check of the services that a director serves itself. */
  readonly localCall?: readonly string[]
  /** True if the host check of this host gets no response. */
  readonly isSilent: Promise<boolean>
}

/** The results from the agent of one host. */
export interface AgentResults {
  readonly reports: readonly Report[]
  readonly view?: HostView
  /** Why the agent has given no results. */
  readonly collectionError?: CollectionError | undefined
}

export type AgentContext = Context & {
  readonly site: Site
  readonly options: ClusterOptions
  /** The collection of the directors' descriptions. It waits for those that come with the results. */
  readonly survey?: Survey
  /** Does the work with this key only once in a run. A run makes a second plan if a director has changed. */
  once<Result>(key: readonly unknown[], work: () => Promise<Result>): Promise<Result>
}

/** All that is needed to send further queries to a cluster after a run. */
export interface AskedCluster {
  readonly directors: readonly ConfiguredDirector[]
  readonly plan: ClusterPlan
  readonly asking: AgentContext
}

interface Reply extends AgentResults {
  readonly more: MoreAnswers
  readonly failure?: Failure
  /** The check that was requested for `more.services`. NRPE takes no arguments, and runs that of its own file instead. */
  readonly localCall?: readonly string[]
}

/**
 * Queries a director or a real server. One request usually brings its results (`reports`), its state (`view`), its description
 * and its local services. An agent whose response would be too long only sends its results. The rest takes further requests.
 * The description is not returned: it goes to the survey, which waits for it. Without a response, there is no `view`.
 * @param attempt a repeated query has another number, so that it does not reuse the first response
 */
export async function askHost(agent: Agent, attempt: number, context: AgentContext): Promise<AgentResults> {
  const { name, address, calls, localCall } = agent
  const isSsh = context.site.transport === 'ssh'
  // The entry of a director in the survey. `isAskedApart`: its last response had no room for all parts.
  const director = context.survey?.find(agent)
  // NRPE takes no arguments, so only with ssh are the calls a part of the keys for `once`.
  const replied: Promise<Reply> = context.once([name, address, isSsh && calls, attempt], async () => {
    const reply = await askAgent(agent, context)
    const { describe, services, outputs } = reply.more
    context.onOutputs?.(address, outputs)
    // Save for the next run whether this response lacks a part.
    if (reply.view !== undefined) await director?.note(!describe || (localCall !== undefined && !services))
    director?.deliver(describe, reply.failure)
    return reply
  })
  const localResults =
    localCall &&
    context.once([name, address, 'services', isSsh && localCall, attempt], async () => {
      const reply = director?.isAskedApart ? undefined : await replied
      if (reply?.failure !== undefined) return undefined
      // The reply may be reused from an earlier plan, which had another check for the local services.
      const isSameCall = !isSsh || `${reply?.localCall}` === `${localCall}`
      return askAboutServices(agent, localCall, isSameCall ? reply?.more.services : undefined, context)
    })
  // Nobody awaits this promise if the agent does not respond.
  localResults?.catch(() => undefined)
  const { reports, view, collectionError } = await replied
  const { reports: localReports = [], ...services } = (view && (await localResults)) ?? {}
  return { reports: [...reports, ...localReports], view: view && { ...view, ...services }, collectionError }
}

/** Sends one request to an agent. If that fails, the reply has a collection error instead of results. */
export async function askAgent(agent: Agent, context: AgentContext): Promise<Reply> {
  const { name: host, description, localCall } = agent
  const { deadline, options } = context
  const sentAt = deadline.today()
  const since = agent.kind === 'director' ? findSince(options, context) : undefined
  // `description` is the call that names the keepalived to describe. An empty one stands for the default.
  const extraCalls = [description?.length === 0 ? ['check_lvs_director'] : description, localCall]
  const request: AgentRequest = {
    command: since === undefined ? agentCommands.status : agentCommands.history,
    words: seconds => [
      ...agentWords(agent.calls, seconds, since),
      ...extraCalls.flatMap(call => (call ? ['--with', quoteWords(call)] : [])),
    ],
  }
  // 255 is a failure of ssh itself. A second refused login would only add to the penalty of sshd.
  let hasSshFailed = false
  const read = (output: string, exitCode: number | undefined) => {
    hasSshFailed = exitCode === 255
    const answer = readAnswer(output)
    return answer && { ...answer, more: splitAnswers(output) }
  }
  const running = callAgent(agent, request, read, context)
  const run =
    (await Promise.race([running, giveUpIfSilent(running, agent, context)])) ??
    failure('timeout', 'no answer in time')
  const time = deadline.today()
  // The HTML page (`isForPage`) adds the log without --since. `malformed` is any output but a response, as when NRPE lacks the
  // command for the log. Ask again without the log: the page still needs the other results.
  if (!run.ok && run.kind === 'malformed' && since !== undefined && options.since === undefined)
    if (!hasSshFailed && secondsLeft(deadline) > connectSeconds)
      return askAgent(agent, { ...context, isForPage: false })
  if (!run.ok) return toSilentReply(host, run, context)
  const { problem, began, ended, reports, view, more } = run.value
  if (problem !== undefined || reports.length === 0) {
    const { text = 'its answer contains no check', actions } = problem ?? {}
    return toSilentReply(host, failure('missing', text, actions), context)
  }
  // Estimate the offset of the agent's clock as NTP does: the agent has run somewhere between `asked` and `time`.
  const ahead = (began + ended - sentAt - time) / 2
  const error = Math.max(0, time - sentAt - (ended - began)) / 2
  return {
    reports: reports.map(report => ({ ...report, host, time })),
    view: {
      ...view,
      host,
      time,
      clock: { ahead, error },
      ...(more.settings && { settings: readStoredList(sectionsSchema, more.settings) }),
    },
    more,
    localCall,
  }
}

/**
 * Returns the results for the services that a director serves itself.
 * @param sent the response, if it has come with the other results
 */
async function askAboutServices(
  director: Remote,
  call: readonly string[],
  sent: string | undefined,
  context: AgentContext,
): Promise<Pick<AgentResults, 'reports'> & Pick<HostView, 'services' | 'programs' | 'whyNoServices'>> {
  const request = { command: agentCommands.services, words: (seconds: number) => agentWords([call], seconds) }
  const parsed = sent && readAnswer(sent)
  const run = parsed ? success(parsed) : await callAgent(director, request, readAnswer, context)
  if (!run.ok) return { reports: [], whyNoServices: run.text }
  const { reports, view, problem } = run.value
  const time = context.deadline.today()
  if (view?.services !== undefined)
    return {
      reports: reports.map(report => ({ ...report, host: director.name, time })),
      services: view.services,
      ...(view.programs && { programs: view.programs }),
    }
  const { text = 'its answer is empty' } = reports[0]?.problems[0] ?? problem ?? {}
  return { reports: [], whyNoServices: text }
}

/** Milliseconds in which a host that is up answers its pings. */
const pingMs = 1_200
/** Seconds for a connection. The kernel repeats a lost SYN after one and after three. */
const connectSeconds = 3.1
/**
 * Milliseconds to wait for the agent of a host that does not answer ping, since the host may only drop ping.
 * The agent of a director has more to do.
 */
const silentMs = { director: 10_000, other: 6_000 }

/**
 * Waits for the response of an agent, but returns undefined early if its host seems down: it must not use up the whole run.
 * A host seems down if its host check gets no response, and its NRPE port is silent too.
 * If the port shows nothing, as with ssh, the agent gets `silentMs`, plus the time that its login may wait for a jump host.
 */
async function giveUpIfSilent<Answer>(
  running: Promise<Outcome<Answer>>,
  agent: Agent,
  context: AgentContext,
): Promise<Outcome<Answer> | undefined> {
  const { deadline } = context
  const until = deadline.elapsed() + (agent.kind === 'director' ? silentMs.director : silentMs.other)
  const isUp = Promise.race([running.then(() => true), agent.isSilent.then(isSilent => !isSilent)])
  if (await waitAtMost(pingMs, isUp)) return running
  const queuedMs: number = estimateQueue()
  const portState = probeNrpePort(agent, context)
  if (!(await agent.isSilent)) return running
  if ((await portState) === 'silent') return undefined
  // The host is up. A broken network may slow down its checks, and only they show the cause.
  if ((await portState) === 'answers') return running
  return waitAtMost(Math.max(0, until + queuedMs - deadline.elapsed()), running)
}

/**
 * Tests with a second connection whether the NRPE port responds. A refusal counts as `answers`, and undefined is unknown.
 * ssh needs no such test: it has a timeout for connecting, but check_nrpe only has one for the whole response.
 */
export async function probeNrpePort(
  { name, address }: Remote,
  { site, options, probes, deadline }: AgentContext,
): Promise<'silent' | 'answers' | undefined> {
  if (site.transport !== 'nrpe') return undefined
  const port: number = findOwnPort(name, site) ?? site.nrpe.port
  const request = buildNrpeVersionRequest({ host: address, port, family: chosenFamily(options) })
  const reply = await probes.tcp(request, withinSeconds(connectSeconds, deadline))
  // Only a connection that never opens is `silent`. One that opens but gets no data proves nothing.
  if (reply.ok) return reply.value.ended === 'silent' ? undefined : 'answers'
  if (reply.kind === 'refused') return 'answers'
  return reply.kind === 'timeout' && reply.connection === undefined ? 'silent' : undefined
}

function toSilentReply(host: string, failure: Failure, { site }: AgentContext): Reply {
  const { text: reason, hint: actions } = failure
  const collectionError: CollectionError = {
    kind: 'silent agent',
    host,
    transport: nameTransport(site),
    reason,
    actions,
  }
  return { reports: [], collectionError, more: {}, failure }
}
