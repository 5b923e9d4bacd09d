/**
 * Finds real servers that have reached their uthreshold.
 * The kernel marks such a server as full, and removes the mark below a lower threshold. No file shows the mark.
 * So between the two thresholds, only an earlier run can show that the real server was full.
 */

import { formatEndpoint, formatService } from '@lvs/host/addresses'
import {
  type ConnectionLimits,
  findLowerThreshold,
  findScheduler,
  type TableServer,
  type TableService,
  type TableThresholds,
} from '@lvs/host/ipvs'
import { type RealServer, servicesOf, type VirtualServer } from '@lvs/host/keepalived-conf'
import { findRises } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { type FullServer, type FullService, fullStates } from '../facts.ts'
import type { PathRequest } from './request.ts'

/** The maximum number of real servers to save. Each needs two entries in the state file. */
const maxStored: number = 100

/**
 * Returns the virtual servers that refuse new clients because of uthreshold, or may do so.
 * @param ofKernel the thresholds of the kernel, which only root may read. Otherwise those of keepalived.conf count
 */
export async function findFullServices(
  { table, blocks = [] }: Pick<PathRequest, 'table' | 'blocks'>,
  ofKernel: TableThresholds | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<FullService[] | undefined> {
  const configured = new Map<string, VirtualServer>()
  // A short line can configure a huge range.
  for (const block of blocks.filter(({ realServers }) => realServers.some(({ upper }) => upper > 0)))
    for (const service of servicesOf(block).take(table.services.size))
      configured.set(formatService(service), block)
  let hasLimits: boolean = false
  const candidates = [...table.services].flatMap(([key, service]) => {
    const block: VirtualServer | undefined = configured.get(key)
    const used: TableServer[] = service.servers.filter(({ weight }) => weight > 0)
    const servers: FullServer[] = used.flatMap(server => {
      const limits: ConnectionLimits | undefined = ofKernel
        ? ofKernel.get(key)?.get(formatEndpoint(server.address, server.port))
        : block?.realServers.find(realServer => isSame(realServer, server))
      if (!limits?.upper) return []
      hasLimits = true
      return rateServer(server, limits, ofKernel !== undefined, service)
    })
    const { hashes, fallback = '' } = findScheduler(service.scheduler)
    // True for a scheduler that hashes, such as sh, without its fallback flag: it does not skip a full real server.
    const isHashed: boolean = hashes !== undefined && block?.flags.includes(fallback) === false
    return servers.length > 0 && (isHashed || servers.length === used.length)
      ? {
          key,
          vip: service.service.kind === 'address' ? service.service.address : undefined,
          servers,
          isHashed,
        }
      : []
  })
  if (!hasLimits) return undefined
  const all = candidates.flatMap(({ key, servers }) => servers.map(server => ({ key, server })))
  const earlier: Set<FullServer> = await selectFullEarlier(all.slice(0, maxStored), probes, deadline)
  return candidates.flatMap(({ servers, ...service }) => {
    const sorted: FullServer[] = servers
      .map((server): FullServer => (earlier.has(server) ? { ...server, state: 'full earlier' } : server))
      .toSorted((one, other) => fullStates.indexOf(one.state) - fullStates.indexOf(other.state))
    // A hash without fallback refuses the clients of each full real server. Other schedulers need just one that is not full.
    return sorted.slice(service.isHashed ? -1 : 0).map(server => ({ ...server, ...service }))[0] ?? []
  })
}

/** True if a configured real server is this entry of the table. Only NAT can change the port. */
function isSame({ address, method, port }: RealServer, server: TableServer): boolean {
  return address === server.address && (method !== 'NAT' || !port || port === server.port)
}

/** Rates whether a real server is full. Returns nothing if it certainly is not. */
function rateServer(
  { address, port, active = 0, inactive = 0 }: TableServer,
  limits: ConnectionLimits,
  isOfKernel: boolean,
  { persistence }: TableService,
): FullServer | [] {
  const { upper } = limits
  const [connections, lower] = [active + inactive, findLowerThreshold(limits)]
  if (connections < lower) return []
  // Persistent clients pass a full real server. Otherwise more connections suggest that keepalived has not loaded the limit.
  const isFull: boolean = isOfKernel || persistence ? connections >= upper : connections === upper
  return {
    name: formatEndpoint(address, port),
    connections,
    upper,
    lower,
    state: isFull ? 'full' : 'unknown',
  }
}

/**
 * The real servers that an earlier run has seen full. That ends if a run sees one below its lower threshold, with another
 * uthreshold, or with more connections than before.
 */
async function selectFullEarlier(
  all: readonly { readonly key: string; readonly server: FullServer }[],
  probes: Probes,
  deadline: Deadline,
): Promise<Set<FullServer>> {
  const named = all.map(({ key, server }) => [`${key} ${server.name} ${server.upper}`, server] as const)
  // findRises() compares counters with earlier runs. `below` rises from 0 to 1 when a real server drops below its uthreshold.
  const counters = named.flatMap(([name, { state, connections }]): [string, number][] => [
    [`${name} below`, Number(state !== 'full')],
    [name, connections],
  ])
  const place = { name: 'uthreshold', keptMs: 3_600_000 }
  const rises = await findRises(async () => new Map(counters), probes, deadline, place)
  const ageOf = (name: string): number => rises.get(name)?.ago ?? Number.MAX_VALUE
  return new Set(
    named.flatMap(([name, server]) =>
      server.state !== 'full' && rises.has(`${name} below`) && ageOf(`${name} below`) <= ageOf(name)
        ? server
        : [],
    ),
  )
}
