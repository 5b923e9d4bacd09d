/** Asks the directors about the services that they serve themselves. */

import type { Readiness } from '../../checks/lvs-realserver/on-director/readiness.ts'
import { parseEndpoint } from '../../core/endpoint.ts'
import { worst } from '../../core/state.ts'
import { agentCommands, agentWords } from '../site/agent-commands.ts'
import type { Report, SentProblem, View } from '../wire/answer.ts'
import { holdsFloating, listSightings } from '../wire/floating.ts'
import type { Layout } from '../wire/layout.ts'
import { readAnswer } from '../wire/read-answer.ts'
import type { Asking, Heard } from './agents.ts'
import { callAgent, type Remote } from './transport.ts'

export interface LocalAnswer extends Pick<View, 'services' | 'whyNoServices'> {
  readonly reports: readonly Report[]
}

/** This is a call of its own, because agents before 0.7.0 refuse it. That is not a fault of the cluster. */
export async function askAboutServices(
  director: Remote,
  call: readonly string[],
  asking: Asking,
): Promise<LocalAnswer> {
  const request = { command: agentCommands.services, words: (seconds: number) => agentWords([call], seconds) }
  const run = await callAgent(director, request, readAnswer, asking)
  if (!run.ok) return { reports: [], whyNoServices: run.text }
  const { reports, view, problem } = run.value
  if (view?.services === undefined)
    return {
      reports: [],
      whyNoServices: reports[0]?.problems[0]?.text ?? problem?.text ?? 'its answer is empty',
    }
  return { reports: reports.map(each => ({ ...each, host: director.name })), services: view.services }
}

/**
 * An agent takes its role from its addresses. That fails for a floating address that all directors have, or none. Its verdict
 * is then about the wrong role, so only its sockets count.
 */
export function correctRoles({ reports, view }: Heard, { floating = [] }: Layout): Heard {
  if (view?.services === undefined) return { reports, view }
  const wrong = new Set<string>()
  const services = view.services.map((service): Readiness => {
    const { key, socket } = service
    const address = floating.find(each => each.bound !== 'master' && each.address === vipOfService(service))
    const [sighting] = address === undefined ? [] : listSightings(address, [view])
    const isHeld = (address && sighting && holdsFloating(address, sighting)) ?? service.isHeld
    if (isHeld === service.isHeld) return service
    wrong.add(key)
    return { key, isHeld, socket: socket === 'closed' ? 'not started' : socket }
  })
  const isRight = ({ values, about }: SentProblem): boolean =>
    values?.role === undefined || !about?.services?.every(key => wrong.has(key))
  const corrected = reports.map(report => {
    const problems = report.problems.filter(isRight)
    if (problems.length === report.problems.length) return report
    return { ...report, problems, state: worst(['OK', ...problems.map(({ state }) => state)]) }
  })
  return { reports: corrected, view: { ...view, services } }
}

export function vipOfService({ key }: Readiness): string {
  return parseEndpoint(key.slice(key.indexOf(' ') + 1))?.host ?? ''
}
