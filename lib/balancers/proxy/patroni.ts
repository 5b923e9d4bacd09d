/** Behind PgBouncer, the port of a dead PostgreSQL stays open, and its health check fails as that of a follower does. Only Patroni knows more. */
import { formatEndpoint } from '../../core/endpoint.ts'
import { limits } from '../../core/limits.ts'
import { type Deadline, withinSeconds } from '../../probe/deadline.ts'
import type { Probes } from '../../probe/probes.ts'
import { splitAddress } from '../tree.ts'
import type { ConfiguredPool, ListedServer } from './proxy.ts'

export const patroniPort: number = 8008
const answerSeconds: number = 2.5
const maxBody: number = 65_536

/** Asks the members that pass no health check. One that runs stays as it is: it may have the tag `noloadbalance`. */
export async function askPatroni(
  pools: readonly ConfiguredPool[],
  probes: Probes,
  deadline: Deadline,
): Promise<ConfiguredPool[]> {
  const all: ListedServer[] = pools.flatMap(({ servers }) => servers.filter(({ link }) => link.isPatroni))
  const listHosts = (test: (server: ListedServer) => boolean): Set<string> =>
    new Set(all.filter(test).flatMap(({ address }) => splitAddress(address).host ?? []))
  const doubtful: Set<string> = listHosts(isWaiting).difference(listHosts(({ inUse }) => inUse === 'yes'))
  const stopped = new Set<string | undefined>()
  await Promise.all(
    [...doubtful].slice(0, limits.askedBackEnds).map(async host => {
      if (await isStopped(host, probes, withinSeconds(answerSeconds, deadline))) stopped.add(host)
    }),
  )
  const down = {
    alive: 'no',
    whyUnused: 'failed',
    role: 'unknown',
    defect: { kind: 'no database' },
    seconds: undefined,
  } as const
  const isDown = (server: ListedServer): boolean =>
    server.link.isPatroni === true && isWaiting(server) && stopped.has(splitAddress(server.address).host)
  return pools.map(pool => ({
    ...pool,
    servers: pool.servers.map(each => (isDown(each) ? { ...each, ...down } : each)),
  }))
}

function isWaiting({ whyUnused, alive }: ListedServer): boolean {
  return whyUnused === 'other role' && alive === 'yes'
}

/** Another program on this port may answer 503 to each path of a follower. */
async function isStopped(host: string, probes: Probes, deadline: Deadline): Promise<boolean> {
  const target = { host, port: patroniPort, isHttp: true } as const
  const headers = [['Host', formatEndpoint(host, patroniPort)]] as const
  const reply = await probes.http(
    { target, method: 'GET', path: '/health', headers, readBody: true, maxBody },
    deadline,
  )
  return reply.ok && reply.value.status === 503 && reply.value.body.includes('"patroni"')
}
