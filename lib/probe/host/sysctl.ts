import { quote } from '../../core/text.ts'
import { failure, type Outcome, success } from '../outcome.ts'
import type { Probes } from '../probes.ts'
import { readTextFile } from './text-file.ts'

/**
 * A numeric setting of the kernel in this network namespace. Every user may read it. `missing` if the kernel does not have
 * this setting.
 * @param words `net`, `ipv4`, `conf`, `eth0.5`, `arp_ignore`: separate, because names of interfaces may contain dots
 */
export async function readSysctl(
  words: readonly string[],
  probes: Pick<Probes, 'readFile'>,
): Promise<Outcome<number>> {
  const path = `/proc/sys/${words.join('/')}`
  const content = await readTextFile(path, 4_096, probes)
  if (!content.ok) return content
  const text = content.value.trim()
  return /^-?\d{1,15}$/.test(text)
    ? success(Number(text))
    : failure('malformed', `${path} is ${quote(text, 40)}, expected a number`)
}
