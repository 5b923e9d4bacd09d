/**
 * Collects evidence that path MTU discovery fails. A director rejects a packet that is too large with an ICMP error.
 * That is normal: it is how a sender discovers the MTU of its path.
 * So the check compares these errors with the bytes that pass afterwards.
 */

import { readLiveStatistics, readStatistics } from '@lvs/host/ipvs'
import { mayBeRising, readKernelCounters, readLink } from '@lvs/host/network'
import { failure, noteGap, noteTimeoutGap, type Probes, pause } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { isStarved } from '@lvs/plugin/runner'
import { sumBy } from 'es-toolkit/math'
import { type Bottleneck, isNotResent, type MtuRejections, minRejectedPackets } from '../facts.ts'
import { findBottlenecks } from './bottlenecks.ts'

const families = [4, 6] as const
type Family = (typeof families)[number]

/**
 * The file in /proc/net and the names of the ICMP error counters, for each address family.
 * The IPv4 counter also includes the errors for closed ports and for rules with REJECT.
 */
const sources = {
  4: { file: 'snmp', sent: 'OutDestUnreachs', routed: 'FragFails' },
  6: { file: 'snmp6', sent: 'Icmp6OutPktTooBigs', routed: 'Ip6FragFails' },
} as const

/** Milliseconds between two samples, and milliseconds left for the rest of the check. */
const [interval, reserve] = [100, 1_000]
/**
 * Minimum and maximum sampling time in milliseconds.
 * Sampling exceeds the minimum only while there are too few errors for a verdict.
 */
const samplingMs = { shortest: 2_500, longest: 6_000 } as const
const subject: string = 'the reason for ICMP errors'

/**
 * Counts the packets that this host rejects as too large, in the network namespace of the check.
 * The list is empty unless this host has sent ICMP errors recently, and a path of its clients has an MTU below 1500.
 */
export async function watchRejections(probes: Probes, deadline: Deadline): Promise<MtuRejections[]> {
  const traffic = await readStatistics(undefined, probes)
  // Without the module ip_vs, the file is missing.
  if (!traffic.ok && traffic.kind === 'denied') noteGap('large packets', traffic, probes)
  if (!traffic.ok || traffic.value.connections === 0) return []
  const found = families.map(async family => {
    if (!(await hasSentErrors(family, probes, deadline))) return []
    const bottlenecks: Bottleneck[] = await findBottlenecks(family, probes, deadline)
    return Promise.all(bottlenecks.map(bottleneck => sampleRejections(bottleneck, probes, deadline)))
  })
  return (await Promise.all(found)).flat().filter(({ errors }) => errors > 0)
}

/**
 * Returns the ICMP errors about packets that IPVS forwards (`requests`), and about those that this host routes, such as the
 * responses with NAT (`answers`).
 */
async function readErrors(
  family: Family,
  probes: Probes,
): Promise<Record<Bottleneck['of'], number> | undefined> {
  const { file, sent, routed } = sources[family]
  const counters = await readKernelCounters([file], probes)
  const [all, answers] = [counters.get(sent), counters.get(routed)]
  return all === undefined || answers === undefined ? undefined : { requests: all - answers, answers }
}

/** True if this host has sent ICMP errors since an earlier run. The first run can only find out whether it has ever sent some. */
async function hasSentErrors(family: Family, probes: Probes, deadline: Deadline): Promise<boolean> {
  const { requests = 0, answers = 0 } = (await readErrors(family, probes)) ?? {}
  const errors: number = requests + answers
  return errors >= minRejectedPackets && mayBeRising(`icmp${family}`, errors, probes, deadline)
}

