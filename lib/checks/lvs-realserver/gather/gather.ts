import type { Deadline } from '../../../probe/deadline.ts'
import type { Probes } from '../../../probe/probes.ts'
import type { RealServerFacts } from '../facts.ts'
import type { RealServerOptions } from '../options.ts'
import { askOnce } from './ask-once.ts'
import { gatherLocal } from './local.ts'

/** Reads the facts on the real server itself, or with -H from the monitoring host. */
export async function gatherRealServer(
  options: RealServerOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<RealServerFacts> {
  if (options.hostname === undefined) return { local: await gatherLocal(options, askOnce(probes), deadline) }
  const { gatherRemote } = await import('./remote.ts')
  return { remote: await gatherRemote(options, probes, deadline) }
}
