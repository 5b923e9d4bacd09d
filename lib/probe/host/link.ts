import type { Probes } from '../probes.ts'
import { readTextFile } from './text-file.ts'

/** A property of an interface, such as `mtu` or `statistics/rx_packets`; undefined if it has none. */
export async function readLink(
  name: string,
  file: string,
  probes: Pick<Probes, 'readFile'>,
): Promise<string | undefined> {
  const text = await readTextFile(`/sys/class/net/${name}/${file}`, 4_096, probes)
  return text.ok ? text.value.trim() : undefined
}
