/** Queries the pools of HAProxy and nginx for `lvs-checks init`, and finds out how they are used. */

import { hasServer, type Pool, splitAddress, type Tree } from '@lvs/balancers/pools'
import { showsUse } from '@lvs/balancers/proxy'
import { isLoopbackAddress, shortenKey } from '@lvs/host/addresses'
import type { Site } from '@lvs/objects/site'
import { withinSeconds } from '@lvs/plugin'
import type { Context } from '#agent/run-check.ts'
import { callAgent } from '#collect/transport.ts'
import type { ConfiguredDirector } from '#load/file/directors.ts'
import { agentCommands, agentWords } from '#load/options/agent-commands.ts'
import { readAnswer } from '#wire/read-answer.ts'

/** The timeout of `askForTrees`. */
const seconds: number = 15

/**
 * Queries the directors for the websites and pools of their proxies.
 * Call it before any connection to these services, which a proxy would count as a client.
 * @param keys each as `192.0.2.10:80`
 */
export async function askForTrees(
  directors: readonly ConfiguredDirector[],
  keys: readonly string[],
  site: Site,
  { probes, deadline }: Context,
): Promise<Tree[]> {
  const call: string[] = ['check_lvs_realserver', '--local-service', keys.join(',')]
  const request = { command: agentCommands.services, words: (left: number) => agentWords([call], left) }
  const options = { site: undefined, 'check-nrpe': undefined }
  const reaching = { site, options, probes, deadline: withinSeconds(seconds, deadline) }
  const answers = await Promise.all(
    (keys.length === 0 ? [] : directors).map(({ name, address }) =>
      callAgent({ name, address }, request, readAnswer, reaching),
    ),
  )
  // Use no tree unless all directors respond: a silent one may be the one with the clients.
  return answers.every(({ ok }) => ok)
    ? answers.flatMap(answer => (answer.ok && answer.value.view?.programs) || [])
    : []
}

/**
 * Returns the services whose requests a proxy does not read, but passes on to working backends: `192.0.2.10:443`.
 * `hasServer` is `yes` if a pool certainly has a usable server. The protocol `tls` means that the proxy does not decrypt.
 */
export function listPassedOn(trees: readonly Tree[]): Set<string> {
  const pools: Pool[] = trees.flatMap(tree => tree.pools)
  const broken: string[] = pools.flatMap(pool => (hasServer(pool) === 'yes' ? [] : pool.services))
  const readByProxy: string[] = trees
    .flatMap(({ websites }) => websites.flatMap(({ access = [] }) => access))
    .flatMap(({ service, protocol }) => (protocol === 'tls' ? [] : service))
  const all = new Set(pools.flatMap(({ services }) => services))
  return new Set([...all.difference(new Set([...broken, ...readByProxy]))].map(shortenKey))
}

/** Returns the ports of the directors to which a proxy sends its clients, except for ports with backends of their own. */
export function listBackendPorts(
  pools: readonly Pool[],
  directors: readonly Pick<ConfiguredDirector, 'name' | 'addresses' | 'description'>[],
): Set<number> {
  const own = new Set(
    directors.flatMap(({ name, addresses, description }) => [
      name,
      description?.hostName,
      ...addresses,
      ...(description?.addresses ?? []),
    ]),
  )
  const isDirector = (host: string): boolean =>
    own.has(host) || host === 'localhost' || isLoopbackAddress(host)
  const ports: number[] = pools
    .flatMap(({ servers }) => servers.map(({ address }) => splitAddress(address)))
    .flatMap(({ host = '', port }) => (port !== undefined && isDirector(host) ? port : []))
  const proxied = pools.flatMap(({ services }) => services.map(key => Number(key.split(':').at(-1))))
  return new Set(ports).difference(new Set(proxied))
}

/** The pools of a proxy that have neither a server nor a client. */
export interface UnusedPools {
  readonly certain: readonly string[]
  /** The pools whose servers are dead, and for which no counter shows whether they have had clients. */
  readonly doubtful: readonly string[]
  /** The services that only lead to pools in `certain`: `192.0.2.10:5002`. */
  readonly idleServices: readonly string[]
}

/**
 * Finds the pools that nobody uses: on each director, they have no usable server (`hasServer`), and no sign that they have ever
 * had a server or a client (`showsUse`). With a dead server, that is only certain if a counter shows no client (`hadClient`).
 * @param pools those of all directors
 */
export function selectUnusedPools(pools: readonly Pool[]): UnusedPools {
  const served = new Set(pools.flatMap(pool => (hasServer(pool) === 'no' ? [] : pool.services)))
  const hasDead = ({ servers }: Pool): boolean => servers.some(({ alive }) => alive === 'no')
  // If all servers behind a port are dead, that is a fault, and must not become the normal state.
  const mayBeUnused = (pool: Pool): boolean =>
    hasServer(pool) === 'no' &&
    !showsUse(pool) &&
    (!hasDead(pool) || pool.services.every(key => served.has(key)))
  const candidates = [...Map.groupBy(pools, ({ name }) => name)].filter(([, same]) => same.every(mayBeUnused))
  const certain: string[] = candidates.flatMap(([name, same]) =>
    same.every(pool => pool.hadClient === false || !hasDead(pool)) ? name : [],
  )
  const needed = new Set(pools.flatMap(({ name, services }) => (certain.includes(name) ? [] : services)))
  // Only a port whose pool asks for followers, such as the replicas of a database, can be idle.
  // Any other port may serve a redirect or a file beside its pools.
  const ofFollowers = new Set(pools.flatMap(({ needs, services }) => (needs === 'follower' ? services : [])))
  return {
    certain,
    doubtful: candidates.flatMap(([name]) => (certain.includes(name) ? [] : name)),
    idleServices: [...ofFollowers.difference(needed)].map(shortenKey),
  }
}
