import type { Deadline } from '../../../../probe/deadline.ts'
import type { Probes } from '../../../../probe/probes.ts'
import type { PingLoss, WayFacts } from '../facts.ts'

/** Packet filters often limit pings to one a second after the first five. */
const packets = 5
/** Real servers that work, to find out whether this host loses packets to everybody. */
const controls = 2

/** If many real servers lose packets, a few of them show it. */
const limit = 8

interface Request {
  readonly ways: readonly WayFacts[]
  /** Addresses of real servers that some virtual servers have left out. */
  readonly partial: readonly string[]
  /** Addresses of real servers that get all their clients. */
  readonly complete: readonly string[]
}

/**
 * Pings real servers that get too few clients although they can be reached. A cable that loses some packets makes health
 * checks fail now and then. If one of them loses packets, the check also pings some that work.
 */
export async function findLosses(
  { ways, partial, complete }: Request,
  probes: Pick<Probes, 'ping'>,
  deadline: Deadline,
): Promise<PingLoss[] | undefined> {
  const reachable = ways.filter(({ neighbour, isUsed }) => !isUsed && neighbour?.mac !== undefined)
  const ask = (addresses: readonly string[]) =>
    Promise.all(addresses.map(address => countAnswers(address, probes, deadline)))
  const addresses = [...new Set([...reachable.map(({ address }) => address), ...partial])].slice(0, limit)
  if (addresses.length === 0) return undefined
  const suspects = (await ask(addresses)).flatMap(each => each ?? [])
  if (!suspects.some(isLossy)) return []
  const others = (await ask(complete.slice(0, controls))).flatMap(each => each ?? [])
  return [...suspects, ...others]
}

/** A host that answers no ping at all has a packet filter, or is switched off. */
function isLossy({ sent, received }: PingLoss): boolean {
  return received > 0 && received < sent
}

async function countAnswers(
  target: string,
  probes: Pick<Probes, 'ping'>,
  deadline: Deadline,
): Promise<PingLoss | undefined> {
  const ping = await probes.ping({ target, packets, interval: 0.2, seconds: 3, size: 56 }, deadline)
  return ping.ok
    ? { address: target, sent: ping.value.sent ?? packets, received: ping.value.received }
    : undefined
}
