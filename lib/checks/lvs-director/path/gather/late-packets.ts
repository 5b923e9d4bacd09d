/**
 * Finds packets that still arrive at this director after it has given up a VIP.
 * A host that does not forward drops them, and counts them together with all other packets for foreign addresses, such as the
 * broadcasts of another subnet. No file shows their address. So they only count if they have begun with the failover.
 */

import { addressesOf } from '@lvs/host/addresses'
import { readKernelCounters } from '@lvs/host/network'
import { noteTimeoutGap, type Probes, pause, valueIfOk } from '@lvs/host/probes'
import { openStored, storedFiles } from '@lvs/host/state'
import { readUptime } from '@lvs/host/system'
import { type Deadline, remaining } from '@lvs/plugin'
import type { InstanceLog } from '../../log/facts.ts'
import type { LatePackets } from '../facts.ts'
import type { PathRequest } from './request.ts'

/** What a run without late packets has seen. It is kept while they arrive. */
interface Baseline {
  /** Milliseconds since the epoch. */
  readonly time: number
  readonly vips: readonly string[]
  readonly dropped: number
  /** Dropped packets per second before this run. */
  readonly rate: number
}

/**
 * The minimum evidence: dropped packets, seconds with drops, and the factor over the usual rate.
 * Clients repeat their SYN for seconds, but a burst of broadcasts ends.
 */
const min = { packets: 10, seconds: 3, timesUsual: 10 }
/** The maximum time to watch the counter. */
const maxSeconds: number = 5
/** Seconds after a failover in which the packets must begin. A single run may fall into a pause of the clients. */
const watchSeconds: number = 300
/** Seconds for which a Cisco router keeps an ARP entry. */
const maxArpSeconds: number = 4 * 3_600

/**
 * Returns the VIPs that this director has given up and the rate of dropped packets, if the drops have begun since.
 * Otherwise it returns undefined. It keeps a baseline in the state directory for later runs.
 */
export async function findLatePackets(
  { expected, vips }: Pick<PathRequest, 'expected' | 'vips'>,
  logs: readonly InstanceLog[],
  probes: Probes,
  deadline: Deadline,
): Promise<LatePackets | undefined> {
  // Each network namespace has its own counters.
  const namespace = await probes.describeFile('/proc/self/ns/net')
  const uptime: number | undefined = valueIfOk(await readUptime(probes))
  if (expected.instances.length === 0 || uptime === undefined || !namespace.ok) return undefined
  const dropped: number = await countDropped(probes)
  const file = openStored<Baseline>(storedFiles.latePackets, `${namespace.value.inode}`, probes)
  const time: number = deadline.today()
  const saved: Baseline | undefined = await file.load()
  // A reboot resets the counter.
  const baseline = saved && file.isFresh(saved.time, time) && saved.dropped <= dropped ? saved : undefined
  const held: string[] = addressesOf(vips)
  const lost = expected.instances.flatMap(({ name, vips: own }) => {
    // `idle.isExact`: the log shows that the instance was MASTER until `idle.since`.
    const { idle } = logs.find(({ instance }) => instance === name) ?? {}
    const seconds: number = idle?.isExact ? (time - idle.since) / 1000 : Number.POSITIVE_INFINITY
    return addressesOf(own)
      .filter(vip => !held.includes(vip) && (baseline?.vips.includes(vip) ?? seconds < maxArpSeconds))
      .map(vip => ({ vip, seconds }))
  })
  if (lost[0] && dropped >= (baseline?.dropped ?? 0) + min.packets) {
    const rate: number = await measureRate(probes, deadline)
    const { seconds } = lost[0]
    // Without an earlier run, the time since the failover must explain all drops since the boot. They must be between a quarter
    // and twice what this rate gives, and the host must have run much longer than that time.
    const isNew: boolean = baseline
      ? rate > min.timesUsual * baseline.rate
      : uptime > 3 * seconds && dropped < 2 * rate * seconds && dropped > (rate * seconds) / 4
    if (isNew) {
      if (baseline) await file.save({ ...baseline, time })
      return { vips: lost.map(({ vip }) => vip), perSecond: Math.round(rate) }
    }
  }
  const age: number = (time - (baseline?.time ?? 0)) / 1000
  // The baseline from before the failover stays for a while, because the packets may still begin.
  if (lost[0] && age < watchSeconds) return undefined
  const recent: number = (dropped - (baseline?.dropped ?? dropped)) / Math.max(1, age)
  await file.save({ time, vips: held, dropped, rate: Math.max(recent, dropped / uptime) })
  return undefined
}

/** Returns the dropped packets per second, or 0 if they are too few to come from clients. */
async function measureRate(probes: Probes, deadline: Deadline): Promise<number> {
  const first: number = await countDropped(probes)
  let [last, active] = [first, 0]
  for (let seconds = 1; seconds <= maxSeconds && seconds - active <= 2; seconds++) {
    if (remaining(deadline) < 2_000) {
      noteTimeoutGap('packets for former VIPs', probes)
      break
    }
    await pause(1_000, deadline)
    const now: number = await countDropped(probes)
    active += Math.sign(now - last)
    last = now
    if (active >= min.seconds && now - first >= min.packets) return (now - first) / seconds
  }
  return 0
}

async function countDropped(probes: Probes): Promise<number> {
  const counters = await readKernelCounters(['snmp', 'snmp6'], probes)
  return (counters.get('InAddrErrors') ?? 0) + (counters.get('Ip6InAddrErrors') ?? 0)
}
