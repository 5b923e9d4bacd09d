/** Finds out by ARP and NDP whether no host, or more than one, has the address of a real server. */

import { familyOf } from '@lvs/host/addresses'
import { type Neighbour, readNeighbours } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import { type Deadline, remaining } from '@lvs/plugin'
import { failsWith, isUnreached, type RepeatedCheckResult } from './contradiction.ts'

/** For the address of each failing real server, the hosts that answer ARP or NDP for it. */
export type Owners = ReadonlyMap<string, AddressOwner>

export interface AddressOwner {
  readonly macs: readonly string[]
  /** True if the host answers broadcast ARP requests, but none sent to its MAC address. */
  readonly isMisdelivered?: boolean
  /** True if the host answers ARP, but no ping. An overloaded service would not stop that. */
  readonly ignoresPing?: boolean
}

/**
 * The maximum number of addresses to probe. ARP requests need a second.
 * If more real servers fail, their hosts are hardly the cause.
 */
const maxProbedAddresses = 8

/** Milliseconds that the requests and the rest of the check need. */
const needed = 3_000

/**
 * Finds addresses of real servers that no host on the network has, or more than one. With none, the host is switched off, has got
 * another address, or its cable leads elsewhere. With two, somebody has cloned it.
 */
export async function findOwners(
  answers: readonly RepeatedCheckResult[],
  probes: Probes,
  deadline: Deadline,
): Promise<Owners> {
  const listAddresses = (wanted: (answer: RepeatedCheckResult) => boolean) =>
    new Set(answers.flatMap(answer => (wanted(answer) ? (answer.candidate.checker.address ?? []) : [])))
  const silent = listAddresses(mayBeAbsent)
  const suspects = listAddresses(
    answer => mayBeAbsent(answer) || (!answer.candidate.isUp && failsWith(answer, 'refused')),
  )
  const neighbours = suspects.size === 0 ? undefined : await readNeighbours(probes, deadline)
  if (neighbours?.ok !== true) return new Map()
  // If nobody else answers on an interface in this family either, this director may be at fault.
  const linkOf = (device: string, address: string) => `${device} ${familyOf(address)}`
  const others = neighbours.value.filter(
    ({ address, state }) => state === 'REACHABLE' && !silent.has(address),
  )
  const reached = new Set(others.map(({ device, address }) => linkOf(device, address)))
  const mayBeGone = ({ address, device }: Neighbour) =>
    silent.has(address) && reached.has(linkOf(device, address))
  const absent = neighbours.value.filter(
    neighbour => mayBeGone(neighbour) && /FAILED|INCOMPLETE/.test(neighbour.state),
  )
  // If the address is silent on another interface, a route may lead there.
  const lost = new Set(neighbours.value.flatMap(({ address, mac }) => (mac === undefined ? [address] : [])))
  const known = neighbours.value.filter(({ address }) => suspects.has(address) && !lost.has(address))
  const { probeNeighbourMacs } = await import('@lvs/host/network')
  const canAsk = known.length <= maxProbedAddresses && remaining(deadline) > needed
  const asked = (canAsk ? known : []).map(async (neighbour): Promise<[string, AddressOwner][]> => {
    const { address } = neighbour
    const macs = await probeNeighbourMacs(neighbour, probes, deadline)
    if (macs === undefined || (macs.length === 0 && !mayBeGone(neighbour))) return []
    const isDoubtful = macs.length === 1 && silent.has(address) && remaining(deadline) > needed + 1_000
    const [isMisdelivered, ignoresPing] = await Promise.all(
      [missesUnicast, missesPing].map(ask => isDoubtful && ask(neighbour, probes, deadline)),
    )
    return [[address, { macs, isMisdelivered, ignoresPing }]]
  })
  return new Map<string, AddressOwner>([
    ...absent.map(({ address }) => [address, { macs: [] }] as const),
    ...(await Promise.all(asked)).flat(),
  ])
}

/**
 * True if a host answers only the broadcast request of arping.
 * After the first reply, the arping of iputils and BusyBox send their requests to the MAC address.
 * No IP firewall drops them.
 */
async function missesUnicast(
  { address, device }: Neighbour,
  probes: Probes,
  deadline: Deadline,
): Promise<boolean> {
  if (familyOf(address) === 6) return false
  const answer = await probes.command('arping', ['-c', '3', '-I', device, address], deadline)
  return answer.ok && /^Sent 3 probe\S* \(1 broadcast.*\nReceived 1 /m.test(answer.value.stdout)
}

async function missesPing({ address }: Neighbour, probes: Probes, deadline: Deadline): Promise<boolean> {
  const answer = await probes.command('ping', ['-c', '1', '-W', '1', address], deadline)
  return answer.ok && answer.value.stdout.includes(' 100% packet loss')
}

function mayBeAbsent(answer: RepeatedCheckResult): boolean {
  return isUnreached(answer) || failsWith(answer, 'unreachable')
}
