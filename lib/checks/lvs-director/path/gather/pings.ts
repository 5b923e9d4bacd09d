import { addressesOf, familyOf } from '@lvs/host/addresses'
import { type MatchedRoute, readLink } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import type { PingReply } from '@lvs/host/requests'
import { type Deadline, remaining } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import type { ListedServer, PingedServer, PingLoss, ServerPathFacts } from '../facts.ts'
import type { PathRequest } from './request.ts'
import { listUsedServerAddresses } from './server-paths.ts'

type NeededProbes = Pick<Probes, 'ping' | 'readFile'>

/**
 * Returns the number of hosts to ping. Each ping is a process, and it costs more after a large configuration.
 * In a large cluster, the pings mainly test the switch.
 */
const limitFor = (hosts: number) => (hosts > 50 ? 2 : 6)
/** Milliseconds for which the same real servers are pinged: the retries of a monitoring system must find the same problem. */
const rotationMs = 600_000
/** Bytes in the largest packets of clients. */
const fullPacketBytes = 1500
/**
 * The size of a medium ping, in bytes. Hardly any MTU is smaller, because IPv6 needs this one.
 * But filters for large pings usually have a lower limit.
 */
const mediumPacketBytes = 1280
/** The number of pings that pass a rate limit. Firewalls often limit pings to one a second after the first five. */
const pingsWithinLimit = 5
const fewPings = pingsWithinLimit - 1
/** The round-trip time that counts as slow. A network that spans two data centres needs a tenth of this. */
const slowMs = 150
/** Milliseconds that the pings to one host, and the rest of the check, need. */
const neededMs = { forSize: 4_000, forLoss: 5_000 }

/**
 * Pings some real servers with full-size packets, to show what the network does to packets of clients.
 * Health checks do not show that: they are small, and TCP repeats what gets lost.
 */
