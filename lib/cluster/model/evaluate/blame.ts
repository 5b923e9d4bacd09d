/** The passes that add a cause which the check of one host cannot know. */

import { fix, look, orElse } from '../../../core/action.ts'
import { isOfLoopback } from '../../../core/address.ts'
import { joinWords } from '../../../core/text.ts'
import { namesAddress } from '../../../parsers/exchange/standing.ts'
import { findLinks } from '../../rules/rule-index.ts'
import type { Report } from '../../wire/answer.ts'
import { nameService } from '../names.ts'
import type { Parts } from '../parts.ts'
import type { Problem } from '../problem.ts'

/** A director that is its own only real server has a notify_down that stops keepalived. So the service must start first. */
export function blameOwnService(problems: readonly Problem[], { findDirector }: Parts): Problem[] {
  return problems.map(problem => {
    const { rule, host, actions, explains = [] } = problem
    if (rule !== 'service-down') return problem
    const { model, addresses = [] } = findDirector(host) ?? {}
    const stepsDown = model?.virtualServers.some(
      ({ realServers: [only, other] }) =>
        !other && only?.notifiesDown && (addresses.includes(only.address) || isOfLoopback(only.address)),
    )
    const stopped = problems.find(each => each.rule === 'keepalived-not-running' && each.host === host)
    const [start] = stopped?.actions ?? []
    if (!stepsDown || start === undefined) return problem
    return {
      ...problem,
      explains: [...explains, 'keepalived-not-running'],
      actions: actions.toSpliced(1, 0, fix('Then start keepalived', start.command)),
    }
  })
}

/** A tracked script that can stop keepalived is only advice, until keepalived has ended. */
export function addStoppers(problems: readonly Problem[], reports: readonly Report[]): Problem[] {
  return problems.map(problem => {
    const { rule, host, values, actions } = problem
    if (rule !== 'keepalived-not-running') return problem
    const [stopper] = reports.flatMap(report => (report.host === host ? (report.stoppers ?? []) : []))
    if (stopper === undefined) return problem
    const script: string = `${stopper.values?.script ?? ''}`
    const change = fix(
      'Let the tracked script end with exit 1 instead of stopping keepalived, and remove its weight',
    )
    return {
      ...problem,
      values: { ...values, stopper: /\/(?:ba|da)?sh$/.test(script) ? '' : script },
      actions: actions.toSpliced(1, 0, change),
    }
  })
}

/** A proxy that has lost the writable server may use a replica. A promotion would then make two leaders. */
export function blameLostLeader(problems: readonly Problem[]): Problem[] {
  return problems.map(problem => {
    const { rule, services = new Set(), actions } = problem
    if (rule !== 'read-only') return problem
    const lost = problems.find(
      each => each.rule === 'back-end-down' && each.services?.isDisjointFrom(services) === false,
    )
    if (lost === undefined) return problem
    const names: string = joinWords([...(lost.servers ?? [])], 3)
    const check = look(
      `${lost.host} cannot use ${names}. If the writable server still runs there, repair the way to it, and promote no other`,
    )
    return { ...problem, actions: [check, ...actions.slice(0, 1).map(orElse)] }
  })
}

/** A server that refuses the address of a director refuses all clients of its proxy, not only the check. */
export function blameRefusedProxy(problem: Problem, { directors }: Parts): Problem {
  const { rule, place, check, values, services: [service] = [] } = problem
  if (rule !== 'login-refused' || place !== 'service' || service === undefined) return problem
  const proxy = directors.find(({ addresses }) =>
    addresses.some(each => namesAddress(`${values.error}`, each)),
  )
  if (proxy === undefined) return problem
  const names: string[] = directors.map(({ name }) => name)
  const rejected = { rule: 'clients-rejected', state: 'CRITICAL', clients: 'all fail' } as const
  const symptom: string = `the server refuses ${proxy.name}, and so all its clients: ${values.error}`
  return {
    ...{ ...problem, ...rejected, ...findLinks(check, rejected) },
    text: `${nameService(service)}: ${symptom}`,
    values: { reason: rejected.rule, symptom, namesCause: true },
    actions: [fix(`Let the server accept connections from ${joinWords(names, 3)}`)],
  }
}
