import type { VirtualService } from '../wire/layout.ts'
import type { DirectAnswer, Look } from '../wire/look.ts'
import type { Graph } from './graph.ts'

/**
 * The direct answer of a standby, if it shows what clients would get there. A program may treat its own address differently
 * from the VIP, and all directors may share a broken backend. So an error only counts if the holder does not have it too.
 */
export function findStandbyAnswer(
  host: string,
  service: VirtualService,
  { direct = [], views, reports }: Look,
  { holders, index }: Graph,
): DirectAnswer | undefined {
  const holding = holders.of(service.vip ?? '')
  const answers = direct.filter(({ key }) => key === service.key)
  const own = answers.find(each => each.host === host)
  const seen = views.find(each => each.host === host)?.services?.find(({ key }) => key === service.key)
  // Its own address may belong to another program, such as the web server behind the proxy.
  const isOfService = seen === undefined || seen.socket === 'open' || seen.socket === 'forwarded'
  if (own === undefined || holding.length === 0 || holding.includes(host) || seen?.isHeld) return undefined
  if (own.problem === undefined) return isOfService ? own : undefined
  const usual = answers.find(each => holding.includes(each.host))
  if (seen?.socket === 'not started' || (usual === undefined && seen?.socket !== 'open')) return undefined
  const ofVip = reports.flatMap(report => (index.serviceOf(report) === service ? report.problems : []))
  const isShared = [
    usual?.problem,
    ...ofVip.map(({ rule, values }) => ({ rule: values?.reason ?? rule })),
  ].some(each => each?.rule === own.problem?.rule)
  // Without an answer of the holder, only a working VIP shows that the backends work.
  return isShared || (usual === undefined && ofVip.length > 0) ? undefined : own
}
