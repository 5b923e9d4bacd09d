import { formatEndpoint, formatService, type ServiceId } from '@lvs/host/addresses'
import { type RealServer, servicesOf, type VirtualServer } from '@lvs/host/keepalived-conf'
import type { ExpectedTableFacts } from './facts.ts'

/** A real server as one virtual server of the kernel should have it. */
export interface ExpectedServer {
  readonly real: RealServer
  /** `192.0.2.11:80`, which is also its key within the virtual server. */
  readonly name: string
  readonly port: number
}

/** A virtual server as the kernel should have it. */
export interface ExpectedService {
  readonly service: ServiceId
  /** The block of keepalived.conf that configures it. */
  readonly block: VirtualServer
  readonly servers: readonly ExpectedServer[]
  /** The sorry server as it is while it serves clients. */
  readonly sorry?: ExpectedServer
  /** True if keepalived chooses the number of the firewall mark. A reload may choose another than a start. */
  readonly chosenMark: boolean
  /** True if a sync daemon is configured. */
  readonly isSynced: boolean
}

export type Configured = Pick<ExpectedTableFacts, 'virtualServers' | 'global' | 'syncDaemon'>

/**
 * The maximum numbers of virtual servers and real servers to compare, which is more than a kernel has.
 * A short line can configure a huge range of addresses, each with all real servers.
 */
export const serviceLimit = 200_000
export const serverLimit = 1_000_000

/**
 * Lists what the kernel should have: one virtual server for each address of a group or range.
 * `excess`: there are more than the limits allow, which are missing from the list.
 */
export function listExpected({ virtualServers, global, syncDaemon }: Configured): {
  readonly services: readonly ExpectedService[]
  readonly excess: boolean
} {
  const services = new Map<string, ExpectedService>()
  let servers = 0
  for (const block of virtualServers) {
    const serversOf = createServersOf(block)
    // With nftables_ipvs a group of addresses becomes one firewall mark, the next number (ipvswrapper.c of keepalived).
    const chosenMark =
      global.nftablesIpvsStart !== undefined &&
      block.name.startsWith('group ') &&
      block.targets.every(({ kind }) => kind === 'fwmark')
    for (const service of servicesOf(block)) {
      if (services.size >= serviceLimit || servers >= serverLimit) {
        return { services: [...services.values()], excess: true }
      }
      const key = formatService(service)
      const made = { service, block, ...serversOf(service), chosenMark, isSynced: syncDaemon !== undefined }
      const first = services.get(key)
      servers += made.servers.length
      services.set(key, first === undefined ? made : merge(first, made))
    }
  }
  return { services: [...services.values()], excess: false }
}

/**
 * Merges two definitions of one virtual server.
 * If two groups overlap, the kernel keeps the first and gives it the real servers of both.
 */
function merge(first: ExpectedService, second: ExpectedService): ExpectedService {
  const known = new Set(first.servers.map(server => server.name))
  return { ...first, servers: [...first.servers, ...second.servers.filter(({ name }) => !known.has(name))] }
}

type Servers = Pick<ExpectedService, 'servers' | 'sorry'>

/**
 * Returns a function that lists the servers of a block.
 * It caches them for each port, because a range has thousands of virtual servers.
 */
function createServersOf({ realServers, sorryServer }: VirtualServer): (service: ServiceId) => Servers {
  const made = new Map<string, Servers>()
  const sorry = sorryServer === undefined ? [] : [toRealServer(sorryServer)]
  return service => {
    const servicePort = service.kind === 'fwmark' ? 0 : service.port
    const place = (servers: readonly RealServer[]): ExpectedServer[] =>
      servers
        // Only a tunnel leads to the other family.
        .filter(real => real.family === service.family || real.method === 'TUN')
        .map(real => {
          const port = real.port ?? servicePort
          return { real, name: formatEndpoint(real.address, port), port }
        })
    const key = `${service.kind} ${service.family} ${servicePort}`
    return made.getOrInsertComputed(key, () => ({ servers: place(realServers), sorry: place(sorry)[0] }))
  }
}

function toRealServer({ inhibit, ...server }: NonNullable<VirtualServer['sorryServer']>): RealServer {
  const fixed = { weight: 1, dynamicWeight: false, upper: 0, lower: 0, checkers: [] }
  return { ...server, ...fixed, inhibitOnFailure: inhibit }
}
