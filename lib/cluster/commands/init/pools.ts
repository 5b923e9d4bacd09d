/** The pools of the proxies on all directors. */

import { hasServer, type Pool, splitAddress, type Tree } from '@lvs/checks/balancers'
import { isOfLoopback, shortenKey } from '@lvs/checks/core'
import { withinSeconds } from '@lvs/plugin'
import type { Context } from '#agent/run-check.ts'
import { callAgent } from '#collect/transport.ts'
import type { Director } from '#site/file/directors.ts'
import type { Site } from '#site/file/site.ts'
import { agentCommands, agentWords } from '#site/options/agent-commands.ts'
import { readTree } from '#wire/older-trees.ts'
import { readAnswer } from '#wire/read-answer.ts'

const seconds: number = 15

/**
 * Call it before any connection to these services, which a proxy would count as a client.
 * @param keys each as `192.0.2.10:80`
 */
export async function askForTrees(
  directors: readonly Director[],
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
  // The silent director may be the one with the clients.
  const programs = answers.every(({ ok }) => ok)
    ? answers.flatMap(each => (each.ok && each.value.view?.programs) || [])
    : []
  return programs.map(each => readTree(each))
}

/** The services whose requests a proxy does not read, but passes on to working back ends: `192.0.2.10:443`. */
export function listPassedOn(trees: readonly Tree[]): Set<string> {
  const pools: Pool[] = trees.flatMap(each => each.pools)
  const broken: string[] = pools.flatMap(each => (hasServer(each) === 'yes' ? [] : each.services))
  const read: string[] = trees
    .flatMap(({ websites }) => websites.flatMap(({ access = [] }) => access))
    .flatMap(({ service, protocol }) => (protocol === 'tls' ? [] : service))
  const all = new Set(pools.flatMap(({ services }) => services))
  return new Set([...all.difference(new Set([...broken, ...read]))].map(shortenKey))
}

/** The ports of the directors to which a proxy sends its clients. A port with back ends of its own is not among them. */
export function listBackEndPorts(
  pools: readonly Pool[],
  directors: readonly Pick<Director, 'name' | 'addresses' | 'description'>[],
): Set<number> {
  const own = new Set(
    directors.flatMap(({ name, addresses, description }) => [
      name,
      description?.hostName,
      ...addresses,
      ...(description?.addresses ?? []),
    ]),
  )
  const isDirector = (host: string): boolean => own.has(host) || host === 'localhost' || isOfLoopback(host)
  const ports: number[] = pools
    .flatMap(({ servers }) => servers.map(({ address }) => splitAddress(address)))
    .flatMap(({ host = '', port }) => (port !== undefined && isDirector(host) ? port : []))
  const proxied = pools.flatMap(({ services }) => services.map(key => Number(key.split(':').at(-1))))
  return new Set(ports).difference(new Set(proxied))
}
