/** Asks the agent of a host whether it is ready for services that it does not have yet. */

import type { CheckedVip } from '@lvs/checks/facts'
import { failure, type Outcome, success } from '@lvs/host/probes'
import { type CheckCall, dropSwitchedOff, valuesOf, withFirewall, wordsOf } from '@lvs/objects/plan'
import { withinSeconds } from '@lvs/plugin'
import { secondsLeft } from '#agent/run-check.ts'
import { agentCommands, agentWords } from '#load/options/agent-commands.ts'
import type { HostView } from '#wire/answer.ts'
import { readAnswer } from '#wire/read-answer.ts'
import { type AgentContext, probeNrpePort } from './agents.ts'
import { callAgent, type Remote } from './transport.ts'

type Answer = NonNullable<ReturnType<typeof readAnswer>>

export interface ServerAnswer extends Pick<Answer, 'reports'>, Pick<HostView, 'tunnelEnds' | 'accepted'> {
  /** True if the agent has chosen the calls itself: one for each VIP and each open port of its host. */
  readonly isComplete: boolean
}

const check = 'check_lvs_realserver'
/** Seconds that the prediction needs afterwards. */
const reservedSeconds = 1

/**
 * Runs check_lvs_realserver on a new real server.
 * @param calls the options of each call. NRPE cannot send them, so there the agent chooses the calls (`isComplete`)
 */
export async function askNewServer(
  host: Remote,
  calls: readonly CheckCall['options'][],
  given: AgentContext,
): Promise<Outcome<ServerAnswer>> {
  const seconds: number = secondsLeft(given.deadline) - reservedSeconds
  if (seconds < 2) return failure('timeout', 'no time was left: use a larger -t')
  const context: AgentContext = { ...given, deadline: withinSeconds(seconds, given.deadline) }
  return context.site.transport === 'ssh' ? askBySsh(host, calls, context) : askByNrpe(host, context)
}

async function askBySsh(
  host: Remote,
  calls: readonly CheckCall['options'][],
  context: AgentContext,
): Promise<Outcome<ServerAnswer>> {
  const { site, checks } = context
  const loaded = await checks[check]?.()
  if (loaded === undefined) throw new RangeError(`unknown check ${check}`)
  // Drop the options that name keepalived.conf: a copy on that host does not have the new services yet.
  const {
    config: _,
    'config-id': _id,
    'keepalived-version': _version,
    gateway,
    ...general
  } = dropSwitchedOff(site.options[check])
  const lines: string[][] = calls.map(callOptions => {
    // The gateway of the site file only applies to NAT.
    const natOptions: CheckCall['options'] =
      callOptions.method === 'NAT' && gateway !== undefined ? { gateway } : {}
    const call: CheckCall = withFirewall(
      { check, options: { ...general, ...callOptions, ...natOptions } },
      site,
    )
    return [check, ...wordsOf(call, loaded)]
  })
  // `command` is the name for NRPE, which ssh does not need.
  const request = { command: '', words: (seconds: number) => agentWords(lines, seconds) }
  const answer = toServerAnswer(await callAgent(host, request, readAnswer, context), false)
  if (!answer.ok) return answer
  // Fill in `checked` from the calls, because a check that has failed does not report what it has checked.
  const reports = answer.value.reports.map((report, at) => {
    const options = calls[at]
    return options === undefined
      ? report
      : { ...report, observed: { ...report.observed, checked: listChecked(options) } }
  })
  return success({ ...answer.value, reports })
}

/** Returns what a call checks. A real server with NAT has no VIP, so only its ports count. */
function listChecked({ method, vip, port }: CheckCall['options']): CheckedVip[] {
  const ports: string[] = valuesOf(port)
  if (method !== 'DR' && method !== 'TUN') return [{ method: 'NAT', ports }]
  return valuesOf(vip).map(each => ({ method, vip: each, ports }))
}

async function askByNrpe(host: Remote, context: AgentContext): Promise<Outcome<ServerAnswer>> {
  // Test the port first: on a silent host, check_nrpe would wait for its whole time limit.
  if ((await probeNrpePort(host, context)) === 'silent') return failure('timeout', 'no answer in time')
  const request = { command: agentCommands.readiness, words: () => [] }
  return toServerAnswer(await callAgent(host, request, readAnswer, context), true)
}

function toServerAnswer(run: Outcome<Answer>, isComplete: boolean): Outcome<ServerAnswer> {
  if (!run.ok) return run
  const { problem, reports, view } = run.value
  if (problem !== undefined) return failure('missing', problem.text)
  return success({ reports, tunnelEnds: view?.tunnelEnds, accepted: view?.accepted, isComplete })
}
