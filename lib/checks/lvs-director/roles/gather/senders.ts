import { type Deadline, remaining } from '@lvs/plugin'
import { familyOf } from '#core/address.ts'
import { readKernelCounters } from '#probe/host/kernel-counters.ts'
import { singlePing } from '#probe/net/single-ping.ts'
import { pause } from '#probe/pause.ts'
import type { Probes } from '#probe/probes.ts'
import type { ExpectedFacts, ExpectedInstance, NetworkFacts } from '../../facts.ts'
import type { LogFacts } from '../../log/facts.ts'
import type { SenderFacts } from '../facts.ts'
import { locateVips, roleOf } from '../vip-locations.ts'

const limit = 8

/**
 * Since 2.3.3 the log does not show whether a host still sends adverts that an instance rejects. The check finds out whether
 * this host is MASTER too: it pings it with a VIP as source address. A host that has the VIP itself cannot answer. If it
 * answers, it was repaired, or belongs to another cluster: then it still sends adverts.
 */
export async function askSenders(
  { instances, realServers = [] }: Pick<ExpectedFacts, 'instances' | 'realServers'>,
  network: NetworkFacts,
  { lasting = [] }: LogFacts,
  probes: Probes,
  deadline: Deadline,
): Promise<SenderFacts[]> {
  const doubtful = lasting.flatMap(({ unsure, subject, sender }) => {
    const instance = instances.find(({ name }) => name === subject?.split(' ')[0])
    return unsure === true && sender !== undefined && instance !== undefined ? [{ instance, sender }] : []
  })
  return Promise.all(
    doubtful.slice(0, limit).map(async ({ instance, sender: address }) => {
      const source = findSource(instance, address, network)
      // Without NAT, a real server has the VIPs too, on lo or tunl0.
      const isRealServer = realServers.some(server => server.address === address && server.method !== 'NAT')
      const hasVips =
        source === undefined || isRealServer
          ? undefined
          : await findHolder(instance, address, source, probes, deadline)
      // A BACKUP receives the adverts of its MASTER.
      const isQuiet = instances.every(each => roleOf(locateVips(each, network.holdings)) === 'MASTER')
      const sends =
        hasVips === false && isQuiet && familyOf(address) === 4
          ? await hearAdverts(instance.advertInterval ?? 1, probes, deadline)
          : undefined
      return { instance: instance.name, address, hasVips, sends }
    }),
  )
}

/** A VIP on the interface of the instance: a router need not know the way back to it. */
function findSource(instance: ExpectedInstance, sender: string, network: NetworkFacts): string | undefined {
  const family = familyOf(sender)
  // If this director is a real server too, the other one probably is.
  if (network.holdings.some(({ quiet }) => quiet)) return undefined
  return locateVips(instance, network.holdings).find(
    ({ vip, holding }) =>
      holding !== undefined &&
      familyOf(vip.address) === family &&
      (vip.device ?? instance.interface) === instance.interface,
  )?.vip.address
}

async function findHolder(
  { interface: device }: ExpectedInstance,
  sender: string,
  source: string,
  probes: Probes,
  deadline: Deadline,
): Promise<boolean | undefined> {
  const target = sender.startsWith('fe80:') ? `${sender}%${device}` : sender
  const request = singlePing(target)
  // This one comes first: the kernel would ask for the MAC address in the name of the VIP, and get no answer.
  const usual = await probes.ping(request, deadline)
  if (!usual.ok || usual.value.received === 0) return undefined
  const special = await probes.ping({ ...request, packets: 2, interval: 0.2, source }, deadline)
  return special.ok ? special.value.received === 0 : undefined
}

/**
 * Two MASTERs keep each other silent for some intervals, in one of twenty cases for longer than this. More patience would slow
 * down every check on a cluster that was repaired.
 */
const patience = 4
/** One packet may be from a switch that asks for the members of multicast groups. */
const enough = 2

/** Whether adverts arrive: this host receives hardly any other multicast packets. Needs no permission. */
async function hearAdverts(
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
    if (now === undefined || now - before >= enough) return now !== undefined
    const passed = (deadline.elapsed() - began) / (interval * 1000)
    if (passed > (now === before ? patience : 2 * patience)) return false
    if (remaining(deadline) < 1_500) return undefined
    await pause(250, deadline)
  }
}
