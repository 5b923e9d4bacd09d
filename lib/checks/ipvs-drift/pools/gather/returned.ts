import { checksum } from '@lvs/host/data'
import type { Probes } from '@lvs/host/probes'
import { openStored, storedFiles } from '@lvs/host/state'
import { listFailed } from '../evidence.ts'
import type { RemoteFacts } from '../facts.ts'

/** True in the one run in which a real server passes all requests of this host again. */
export async function hasJustReturned(facts: RemoteFacts, probes: Probes): Promise<boolean> {
  if (facts.requests.length === 0) return false
  const key: string = checksum(facts.requests.map(({ endpoint }) => endpoint).join()).toString(16)
  const file = openStored(storedFiles.failingServer, key, probes)
  const hasFailed: boolean = (await file.load()) !== undefined
  const fails: boolean = listFailed(facts).length > 0
  if (fails && !hasFailed) await file.save('failing')
  if (hasFailed && !fails) await file.remove()
  return hasFailed && !fails
}
