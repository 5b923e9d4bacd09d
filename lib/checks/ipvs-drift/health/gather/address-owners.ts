import { type Deadline, remaining } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import { elsewhere, fix, inspect } from '#core/action.ts'
import { familyOf } from '#core/address.ts'
import type { Neighbour } from '#parsers/host/neighbour.ts'
import type { Verdict } from '#probe/host/health/verdict.ts'
import { readNeighbours } from '#probe/host/neighbours.ts'
import type { Probes } from '#probe/probes.ts'
import { type CheckAnswer, failsWith, isUnreached } from './contradiction.ts'

/** Who answers for the address of a real server that fails. */
export type Owners = ReadonlyMap<string, AddressOwner>

interface AddressOwner {
  readonly macs: readonly string[]
  /** It answers ARP requests to everybody, but none to its MAC address. */
  readonly isMisdelivered?: boolean
  /** It answers ARP, but no ping. An overloaded service would not stop that. */
  readonly ignoresPing?: boolean
}

/** ARP requests need a second. If more real servers fail, their hosts are hardly the cause. */
const limit = 8
/** Milliseconds that the requests and the rest of the check need. */
const needed = 3_000

/**
 * Finds addresses of real servers that no host on the network has, or more than one. With none, the host is switched off, has got
 * another address, or its cable leads elsewhere. With two, somebody has cloned it.
 */
export async function findOwners(
  answers: readonly CheckAnswer[],
  probes: Probes,
  deadline: Deadline,
): Promise<Owners> {
  const listAddresses = (wanted: (answer: CheckAnswer) => boolean) =>
    new Set(answers.flatMap(answer => (wanted(answer) ? (answer.candidate.checker.address ?? []) : [])))
  const silent = listAddresses(mayBeAbsent)
  const doubtful = listAddresses(
    answer => mayBeAbsent(answer) || (!answer.candidate.isUp && failsWith(answer, 'refused')),
  )
  const neighbours = doubtful.size === 0 ? undefined : await readNeighbours(probes, deadline)
  if (neighbours?.ok !== true) return new Map()
  // If nobody else answers on an interface in this family either, this director may be at fault.
  const linkOf = (device: string, address: string) => `${device} ${familyOf(address)}`
  const others = neighbours.value.filter(
    ({ address, state }) => state === 'REACHABLE' && !silent.has(address),
  )
  const reached = new Set(others.map(({ device, address }) => linkOf(device, address)))
  const mayBeGone = ({ address, device }: Neighbour) =>
    silent.has(address) && reached.has(linkOf(device, address))
  const absent = neighbours.value.filter(each => mayBeGone(each) && /FAILED|INCOMPLETE/.test(each.state))
  // If the address is silent on another interface, a route may lead there.
  const lost = new Set(neighbours.value.flatMap(({ address, mac }) => (mac === undefined ? [address] : [])))
  const known = neighbours.value.filter(({ address }) => doubtful.has(address) && !lost.has(address))
  const { askWhoAnswers } = await import('#probe/host/first-hop.ts')
  const canAsk = known.length <= limit && remaining(deadline) > needed
  const asked = (canAsk ? known : []).map(async (neighbour): Promise<[string, AddressOwner][]> => {
    const { address } = neighbour
    const macs = await askWhoAnswers(neighbour, probes, deadline)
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

/** After the first answer, the arping of iputils and BusyBox send their requests to the MAC address. No filter of IP drops them. */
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

function mayBeAbsent(answer: CheckAnswer): boolean {
  return isUnreached(answer) || failsWith(answer, 'unreachable')
}

/** Replaces the cause of a failure if not exactly one host has the address. */
export function reportOwners(
  verdict: Verdict,
  address: string,
  { macs, isMisdelivered }: AddressOwner,
): Verdict {
  if (verdict.result !== 'failed') return verdict
  if (isMisdelivered) {
    const text = `only broadcasts reach ${macs[0]}: another host or switch port may have this MAC address`
    const hint = [inspect(`Look up ${macs[0]} in the switch: a cloned machine may have it, or port security`)]
    return { ...verdict, cause: 'misdelivered', text, hint }
  }
  if (macs.length === 1) return verdict
  if (macs.length === 0) {
    const text = 'no host answers ARP or NDP: switched off, or not in this VLAN'
    const hint = [
      inspect(`Check whether ${address} is switched on, its network settings, and its cable or VLAN`),
    ]
    return { ...verdict, cause: 'no-host', text, hint }
  }
  const text = `${macs.length} hosts have this address: ${joinWords(macs)}`
  const hint = [elsewhere(fix(`Find the host that should not have ${address}, and remove it there`))]
  return { ...verdict, cause: 'several-hosts', text, hint }
}
