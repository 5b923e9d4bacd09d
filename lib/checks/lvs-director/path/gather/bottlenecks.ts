import type { Deadline } from '@lvs/plugin'
import { familyOf } from '#core/address.ts'
import { groupAlike, type NonEmpty } from '#core/group-alike.ts'
import { formatService } from '#core/service.ts'
import { parseRouteMtu } from '#parsers/host/route.ts'
import { formatPlace, isRecent } from '#parsers/ipvs/connections.ts'
import type { TableServer, TableService } from '#parsers/ipvs/table.ts'
import { askIp } from '#probe/host/iproute.ts'
import { readConnections, readProcTable } from '#probe/host/ipvs.ts'
import { readLink } from '#probe/host/link.ts'
import type { Probes } from '#probe/probes.ts'
import type { Bottleneck } from '../facts.ts'

/** A real server with connections, and its virtual server. */
interface BusyServer extends TableServer {
  readonly of: TableService
}

/** Bytes in the largest packets of clients. */
const usual = 1500
/** The bytes that IP in IP adds, for each family of the real server. */
const header = { 4: 20, 6: 40 } as const
/** Each question starts ip. */
const maxAsked = { servers: 6, clients: 2 } as const

/** The narrowest way to the real servers, and with NAT that to their clients. */
export async function findBottlenecks(
  family: 4 | 6,
  probes: Probes,
  deadline: Deadline,
): Promise<Bottleneck[]> {
  const found = await readProcTable(undefined, probes)
  if (!found.ok || found.value === 'no-module') return []
  const busy: BusyServer[] = [...found.value.table.services.values()]
    .filter(({ service }) => service.family === family)
    .flatMap(of => of.servers.flatMap(server => (server.active || server.inactive ? { ...server, of } : [])))
  if (busy.length === 0) return []
  const list = await readConnections(undefined, probes)
  const open = (list.ok ? list.value : []).filter(each => each.state !== 'SYN_RECV' && isRecent(each))
  const used = new Set([...new Set(open.map(({ server }) => server))].map(formatPlace))
  const ports = new Set(open.map(({ serverPort }) => Number.parseInt(serverPort, 16)))
  const servers: BusyServer[] = busy.filter(
    ({ address, port }) => used.has(address) && (port === 0 || ports.has(port)),
  )
  const behindNat: BusyServer[] = servers.filter(({ forward }) => forward === 'NAT')
  const clients: string[] = [...new Set(open.map(({ client }) => client))]
    .map(formatPlace)
    .filter(address => behindNat.length > 0 && familyOf(address) === family)
  const ofRequests = pickSample(servers).map(async own => {
    const [{ address, forward, family: outer }] = own
    const way = await readMtu(address, probes, deadline)
    const isTunnel: boolean = forward === 'TUN'
    const inner = way && isTunnel ? ({ ...way, mtu: way.mtu - header[outer], setBy: 'tunnel' } as const) : way
    return inner && ({ ...inner, of: 'requests', family, services: nameServices(own) } as const)
  })
  const ofAnswers = clients.slice(0, maxAsked.clients).map(async address => {
    const way = await readMtu(address, probes, deadline)
    return way && ({ ...way, of: 'answers', family, services: nameServices(behindNat) } as const)
  })
  return (await Promise.all([findNarrowest(ofRequests), findNarrowest(ofAnswers)])).flat()
}

/** The uses of a few real servers, each with one method. Tunnels come first. */
function pickSample(servers: readonly BusyServer[]): NonEmpty<BusyServer>[] {
  const isTunnel = ({ forward }: BusyServer): number => Number(forward === 'TUN')
  const sorted: BusyServer[] = servers.toSorted((one, other) => isTunnel(other) - isTunnel(one))
  return groupAlike(sorted, ({ address, forward }) => `${address} ${forward}`).slice(0, maxAsked.servers)
}

function nameServices(servers: readonly BusyServer[]): string[] {
  return [...new Set(servers.map(({ of }) => formatService(of.service)))]
}

/** The kernel has one counter for all ways, so the narrowest one stands for the others. */
async function findNarrowest(ways: readonly Promise<Bottleneck | undefined>[]): Promise<Bottleneck[]> {
  const narrow: Bottleneck[] = (await Promise.all(ways)).flatMap(way => (way && way.mtu < usual ? way : []))
  const [first] = narrow.toSorted((one, other) => one.mtu - other.mtu)
  return first === undefined
    ? []
    : [{ ...first, services: [...new Set(narrow.flatMap(way => way.services))] }]
}

async function readMtu(
  address: string,
  probes: Probes,
  deadline: Deadline,
): Promise<Omit<Bottleneck, 'of' | 'family' | 'services'> | undefined> {
  const route = await askIp(['-j', 'route', 'get', address], parseRouteMtu, probes, deadline)
  if (!route.ok || route.value.device === undefined) return undefined
  const { device: link, mtu } = route.value
  const ofLink: number = Number(await readLink(link, 'mtu', probes))
  if (mtu !== undefined && mtu !== ofLink) return { address, link, mtu, setBy: 'route' }
  return ofLink > 0 ? { address, link, mtu: ofLink, setBy: 'link' } : undefined
}
