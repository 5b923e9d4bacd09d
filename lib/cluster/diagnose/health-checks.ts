/**
 * Explains why a keepalived health check and a client get different results from a real server, by comparing what each of
 * them requests.
 */

import { isNetworkCause } from '@lvs/checks/probe'
import { namesOf } from '#core/lists.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import type { Service } from '#model/parts.ts'
import { doClientsNotice, isOfWebsite, type Problem, problemsOf } from '#model/problem.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { keyForClients } from '#site/plan/address-index.ts'
import type { ConfiguredServer, HealthCheck, PageRequest } from '#wire/layout.ts'
import type { HealthCheckDifference, HealthCheckDisagreement } from './details.ts'

/**
 * Compares the health checks of a fault with the test requests of the monitoring host.
 * Returns undefined unless they disagree for a known reason.
 */
export function findDisagreement(fault: Fault, cluster: Cluster): HealthCheckDisagreement | undefined {
  const { cause, uncertain } = fault
  if (isOfWebsite(cause)) return undefined
  if (cause.check === 'check_ipvs_drift') return findFalselyFailingCheck(cause, cluster)
  const certain = problemsOf(fault).filter(problem => !uncertain.has(problem))
  // This health check sees the failure, but keepalived does not react.
  if (certain.some(({ rule }) => rule === 'failed-server-used')) return undefined
  // The sentence is about the service of its cause. Other services may have other health checks.
  return (cause.place === 'service' ? [cause] : certain)
    .values()
    .filter(each => each.place === 'service' && (doClientsNotice(each) || each.rule === 'realserver-failed'))
    .map(symptom => findBlindHealthCheck(symptom, cause, cluster))
    .find(each => each !== undefined)
}

/**
 * Finds health checks that miss a failure which clients see.
 * keepalived may not have noticed the failure yet, so a health check is only blind if it does not test what has failed.
 */
function findBlindHealthCheck(
  symptom: Problem,
  cause: Problem,
  cluster: Cluster,
): HealthCheckDisagreement | undefined {
  const { index, findVip } = cluster
  const [service] = symptom.services ?? []
  const [holder, ...others] = findVip(symptom.host).holders
  const { reason } = symptom.values
  if (service === undefined || holder === undefined || others.length > 0) return undefined
  // No health check goes through the VIP, so none could see the wrong source address of a response.
  if (reason === 'slow' || reason === 'wrong-source' || hasTrait(reason, 'certificate')) return undefined
  const isAnswer = hasTrait(reason, 'answered')
  const isProgram = cause.place === 'real server' && cause.breaks?.includes('program') === true
  const named = symptom.servers ?? (isProgram ? cause.servers : undefined)
  // Only a real server can give a wrong response, even if none was tested directly.
  const isAnyServer = cause.place === 'service' && isAnswer && symptom.rule !== 'vip-failed'
  if (named === undefined && !isAnyServer) return undefined
  const used = listUsedServerAddresses(holder, service, cluster)
  const failing = service.servers.filter(
    ({ address, isSorry }) => !isSorry && used?.has(address) && named?.has(index.nameOf(address)) !== false,
  )
  const isContent = hasTrait(reason, 'wrong content')
  const isConnected = isAnswer || symptom.values.isConnected === true
  const found = failing.map(server => findBlindSpot(server, service, isConnected, isContent))
  const [gap] = found
  if (gap === undefined || !areEqual(found)) return undefined
  return {
    kind: 'blind',
    service,
    servers: failing.map(({ address }) => index.nameOf(address)),
    gaps: [gap],
    isContent,
  }
}

function findBlindSpot(
  server: ConfiguredServer,
  service: Service,
  isConnected: boolean,
  isContent: boolean,
): HealthCheckDifference | undefined {
  const { checks } = server
  if (checks === undefined) return undefined
  if (checks.length === 0) return { of: 'no check' }
  // A script or a file may know anything.
  if (checks.some(({ address }) => address === undefined)) return undefined
  const near = checks.filter(check => comparePlace(check, server, service).length === 0)
  if (near.length === 0) return checks.flatMap(check => comparePlace(check, server, service))[0]
  if (!isConnected) return compareProtocols(near, service)
  const [check, ...others] = near.filter(({ type }) => type !== 'TCP_CHECK')
  if (check === undefined) return { of: 'connection only' }
  if (others.length === 0 && check.type === 'DNS_CHECK' && isContent) return { of: 'records' }
  if (others.length > 0 || check.page === undefined || service.request === undefined) return undefined
  const [gap] = comparePages(check.page, service.request)
  return gap ?? (isContent && check.comparesPage === false ? { of: 'content' } : undefined)
}

/** The ways in which a repeated health check fails without a connection. Failures of the director itself are not listed. */
const unconnected = ['silent', 'closed-port']
/** HTTP statuses that a server sends to some client addresses only. */
const forbidding = ['403', '429']

