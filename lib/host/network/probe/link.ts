import { formats } from '#probes/formats.ts'
import type { Probes } from '#probes/probes.ts'
import { validateFileText } from '#probes/sources.ts'

/**
 * Returns a property of an interface from /sys/class/net, such as `mtu` or `statistics/rx_packets`.
 * Undefined if the interface lacks it, which makes the read fail.
 */
export async function readLink(
  name: string,
  file: string,
  probes: Pick<Probes, 'readFile' | 'noteGap'>,
): Promise<string | undefined> {
  const path = `/sys/class/net/${name}/${file}`
  const content = await probes.readFile(path, 4_096)
  if (!content.ok && content.kind !== 'denied') return undefined
  const text = validateFileText(path, content, formats.link, probes)
  return text.ok ? text.value.trim() : undefined
}
