import { addressesOf, formatEndpoint } from '@lvs/host/addresses'
import type { ProblemSubjects, Values } from '@lvs/host/findings'
import type { Layout, VirtualService } from '#wire/layout.ts'
import type { Report } from '#wire/report.ts'

/** The parts of a cluster that a problem is about. undefined: it names none, so it may concern all of them. */
export interface Subjects<Service> {
  readonly vips?: ReadonlySet<string>
  readonly services?: ReadonlySet<Service>
  /** Names of real servers and back ends. */
  readonly servers?: ReadonlySet<string>
  readonly instances?: ReadonlySet<string>
  readonly interfaces?: ReadonlySet<string>
  readonly trackers?: ReadonlySet<string>
}

type AskedEndpoint = Pick<Report, 'host' | 'port' | 'protocol'>

/** Finds the real servers, VIPs and services of a cluster by the addresses, ports and keys that the checks report. */
export class AddressIndex<Service extends VirtualService = VirtualService> {
  /** The name of each real server, by its addresses. */
  readonly #names: ReadonlyMap<string, string>
  readonly #vips: ReadonlySet<string>
  /** The services by the name of a real server and its port: `web1 80`, `web1 53/udp`. */
  readonly #served = new Map<string, Service[]>()
  /** The services by their key (`TCP 192.0.2.10:80`, `FWM 5`), and a firewall mark also by the key that its clients know. */
  readonly #services = new Map<string, Service[]>()

  constructor(layout: Omit<Layout, 'services'> & { readonly services: readonly Service[] }) {
    const { directors, realServers, vips, services } = layout
    // If a service uses one director as a real server, all directors count as such: it may name only the one with its VIP.
    const used = new Set(services.flatMap(({ servers }) => addressesOf(servers)))
    const areServers = directors.some(({ addresses }) => addresses.some(address => used.has(address)))
    const hosts = [...(areServers ? directors : []), ...realServers]
    this.#names = new Map(hosts.flatMap(({ name, addresses }) => addresses.map(address => [address, name])))
    this.#vips = new Set(vips)
    for (const service of services) {
      const { key } = service
      const clientKey = keyForClients(service)
      const suffix = /^(?:UDP|SCTP) /.test(clientKey) ? `/${clientKey.split(' ', 1)[0]?.toLowerCase()}` : ''
      for (const server of service.servers)
        this.#served.getOrInsert(`${this.nameOf(server.address)} ${server.port}${suffix}`, []).push(service)
      for (const each of new Set([key, clientKey])) this.#services.getOrInsert(each, []).push(service)
    }
  }

  /** The name of the real server with this address, or else the address. */
  nameOf(address: string): string {
    return this.#names.get(address) ?? address
  }

  isVip(address: string): boolean {
    return this.#vips.has(address)
  }

  /** Lists the names of the real servers of a service, without the sorry server. */
  serversOf({ servers }: VirtualService): string[] {
    return servers.flatMap(({ address, isSorry }) => (isSorry ? [] : this.nameOf(address)))
  }

  findServices(key: string): readonly Service[] {
    return this.#services.get(key) ?? []
  }

  /**
   * Finds the services that lead to these ports of a real server; undefined if none does.
   * `ports` is a value of a problem, such as `80 53/udp`. A real server behind NAT knows its ports, but not the services.
   */
  findServed(server: string, { port, ports = port }: Values): Set<Service> | undefined {
    const own: string[] = String(ports).split(' ')
    return setOf(own.flatMap(each => this.#served.get(`${server} ${each}`) ?? []))
  }

  /** The service that a check has connected to. */
  serviceOf({ host, port, protocol }: AskedEndpoint): Service | undefined {
    if (port === undefined) return undefined
    return this.findServices(`${protocol ?? 'TCP'} ${formatEndpoint(host, port)}`)[0]
  }

  /** Returns the parts of the cluster that a problem of this report is about. A report about a VIP concerns only that VIP. */
  findSubjects(report: AskedEndpoint, about: ProblemSubjects): Subjects<Service> {
    const named = {
      servers: setOf(about.backEnds ?? about.realServers?.map(address => this.nameOf(address))),
      instances: setOf(about.instances),
      interfaces: setOf(about.interfaces),
      trackers: setOf(about.trackers),
    }
    if (this.isVip(report.host))
      return {
        ...named,
        vips: new Set([report.host]),
        services: new Set([this.serviceOf(report)].filter(service => service !== undefined)),
      }
    const services = about.services?.flatMap(key => this.findServices(key))
    const vips = setOf(about.vips) ?? setOf(services?.flatMap(({ vip }) => vip ?? []))
    // If the problem only names unknown services, the set is empty: it concerns none, while undefined would concern all.
    return { ...named, vips, services: about.services?.length ? new Set(services) : undefined }
  }
}

/**
 * Returns the key of a service as clients and real servers know it. For a firewall mark, that is its address and port:
 * `UDP 192.0.2.11:53`.
 */
export function keyForClients({ key, vip, port, isUdpMark }: VirtualService): string {
  if (!key.startsWith('FWM') || vip === undefined) return key
  return `${isUdpMark ? 'UDP' : 'TCP'} ${formatEndpoint(vip, port)}`
}

function setOf<T>(list: readonly T[] | undefined): Set<T> | undefined {
  return list === undefined || list.length === 0 ? undefined : new Set(list)
}

/** Returns the results of check_vip_service, by the keys of their services. */
export function groupRequests(
  { reports }: { readonly reports: readonly Report[] },
  index: AddressIndex,
): Map<string | undefined, Report[]> {
  return Map.groupBy(
    reports.filter(({ check }) => check === 'check_vip_service'),
    report => index.serviceOf(report)?.key,
  )
}
