/**
 * A director rejects a packet that is too large with an ICMP error. That is normal: it is how a sender discovers the MTU of
 * its path. So the check compares these errors with the bytes that pass afterwards.
 */

import type { Deadline } from '@lvs/plugin'
import { isStarved } from '@lvs/plugin/runner'
import { noteGap, noteHaste } from '#probe/gaps.ts'
import { mayBeRising } from '#probe/host/counter-memory.ts'
import { readLiveStatistics, readStatistics } from '#probe/host/ipvs.ts'
import { readKernelCounters } from '#probe/host/kernel-counters.ts'
import { readLink } from '#probe/host/link.ts'
import { failure } from '#probe/outcome.ts'
import { pause } from '#probe/pause.ts'
import type { Probes } from '#probe/probes.ts'
import { type Bottleneck, enoughRejected, isNotResent, type Rejections } from '../facts.ts'
import { findBottlenecks } from './bottlenecks.ts'
import { countRejections, coversTime, type Reading } from './count-rejections.ts'

const families = [4, 6] as const
type Family = (typeof families)[number]

/** The kernel has a file for each family. Its IPv4 errors are also those for closed ports and for rules with REJECT. */
const sources = {
  4: { file: 'snmp', sent: 'OutDestUnreachs', routed: 'FragFails' },
  6: { file: 'snmp6', sent: 'Icmp6OutPktTooBigs', routed: 'Ip6FragFails' },
} as const

/** Milliseconds between two readings, and for the rest of the check. */
const [interval, reserve] = [100, 1_000]
/** Milliseconds of watching. It only takes longer while there are too few errors for a verdict. */
const watching = { shortest: 2_500, longest: 6_000 } as const
const subject: string = 'the reason for ICMP errors'

/**
 * Watches the network namespace of the check. The list is empty unless this host has sent ICMP errors lately, and a way of
 * its clients is narrow.
 */
export async function watchRejections(probes: Probes, deadline: Deadline): Promise<Rejections[]> {
  const traffic = await readStatistics(undefined, probes)
  // Without the module ip_vs, the file is missing.
  if (!traffic.ok && traffic.kind === 'denied') noteGap('large packets', traffic, probes)
  if (!traffic.ok || traffic.value.connections === 0) return []
  const found = families.map(async family => {
    if (!(await hasSentErrors(family, probes, deadline))) return []
    const bottlenecks: Bottleneck[] = await findBottlenecks(family, probes, deadline)
    return Promise.all(bottlenecks.map(each => watch(each, probes, deadline)))
  })
  return (await Promise.all(found)).flat().filter(({ errors }) => errors > 0)
}

/** The errors about packets that IPVS forwards, and about those that this host routes, such as the answers with NAT. */
async function readErrors(
  family: Family,
  probes: Probes,
): Promise<Record<Bottleneck['of'], number> | undefined> {
  const { file, sent, routed } = sources[family]
  const counters = await readKernelCounters([file], probes)
  const [all, answers] = [counters.get(sent), counters.get(routed)]
  return all === undefined || answers === undefined ? undefined : { requests: all - answers, answers }
}

/** Since an earlier run. The first run can only ask whether it has ever sent some. */
async function hasSentErrors(family: Family, probes: Probes, deadline: Deadline): Promise<boolean> {
  const { requests = 0, answers = 0 } = (await readErrors(family, probes)) ?? {}
  const errors: number = requests + answers
  return errors >= enoughRejected && mayBeRising(`icmp${family}`, errors, probes, deadline)
}

async function watch(bottleneck: Bottleneck, probes: Probes, deadline: Deadline): Promise<Rejections> {
  const readings: Reading[] = []
  const began: number = deadline.elapsed()
  for (;;) {
    const time: number = deadline.elapsed() - began
    const errors = await readErrors(bottleneck.family, probes)
    const traffic = await readTraffic(bottleneck, probes)
    if (errors === undefined || traffic === undefined) {
      noteGap(subject, failure('missing', 'the counters of the kernel cannot be read'), probes)
      return countRejections(bottleneck, [])
    }
    readings.push({ time, errors: errors[bottleneck.of], ...traffic })
    const counted: Rejections = countRejections(bottleneck, readings)
    const isOpen: boolean = counted.rejected < enoughRejected && isNotResent(counted)
    const limit: number = isOpen ? watching.longest : watching.shortest
    if (coversTime(readings, limit) || readings.length > limit / interval) return counted
    if (!hasTime(deadline)) {
      if (!coversTime(readings, watching.shortest)) noteHaste(subject, probes)
      return counted
    }
    await pause(interval, deadline)
  }
}

/** In `status`, a check gets back the time that an overloaded host has taken from it. */
function hasTime(deadline: Deadline): boolean {
  const owed: number = deadline.isHurried && isStarved(deadline) ? (deadline.lost?.() ?? 0) : 0
  return !deadline.signal.aborted && deadline.seconds * 1000 + owed - deadline.elapsed() >= reserve
}

/** Other traffic than that of IPVS may use the link to the clients too, and cause the same errors. */
async function readTraffic(
  { of, link }: Bottleneck,
  probes: Probes,
): Promise<Pick<Reading, 'bytes' | 'packets'> | undefined> {
  if (of === 'answers') {
    const bytes = await readLink(link, 'statistics/tx_bytes', probes)
    return bytes === undefined ? undefined : { bytes: Number(bytes), packets: 0 }
  }
  const counters = await readLiveStatistics(undefined, probes)
  return counters.ok ? { bytes: counters.value.bytesIn, packets: counters.value.packetsIn } : undefined
}
