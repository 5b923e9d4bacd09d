import { parseCounters, parseCounters6, parseStatistics } from '../../../../parsers/host/counters.ts'
import { readTextFile } from '../../../../probe/host/text-file.ts'
import type { Probes } from '../../../../probe/probes.ts'

type Asking = Pick<Probes, 'readFile'>
export type Counters = ReadonlyMap<string, number>

/** Packets that the kernel drops between the interface and the service, or on the way back. */
const watched = [
  // No route for an answer.
  'OutNoRoutes',
  'Ip6OutNoRoutes',
  // Connections refused by a listening socket, for every reason, and those for which a queue was full.
  'ListenDrops',
  'ListenOverflows',
  'TCPReqQFullDrop',
  'IPReversePathFilter',
  // Connection tracking found no place.
  'drop',
]

export async function readCounters(probes: Asking): Promise<Counters> {
  const read = async (name: string, parse: (text: string) => Counters) => {
    const text = await readTextFile(`/proc/net/${name}`, 1_000_000, probes)
    return text.ok ? [...parse(text.value)] : []
  }
  const all = await Promise.all([
    read('snmp', parseCounters),
    read('netstat', parseCounters),
    read('snmp6', parseCounters6),
    read('stat/nf_conntrack', parseStatistics),
  ])
  return new Map(all.flat().filter(([name]) => watched.includes(name)))
}

/** Counters that are higher now. Their absolute values say nothing: they count since the start of the host. */
export function compareCounters(first: Counters, second: Counters): Record<string, number> {
  const rises = [...second].map(([name, value]) => [name, value - (first.get(name) ?? value)] as const)
  return Object.fromEntries(rises.filter(([, rise]) => rise > 0))
}
