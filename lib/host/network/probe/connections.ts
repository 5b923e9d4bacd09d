import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { formats } from '#probes/formats.ts'
import type { Probes } from '#probes/probes.ts'
import { readProgramOutput } from '#probes/sources.ts'
import { parseEstablished } from '../parse/established-connections.ts'
import { readKernelCounters } from './kernel-counters.ts'

/** The most connections of the whole host that are counted. With more, counting would cost more than all checks together. */
const maxConnections = 20_000

/**
 * Counts the established connections of the services on these TCP ports, keyed by `formatService`.
 * Returns undefined if the host has too many, or if ss fails. The kernel skips the connections of other ports.
 */
export async function countConnections(
  ports: readonly number[],
  probes: Pick<Probes, 'command' | 'readFile'>,
  deadline: Deadline,
): Promise<ReadonlyMap<string, number> | undefined> {
  const all = (await readKernelCounters(['snmp'], probes)).get('CurrEstab')
  if (all === undefined || all > maxConnections) return undefined
  const filter: string = uniq(ports)
    .map(port => `sport = :${port}`)
    .join(' or ')
  const words: string[] = ['ss', '-Htn', 'state', 'established', filter]
  const output = await readProgramOutput(words, formats.established, { command: probes.command }, deadline)
  return output.ok ? parseEstablished(output.value) : undefined
}
