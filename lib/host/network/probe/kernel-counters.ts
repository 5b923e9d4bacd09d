import { formats } from '#probes/formats.ts'
import type { Probes } from '#probes/probes.ts'
import { readKernelFile } from '#probes/sources.ts'
import { parseCounters, parseCounters6, parseStatistics } from '../parse/counters.ts'

const files = {
  snmp: [formats.counters, parseCounters],
  netstat: [formats.counters, parseCounters],
  snmp6: [formats.counters6, parseCounters6],
  'stat/nf_conntrack': [formats.conntrack, parseStatistics],
} as const

/** The counters in these files of /proc/net, by their names. Those of a missing or unreadable file are absent. */
export async function readKernelCounters(
  names: readonly (keyof typeof files)[],
  probes: Pick<Probes, 'readFile'>,
): Promise<ReadonlyMap<string, number>> {
  const all = names.map(async name => {
    const [format, parse] = files[name]
    // nf_conntrack has a line of 155 bytes for each of up to 8,192 processors.
    const text = await readKernelFile(`/proc/net/${name}`, 2_000_000, format, probes)
    return text.ok ? [...parse(text.value)] : []
  })
  return new Map((await Promise.all(all)).flat())
}
