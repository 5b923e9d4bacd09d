import { hasTrait } from '../../rules/rule-index.ts'
import type { Snapshot } from '../../wire/look.ts'
import type { Parts, Service } from '../parts.ts'
import type { Problem } from '../problem.ts'

/**
 * It assumes the interface on which clients arrive, but a proxy often has several. A missing route or a dead gateway is certain,
 * although the monitoring host may not need them.
 */
function isGuess({ rule, values: { cause, gateway } }: Problem): boolean {
  if (rule !== 'no-route-back') return hasTrait(rule, 'way back')
  return gateway !== undefined || /^(?:device|detour) /.test(`${cause}`)
}

/** Without root, a director does not see that its packet filter forwards a port. An answer shows that it does. */
export function dropRefuted(problems: readonly Problem[], facts: Snapshot, { index }: Parts): Problem[] {
  const accepting = new Set(
    facts.reports.flatMap(report => {
      const isAsked = report.check === 'check_vip_service' && report.state !== 'UNKNOWN'
      const service =
        isAsked && !report.observed?.requests?.some(each => each.isUnconfirmed)
          ? index.serviceOf(report)
          : undefined
      const fails = problems.some(each => each.shows === 'service' && service && each.services?.has(service))
      return service === undefined || fails ? [] : service
    }),
  )
  const concernsOnly = ({ services }: Problem, test: (service: Service) => boolean): boolean =>
    services !== undefined && services.size > 0 && services.values().every(test)
  const lacksWitness = ({ vips = new Set() }: Problem): boolean =>
    facts.reports.every(
      each => each.check !== 'check_vip_service' || !vips.has(index.serviceOf(each)?.vip ?? ''),
    ) && problems.every(each => each.shows !== 'VIP' || each.vips?.isDisjointFrom(vips) === true)
  const refuted = problems.filter(
    each =>
      each.values.role === 'holder' &&
      (isGuess(each) || hasTrait(each.rule, 'no socket')) &&
      (concernsOnly(each, service => accepting.has(service)) || (isGuess(each) && lacksWitness(each))),
  )
  const hidden = new Set(
    facts.views.flatMap(({ services = [] }) =>
      services.flatMap(({ key, socket }) => (socket === 'hidden' ? key : [])),
    ),
  )
  const isServed = ({ host, values }: Problem, service: Service): boolean =>
    refuted.some(({ rule, services }) => rule === values.reason && services?.has(service)) ||
    (hasTrait(values.reason, 'no socket') && hidden.has(service.key)) ||
    (values.reason === 'service-down' &&
      facts.direct?.some(each => each.host === host && each.key === service.key && !each.problem) === true)
  return problems.filter(
    each =>
      !refuted.includes(each) &&
      !(each.rule === 'standby-unready' && concernsOnly(each, service => isServed(each, service))),
  )
}
