import type { Layout, Problem, Report, VirtualService } from './facts.ts'

/** The parts of a cluster that a problem concerns. */
export interface Subjects {
  /** Names of real servers. */
  readonly servers: ReadonlySet<string>
  readonly services: ReadonlySet<VirtualService>
  readonly vips: ReadonlySet<string>
}

/** Finds the parts of a cluster by their addresses. */
export class Atlas {
  readonly #names: ReadonlyMap<string, string>
  readonly #vips: ReadonlySet<string>
  readonly #services = new Map<string, VirtualService[]>()

  constructor({ directors, realServers, vips, services }: Layout) {
    // A director may be its own real server.
    const used = new Set(services.flatMap(({ servers }) => servers.map(({ address }) => address)))
    const hosts = [
      ...directors.filter(({ addresses }) => addresses.some(each => used.has(each))),
      ...realServers,
    ]
    this.#names = new Map(hosts.flatMap(({ name, addresses }) => addresses.map(address => [address, name])))
    this.#vips = new Set(vips)
    for (const service of services)
      for (const key of [service.key, `${service.vip} ${service.port}`])
        this.#services.getOrInsert(key, []).push(service)
  }

  /** The name of the real server with this address, or else the address. */
  nameOf(address: string): string {
    return this.#names.get(address) ?? address
  }

  isVip(address: string): boolean {
    return this.#vips.has(address)
  }

  /** The names of its real servers, without the sorry server. */
  serversOf({ servers }: VirtualService): string[] {
    return servers.flatMap(({ address, isSorry }) => (isSorry ? [] : this.nameOf(address)))
  }

  /** The service that a check has connected to. */
  serviceOf({ host, port }: Pick<Report, 'host' | 'port'>): VirtualService | undefined {
    return this.#services.get(`${host} ${port}`)?.find(({ key }) => !/^(?:UDP|SCTP) /.test(key))
  }

  findSubjects(report: Report, { mentions }: Problem): Subjects {
    const addresses = mentions.map(each => each.split(' ', 1)[0] ?? '')
    const servers = new Set(addresses.flatMap(address => this.#names.get(address) ?? []))
    if (this.isVip(report.host))
      return {
        servers,
        services: new Set([this.serviceOf(report) ?? []].flat()),
        vips: new Set([report.host]),
      }
    const services = new Set(mentions.flatMap(each => this.#services.get(each) ?? []))
    const vips = [
      ...addresses.filter(each => this.isVip(each)),
      ...[...services].flatMap(({ vip }) => vip ?? []),
    ]
    return { servers, services, vips: new Set(vips) }
  }
}
