/**
 * Asks the database backends that fail a health check for a role (leader or follower) whether they have another one.
 * A path such as /primary does not prove that: a broken server fails this check too.
 */

import { formatEndpoint } from '@lvs/host/addresses'
import { limits } from '@lvs/host/data'
import { findReportedRole, reportsOtherRole } from '@lvs/host/keepalived-conf'
import type { Probes } from '@lvs/host/probes'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import { splitAddress } from '#pools/tree.ts'
import type { ConfiguredBackend, ConfiguredPool } from './proxy.ts'

const answerSeconds: number = 2.5
const maxBody: number = 65_536

/**
 * Marks each backend as down that fails a health check for a role, unless it reports another role: by passing the health check
 * for that role, or in its response. The health checks for Redis and Vault test such a report themselves.
 */
export function demandReportedRoles(
  pools: readonly ConfiguredPool[],
  probes: Probes,
  deadline: Deadline,
): Promise<ConfiguredPool[]> {
  const passing = new Set<string>(
    pools.flatMap(({ needs, servers }) =>
      servers.flatMap(({ role, address, inUse }) =>
        role === needs && inUse === 'yes' ? `${needs} ${address}` : [],
      ),
    ),
  )
  let left: number = limits.askedBackEnds
  const complete = async (
    server: ConfiguredBackend,
    { needs }: ConfiguredPool,
  ): Promise<ConfiguredBackend> => {
    const { whyUnused, alive, role, address, link } = server
    // A server that already has the right role only waits for its next health checks.
    if (whyUnused !== 'other role' || alive !== 'yes' || role === needs || link.isRedis || link.isVault)
      return server
    if (passing.has(`${needs === 'leader' ? 'follower' : 'leader'} ${address}`)) return server
    if (left-- > 0 && (await askRole(server, probes, withinSeconds(answerSeconds, deadline)))) return server
    return { ...server, alive: 'no', whyUnused: 'failed', role: 'unknown', defect: { kind: 'no other role' } }
  }
  return Promise.all(
    pools.map(async pool => ({
      ...pool,
      servers: await Promise.all(pool.servers.map(server => complete(server, pool))),
    })),
  )
}

/**
 * True if the server reports a role. It repeats the health check with GET, because the response to OPTIONS or HEAD has no body.
 */
async function askRole(
  { address, link }: ConfiguredBackend,
  probes: Probes,
  deadline: Deadline,
): Promise<boolean> {
  const { roleCheck: check, isUntestable } = link
  const { host, port: own } = splitAddress(address)
  const port: number = Number(check?.port ?? own)
  if (check === undefined || host === undefined || isUntestable || !(port > 0)) return false
  const tls = check.usesTls && { serverName: host, verify: false }
  const proxyProtocol = check.port === undefined ? link.proxyProtocol : undefined
  const target = { host, port, tls, proxyProtocol, isHttp: true } as const
  const headers = [['Host', check.host ?? formatEndpoint(host, port)]] as const
  const reply = await probes.http(
    { target, method: 'GET', path: check.path, headers, readBody: true, maxBody },
    deadline,
  )
  // After a switchover, a server passes before HAProxy has noticed that.
  return (
    reply.ok && (reportsOtherRole(reply.value.body.toString(), check.path) || hasJustChanged(reply.value))
  )
}

function hasJustChanged({ status, body }: { readonly status: number; readonly body: Buffer }): boolean {
  return status === 200 && findReportedRole(body.toString()) !== undefined
}
