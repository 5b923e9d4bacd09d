/**
 * Converts a virtual server into a `Pool`, the model that proxies use too.
 * A virtual server is the simple case: one website without a name, and one pool.
 */

import { formatEndpoint } from '@lvs/host/addresses'
import type { IpvsTrafficCounters } from '@lvs/host/ipvs'
import { findAskedRole } from '@lvs/host/keepalived-conf'
import type { DirectResult } from '@lvs/host/requests'
import type { TableRow } from '@lvs/host/simulation'
import type { Pool, Server } from '#pools/tree.ts'
import type { Traffic } from '#traffic/traffic.ts'

/** A real_server or a sorry_server of keepalived.conf. */
interface ConfiguredRealServer {
  readonly address: string
  readonly port: number
  readonly method: string
  readonly weight?: number | undefined
  readonly isSorry?: true | undefined
  readonly checks?: readonly { readonly page?: { readonly path: string } | undefined }[] | undefined
}

/** All that is known about one virtual server on one director. */
export interface VirtualServerFacts {
  readonly key: string
  /** undefined if the configuration lacks the virtual server, or is unknown. */
  readonly scheduler: string | undefined
  readonly configured: readonly ConfiguredRealServer[]
  /** undefined if the table is unknown. */
  readonly row: TableRow | 'missing' | undefined
  /** True if `row` has the number of connection entries of each server. */
  readonly hasEntries?: boolean
  /** The established connections of each server, in the order of `row`. An empty list means that no server has any. */
  readonly open?: readonly number[] | undefined
  /** All connections of each server since it was added, in the order of `row`. */
  readonly totals?: readonly (number | null)[] | undefined
  readonly forwarded?: IpvsTrafficCounters | undefined
  /** True if the health check shows that this endpoint works, but has another role. */
  hasOtherRole(endpoint: string): boolean
  /** Returns the result of a test request that went directly to this real server. */
  findDirect(server: Pick<ConfiguredRealServer, 'address' | 'port'>): DirectResult | undefined
  findTraffic?(endpoint: string): readonly Traffic[] | undefined
  nameOf(address: string): string
}

/** Converts a virtual server, with its entries in the table and its test requests, into a pool. */
export function readVirtualServer(facts: VirtualServerFacts): Pool {
  const { key, scheduler, configured, forwarded } = facts
  const row: TableRow | undefined = facts.row === 'missing' ? undefined : facts.row
  const entries = row?.servers ?? []
  const places = new Map(entries.map(([address, port], at) => [formatEndpoint(address, port), at]))
  const byEndpoint = Map.groupBy(configured, ({ address, port }) => formatEndpoint(address, port))
  const needs = findNeed(configured)
  const servers: Server[] = configured.map(server => {
    const endpoint: string = formatEndpoint(server.address, server.port)
    const same: readonly ConfiguredRealServer[] = byEndpoint.get(endpoint) ?? []
    // A sorry server may have the address and port of a real server. The entry is its own only if the row has `hasSorryTwin`.
    const isOfOther =
      same.length > 1 && same.some(server => server.isSorry) && server.isSorry !== row?.hasSorryTwin
    return readServer(server, isOfOther ? undefined : places.get(endpoint), needs, facts)
  })
  // Without a configuration, nothing shows which real servers are expected.
  const isStray = scheduler !== undefined || configured.length > 0 || undefined
  const others: Server[] = entries.flatMap(([address, port, method], at) =>
    byEndpoint.has(formatEndpoint(address, port))
      ? []
      : { ...readServer({ address, port, method }, at, needs, facts), isStray },
  )
  const methods = new Set(
    entries.length > 0 ? entries.map(entry => entry[2]) : configured.map(server => server.method),
  )
  return {
    name: '',
    services: [key],
    servers: [...servers, ...others],
    needs,
    settings: `${row?.scheduler ?? scheduler ?? ''} ${[...methods].join('+')}`.trim(),
    isMissing: (facts.row === 'missing' && scheduler !== undefined) || undefined,
    forwarded,
  }
}

/** Returns the database role that the pool needs: the one that the health checks of all real servers test for, or else `any`. */
function findNeed(configured: readonly ConfiguredRealServer[]): Pool['needs'] {
  const [only = 'any', other] = new Set(
    configured.flatMap(({ isSorry, checks = [] }) =>
      isSorry ? [] : (checks.map(({ page }) => page && findAskedRole(page.path)).find(Boolean) ?? 'any'),
    ),
  )
  return other === undefined ? only : 'any'
}

/**
 * Builds one server of the pool.
 * @param at its index in the servers of the table row
 */
function readServer(
  server: ConfiguredRealServer,
  at: number | undefined,
  needs: Pool['needs'],
  { row, hasEntries, open, totals, hasOtherRole, findDirect, findTraffic, nameOf }: VirtualServerFacts,
): Server {
  const { address, port, isSorry, checks } = server
  const [, , , weight, entries] =
    (typeof row === 'object' && at !== undefined ? row.servers[at] : undefined) ?? []
  const endpoint: string = formatEndpoint(address, port)
  const inUse = row === undefined ? 'unknown' : weight ? 'yes' : 'no'
  const isOtherRole: boolean = inUse === 'no' && hasOtherRole(endpoint)
  const passes: boolean = inUse === 'yes' && (checks?.length ?? 0) > 0
  const answers: boolean | undefined = findDirect(server)?.answers
  const alive = isOtherRole ? 'yes' : answers === false ? 'no' : answers || passes ? 'yes' : 'unknown'
  const findRole = (): Server['role'] => {
    if (needs === 'any' || isSorry) return 'none'
    return passes ? needs : isOtherRole && needs === 'leader' ? 'follower' : 'unknown'
  }
  return {
    name: nameOf(address),
    host: nameOf(address),
    address: endpoint,
    inUse,
    whyUnused: inUse !== 'no' ? undefined : isOtherRole ? 'other role' : explainUnused(server, weight),
    alive,
    defect: alive === 'no' ? { kind: 'direct request' } : undefined,
    role: findRole(),
    isBackup: isSorry,
    isUnchecked: checks?.length === 0 || undefined,
    weight,
    configuredWeight: server.weight,
    entries: hasEntries ? entries : undefined,
    connections: at === undefined ? undefined : open && (open.length === 0 ? 0 : open[at]),
    total: at === undefined ? undefined : (totals?.[at] ?? undefined),
    traffic: findTraffic?.(endpoint),
  }
}

function explainUnused(
  { isSorry, weight }: ConfiguredRealServer,
  inTable: number | undefined,
): Server['whyUnused'] {
  if (isSorry) return 'backup'
  return inTable === undefined ? 'missing' : weight === 0 ? 'spare' : 'weight 0'
}
