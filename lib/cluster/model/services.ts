/**
 * Builds the services of the cluster model from a snapshot: their configuration, their pools, and the results of their test
 * requests.
 */

import type { RequestResult } from '@lvs/checks/facts'
import { gatewaysOf } from '@lvs/host/keepalived-conf'
import { AddressIndex, groupRequests } from '#load/plan/address-index.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { VirtualService } from '#wire/layout.ts'
import type { Replica } from '#wire/replication.ts'
import type { Report } from '#wire/report.ts'
import type { DirectAnswer, Snapshot } from '#wire/snapshot.ts'
import { isFollowerOf } from './leaderships.ts'
import {
  type ClusterParts,
  type DirectorTree,
  Observation,
  type Service,
  type ServiceBranch,
} from './parts.ts'
import { indexBranches, listTrees, readConfigured } from './trees.ts'

type Finders = Pick<ClusterParts, 'directors' | 'realServers' | 'findDirector' | 'findVip' | 'leaderships'>

/**
 * Returns each configured service with its pools and test results, and the trees from which these pools come.
 * A tree has the websites and pools of one balancer on one director. A branch is its part for one service.
 * `snapshot.direct` has the responses of the directors at their own addresses, whereas `findDirect` finds those of real servers.
 */
export function makeServices(snapshot: Snapshot, finders: Finders): Pick<ClusterParts, 'services' | 'trees'> {
  const { layout, direct = [] } = snapshot
  const index = new AddressIndex(layout)
  const requests = groupRequests(snapshot, index)
  const findDirect = (key: string): Service['findDirect'] => indexDirect(listResults(requests.get(key)))
  const trees: DirectorTree[] = listTrees(snapshot, { ...finders, index, findDirect })
  const listBranches = indexBranches(trees, finders.findDirector)
  const directAnswers = Map.groupBy(direct, ({ key }) => key)
  const replicas = Map.groupBy(snapshot.replicas ?? [], ({ service }) => service)
  const services = layout.services.map(configured => {
    const reports = requests.get(configured.key) ?? []
    const results: RequestResult[] = listResults(reports)
    const branches: ServiceBranch[] = listBranches(configured.key, finders.findVip(configured.vip))
    const { websites, pools } = branches[0] ?? readConfigured(configured, findDirect(configured.key), index)
    // `isUnconfirmed` marks a datagram that needs no response, and has got none.
    const conclusive = results.filter(({ isUnconfirmed }) => !isUnconfirmed)
    // A database follower may accept the connection (`answered`) and reject a request that needs the leader. That is no fault.
    const isRefusal = ({ host, problem }: DirectAnswer): boolean =>
      hasTrait(problem?.rule, 'answered') && isFollowerOf(configured.vip ?? '', host, finders.leaderships)
    const { holders } = finders.findVip(configured.vip)
    // A database on a director only counts as a replica while another director is known to have the VIP.
    const isStandby = ({ name, isOnDirector }: Replica): boolean =>
      !isOnDirector || (holders.length > 0 && !holders.includes(name))
    const ends = reports.flatMap(({ certificateEnd }) => certificateEnd ?? [])
    const service: Service = {
      ...configured,
      branches,
      websites,
      pools,
      findDirect: findDirect(configured.key),
      test: conclusive.length > 0 ? 'asked' : reports.length > 0 ? 'unconfirmed' : 'none',
      answers: observeAnswers(reports),
      answersOn: host => findAnswerOn(host, service, finders),
      direct: directAnswers.get(configured.key)?.filter(each => !isRefusal(each)) ?? [],
      replicas: replicas.get(configured.key)?.filter(isStandby) ?? [],
      responseSeconds: results.flatMap(({ seconds }) => seconds ?? [])[0],
      certificateEnd: ends.length === 0 ? undefined : Math.min(...ends),
    }
    return service
  })
  return { services, trees }
}

