import type { Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { DirectorFacts } from './facts.ts'
import type { DirectorOptions } from './options.ts'

/** Gathers the facts of check_lvs_director: with -H by probing a director from outside, otherwise on the director itself. */
export async function gatherDirector(
  options: DirectorOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<DirectorFacts> {
  if (options.hostname !== undefined) {
    const { gatherRemote } = await import('./from-outside/gather.ts')
    return { remote: await gatherRemote(options, probes, deadline) }
  }
  const { gatherLocal } = await import('./gather-local.ts')
  return { local: await gatherLocal(options, probes, deadline) }
}
