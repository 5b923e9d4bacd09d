/** Texts and hints for the findings about the backends of HAProxy and nginx. */

import {
  describeDefect,
  type HealthCheckContrast,
  isUsable,
  locateDefect,
  type Pool,
  type Server,
  splitAddress,
} from '@lvs/balancers/pools'
import { addressesOf, isLoopbackAddress, parseEndpoint, shortenKey } from '@lvs/host/addresses'
import { describeAge } from '@lvs/host/data'
import { type Action, elsewhere, fix, inspect, type ProblemSubjects } from '@lvs/host/findings'
import { joinWords, plural, quoteWord } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { adviseMysqlUnblock, isMysqlHostBlocked } from '#shared/blocked-host.ts'

export function listNames(servers: readonly Server[]): string[] {
  return uniq(servers.map(({ name }) => name))
}

export function describeAbout(
  pools: readonly Pick<Pool, 'services'>[],
  servers: readonly Server[] = [],
): ProblemSubjects {
  const services: string[] = uniq(pools.flatMap(pool => pool.services))
  const vips: string[] = uniq(services.flatMap(key => parseEndpoint(shortenKey(key))?.host ?? []))
  return { vips, services, ...(servers.length > 0 && { backEnds: listNames(servers) }) }
}

/** `192.0.2.10:80 and :443` */
export function nameServices({ services = [], vips = [] }: ProblemSubjects): string[] {
  return services.map((key, at) =>
    at > 0 && vips.length === 1 ? key.slice(key.lastIndexOf(':')) : shortenKey(key),
  )
}

/** `192.0.2.21:80`, or `192.0.2.21, ports 80 and 443` */
export function describeAddresses(servers: readonly Server[]): string {
  const addresses: string[] = uniq(addressesOf(servers))
  const places = addresses.map(splitAddress)
  const host: string | undefined = places[0]?.host
  const ports: string[] = places.flatMap(place => (place.host === host && place.port ? `${place.port}` : []))
  return ports.length > 1 && ports.length === addresses.length
    ? `${host}, ports ${joinWords(ports, 4)}`
    : joinWords(addresses, 3)
}

/** `connection refused for 4 min` */
export function describeReason(servers: readonly Server[]): string {
  const ages: number[] = servers.flatMap(({ seconds }) => seconds ?? [])
  const reason: string = servers[0]?.defect ? describeDefect(servers[0].defect) : 'no reason is known'
  return `${reason}${ages.length === 0 ? '' : ` for ${describeAge(Math.min(...ages))}`}`
}

/** Returns the hint for a backend that fails its health check, but answers another request. `of` says how the two differ. */
function adviseOnCheck(
  name: string,
  code: number | undefined,
  { of, check, client, status }: HealthCheckContrast,
): Action {
  const answers: string = `${code} to its ${check}, but ${status} to ${client}`
  const seen: Record<HealthCheckContrast['of'], string> = {
    request: answers,
    path: answers,
    port: `${status} on port ${client}, but the health check uses port ${check}`,
    status: `${status}, which http-check expect does not allow`,
  }
  return fix(
    `If the health check has worked before, repair ${name}. Otherwise correct the health check. ${name} answers ${seen[of]}`,
  )
}

/** Returns the hint for a backend that is down. It also covers the servers in `all` that have the same defect. */
export function adviseOnDefect(
  { name, address, defect, contrast }: Server,
  all: readonly Server[],
  pools: readonly Pool[],
): Action {
  if (contrast !== undefined) return adviseOnCheck(name, defect?.code, contrast)
  const locate = (target: string) =>
    (target.startsWith('/') ? undefined : parseEndpoint(target)) ?? { host: '', port: undefined }
  const { host, port } = locate(address)
  const alike = all.flatMap(server => (server.defect?.kind === defect?.kind ? locate(server.address) : []))
  const ports: string[] = uniq(alike.flatMap(endpoint => (endpoint.host === host ? `${endpoint.port}` : [])))
  const hosts: string[] = uniq(alike.flatMap(endpoint => (endpoint.port === port && endpoint.host) || []))
  const where: string = `${plural(ports.length, 'port', 'ports')} ${joinWords(ports, 4)}`
  const isHere: boolean = host === '' || host === 'localhost' || isLoopbackAddress(host)
  const place = (action: Action): Action => (isHere ? action : elsewhere(action))
  const service: string = `the service ${port === undefined ? `for ${address}` : `for ${where}`}${isHere ? '' : ` on ${joinWords(hosts, 3)}`}`
  // Where to search for the cause: in the `name`, at the `port`, in the `program`, or on the network path (`way`).
  const failure = locateDefect(defect?.kind ?? 'check fails')
  if (failure === 'name') return inspect('Look up its name', `getent hosts ${quoteWord(host)}`)
  if (failure === 'port')
    return place(fix(`Start ${service}. If it runs, look for a firewall that rejects the port`))
  if (isMysqlHostBlocked(defect?.detail ?? ''))
    return place(adviseMysqlUnblock(isHere ? 'the database server' : joinWords(hosts, 3)))
  // The kernel of the director gives these errors before it sends a packet.
  if (/permission denied|not permitted/.test(defect?.detail ?? '') && failure === 'way')
    return inspect(
      'The director itself forbids the connection. Check SELinux or AppArmor, its firewall, and its routing policy',
      'ip rule',
    )
  if (defect?.kind === 'no role')
    return place(
      inspect(`Check the replication of ${service}, and that it accepts the password of the health checks`),
    )
  if (failure === 'program') return place(inspect(`Read the log of ${service}`))
  const passes = (server: Server): boolean =>
    isUsable(server) && !server.isUnchecked && locate(server.address).host === host
  if (pools.some(({ servers }) => servers.some(passes)))
    return place(
      inspect(
        `Look for a firewall that blocks ${where} of ${host}. The host is running: it passes another health check`,
      ),
    )
  return inspect(
    `Check whether ${host} runs, and whether a firewall blocks ${where}`,
    `ping -c 3 ${quoteWord(host)}`,
  )
}

export const askDatabase: Action = elsewhere(inspect('Ask the database which host is its leader'))