/** Returns the results of the test requests. A report without any gives one whose outcome (`answers`) is unknown. */
function listResults(reports: readonly Report[] = []): RequestResult[] {
  return reports.flatMap(({ observed }) => observed?.requests ?? [{ servers: [] }])
}

/** Returns whether the test requests in these results have succeeded: false if one has failed, unknown without a confirmed one. */
export function observeAnswers(reports: readonly Report[] | undefined): Observation {
  const asked: RequestResult[] = listResults(reports).filter(({ isUnconfirmed }) => !isUnconfirmed)
  if (asked.some(({ answers }) => answers === false)) return new Observation(false)
  return new Observation((asked.length > 0 && asked.every(({ answers }) => answers)) || undefined)
}

/** Returns a function that finds the direct request to a real server. Port 0 matches any port, and a failure wins. */
function indexDirect(results: readonly RequestResult[]): Service['findDirect'] {
  const byAddress = Map.groupBy(
    results.flatMap(({ servers }) => servers),
    ({ address }) => address,
  )
  return ({ address, port }) => {
    const results = byAddress.get(address)?.filter(result => port === 0 || (result.port ?? port) === port)
    return results?.find(({ answers }) => !answers) ?? results?.[0]
  }
}

/**
 * Returns whether a service works on one director. For a standby, that follows from a request to its own address.
 * A program may treat that address differently from the VIP, so an error only counts if the VIP owner does not give the same one
 * at its own address, or if the VIP fails too.
 * `socket` is what its agent has seen: `open`, `forwarded` by the firewall, or `not started` by its notify
 * script.
 */
function findAnswerOn(host: string, service: Service, { findDirector, findVip }: Finders): Observation {
  const { holders } = findVip(service.vip)
  if (holders.includes(host)) return service.answers
  const ownAnswer = service.direct.find(each => each.host === host)
  const localService = findDirector(host)?.sockets.find(({ key }) => key === service.key)
  const ofVipOwner = service.direct.find(each => holders.includes(each.host))
  // Unless the socket of the service listens on this address too, another program answers there, such as a local backend.
  const isOfService =
    localService === undefined || localService.socket === 'open' || localService.socket === 'forwarded'
  // If no agent reports the VIP, a working service shows that some other director has it.
  const isStandby = holders.length > 0 || (localService !== undefined && service.answers.or(false))
  const judge = (): boolean | undefined => {
    if (
      ownAnswer === undefined ||
      !isStandby ||
      localService?.isHeld ||
      localService?.socket === 'not started'
    )
      return undefined
    if (ownAnswer.problem === undefined) return isOfService || undefined
    // Without a response of the VIP owner to compare with, the error only counts if the socket of the service is open here.
    const isOnlyHere =
      ofVipOwner === undefined
        ? localService?.socket === 'open'
        : ofVipOwner.problem?.rule !== ownAnswer.problem.rule
    return isOnlyHere || (isOfService && !service.answers.or(true)) ? false : undefined
  }
  return new Observation(judge())
}

/** Returns for each service with NAT the VIPs that can be the gateway of its real servers. */
export function listGateways<Own extends VirtualService>({
  directors,
  services,
}: Pick<ClusterParts, 'directors'> & { readonly services: readonly Own[] }): Map<Own, readonly string[]> {
  const known = directors.map(({ model }) => gatewaysOf(model))
  return new Map(
    services.flatMap(service => {
      const own = new Set(known.flatMap(each => each.get(service.key) ?? []))
      return own.size === 0 ? [] : [[service, [...own]]]
    }),
  )
}

/** Returns the services that got a test request through their VIP, with or without success. */
export function listTestedServices({ services }: Pick<ClusterParts, 'services'>): Service[] {
  return services.filter(service => service.test === 'asked' && !isLeftOver(service))
}

/** True for an entry of the IPVS table that fails, but that nobody needs. It says nothing about the clients. */
export function isLeftOver({ isUnused, answers }: Service): boolean {
  return isUnused === true && !answers.or(true)
}
