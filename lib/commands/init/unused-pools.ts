/** The pools of a proxy that have neither a server nor a client. */

import { hasServer, type Pool, showsUse } from '../../balancers/tree.ts'
import type { Context } from '../../cluster/agent/run-check.ts'
import { callAgent } from '../../cluster/look/transport.ts'
import type { Director } from '../../cluster/site/file/directors.ts'
import type { Site } from '../../cluster/site/file/site.ts'
import { agentCommands, agentWords } from '../../cluster/site/options/agent-commands.ts'
import { readTree } from '../../cluster/wire/older-trees.ts'
import { readAnswer } from '../../cluster/wire/read-answer.ts'
import { shortenKey } from '../../core/service.ts'
import { withinSeconds } from '../../probe/deadline.ts'

export interface UnusedPools {
  readonly certain: readonly string[]
  /** Their servers are dead, and no counter shows whether they have had clients. */
  readonly doubtful: readonly string[]
  /** The services that only lead to certain ones: `192.0.2.10:5002`. */
  readonly idleServices: readonly string[]
}

const seconds: number = 15

/**
 * Call it before any connection to these services, which a proxy would count as a client.
 * @param keys each as `192.0.2.10:80`
 */
export async function askForUnusedPools(
  directors: readonly Director[],
  keys: readonly string[],
  site: Site,
  { probes, deadline }: Context,
): Promise<UnusedPools> {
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
  return selectUnusedPools(programs.flatMap(each => readTree(each, []).pools))
}

/** @param pools those of all directors */
export function selectUnusedPools(pools: readonly Pool[]): UnusedPools {
  const served = new Set(pools.flatMap(pool => (hasServer(pool) === 'no' ? [] : pool.services)))
  const hasDead = ({ servers }: Pool): boolean => servers.some(({ alive }) => alive === 'no')
  // If all servers behind a port are dead, that is a fault, and must not become the normal state.
  const mayBeUnused = (pool: Pool): boolean =>
    hasServer(pool) === 'no' &&
    !showsUse(pool) &&
    (!hasDead(pool) || pool.services.every(key => served.has(key)))
  const empty = [...Map.groupBy(pools, ({ name }) => name)].filter(([, same]) => same.every(mayBeUnused))
  const certain: string[] = empty.flatMap(([name, same]) =>
    same.every(each => each.hadClient === false || !hasDead(each)) ? name : [],
  )
  const needed = new Set(pools.flatMap(({ name, services }) => (certain.includes(name) ? [] : services)))
  // A port without any follower of some kind. Any other one may have a redirect or a file beside its pools.
  const idle = new Set(pools.flatMap(({ needs, services }) => (needs === 'follower' ? services : [])))
  return {
    certain,
    doubtful: empty.flatMap(([name]) => (certain.includes(name) ? [] : name)),
    idleServices: [...idle.difference(needed)].map(shortenKey),
  }
}
