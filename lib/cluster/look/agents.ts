import { say, thisHost } from '../../core/phrase.ts'
import { withinSeconds } from '../../probe/deadline.ts'
import { askNrpeVersion } from '../../probe/net/nrpe.ts'
import { type Failure, failure, type Outcome } from '../../probe/outcome.ts'
import { waitAtMost } from '../../probe/pause.ts'
import { chosenFamily } from '../../runtime/cli/common.ts'
import { type Context, findSince, secondsLeft } from '../agent/run-check.ts'
import { summarize } from '../agent/summarize.ts'
import { report } from '../rules/cluster.ts'
import { agentCommands, agentWords } from '../site/agent-commands.ts'
import type { ClusterOptions } from '../site/options.ts'
import type { PlanHost } from '../site/plan.ts'
import type { Site } from '../site/site.ts'
import type { Report, View } from '../wire/answer.ts'
import { splitOlderHint } from '../wire/older-hint.ts'
import { readAnswer } from '../wire/read-answer.ts'
import { callAgent, nameTransport, type Remote, type Request } from './transport.ts'

/** A host with the command lines of its checks. */
export interface Agent extends Remote, Pick<PlanHost, 'kind'> {
  readonly calls: readonly (readonly string[])[]
  /** Whether its host check gets no answer. */
  readonly isSilent: Promise<boolean>
}

export interface Heard {
  readonly reports: readonly Report[]
  readonly view?: View
}

export type Asking = Context & {
  readonly site: Site
  readonly options: ClusterOptions
  /** Does the work with this key only once in a run. A run makes a second plan if a director has changed. */
  once<Result>(key: readonly unknown[], work: () => Promise<Result>): Promise<Result>
}

/** Asks a director or a real server for the results of all its checks, with one call. */
export async function askAgent(agent: Agent, asking: Asking): Promise<Heard> {
  const { name: host } = agent
  const { deadline, options, site } = asking
  const asked = deadline.today()
  const since = agent.kind === 'director' ? findSince(options, asking) : undefined
  const request: Request = {
    command: since === undefined ? agentCommands.status : agentCommands.history,
    words: seconds => agentWords(agent.calls, seconds, since),
  }
  const running = callAgent(agent, request, readAnswer, asking)
  const run =
    (await Promise.race([running, giveUpIfSilent(running, agent, asking)])) ??
    failure('timeout', 'no answer in time')
  const answered = deadline.today()
  // An NRPE without the command for the log must not cost the page its other results.
  if (!run.ok && run.kind === 'malformed' && since !== undefined && options.since === undefined)
    if (secondsLeft(deadline) > connectSeconds) return askAgent(agent, { ...asking, isForPage: false })
  if (!run.ok) return reportSilence(host, run, site)
  const { problem, began, ended, reports, view } = run.value
  if (problem !== undefined)
    return reportSilence(
      host,
      { text: problem.text, hint: problem.actions ?? splitOlderHint(problem.hint) },
      site,
    )
  if (reports.length === 0) return reportSilence(host, { text: 'its answer contains no check' }, site)
  // As in NTP: the agent has worked somewhere within our own wait.
  const ahead = (began + ended - asked - answered) / 2
  const error = Math.max(0, answered - asked - (ended - began)) / 2
  return {
    reports: reports.map(each => ({ ...each, host })),
    view: { ...view, host, clock: { ahead, error } },
  }
}

/** Milliseconds in which a host that is up answers its pings. */
const pingMs = 1_200
/** Seconds for a connection. The kernel repeats a lost SYN after one and after three. */
const connectSeconds = 3.1
/** A host may only drop ping, so its agent gets so many milliseconds. That of a director has more to do. */
const silentMs = { director: 10_000, other: 6_000 }

/** A host that is down must not use up the time of the whole run. Returns undefined if its agent is not worth more time. */
async function giveUpIfSilent<Answer>(
  running: Promise<Outcome<Answer>>,
  agent: Agent,
  asking: Asking,
): Promise<Outcome<Answer> | undefined> {
  const { deadline } = asking
  const until = deadline.elapsed() + (agent.kind === 'director' ? silentMs.director : silentMs.other)
  const isUp = Promise.race([running.then(() => true), agent.isSilent.then(isSilent => !isSilent)])
  if (await waitAtMost(pingMs, isUp)) return running
  const isUnreached = isPortSilent(agent, asking)
  if (!(await agent.isSilent)) return running
  return (await isUnreached) ? undefined : waitAtMost(Math.max(0, until - deadline.elapsed()), running)
}

/** ssh has a time limit for its connection, but check_nrpe only one for the whole answer. So this needs a second connection. */
async function isPortSilent(
  { address }: Agent,
  { site, options, probes, deadline }: Asking,
): Promise<boolean> {
  if (site.transport !== 'nrpe') return false
  const request = askNrpeVersion({ host: address, port: site.nrpe.port, family: chosenFamily(options) })
  const reply = await probes.tcp(request, withinSeconds(connectSeconds, deadline))
  return !reply.ok && reply.kind === 'timeout' && reply.connection === undefined
}

function reportSilence(
  host: string,
  { text: reason, hint }: Pick<Failure, 'text' | 'hint'>,
  site: Site,
): Heard {
  const text = say`${nameTransport(site)} gets no results from ${thisHost}: ${reason}`
  const finding = report('agent-silent', text, { values: { reason }, actions: hint })
  return { reports: [{ host, check: 'check_lvs_cluster', target: '', ...summarize(finding) }] }
}
