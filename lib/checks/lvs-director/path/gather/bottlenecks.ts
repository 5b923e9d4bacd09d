/** Finds the paths to real servers and clients whose MTU is below 1500. */

import { familyOf, formatService } from '@lvs/host/addresses'
import { groupAlike, type NonEmpty } from '@lvs/host/data'
import {
  formatHexEndpoint,
  isRecent,
  readConnections,
  readProcTable,
  type TableServer,
  type TableService,
} from '@lvs/host/ipvs'
import { parseRouteMtu, queryIp, readLink } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import type { Bottleneck } from '../facts.ts'

/** A real server with connections, and its virtual server. */
interface BusyServer extends TableServer {
  readonly of: TableService
}

/** Bytes in the largest packets of clients. */
const standardMtu = 1500

/** The bytes that IP in IP adds, for each family of the real server. */
const tunnelHeaderBytes = { 4: 20, 6: 40 } as const

/** Maximum number of route lookups. Each lookup starts the program ip. */
const maxRouteLookups = { servers: 6, clients: 2 } as const

/** Finds the path with the smallest MTU to the real servers, and with NAT also that to their clients. */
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
  const open = (list.ok ? list.value : []).filter(
    connection => connection.state !== 'SYN_RECV' && isRecent(connection),
  )
  const used = new Set(uniq(open.map(({ server }) => server)).map(formatHexEndpoint))
  const ports = new Set(open.map(({ serverPort }) => Number.parseInt(serverPort, 16)))
  const servers: BusyServer[] = busy.filter(
    ({ address, port }) => used.has(address) && (port === 0 || ports.has(port)),
  )
  const behindNat: BusyServer[] = servers.filter(({ forward }) => forward === 'NAT')
  const clients: string[] = uniq(open.map(({ client }) => client))
    .map(formatHexEndpoint)
    .filter(address => behindNat.length > 0 && familyOf(address) === family)
  const ofRequests = pickSample(servers).map(async servers => {
    const [{ address, forward, family: outer }] = servers
    const path = await readMtu(address, probes, deadline)
    const isTunnel: boolean = forward === 'TUN'
    const inner =
      path && isTunnel
        ? ({ ...path, mtu: path.mtu - tunnelHeaderBytes[outer], setBy: 'tunnel' } as const)
        : path
    return inner && ({ ...inner, of: 'requests', family, services: nameServices(servers) } as const)
  })
  const ofAnswers = clients.slice(0, maxRouteLookups.clients).map(async address => {
    const path = await readMtu(address, probes, deadline)
    return path && ({ ...path, of: 'answers', family, services: nameServices(behindNat) } as const)
  })
  return (await Promise.all([findNarrowest(ofRequests), findNarrowest(ofAnswers)])).flat()
}

/** Groups the entries by real server and forwarding method, and returns the first few groups. Tunnels come first. */
function pickSample(servers: readonly BusyServer[]): NonEmpty<BusyServer>[] {
  const isTunnel = ({ forward }: BusyServer): number => Number(forward === 'TUN')
  const sorted: BusyServer[] = servers.toSorted((one, other) => isTunnel(other) - isTunnel(one))
  return groupAlike(sorted, ({ address, forward }) => `${address} ${forward}`).slice(
    0,
    maxRouteLookups.servers,
  )
}

function nameServices(servers: readonly BusyServer[]): string[] {
  return uniq(servers.map(({ of }) => formatService(of.service)))
}

/**
 * Returns the path with the smallest MTU below 1500, if any.
 * The kernel has one counter for all paths, so this path represents the others.
 */
async function findNarrowest(paths: readonly Promise<Bottleneck | undefined>[]): Promise<Bottleneck[]> {
  const narrow: Bottleneck[] = (await Promise.all(paths)).flatMap(path =>
    path && path.mtu < standardMtu ? path : [],
  )
  const [first] = narrow.toSorted((one, other) => one.mtu - other.mtu)
  return first === undefined ? [] : [{ ...first, services: uniq(narrow.flatMap(path => path.services)) }]
}

async function readMtu(
  address: string,
  probes: Probes,
  deadline: Deadline,
): Promise<Omit<Bottleneck, 'of' | 'family' | 'services'> | undefined> {
  const route = await queryIp(['-j', 'route', 'get', address], parseRouteMtu, probes, deadline)
  if (!route.ok || route.value.device === undefined) return undefined
  const { device: link, mtu } = route.value
  const ofLink: number = Number(await readLink(link, 'mtu', probes))
  if (mtu !== undefined && mtu !== ofLink) return { address, link, mtu, setBy: 'route' }
  return ofLink > 0 ? { address, link, mtu: ofLink, setBy: 'link' } : undefined
}
