/**
 * Builds the virtual servers that the simulation works on, from the configuration, the IPVS table and the connections of a
 * director.
 */

import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import { formatService } from '#addresses/service.ts'
import type {
  DescribedModel,
  DescribedRealServer,
  DescribedVirtualServer,
} from '#keepalived-conf/configuration.ts'
import { servicesOf } from '#keepalived-conf/services.ts'
import type { SimulatedDirector, TableRow } from '../cluster-state.ts'
import type { VirtualServerConnections } from '../kernel.ts'

/** A virtual server as one director has it: its configuration, joined with its table. */
export interface SimulatedPool {
  readonly key: string
  /** Absent for a firewall mark. */
  readonly vip?: string
  /** Its virtual_server block in keepalived.conf. */
  readonly block: DescribedVirtualServer
  readonly scheduler: string
  /** True if the IPVS table lacks the virtual server. */
  readonly isMissing: boolean
  /** The servers of the table in its order, then the other configured ones. */
  readonly members: readonly SimulatedServer[]
  readonly load?: VirtualServerConnections
}

/** A virtual server on one director. */
export interface DirectorPool {
  readonly director: SimulatedDirector
  readonly pool: SimulatedPool
}

/** A real server or sorry server of a `SimulatedPool`. */
export interface SimulatedServer {
  readonly address: string
  /** Absent for a sorry server, and for a real server that was added by hand. */
  readonly real?: DescribedRealServer
  readonly isSorry?: true
  /** The weight in the IPVS table. Absent if the table lacks the server. */
  readonly weight?: number
  /** True if the server has had a weight above 0 since it entered the table. Absent if that is unknown. */
  readonly hadWeight?: boolean
  /** Its entries in the list of connections, also those that have ended. */
  readonly entries: number
  /** Its established connections. Absent if that is unknown. */
  readonly open?: number
}

type Pools = ReadonlyMap<string, SimulatedPool>

/** Limits on the size of the simulation. A short line can configure a huge range of addresses, each with all real servers. */
const maxPools = 20_000
const maxMembers = 1_000_000

const known = new WeakMap<DescribedModel, WeakMap<object, WeakMap<object, Pools>>>()
/** The cache key for a table or a kernel state that was not read. */
const absent = {}

/**
 * Returns the configured virtual servers of a director, by their keys.
 * The result is cached, because thousands of predictions share it.
 */
export function poolsOf({
  model,
  table,
  kernel,
}: Pick<SimulatedDirector, 'model' | 'table' | 'kernel'>): Pools {
  return known
    .getOrInsertComputed(model, () => new WeakMap())
    .getOrInsertComputed(table ?? absent, () => new WeakMap())
    .getOrInsertComputed(kernel ?? absent, () => makePools(model, table, kernel?.services))
}

function makePools(
  model: DescribedModel,
  table: SimulatedDirector['table'],
  loads: readonly VirtualServerConnections[] | undefined,
): Pools {
  const rows = new Map(table?.map(row => [row.key, row]))
  const loadOf = new Map(loads?.map(load => [load.key, load]))
  const pools = new Map<string, SimulatedPool>()
  let members = 0
  for (const block of model.virtualServers) {
    for (const service of servicesOf(block)) {
      if (pools.size >= maxPools || members >= maxMembers) return pools
      const key = formatService(service)
      members += block.realServers.length + 1
      if (pools.has(key)) continue
      const [row, load] = [rows.get(key) ?? findEmptyMark(key, rows), loadOf.get(key)]
      // Only a tunnel leads to the other family.
      const reals = block.realServers.filter(
        server => server.family === service.family || server.method === 'TUN',
      )
      pools.set(key, {
        key,
        vip: service.kind === 'address' ? service.address : undefined,
        block,
        scheduler: row?.scheduler ?? block.scheduler,
        isMissing: table !== undefined && row === undefined,
        members:
          table === undefined
            ? assumeHealthy(block, reals)
            : joinRow(block, reals, row, loads && (load?.open ?? [])),
        load,
      })
    }
  }
  return pools
}

/** Finds the row of an IPv6 firewall mark without real servers. Only its real servers show that a mark is for IPv6. */
function findEmptyMark(key: string, rows: ReadonlyMap<string, TableRow>): TableRow | undefined {
  const row = key.endsWith(' IPv6') ? rows.get(key.replace(' IPv6', '')) : undefined
  return row?.servers.length === 0 ? row : undefined
}

