/** Lists the virtual services of a cluster, joined from the configurations of all directors. */

import { formatService, type ServiceId } from '@lvs/host/addresses'
import { fix } from '@lvs/host/findings'
import {
  type DescribedRealServer,
  type DescribedVirtualServer,
  findOwnServers,
  namePool,
  type OtherServer,
  servicesOf,
} from '@lvs/host/keepalived-conf'
import { listAllServers } from '#config/all-servers.ts'
import { hideInChecker } from '#config/public-checker.ts'
import { toSiteKey } from '#site/service-key.ts'
import { UserError } from '#site/user-error.ts'
import type { NamedDirector } from './directors.ts'

/**
 * A service in the kernel, with the virtual_server block that it comes from. A block can stand for many services. A program
 * on the directors, such as HAProxy, is a service without real servers.
 */
export interface ConfiguredService {
  /** As in the site file: `192.0.2.10:80`, `[2001:db8::10]:80/udp`, `fwmark 1`, `fwmark 1 IPv6`. */
  readonly key: string
  readonly service: ServiceId
  readonly block: Pick<
    DescribedVirtualServer,
    'protocol' | 'realServers' | 'sorryServer' | 'persistence' | 'virtualHost'
  > &
    Partial<Pick<OtherServer, 'origin' | 'isUnused'>>
  /** For a virtual server: the name of its pool, as the directors report it. */
  readonly pool?: string
  /** A program on the directors answers, such as HAProxy. */
  readonly isLocal?: true
}

const serviceLimit = 20_000

/** The services of all directors, each once, with the real servers that any of them has. */
export function listVirtualServices(directors: readonly NamedDirector[]): ConfiguredService[] {
  const found = new Map<string, ConfiguredService>()
  // Each director may have itself as a server, which only serves while that director has the VIP.
  const withOwnServers = new Set(findOwnServers(directors).map(({ block }) => block))
  for (const { name, model } of directors) {
    for (const block of listAllServers(model)) {
      const joined = new Map<ConfiguredService['block'], ConfiguredService['block']>()
      for (const service of servicesOf(block)) {
        const key = toSiteKey(formatService(service))
        const known: ConfiguredService | undefined = found.get(key)
        if (known === undefined) found.set(key, { key, service, block, pool: namePool(block, service) })
        else if (!withOwnServers.has(block))
          found.set(key, {
            ...known,
            block: joined.getOrInsertComputed(known.block, () => joinBlocks(known.block, block)),
          })
        if (found.size > serviceLimit)
          throw new UserError(
            `${name} has more than ${serviceLimit} services, many of them in ${block.name}`,
            [fix('Use smaller ranges of addresses')],
          )
      }
    }
  }
  return [...found.values()]
}

function joinBlocks(
  first: ConfiguredService['block'],
  second: ConfiguredService['block'],
): ConfiguredService['block'] {
  // A server whose health checks differ counts twice, so that a request only uses what both directors check.
  const identify = ({ address, port, checkers }: DescribedRealServer): string =>
    JSON.stringify([
      address,
      port,
      checkers.map(hideInChecker).map(each => [each.type, each.port, each.subject, each.virtualHost]),
    ])
  const servers = new Set(first.realServers.map(identify))
  const added = second.realServers.filter(server => !servers.has(identify(server)))
  return added.length === 0 ? first : { ...first, realServers: [...first.realServers, ...added] }
}

/** Real servers and sorry servers of a block. */
export function serversOf({
  realServers,
  sorryServer,
}: ConfiguredService['block']): readonly Pick<DescribedRealServer, 'address' | 'method'>[] {
  return sorryServer === undefined ? realServers : [...realServers, sorryServer]
}
