/** Finds out from the health checks what all real servers of a service offer on its port. Only that may be asked of the VIP. */

import { parseAddress, parseEndpoint } from '@lvs/host/addresses'
import type { DescribedChecker, DescribedRealServer } from '@lvs/host/keepalived-conf'
import { uniq } from 'es-toolkit/array'
import { hideInChecker, toPublicHost } from '#config/public-checker.ts'
import type { ConfiguredService } from './configured-services.ts'

export interface Offer {
  /** A health check speaks TLS on this port. */
  readonly hasTls: boolean
  /** A health check requests a page on this port. */
  readonly isWeb: boolean
  readonly isSmtp: boolean
  /** The page that each real server is asked for, with the same host name. Its `subject` is the path, without secrets. */
  readonly page: DescribedChecker | undefined
  /** The host names of the VIP, which its certificates must have. */
  readonly names: readonly string[]
}

/** Finds out from the health checks of a virtual server what a test request may ask it for. */
export function findOffer({ realServers, virtualHost }: ConfiguredService['block'], port: number): Offer {
  const lists: DescribedChecker[][] = realServers.map(server =>
    listCheckersAt(server, port).map(hideInChecker),
  )
  const all: DescribedChecker[] = lists.flat()
  const pages = lists.map(list =>
    list.filter(checker => asksForPage(checker) && checker.subject !== undefined),
  )
  const hosts = lists.map(list =>
    list.flatMap(checker => [checker.virtualHost ?? [], checker.otherHosts ?? []].flat()),
  )
  // The name of one real server says nothing about the VIP.
  const shared: string[] =
    new Set(realServers.map(({ address }) => address)).size > 1 ? listCommon(hosts, String) : []
  const names = [...shared, toPublicHost(virtualHost)].flatMap(each => findHostName(each) ?? [])
  return {
    hasTls: all.some(({ type }) => type === 'SSL_GET'),
    isWeb: all.some(asksForPage),
    isSmtp: listCommon(lists, ({ type }) => type).some(({ type }) => type === 'SMTP_CHECK'),
    page: listCommon(pages, ({ type, subject, virtualHost }) => `${type} ${subject} ${virtualHost}`)[0],
    // No public CA certifies a name such as localhost.
    names: uniq(names).filter(name => name.includes('.')),
  }
}

/** Lists the items of the first list that all others have too. */
export function listCommon<Item>(
  [first = [], ...others]: readonly (readonly Item[])[],
  keyOf: (item: Item) => string,
): Item[] {
  return first.filter(item => others.every(list => list.some(each => keyOf(each) === keyOf(item))))
}

/** Returns the port of a real server at which the clients of this port of the VIP arrive. Only NAT changes it. */
export function findServedPort(
  { method, port }: Pick<DescribedRealServer, 'method' | 'port'>,
  vipPort: number,
): number {
  return (method === 'NAT' && port) || vipPort
}

/** Lists the health checks that connect to the service itself. */
export function listCheckersAt(server: DescribedRealServer, vipPort: number): DescribedChecker[] {
  const served: number = findServedPort(server, vipPort)
  return server.checkers.filter(
    ({ address = server.address, port }) =>
      address === server.address && (port || server.port || served) === served,
  )
}

export function asksForPage({ type }: DescribedChecker): boolean {
  return type === 'HTTP_GET' || type === 'SSL_GET'
}

/** The name in a Host header. undefined if it is not a name that a certificate can have. */
export function findHostName(header: string | undefined): string | undefined {
  const host = header === undefined ? undefined : parseEndpoint(header)?.host
  return host === undefined || parseAddress(host) !== undefined ? undefined : host.toLowerCase()
}
