import type { Readiness } from '../../checks/lvs-realserver/on-director/readiness.ts'
import { parseEndpoint } from '../../core/endpoint.ts'
import { worst } from '../../core/state.ts'
import type { SentProblem } from '../wire/answer.ts'
import { holdsFloating, listSightings } from '../wire/floating.ts'
import type { Layout } from '../wire/layout.ts'
import type { Heard } from './agents.ts'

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