/** Returns the table entries that keepalived makes if all health checks pass. */
function assumeHealthy(
  block: DescribedVirtualServer,
  reals: readonly DescribedRealServer[],
): SimulatedServer[] {
  const sum = sumBy(reals, ({ weight }) => weight)
  const isSorry = block.sorryServer !== undefined && (sum === 0 || sum < block.quorum + block.hysteresis)
  return [
    ...reals.map(real => ({
      address: real.address,
      real,
      weight: isSorry ? (real.inhibitOnFailure ? 0 : undefined) : real.weight,
      hadWeight: real.weight > 0,
      entries: 0,
    })),
    ...listSorry(block, isSorry ? 1 : idleWeightOfSorry(block)),
  ]
}

/**
 * Returns the weight of a sorry server that is not in use: 0 with inhibit, otherwise undefined (no entry).
 * A sorry server that is also a real server has no entry of its own.
 */
export function idleWeightOfSorry(block: DescribedVirtualServer): 0 | undefined {
  const { sorryServer: sorry, realServers } = block
  const isTwin = realServers.some(({ address, port }) => address === sorry?.address && port === sorry.port)
  return sorry?.inhibit && !isTwin ? 0 : undefined
}

function listSorry({ sorryServer }: DescribedVirtualServer, weight?: number): SimulatedServer[] {
  return sorryServer === undefined
    ? []
    : [{ address: sorryServer.address, isSorry: true, weight, hadWeight: weight === 1, entries: 0 }]
}

/**
 * Pairs the servers of a table row with the configured ones. `open` has their established connections, in the same order.
 * `hasSorryTwin` means that the sorry server is active in an entry that looks like that of a real server.
 */
function joinRow(
  block: DescribedVirtualServer,
  reals: readonly DescribedRealServer[],
  row: TableRow | undefined,
  open: readonly number[] | undefined,
): SimulatedServer[] {
  const byAddress = Map.groupBy(reals, ({ address }) => address)
  const sorry = block.sorryServer
  const present = (row?.servers ?? []).map(([address, port, , weight, entries], at): SimulatedServer => {
    const same =
      row?.hasSorryTwin && weight > 0 && address === sorry?.address ? [] : (byAddress.get(address) ?? [])
    const isSorry = sorry?.address === address && (same.length === 0 || sorry.port === port)
    // With DR and TUN, the kernel may have another port than the file.
    const real = same.find(each => each.port === port) ?? (isSorry ? undefined : same[0])
    const kind = real === undefined && isSorry ? ({ isSorry: true } as const) : { real }
    return { address, ...kind, weight, entries, open: open && (open[at] ?? 0) }
  })
  const found = new Set(present.map(({ real }) => real))
  return [
    ...present,
    ...reals.flatMap(real => (found.has(real) ? [] : { address: real.address, real, entries: 0 })),
    ...(present.some(({ isSorry }) => isSorry) ? [] : listSorry(block)),
  ]
}

/**
 * True if the virtual server has UDP flows.
 * IPVS keeps an entry for each port of a UDP client, unless it schedules each datagram on its own.
 */
export function hasFlows({ key, vip, block }: SimulatedPool): boolean {
  return !block.onePacket && (vip === undefined ? block.protocol === 'UDP' : key.startsWith('UDP'))
}

/** True for a DNS service (port 53). Resolvers use a new source port for each query. */
export function isDnsServiceKey(key: string): boolean {
  return key.endsWith(':53')
}

/** True if the server gets new clients. */
export function isServing({ weight = 0 }: SimulatedServer): boolean {
  return weight > 0
}

/** True if the health check of the server fails: keepalived has removed it, or has set its weight to 0. */
export function isDown({ real, weight }: SimulatedServer, pool: SimulatedPool): boolean {
  if (real === undefined || real.checkers.length === 0 || pool.isMissing) return false
  // The sorry server replaces healthy real servers too.
  if (weight === undefined) return !pool.members.some(member => member.isSorry && isServing(member))
  return weight === 0 && real.weight > 0 && real.inhibitOnFailure === true
}

/** Lists the addresses of the servers. They are sorted, because the order of the kernel changes whenever a real server returns. */
export function listServerAddresses(members: readonly SimulatedServer[]): string[] {
  const all = uniq(members.map(({ address }) => address))
  return all.sort((one, other) => one.length - other.length || (one < other ? -1 : 1))
}

/** Counts the established connections. Returns undefined if they are unknown. */
export function countOpen(members: readonly SimulatedServer[]): number | undefined {
  let sum = 0
  for (const { open, weight } of members) {
    if (open === undefined && weight !== undefined) return undefined
    sum += open ?? 0
  }
  return sum
}

/** True if keepalived has a health check for this real server. */
export function hasHealthCheck({ real }: SimulatedServer): boolean {
  return (real?.checkers.length ?? 0) > 0
}

/** True if a health check has `alpha`, so the real server must pass it before it gets clients. */
export function hasAlpha({ real }: SimulatedServer): boolean {
  return real?.checkers.some(({ alpha }) => alpha) === true
}
