import { familyOf } from '@lvs/host/addresses'
import { readKernelCounters } from '@lvs/host/network'
import { type Probes, pause } from '@lvs/host/probes'
import { singlePing } from '@lvs/host/requests'
import { type Deadline, remaining } from '@lvs/plugin'
import type { ExpectedFacts, ExpectedInstance, NetworkFacts } from '../../facts.ts'
import type { LogFacts } from '../../log/facts.ts'
import type { SenderFacts } from '../facts.ts'
import { locateVips, roleOf } from '../vip-locations.ts'

const maxSenders = 8

/**
 * Probes the hosts whose adverts an instance has rejected.
 * Since keepalived 2.3.3, the log does not show whether they still send. To find out whether a sender is MASTER too, the
 * check pings it with a VIP as source address: a host that has the VIP itself cannot answer.
 * If it answers, it was repaired, or it belongs to another cluster and still sends adverts.
 */
export async function probeAdvertSenders(
  { instances, realServers = [] }: Pick<ExpectedFacts, 'instances' | 'realServers'>,
  network: NetworkFacts,
  { lasting = [] }: LogFacts,
  probes: Probes,
  deadline: Deadline,
): Promise<SenderFacts[]> {
  // `unsure`: keepalived would not log the end of this error. Its subject begins with the name of the instance.
  const doubtful = lasting.flatMap(({ unsure, subject, sender }) => {
    const instance = instances.find(({ name }) => name === subject?.split(' ')[0])
    return unsure === true && sender !== undefined && instance !== undefined ? [{ instance, sender }] : []
  })
  return Promise.all(
    doubtful.slice(0, maxSenders).map(async ({ instance, sender: address }) => {
      const source = findSource(instance, address, network)
      // Without NAT, a real server has the VIPs too, on lo or tunl0.
      const isRealServer = realServers.some(server => server.address === address && server.method !== 'NAT')
      const hasVips =
        source === undefined || isRealServer
          ? undefined
          : await doesSenderHaveVip(instance, address, source, probes, deadline)
      // The multicast counter only shows this sender if all instances are MASTER: a BACKUP receives the adverts of its MASTER
      // too.
      const areAllMaster = instances.every(
        instance => roleOf(locateVips(instance, network.holdings)) === 'MASTER',
      )
      const sends =
        hasVips === false && areAllMaster && familyOf(address) === 4
          ? await detectAdverts(instance.advertInterval ?? 1, probes, deadline)
          : undefined
      return { instance: instance.name, address, hasVips, sends }
    }),
  )
}

/** Picks the source address for the ping: a VIP on the interface of the instance. A router need not have a route back to it. */
function findSource(instance: ExpectedInstance, sender: string, network: NetworkFacts): string | undefined {
  const family = familyOf(sender)
  // A `quiet` VIP is on lo, so this director is a real server too. The other one probably is, and then always has the VIP.
  if (network.holdings.some(({ quiet }) => quiet)) return undefined
  return locateVips(instance, network.holdings).find(
    ({ vip, holding }) =>
      holding !== undefined &&
      familyOf(vip.address) === family &&
      (vip.device ?? instance.interface) === instance.interface,
  )?.vip.address
}

/** True if the sender has the VIP `source` itself: it answers a normal ping, but none from that VIP. undefined if unknown. */
async function doesSenderHaveVip(
  { interface: device }: ExpectedInstance,
  sender: string,
  source: string,
  probes: Probes,
  deadline: Deadline,
): Promise<boolean | undefined> {
  const target = sender.startsWith('fe80:') ? `${sender}%${device}` : sender
  const request = singlePing(target)
  // The normal ping comes first.
  // Otherwise the kernel would request the MAC address in the name of the VIP, and get no response.
  const usual = await probes.ping(request, deadline)
  if (!usual.ok || usual.value.received === 0) return undefined
  const special = await probes.ping({ ...request, packets: 2, interval: 0.2, source }, deadline)
  return special.ok ? special.value.received === 0 : undefined
}

/**
 * Advert intervals to wait for an advert.
 * Two MASTERs keep each other silent for some intervals, in one of twenty cases for longer than this.
 * A longer wait would slow down every check on a cluster that was repaired.
 */
const maxSilentIntervals = 4
/** Minimum number of multicast packets. A single one may be the query of a switch for the members of multicast groups. */
const minMulticastPackets = 2

/**
 * True if adverts arrive, judging by the multicast counter: this host receives hardly any other multicast packets.
 * Needs no permission.
 */
async function detectAdverts(
  interval: number,
  probes: Probes,
  deadline: Deadline,
): Promise<boolean | undefined> {
  const count = async () => (await readKernelCounters(['netstat'], probes)).get('InMcastPkts')
  const before = await count()
  if (before === undefined) return undefined
  const began = deadline.elapsed()
  for (;;) {
    const now = await count()
    if (now === undefined || now - before >= minMulticastPackets) return now !== undefined
    const passed = (deadline.elapsed() - began) / (interval * 1000)
    if (passed > (now === before ? maxSilentIntervals : 2 * maxSilentIntervals)) return false
    if (remaining(deadline) < 1_500) return undefined
    await pause(250, deadline)
  }
}
