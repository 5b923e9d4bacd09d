/** Stores the description of this director, and reuses it while its files and facts stay the same. */

import { version } from '@lvs/checks/runtime'
import { openStored, type StateFileProbes } from '@lvs/host/state'
import { clusterFiles } from '#wire/stored-files.ts'
import type { DescriptionInput } from './write-self.ts'

/**
 * Returns the stored description if it was made of the same files and facts. Otherwise it writes and stores a new one.
 * A director sends its description in each run, but it seldom changes, and writing it needs the schemas and the compression.
 * @param now milliseconds since the epoch
 */
export async function reuseDescription(
  { files, ...host }: DescriptionInput,
  write: () => Promise<string>,
  probes: StateFileProbes,
  now: number,
): Promise<string> {
  // The key of the stored text. The period of time in it makes the agent write a new description once in each `lifetime`.
  const { read: _, sources, ...aboutFiles } = files ?? {}
  const parts = [
    version,
    Math.floor(now / clusterFiles.ownDescription.lifetime),
    host,
    aboutFiles,
    sources?.main,
    [...(sources?.includes ?? [])],
  ]
  const head: string = `${makeFingerprint(JSON.stringify(parts))} `
  const file = openStored(clusterFiles.ownDescription, '', probes)
  const stored: string | undefined = await file.load()
  if (stored?.startsWith(head) && stored.endsWith('\n')) return stored.slice(head.length)
  const description: string = await write()
  await file.save(head + description)
  return description
}

/**
 * Returns a 64-bit hash. Only a user who has read the files can read the state directory, so the hash need not resist an
 * attack. node:crypto is slow to load.
 */
function makeFingerprint(text: string): string {
  let [first, second] = [0x81_1c_9d_c5, 0]
  for (let at = 0; at < text.length; at++) {
    first = Math.imul(first ^ text.charCodeAt(at), 0x1_00_01_93)
    second = Math.imul(second ^ (second >>> 15) ^ first, 0x5b_d1_e9_95)
  }
  return `${first >>> 0}-${second >>> 0}`
}
