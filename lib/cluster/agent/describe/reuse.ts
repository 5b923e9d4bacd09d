/** A director sends its description in each look, but it seldom changes. To write it needs the schemas, and the compression. */
import type { Store } from '../../../probe/files/store.ts'
import type { Outcome } from '../../../probe/outcome.ts'
import { version } from '../../../runtime/version.ts'
import type { Self } from './write-self.ts'

const file: string = 'own-description'
/** Bytes. The answer of an agent cannot be longer. */
const sizeLimit: number = 1_000_000
/** Two builds may have the same version, so a description does not stay for ever. */
const keptMs: number = 3_600_000

/**
 * Returns the stored description if it was made of the same files and facts. Otherwise it writes and stores a new one.
 * @param now milliseconds since the epoch
 */
export async function reuseDescription(
  { files, ...host }: Self,
  write: () => Promise<string>,
  store: Store,
  now: number,
): Promise<string> {
  const { read: _, sources, ...aboutFiles } = files ?? {}
  const parts = [
    version,
    Math.floor(now / keptMs),
    host,
    aboutFiles,
    sources?.main,
    [...(sources?.includes ?? [])],
  ]
  const head: string = `${makeFingerprint(JSON.stringify(parts))} `
  const stored: Outcome<string> = await store.read(file, sizeLimit)
  if (stored.ok && stored.value.startsWith(head) && stored.value.endsWith('\n'))
    return stored.value.slice(head.length)
  const description: string = await write()
  await store.write(file, head + description)
  return description
}

/** 64 bits. Only a user who has read the files can read the store, so it need not resist an attack. node:crypto is slow to load. */
function makeFingerprint(text: string): string {
  let [first, second] = [0x81_1c_9d_c5, 0]
  for (let at = 0; at < text.length; at++) {
    first = Math.imul(first ^ text.charCodeAt(at), 0x1_00_01_93)
    second = Math.imul(second ^ (second >>> 15) ^ first, 0x5b_d1_e9_95)
  }
  return `${first >>> 0}-${second >>> 0}`
}
