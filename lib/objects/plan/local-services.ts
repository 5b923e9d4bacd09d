/** Finds the services of the site file that are no virtual server, and merges the entries that mean a firewall mark. */
import { familyOf, formatEndpoint, type Protocol, parseAddress } from '@lvs/host/addresses'
import { keysOf } from '@lvs/host/data'
import { parseSiteKey } from '#site/service-key.ts'
import type { Site } from '#site/site.ts'
import type { SiteService } from '#site/site-entries.ts'
import type { ConfiguredService } from './configured-services.ts'
import { listMovingAddresses, type NamedDirector } from './directors.ts'

/**
 * The services of the site file that no virtual server balances.
 * - `local`: keepalived in front of HAProxy, nginx or an API server. On a VIP with virtual servers, another port is probably
 *   a mistake, unless the site file says how to check it.
 * - `lost`: no director has them. If a director has lost one by mistake, its clients get no answer.
 */
export function listUnbalanced(
  directors: readonly NamedDirector[],
  balanced: readonly ConfiguredService[],
  site: Site,
): Partial<Record<'local' | 'lost', ConfiguredService[]>> {
  const vips = new Set(listMovingAddresses(directors, site))
  const balancedVips = new Set(balanced.map(({ service }) => service.kind === 'address' && service.address))
  const keys = new Set(keysOf(balanced))
  const services = Object.entries(site.services).flatMap(([key, { check }]): ConfiguredService[] => {
    const { host = '', port, protocol } = parseSiteKey(key) ?? {}
    if (port === undefined || parseAddress(host) === undefined || keys.has(key)) return []
    const isLocal: boolean = vips.has(host) && (!balancedVips.has(host) || check !== undefined)
    return [{ ...toLocalService(key, host, port, protocol), ...(isLocal && { isLocal }) }]
  })
  return Object.groupBy(services, ({ isLocal }) => (isLocal ? 'local' : 'lost'))
}

/** Describes a service that a director serves itself as a virtual server without real servers. */
export function toLocalService(
  key: string,
  address: string,
  port: number,
  protocol: Protocol = 'TCP',
): ConfiguredService {
  return {
    key,
    service: { kind: 'address', protocol, family: familyOf(address), address, port },
    block: { protocol, realServers: [], sorryServer: undefined, persistence: undefined },
  }
}

/**
 * Moves the options of an entry such as `192.0.2.10:80` to the firewall mark that has this address and port.
 * check_vip_service only knows the address and the port, so its hints tell the user to write that key.
 */
export function joinMarkEntries(site: Site, balanced: readonly ConfiguredService[]): Site {
  const services = { ...site.services }
  const keys = new Set(keysOf(balanced))
  for (const key of keys) {
    const mark: SiteService | undefined = services[key]
    const endpoint: string = formatEndpoint(mark?.address ?? '', mark?.port)
    const { options, check } = services[endpoint] ?? {}
    if (mark === undefined || options === undefined || check !== undefined || keys.has(endpoint)) continue
    services[key] = { ...mark, options: { ...mark.options, ...options } }
    delete services[endpoint]
  }
  return { ...site, services }
}
