import { formatEndpoint } from '../../core/endpoint.ts'
import { AddressIndex } from '../site/address-index.ts'
import type { Report } from '../wire/answer.ts'
import type { Server } from '../wire/layout.ts'
import type { Look } from '../wire/look.ts'
import { Observation } from './observation.ts'
import type { Parts, Service } from './parts.ts'

type Finders = Pick<Parts, 'findDirector' | 'findVip'>

export function makeServices({ layout, reports, views, direct = [] }: Look, finders: Finders): Service[] {
  const index = new AddressIndex(layout)
  const requests = Map.groupBy(
    reports.filter(({ check }) => check === 'check_vip_service'),
    report => index.serviceOf(report),
  )
  const answers = Map.groupBy(direct, ({ key }) => key)
  const backEnds = new Map<string, Set<string>>()
  for (const { services, servers } of views.flatMap(({ programs = [] }) =>
    programs.flatMap(each => each.pools),
  ))
    for (const key of services)
      for (const { name } of servers) backEnds.getOrInsertComputed(key, () => new Set()).add(name)
  return layout.services.map(configured => {
    const own = requests.get(configured) ?? []
    const asked = own.filter(each => !isUnconfirmed(each))
    const ends = own.flatMap(({ certificateEnd }) => certificateEnd ?? [])
    const service: Service = {
      ...configured,
      servers: configured.servers.map(server => ({
        ...server,
        answerSeconds: new Observation(
          own.map(each => findAnswerTime(each, server)).find(each => each !== undefined),
          'no direct request has succeeded',
        ),
      })),
      backEnds: [...(backEnds.get(configured.key) ?? [])].toSorted(),
      test: asked.length > 0 ? 'asked' : own.length > 0 ? 'unconfirmed' : 'none',
      answers: new Observation(judgeRequests(asked), 'no request through its VIP has a result'),
      answersOn: host => findAnswerOn(host, service, finders),
      direct: answers.get(configured.key) ?? [],
      responseSeconds: own.flatMap(
        ({ metrics }) => metrics.find(({ label }) => label === 'time')?.value ?? [],
      )[0],
      certificateEnd: ends.length === 0 ? undefined : Math.min(...ends),
    }
    return service
  })
}

/** A datagram was not refused, but not answered either. Only --no-reply-needed is OK without a response time. */
export function isUnconfirmed({ protocol, state, metrics }: Report): boolean {
  const isUntimed = metrics.some(({ label, value }) => label === 'time' && value === undefined)
  return protocol === 'UDP' && state === 'OK' && isUntimed
}

function judgeRequests(asked: readonly Report[]): boolean | undefined {
  const problems = asked.flatMap(each => each.problems).filter(({ rule }) => rule !== 'realserver-failed')
  if (problems.length === 0) return asked.length > 0 || undefined
  return problems.every(({ state }) => state === 'UNKNOWN') ? undefined : false
}

/** The seconds in which a real server has answered a direct request; undefined unless this has succeeded. */
function findAnswerTime({ problems, metrics }: Report, { address, port }: Server): number | undefined {
  const isOfOthers = problems.every(
    ({ rule, about, values }) =>
      (rule === 'realserver-failed' || rule === 'vip-failed') &&
      values?.doubtful === undefined &&
      about?.realServers?.includes(address) !== true,
  )
  const label = `${formatEndpoint(address, port)}_time`
  return isOfOthers ? metrics.find(each => each.label === label)?.value : undefined
}

/** A program may treat its own address differently from the VIP. So an error of a standby only counts if the holder lacks it, or if the VIP fails too. */
function findAnswerOn(host: string, service: Service, { findDirector, findVip }: Finders): Observation {
  const { holders } = findVip(service.vip)
  if (holders.includes(host)) return service.answers
  const own = service.direct.find(each => each.host === host)
  const seen = findDirector(host)?.sockets.find(({ key }) => key === service.key)
  const usual = service.direct.find(each => holders.includes(each.host))
  // Its own address may belong to another program, such as the web server behind the proxy.
  const isOfService = seen === undefined || seen.socket === 'open' || seen.socket === 'forwarded'
  const isStandby = holders.length > 0 || (seen !== undefined && service.answers.or(false))
  const judge = (): boolean | undefined => {
    if (own === undefined || !isStandby || seen?.isHeld || seen?.socket === 'not started') return undefined
    if (own.problem === undefined) return isOfService || undefined
    const isOwn = usual === undefined ? seen?.socket === 'open' : usual.problem?.rule !== own.problem.rule
    return isOwn || (isOfService && !service.answers.or(true)) ? false : undefined
  }
  return new Observation(judge(), 'no request shows what clients would get there')
}
