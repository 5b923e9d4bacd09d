import type { Deadline } from '../../probe/deadline.ts'
import { readLink } from '../../probe/host/link.ts'
import { readShapers } from '../../probe/host/traffic-control.ts'
import type { Probes } from '../../probe/probes.ts'
import type { SlowLink } from './facts.ts'

/** Finds settings of these interfaces that lose or delay packets. */
export async function findSlowLinks(
  names: readonly string[],
  probes: Probes,
  deadline: Deadline,
): Promise<readonly SlowLink[]> {
  const halves = names.map(async name => {
    const read = (file: string) => readLink(name, file, probes)
    return (await read('duplex')) === 'half' ? [{ name, halfDuplex: Number(await read('speed')) }] : []
  })
  return (await Promise.all([readShapers(names, probes, deadline), ...halves])).flat()
}
