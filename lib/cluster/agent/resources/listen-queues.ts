/** Finds the port of this host whose listen queue overflows, from the counters of the kernel and from ss. */

import type { LocalServerFacts as LocalFacts } from '@lvs/checks/facts'
import { orderBy } from '@lvs/host/data'
import { type CounterRise, presentSeconds, readKernelCounters } from '@lvs/host/network'
import { formats, type Probes, readProgramOutput, valueIfOk } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { sumBy } from 'es-toolkit/math'
import type { Shortages } from './facts.ts'
import { parseListenQueues } from './parse.ts'

/**
 * A full listen queue drops new connections. So many drops, and this share of the accepted connections, are reported.
 * A client repeats a dropped packet after a second, so a few drops have little impact.
 */
const minListenDrops = { drops: 20, share: 0.02 }

/** After a longer pause between two runs, the burst may be old and is ignored. */
const maxRiseSeconds: number = 660

/**
 * Reads the kernel's counters of listen queue overflows.
 * Returns none while another rule reports why connections wait, so that those drops do not count after the repair.
 */
export async function readQueueCounters(
  checks: readonly LocalFacts[],
  probes: Probes,
): Promise<[name: string, value: number][]> {
  // The other reasons: a program does not accept its connections, lacks file descriptors, or has reached its connection limit.
  const isReported: boolean = checks.some(
    ({ sockets, path, programs = [] }) =>
      (sockets?.ok && sockets.value.sockets.some(({ waiting }) => waiting !== undefined)) ||
      path?.files !== undefined ||
      programs.some(({ full }) => full?.length),
  )
  const read = async (file: 'snmp' | 'netstat', name: string): Promise<[string, number][]> => {
    const value: number | undefined = (await readKernelCounters([file], probes)).get(name)
    return value === undefined ? [] : [[name, value]]
  }
  const overflows = isReported ? [] : await read('netstat', 'ListenOverflows')
  // PassiveOpens is only read after an overflow. It always rises, so each run would have to write the state file.
  return overflows[0]?.[1] ? [...overflows, ...(await read('snmp', 'PassiveOpens'))] : overflows
}

/**
 * Finds the port whose listen queue has overflowed.
 * The kernel's counter covers the whole host; only ss shows which port has dropped connections.
 */
export async function findOverflow(
  rises: ReadonlyMap<string, CounterRise>,
  ports: readonly (number | undefined)[],
  probes: Probes,
  deadline: Deadline,
): Promise<Shortages['overflow']> {
  const [rise, accepted] = [rises.get('ListenOverflows'), rises.get('PassiveOpens')]
  // The counter has risen `by` so much within `seconds`, last `ago` seconds ago. Only a rise of about the last minute counts.
  if (rise === undefined || (rise.ago ?? 0) > presentSeconds || rise.seconds > maxRiseSeconds)
    return undefined
  const acceptedMeanwhile: number =
    accepted === undefined ? 0 : (accepted.by / accepted.seconds) * rise.seconds
  if (rise.by < Math.max(minListenDrops.drops, acceptedMeanwhile * minListenDrops.share)) return undefined
  const output = await readProgramOutput(['ss', '-Hlntm'], formats.listenQueues, probes, deadline)
  const { own = [], others = [] } = Object.groupBy(parseListenQueues(valueIfOk(output) ?? ''), queue =>
    ports.includes(queue.port) ? 'own' : 'others',
  )
  const dropped: number = sumBy(own, each => each.dropped)
  const [worst] = own.toSorted(orderBy(each => -each.dropped))
  // The overflow only counts if our ports explain at least half of it, and no other port has a full queue.
  if (worst === undefined || dropped < rise.by / 2 || others.some(other => other.waiting > other.backlog))
    return undefined
  return { ...rise, by: Math.min(rise.by, dropped), port: worst.port, backlog: worst.backlog }
}