export async function pingServers(
  servers: readonly ListedServer[],
  findRoute: (address: string) => MatchedRoute | undefined,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<PingedServer[]> {
  if (remaining(deadline) < neededMs.forSize) return []
  // Both families use the same cable.
  const ipv4Servers = servers.filter(({ address }) => familyOf(address) === 4)
  const all = uniq((ipv4Servers.length > 0 ? ipv4Servers : servers).map(({ address }) => address))
  const limit = limitFor(all.length)
  const from = all.length > limit ? (Math.floor(deadline.today() / rotationMs) * limit) % all.length : 0
  const asked = [...all.slice(from), ...all.slice(0, from)].slice(0, limit).map(async address => {
    const { device, hasGateway } = findRoute(address) ?? {}
    if (device === undefined) return []
    return pingServer({ address, link: device, ...(hasGateway && { isRouted: true }) }, probes, deadline)
  })
  return (await Promise.all(asked)).flat()
}

async function pingServer(
  server: Pick<PingedServer, 'address' | 'link' | 'isRouted'>,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<PingedServer[]> {
  const { address, link, isRouted } = server
  // Without `lost`, a result also counts if this host was too busy to run: load cannot explain that only large pings get lost.
  const despiteLoad: Deadline = { ...deadline, lost: undefined }
  const read = async (file: string) => Number(await readLink(link, file, probes))
  const countRefused = async () =>
    (await read('statistics/rx_dropped')) + (await read('statistics/rx_errors'))
  const ping = async (
    bytes: number,
    packets: number,
    seconds = 1,
    within = despiteLoad,
  ): Promise<Partial<PingReply> | undefined> => {
    // The payload is the packet without its IP and ICMP headers.
    const size = bytes - (familyOf(address) === 6 ? 48 : 28)
    const reply = await probes.ping({ target: address, packets, interval: 0.2, seconds, size }, within)
    // If the driver refuses all packets, ping prints no valid summary.
    if (!reply.ok) return reply.kind === 'malformed' ? { sent: packets, received: 0 } : undefined
    // A router may tell the sender that a packet is too large. It tells clients too.
    return reply.value.notices.length === 0 ? reply.value : undefined
  }
  const [mtu, refused] = [await read('mtu'), await countRefused()]
  if (isRouted && mtu < fullPacketBytes) return []
  const about = { ...server, mtu }
  const first = await ping(fullPacketBytes, isRouted ? 1 : fewPings)
  if (first === undefined) return []
  if (first.received === 0) {
    const lost = await findLostSizes(ping)
    // In a network with a smaller MTU the pings are fragments, which many filters drop. Only answers that this host refuses count.
    return lost !== undefined && (mtu >= fullPacketBytes || (await countRefused()) - refused >= fewPings)
      ? [{ ...about, ...lost }]
      : []
  }
  // Behind a router, some loss and delay may be normal.
  if (isRouted || (first.received === first.sent && (first.rtmin ?? 0) < slowMs)) return [about]
  if (remaining(deadline) < neededMs.forLoss) return [about]
  const {
    sent = 0,
    received = 0,
    rtmin = 0,
    rtmax = 0,
  } = (await ping(fullPacketBytes, 12, 3, deadline)) ?? {}
  if (rtmin >= slowMs) return [{ ...about, delayMs: Math.round(rtmin) }]
  // At least 6 of the 12 pings must arrive, because a rate limit lets about 5 pass. And late answers look like lost ones.
  const isLossy = sent - received >= 2 && received > sent * 0.45 && rtmax < slowMs
  return [isLossy ? { ...about, loss: { sent, received } } : about]
}

/**
 * Returns which ping sizes get lost. undefined unless the size is the reason: the host may be down or ignore pings, or a bad
 * cable may lose any packet.
 */
async function findLostSizes(
  ping: (bytes: number, packets: number) => Promise<Partial<PingReply> | undefined>,
): Promise<Pick<PingedServer, 'losesLarge' | 'losesMedium'> | undefined> {
  const isLost = async (bytes: number): Promise<boolean> => {
    const { sent = 0, received } = (await ping(bytes, fewPings)) ?? {}
    // A ping that got no processor has sent too few packets.
    return received === 0 && sent >= fewPings - 1
  }
  // 84 bytes is the size of an ordinary ping.
  if ((await ping(84, 3))?.received !== 3) return undefined
  if (await isLost(mediumPacketBytes)) return { losesLarge: true, losesMedium: true }
  return (await isLost(fullPacketBytes)) ? { losesLarge: true } : undefined
}

/** The number of working real servers to ping too, to find out whether this host loses packets to everybody. */
const comparedServers = 2
/** The maximum number of suspects to ping. If many real servers lose packets, a few of them show it. */
const maxSuspects = 8

/**
 * Pings real servers that get too few clients although they can be reached. A cable that loses some packets makes health
 * checks fail now and then. If one of them loses packets, the check also pings some that work.
 */
export async function findPingLosses(
  { expected: { realServers = [] }, table, restless = [] }: PathRequest,
  paths: readonly ServerPathFacts[],
  probes: Pick<Probes, 'ping'>,
  deadline: Deadline,
): Promise<PingLoss[] | undefined> {
  const used = Map.groupBy(listUsedServerAddresses(table.services.values()), address => address)
  const uses = new Map(realServers.map(({ address, uses = 0 }) => [address, uses]))
  // No virtual server has removed it, now or several times before.
  const isComplete = (address: string): boolean =>
    !restless.includes(address) && (used.get(address)?.length ?? 0) >= (uses.get(address) ?? 0)
  const complete = [...used.keys()].filter(isComplete)
  const partial = [...used.keys()].filter(address => !isComplete(address))
  const reachable = paths.filter(({ neighbour, isUsed }) => !isUsed && neighbour?.mac !== undefined)
  const countAnswers = async (target: string): Promise<PingLoss[]> => {
    const request = { target, packets: pingsWithinLimit, interval: 0.2, seconds: 3, size: 56 }
    const ping = await probes.ping(request, deadline)
    if (!ping.ok) return []
    return [{ address: target, sent: ping.value.sent ?? pingsWithinLimit, received: ping.value.received }]
  }
  const ask = async (addresses: readonly string[]) => (await Promise.all(addresses.map(countAnswers))).flat()
  const addresses = uniq([...addressesOf(reachable), ...partial]).slice(0, maxSuspects)
  if (addresses.length === 0) return undefined
  const suspects = await ask(addresses)
  return suspects.some(isLossy) ? [...suspects, ...(await ask(complete.slice(0, comparedServers)))] : []
}

/** True if some pings got lost, but not all. A host that answers no ping at all has a firewall, or is switched off. */
function isLossy({ sent, received }: PingLoss): boolean {
  return received > 0 && received < sent
}
