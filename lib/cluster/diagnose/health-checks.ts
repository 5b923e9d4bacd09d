/**
 * Explains why keepalived keeps a real server that fails its clients: its health check tests something else. A problem with the
 * place `service` is a failed test request: its `host` is the VIP, and `values.reason` the rule of most failures.
 */

import { keyForClients } from '#load/plan/address-index.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import type { Service } from '#model/parts.ts'
import { doClientsNotice, isOfWebsite, type Problem, problemsOf } from '#model/problem.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { ConfiguredServer, HealthCheck, PageRequest } from '#wire/layout.ts'
import type { HealthCheckDifference, HealthCheckDisagreement } from './details.ts'

/**
 * Compares the health checks of a fault with the test requests of the monitoring host. Returns undefined unless they disagree for
 * a known reason. It skips the request for a single website, and a cause that check_ipvs_drift has found on the director.
 * `uncertain` are the consequences that may have another cause. A request that shows `program` went directly to a real server.
 */
export function findDisagreement(fault: Fault, cluster: Cluster): HealthCheckDisagreement | undefined {
  const { cause, uncertain } = fault
  if (isOfWebsite(cause) || cause.check === 'check_ipvs_drift') return undefined
  const certain = problemsOf(fault).filter(problem => !uncertain.has(problem))
  // With this rule, the health check sees the failure, but keepalived does not react.
  if (certain.some(({ rule }) => rule === 'failed-server-used')) return undefined
  // The sentence is about the service of its cause. Other services may have other health checks.
  return (cause.place === 'service' ? [cause] : certain)
    .values()
    .filter(each => each.place === 'service' && (doClientsNotice(each) || each.shows === 'program'))
    .map(symptom => findBlindHealthCheck(symptom, cause, cluster))
    .find(each => each !== undefined)
}

/**
 * Finds health checks that miss a failure which clients see. The VIP needs exactly one owner, which still uses the failing
 * servers, and all their health checks must differ from the request in the same way. keepalived may not have noticed the failure
 * yet, so a health check is only blind if it does not test what has failed.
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
  // Slow responses and certificates are not compared.
  // No health check goes through the VIP, so none could see a wrong source address.
  if (symptom.clients === 'slow' || reason === 'wrong-source' || hasTrait(reason, 'certificate'))
    return undefined
  const hasResponded = hasTrait(reason, 'answered')
  const isProgram = cause.place === 'real server' && cause.breaks?.includes('program') === true
  // The failing servers: those that fail a direct request too, or the one whose program is the cause.
  const suspects = symptom.servers ?? (isProgram ? cause.servers : undefined)
  // Only a real server can give a wrong response, so all are suspects if none was tested directly. With `vip-failed`, they were.
  const isAnyServer = cause.place === 'service' && hasResponded && symptom.rule !== 'vip-failed'
  if (suspects === undefined && !isAnyServer) return undefined
  const used = listUsedServerAddresses(holder, service, cluster)
  const failing = service.servers.filter(
    ({ address, isSorry }) =>
      !isSorry && used?.has(address) && suspects?.has(index.nameOf(address)) !== false,
  )
  const isContent = hasTrait(reason, 'wrong content')
  const isConnected = hasResponded || symptom.values.isConnected === true
  const differences = failing.map(server => findBlindSpot(server, service, isConnected, isContent))
  const [gap] = differences
  if (gap === undefined || !areEqual(differences)) return undefined
  return {
    service,
    servers: failing.map(({ address }) => index.nameOf(address)),
    gap,
    isContent,
  }
}

/**
 * Returns the first way in which the health checks of a server differ from the request of a client: in the endpoint, the
 * protocol, or the request. Returns undefined if they do not, or if that is unknown, as with several checks beyond TCP_CHECK.
 * `isConnected`: the failing request has got a connection. `isContent`: its status was right, but its content wrong.
 */
function findBlindSpot(
  server: ConfiguredServer,
  service: Service,
  isConnected: boolean,
  isContent: boolean,
): HealthCheckDifference | undefined {
  const { checks } = server
  if (checks === undefined) return undefined
  if (checks.length === 0) return { of: 'no check' }
  // A health check without an address is a script, a file or BFD, which may test anything.
  if (checks.some(({ address }) => address === undefined)) return undefined
  const onSameEndpoint = checks.filter(check => comparePlace(check, server, service).length === 0)
  if (onSameEndpoint.length === 0) return checks.flatMap(check => comparePlace(check, server, service))[0]
  if (!isConnected) return compareProtocols(onSameEndpoint, service)
  const [check, ...others] = onSameEndpoint.filter(({ type }) => type !== 'TCP_CHECK')
  if (check === undefined) return { of: 'connection only' }
  if (others.length === 0 && check.type === 'DNS_CHECK' && isContent) return { of: 'records' }
  if (others.length > 0 || check.page === undefined || service.request === undefined) return undefined
  const [gap] = comparePages(check.page, service.request)
  return gap ?? (isContent && check.comparesPage === false ? { of: 'content' } : undefined)
}

function comparePlace(
  check: HealthCheck,
  server: ConfiguredServer,
  service: Service,
): HealthCheckDifference[] {
  // A real server without a port, as behind a firewall mark, gets the port of the client.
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
function listUsedServerAddresses(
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
