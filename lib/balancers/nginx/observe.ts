/**
 * Finds the state of each server of nginx, which has no health checks.
 * A connection shows whether a server is alive, and the error log what clients have got.
 */

import { formatEndpoint, parseAddress } from '@lvs/host/addresses'
import { limits } from '@lvs/host/data'
import type { LoggedError } from '@lvs/host/log'
import type { Probes } from '@lvs/host/probes'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { isPaused, isUsable, splitAddress } from '#pools/tree.ts'
import { connectToUnknown } from '#proxy/connect.ts'
import {
  type ConfiguredBackend,
  type ConfiguredPool,
  type ProxyObservation,
  type ProxyObservationRequest,
  recentMs,
} from '#proxy/proxy.ts'
import { findMainError, type NginxError, readErrors } from './logs/errors.ts'
import { addTraffic } from './logs/traffic.ts'

/** So many errors of one upstream within a minute are not an accident, if the others have none. */
const manyErrors: number = 3
/**
 * Matches an error about the response of a server. nginx quotes the words of a client.
 * It only quotes those of a server after "upstream sent".
 */
const ofAnswer: RegExp = /^[^"]*(?:upstream sent [^"]*".*)?while reading response header/

/**
 * Returns the pools with the state and the traffic of each server, and the most frequent recent error.
 * With `isEdited`, the files have changed since nginx loaded them, so it contacts none of their servers.
 */
export async function observeNginx(
  request: ProxyObservationRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<ProxyObservation> {
  const all: NginxError[] = await readErrors(request.config.errorLogs ?? [], probes)
  const now: number = deadline.today()
  const recent: NginxError[] = all.filter(({ time }) => time > now - recentMs)
  const byServer = Map.groupBy(
    recent.filter(error => error.time > now - 60_000 && ofAnswer.test(error.text)),
    ({ upstream }) => upstream,
  )
  const tried = new Set(all.map(({ upstream }) => upstream))
  const resolved: Resolved = request.isEdited
    ? new Map()
    : await resolveServers(request.pools, probes, deadline)
  const addressInLog = ({ address }: ConfiguredBackend): string => resolved.get(address)?.[0] ?? address
  const split: ConfiguredPool[] = request.pools.map(pool => splitByAddress(pool, resolved))
  const pools = (await connectToUnknown({ ...request, pools: split }, probes, deadline)).map(
    (pool): ConfiguredPool => {
      // Errors only count against a server if another one has none.
      const hasHealthy: boolean = pool.servers.some(
        server => isUsable(server) && !server.isBackup && !byServer.has(addressInLog(server)),
      )
      const servers = pool.servers.map(server =>
        markSlow(hasHealthy ? addErrors(server, byServer.get(addressInLog(server)) ?? []) : server),
      )
      const hadClient: boolean =
        tried.has(pool.name) || servers.some(server => tried.has(addressInLog(server)))
      return { ...pool, servers, hadClient: hadClient || undefined }
    },
  )
  const error: LoggedError | undefined = findMainError(recent, { ...request, pools }, addressInLog, now)
  return { ...(await addTraffic({ ...request, pools }, addressInLog, all, probes, deadline)), error }
}

function addErrors(server: ConfiguredBackend, errors: readonly NginxError[]): ConfiguredBackend {
  if (server.alive !== 'yes' || errors.length < manyErrors) return server
  const kind = errors.some(({ text }) => text.includes('timed out')) ? 'late answers' : 'invalid answers'
  return { ...server, inUse: 'no', whyUnused: 'failed', alive: 'no', defect: { kind } }
}

/**
 * Marks a server that lets clients wait as `isUnchecked`, which means that it keeps getting clients although it has failed.
 * nginx only tries the next server after its timeout, and soon tries this one again.
 */
function markSlow(server: ConfiguredBackend): ConfiguredBackend {
  const kind = server.defect?.kind
  const isSlow: boolean = kind === 'timeout' || kind === 'hangs' || kind === 'late answers'
  // With max_fails=0, nginx keeps trying an unreachable host, and each attempt waits up to 3 s for ARP.
  const isAwaited = kind === 'no connection' && server.link.isNeverSuspended
  return isSlow || isAwaited ? { ...server, isUnchecked: true } : server
}

/** The time limit for resolving the names of servers. */
const resolveSeconds: number = 2
const maxAddresses: number = 16

/** The addresses with their port, by the name with its port. */
type Resolved = ReadonlyMap<string, readonly string[]>

/**
 * Resolves the names of servers, because nginx makes a server of each address of a name, and its error log only has the
 * addresses. Only IPv4 counts, because an IPv6 address beside it usually belongs to the same server.
 */
async function resolveServers(
  pools: readonly ConfiguredPool[],
  probes: Probes,
  deadline: Deadline,
): Promise<Resolved> {
  const written = new Set(
    pools.flatMap(({ servers }) => servers.flatMap(server => (isPaused(server) ? [] : server.address))),
  )
  const named = [...written].flatMap(address => {
    const { host, port } = splitAddress(address)
    return host === undefined || port === undefined || parseAddress(host) !== undefined
      ? []
      : { address, host, port }
  })
  if (named.length === 0) return new Map()
  const soon: Deadline = withinSeconds(resolveSeconds, deadline)
  const entries = named.slice(0, limits.askedBackEnds).map(async ({ address, host, port }) => {
    const found = await probes.resolve(host, 4, soon)
    const all: string[] = found.ok ? uniq(found.value).toSorted().slice(0, maxAddresses) : []
    return [address, all.map(each => formatEndpoint(each, port))] as const
  })
  return new Map(await Promise.all(entries))
}

/** Replaces a server whose name has several addresses by one server for each. A name with one address keeps its name. */
function splitByAddress(pool: ConfiguredPool, resolved: Resolved): ConfiguredPool {
  const split = (server: ConfiguredBackend): ConfiguredBackend[] => {
    const all: readonly string[] = resolved.get(server.address) ?? []
    const ofName: string | undefined = splitAddress(server.address).host
    return all.length < 2 ? [server] : all.map(address => ({ ...server, name: address, address, ofName }))
  }
  return { ...pool, servers: pool.servers.flatMap(split) }
}