async function sampleRejections(
  bottleneck: Bottleneck,
  probes: Probes,
  deadline: Deadline,
): Promise<MtuRejections> {
  const readings: CounterSample[] = []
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
    const counted: MtuRejections = countRejections(bottleneck, readings)
    const needsMoreSamples: boolean = counted.rejected < minRejectedPackets && isNotResent(counted)
    const limit: number = needsMoreSamples ? samplingMs.longest : samplingMs.shortest
    if (coversTime(readings, limit) || readings.length > limit / interval) return counted
    if (!hasTime(deadline)) {
      if (!coversTime(readings, samplingMs.shortest)) noteTimeoutGap(subject, probes)
      return counted
    }
    await pause(interval, deadline)
  }
}

/** True if there is time for another sample. In `status`, a check gets back the time that it has lost to an overloaded host. */
function hasTime(deadline: Deadline): boolean {
  const lostMs: number = deadline.isHurried && isStarved(deadline) ? (deadline.lost?.() ?? 0) : 0
  return !deadline.signal.aborted && deadline.seconds * 1000 + lostMs - deadline.elapsed() >= reserve
}

/**
 * Reads the traffic counters for a bottleneck: those of IPVS for requests, those of the link for responses.
 * Other traffic than that of IPVS may use the link to the clients too, and cause the same errors.
 */
async function readTraffic(
  { of, link }: Bottleneck,
  probes: Probes,
): Promise<Pick<CounterSample, 'bytes' | 'packets'> | undefined> {
  if (of === 'answers') {
    const bytes = await readLink(link, 'statistics/tx_bytes', probes)
    return bytes === undefined ? undefined : { bytes: Number(bytes), packets: 0 }
  }
  const counters = await readLiveStatistics(undefined, probes)
  return counters.ok ? { bytes: counters.value.bytesIn, packets: counters.value.packetsIn } : undefined
}

/** The counters of the kernel at one moment. */
export interface CounterSample {
  /** Milliseconds. */
  readonly time: number
  readonly errors: number
  /**
   * For requests: all bytes that IPVS has received, including packets that it rejects.
   * For responses: all bytes sent on the link.
   */
  readonly bytes: number
  readonly packets: number
}

/** Milliseconds that a very distant sender needs to receive an error and send smaller packets. */
const roundTrip = 500
/** Bytes in the smallest packet of TCP. */
const minTcpPacketBytes = 40

/**
 * True if the samples cover the given time. Errors within the last `roundTrip` do not count, and that end may be at most half as
 * long as the counted part. On a busy host, the last step alone may be most of the time.
 */
export function coversTime(readings: readonly CounterSample[], milliseconds: number): boolean {
  const end: number = readings.at(-1)?.time ?? 0
  const counted: number = readings.findLast(({ time }) => time <= end - roundTrip)?.time ?? 0
  return counted >= milliseconds - roundTrip && end - counted <= counted / 2
}

/** Computes from the samples how many packets were rejected as too large, and how many bytes have passed. */
export function countRejections(bottleneck: Bottleneck, readings: readonly CounterSample[]): MtuRejections {
  const { of, mtu } = bottleneck
  const end: number = readings.at(-1)?.time ?? 0
  const steps = readings.slice(1).map((now, at) => {
    const before: CounterSample = readings[at] ?? now
    const errors: number = Math.max(0, now.errors - before.errors)
    const bytes: number = now.bytes - before.bytes
    const isEarly: boolean = now.time <= end - roundTrip
    if (of === 'answers') return { isEarly, errors, rejected: errors, passed: bytes }
    // An error is only about a large packet if IPVS has got one in the same step.
    const large: number = Math.floor(
      (bytes - minTcpPacketBytes * (now.packets - before.packets)) / (mtu - minTcpPacketBytes),
    )
    const rejected: number = Math.max(0, Math.min(errors, large))
    return { isEarly, errors, rejected, passed: bytes - rejected * mtu }
  })
  const early = steps.filter(({ isEarly }) => isEarly)
  return {
    ...bottleneck,
    seconds: Math.round(end / 1000),
    errors: sumBy(early, step => step.errors),
    rejected: sumBy(early, step => step.rejected),
    passed: sumBy(steps, step => step.passed),
  }
}