/**
 * Finds health checks that fail on real servers which do serve a test request.
 * The director has already compared its health check with all requests that it can make itself.
 */
function findFalselyFailingCheck(cause: Problem, cluster: Cluster): HealthCheckDisagreement | undefined {
  const { shows, values, host, services = [], servers } = cause
  if ((shows !== 'member' && shows !== 'pool') || values.failure === undefined) return undefined
  if (`${values.failure}`.split(',').some(isNetworkCause)) return undefined
  if ((values.checkDiffers ?? values.passing ?? values.reachedByOtherDirector) !== undefined) return undefined
  for (const service of services) {
    const used = listUsedServerAddresses(host, service, cluster)
    if (used === undefined) continue
    const served = service.servers.flatMap(server => {
      const name = cluster.index.nameOf(server.address)
      if (used.has(server.address) || !server.weight || !servers?.has(name)) return []
      const direct = service.findDirect(server)
      const seconds = direct?.answers ? direct.seconds : undefined
      const gaps = seconds === undefined ? [] : listGaps(server, service, seconds, cause)
      return gaps.length === 0 ? [] : { name, gaps }
    })
    const [first] = served
    if (first === undefined) continue
    const same = served.filter(({ gaps }) => areEqual([gaps, first.gaps]))
    return {
      kind: 'wrong',
      service,
      servers: namesOf(same),
      gaps: first.gaps,
      status: values.httpStatus,
    }
  }
  return undefined
}

function listGaps(
  server: ConfiguredServer,
  service: Service,
  seconds: number,
  { values }: Problem,
): HealthCheckDifference[] {
  const [check, ...others] = server.checks ?? []
  if (check === undefined || check.address === undefined || others.length > 0) return []
  const failure = String(values.failure)
  const place = comparePlace(check, server, service)
  if (place.length > 0) return place
  // A response over one protocol does not refute a failure of the other one.
  if (compareProtocols([check], service) !== undefined) return []
  if (unconnected.includes(failure)) return [{ of: 'source address' }]
  // A connection alone does not refute a wrong response.
  if (check.page === undefined || service.request === undefined) return []
  const { timeout = 5 } = check
  if (failure === 'page' && seconds > timeout)
    return [{ of: 'timeout', check: `${timeout}`, client: `${Math.ceil(seconds)}` }]
  const gaps = comparePages(check.page, service.request)
  // With an error on its health page, a server may report a fault that other pages do not show.
  if (String(values.httpStatus).startsWith('5') && gaps.some(({ of }) => of === 'path')) return []
  return gaps.length === 0 && forbidding.includes(String(values.httpStatus))
    ? [{ of: 'source address' }]
    : gaps
}

function comparePlace(
  check: HealthCheck,
  server: ConfiguredServer,
  service: Service,
): HealthCheckDifference[] {
  // A firewall mark keeps the port of the client.
  const port = server.port || service.port
  if (check.address !== server.address)
    return [{ of: 'address', check: check.address ?? '', client: server.address }]
  if (check.type === 'PING_CHECK') return [{ of: 'ping' }]
  return !check.port || check.port === port ? [] : [{ of: 'port', check: `${check.port}`, client: `${port}` }]
}

/**
 * Returns the difference if no health check uses the protocol of the clients.
 * A name server may fail over UDP, but accept TCP connections.
 */
function compareProtocols(
  checks: readonly HealthCheck[],
  service: Service,
): HealthCheckDifference | undefined {
  const [client, other] = keyForClients(service).startsWith('UDP ') ? ['UDP', 'TCP'] : ['TCP', 'UDP']
  const isSame = ({ type }: HealthCheck) => /^(?:DNS|UDP)_CHECK$/.test(type) === (client === 'UDP')
  return checks.some(isSame) ? undefined : { of: 'protocol', check: other, client }
}

function comparePages(check: PageRequest, client: PageRequest): HealthCheckDifference[] {
  const gaps: readonly (HealthCheckDifference | false)[] = [
    check.isTls !== client.isTls && { of: 'TLS', isUsed: check.isTls },
    check.path !== client.path && { of: 'path', check: check.path, client: client.path },
    check.host !== client.host && { of: 'Host name', check: check.host, client: client.host },
  ]
  return gaps.filter(gap => gap !== false)
}

/** Returns the addresses of the real servers to which a director sends new clients; undefined if its table is unknown. */
export function listUsedServerAddresses(
  host: string,
  { key }: Service,
  { findDirector }: Cluster,
): Set<string> | undefined {
  const row = findDirector(host)?.table.or(undefined)?.get(key)
  return row && new Set(row.servers.flatMap(([address, , , weight]) => (weight > 0 ? address : [])))
}

function areEqual(all: readonly unknown[]): boolean {
  return new Set(all.map(each => JSON.stringify(each))).size === 1
}
