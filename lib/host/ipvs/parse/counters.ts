import { formatEndpoint } from '#addresses/endpoint.ts'
import { formatService, type Protocol, type ServiceId } from '#addresses/service.ts'
import { readEndpoint, readMark } from './field.ts'
import { type IpvsTrafficCounters, toIpvsTrafficCounters } from './statistics.ts'
import { TableError } from './table-error.ts'

/** The counters of a virtual server, since it was added to the table. */
export interface ServiceCounters {
  readonly traffic: IpvsTrafficCounters
  /** The connections of each real server, by `192.0.2.21:80`. */
  readonly connections: ReadonlyMap<string, number>
  /** All counters of each real server. */
  readonly servers: ReadonlyMap<string, IpvsTrafficCounters>
}

const title =
  /^IP Virtual Server .*\nProt LocalAddress:Port +Conns +InPkts +OutPkts +InBytes +OutBytes\n {2}-> RemoteAddress:Port\n/
const row = /^(TCP|UDP|SCTP|FWM| {2}->) {1,2}(\S{1,60})( IPv6)?((?: {1,40}\d{1,20}){5})$/

/** Parses `ipvsadm -Ln --stats --exact`. The keys are those of `formatService`. undefined for any other text. */
export function parseServiceCounters(text: string): ReadonlyMap<string, ServiceCounters> | undefined {
  const head = title.exec(text)?.[0]
  if (head === undefined || !text.endsWith('\n')) return undefined
  const services = new Map<string, ServiceCounters>()
  let current: { connections: Map<string, number>; servers: Map<string, IpvsTrafficCounters> } | undefined
  try {
    for (const line of text.slice(head.length).split('\n').slice(0, -1)) {
      const [, kind, place = '', ipv6, numbers = ''] = row.exec(line) ?? []
      if (kind === undefined) return undefined
      const traffic = toIpvsTrafficCounters(numbers.trim().split(/ +/).map(Number))
      if (kind.endsWith('->')) {
        if (current === undefined) return undefined
        const { address, port } = readEndpoint(place)
        current.connections.set(formatEndpoint(address, port), traffic.connections)
        current.servers.set(formatEndpoint(address, port), traffic)
        continue
      }
      current = { connections: new Map(), servers: new Map() }
      services.set(formatService(readService(kind, place, ipv6 !== undefined)), {
        traffic,
        ...current,
      })
    }
  } catch (error) {
    if (error instanceof TableError) return undefined
    throw error
  }
  return services
}

function readService(kind: string, place: string, isIpv6: boolean): ServiceId {
  return kind === 'FWM'
    ? { kind: 'fwmark', family: isIpv6 ? 6 : 4, mark: readMark(place) }
    : { kind: 'address', protocol: kind as Protocol, ...readEndpoint(place) }
}
