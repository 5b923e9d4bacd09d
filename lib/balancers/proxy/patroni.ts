/**
 * Queries Patroni for the state of the PostgreSQL servers behind a proxy.
 * A health check passes a replica that does not replicate, and behind PgBouncer, a dead PostgreSQL looks like a follower.
 */

import { formatEndpoint } from '@lvs/host/addresses'
import { limits } from '@lvs/host/data'
import type { Probes } from '@lvs/host/probes'
import {
  findReplication,
  type NamedMember,
  type PatroniMember,
  type Replication,
  readMember,
} from '@lvs/host/requests'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import { splitAddress } from '#pools/tree.ts'
import type { ConfiguredBackend, ConfiguredPool } from './proxy.ts'

export const patroniPort: number = 8008
const answerSeconds: number = 2.5
const maxBody: number = 65_536

/**
 * Adds what Patroni reports to the servers, with one request to each member.
 * One that runs but passes no health check stays alive: it may have the tag `noloadbalance`.
 */
export async function askPatroni(
  pools: readonly ConfiguredPool[],
  probes: Probes,
  deadline: Deadline,
): Promise<ConfiguredPool[]> {
  const all: ConfiguredBackend[] = pools.flatMap(({ servers }) =>
    servers.filter(({ link }) => link.isPatroni),
  )
  const listHosts = (test: (server: ConfiguredBackend) => boolean): Set<string> =>
    new Set(all.filter(test).flatMap(({ address }) => splitAddress(address).host ?? []))
  // These hosts accept connections, but no pool uses them. Only Patroni shows whether their PostgreSQL runs.
  const doubtful: Set<string> = listHosts(isAliveInOtherRole).difference(
    listHosts(({ inUse }) => inUse === 'yes'),
  )
  const stopped = new Set<string | undefined>()
  const members = new Map<string | undefined, PatroniMember | undefined>()
  await Promise.all(
    [...doubtful.union(listHosts(({ alive }) => alive === 'yes'))]
      .slice(0, limits.askedBackEnds)
      .map(async host => {
        const { status, member } = await askMember(host, probes, withinSeconds(answerSeconds, deadline))
        if (status === 503 && member !== undefined && doubtful.has(host)) stopped.add(host)
        members.set(host, member)
      }),
  )
  const down = {
    alive: 'no',
    whyUnused: 'failed',
    role: 'unknown',
    defect: { kind: 'no database' },
    seconds: undefined,
  } as const
  const isDown = (server: ConfiguredBackend): boolean =>
    server.link.isPatroni === true &&
    isAliveInOtherRole(server) &&
    stopped.has(splitAddress(server.address).host)
  return pools.map(pool => {
    const known = listReplications(pool, members, deadline.today())
    const complete = (server: ConfiguredBackend): ConfiguredBackend =>
      known.has(server) ? { ...server, replication: known.get(server) } : server
    return {
      ...pool,
      servers: pool.servers.map(server => (isDown(server) ? { ...server, ...down } : complete(server))),
    }
  })
}

/** Returns the replication state of each server of a pool for writers, which has the members of one cluster. */
function listReplications(
  { needs, servers }: ConfiguredPool,
  members: ReadonlyMap<string | undefined, PatroniMember | undefined>,
  now: number,
): ReadonlyMap<ConfiguredBackend, Replication | undefined> {
  const named = new Map<ConfiguredBackend, NamedMember>()
  for (const server of needs === 'leader' ? servers : []) {
    const { host = '' } = splitAddress(server.address)
    const member: PatroniMember | undefined = server.link.isPatroni && members.get(host)
    if (member !== undefined) named.set(server, { ...member, names: [server.name, host] })
  }
  const all: NamedMember[] = [...named.values()]
  return new Map(named.entries().map(([server, member]) => [server, findReplication(member, all, now)]))
}

function isAliveInOtherRole({ whyUnused, alive }: ConfiguredBackend): boolean {
  return whyUnused === 'other role' && alive === 'yes'
}

/**
 * Requests /health of one member.
 * The body is parsed too, because another program on this port may answer 503 to each path of a follower.
 */
async function askMember(
  host: string,
  probes: Probes,
  deadline: Deadline,
): Promise<{ readonly status?: number; readonly member?: PatroniMember | undefined }> {
  const target = { host, port: patroniPort, isHttp: true } as const
  const headers = [['Host', formatEndpoint(host, patroniPort)]] as const
  const reply = await probes.http(
    { target, method: 'GET', path: '/health', headers, readBody: true, maxBody },
    deadline,
  )
  return reply.ok ? { status: reply.value.status, member: readMember(reply.value.body.toString()) } : {}
}
