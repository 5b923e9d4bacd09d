/** Finds clients that get no response from their real server, from the IPVS connection table. */

import { addressesOf, familyOf } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { inspect } from '@lvs/host/findings'
import {
  findGuessedTimeouts,
  formatHexEndpoint,
  type IpvsConnection,
  type IpvsTrafficCounters,
  keyOfConnection,
  readConnections,
  readLiveStatistics,
  readServiceCounters,
  type Table,
  type TableServer,
  type TableService,
} from '@lvs/host/ipvs'
import { makeRouter, readRoutesFor, readSysctl } from '@lvs/host/network'
import {
  type Failure,
  failure,
  noteGap,
  noteTimeoutGap,
  type Outcome,
  type Probes,
  pause,
  success,
} from '@lvs/host/probes'
import { type Deadline, remaining } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import { minUnanswered, minUnansweredWithControl, type VirtualAnswers } from '../facts.ts'
import { countAnswers, findIdleStates, withoutQueued } from './count-answers.ts'
import type { PathRequest } from './request.ts'

/**
 * The milliseconds between two readings of the connections.
 * A client answers a SYN-ACK at once, even at the other end of the world.
 */
const readingIntervalMs = 2_500

/**
 * Reads whether clients get responses. If many connections have just begun and nothing has been answered since, the check
 * reads them again: whoever still waits then gets no response.
 * It also does so if the only later responses may be idle connections.
 */
export async function gatherAnswers(
  request: Pick<
    PathRequest,
    'table' | 'pid' | 'takeovers' | 'localServers' | 'isPrivileged' | 'keepsDrainedClients'
  >,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<readonly VirtualAnswers[]>> {
  const { pid, takeovers = [] } = request
  // A time in the future shows that the clock was set back.
  const takeover = Math.max(0, ...takeovers.filter(time => time <= deadline.today()))
  const read = async (): Promise<Outcome<readonly IpvsConnection[]>> => {
    const all = await readConnections(pid, probes)
    return all.ok ? success(withoutQueued(all.value, (deadline.today() - takeover) / 1000)) : all
  }
  const first = await read()
  if (!first.ok) return first
  const twoWay = await findTwoWayServers(request, first.value, probes)
  const counted = countAnswers(first.value, twoWay)
  const used = selectUsed(counted, request)
  const isHidden: boolean = mayIdleConnectionsHideLoss(first.value, twoWay, counted)
  if (!isUndecided(counted) && !used.some(hasOnlyUnprovenClients) && !isHidden) return success(used)
  const before = used.some(isSuspectNat) ? await readLiveStatistics(pid, probes) : undefined
  if (remaining(deadline) < 2 * readingIntervalMs) {
    const marked = await markOneWay(used, before, request, probes, deadline)
    if (isHidden || marked.some(each => hasOnlyUnprovenClients(each) && !each.isOneWay))
      noteTimeoutGap('half-open connections', probes)
    return success(marked)
  }
  await pause(readingIntervalMs, deadline)
  const second = await read()
  if (!second.ok) return success(used)
  const halfOpen = first.value.filter(({ state }) => state === 'SYN_RECV')
  const waiting = new Map(halfOpen.map(connection => [keyOfConnection(connection), connection.left]))
  const twoWayNow = await findTwoWayServers(request, second.value, probes)
  const again = countAnswers(second.value, twoWayNow, waiting, findIdleStates(first.value, second.value))
  return success(await markOneWay(selectUsed(again, request), before, request, probes, deadline))
}

/**
 * True if idle connections may hide unanswered clients. Where the timeout of a TCP state is only a guess, an old idle connection
 * looks like a fresh response. So this counts again without those states, and compares.
 */
function mayIdleConnectionsHideLoss(
  connections: readonly IpvsConnection[],
  twoWay: ReadonlySet<string>,
  counted: readonly VirtualAnswers[],
): boolean {
  const guessed = new Set(findGuessedTimeouts(connections).keys())
  if (guessed.size === 0) return false
  const waiting: number = countWaiting(countAnswers(connections, twoWay, undefined, guessed))
  return waiting >= minUnansweredWithControl && waiting > countWaiting(counted)
}

function countWaiting(answers: readonly VirtualAnswers[]): number {
  return sumBy(answers, ({ servers }) => sumBy(servers, server => server.unanswered + server.pending))
}

/**
 * True if connections wait, but none of their clients had a response before (`regulars`): a scan, or a service that never worked.
 * `cut` counts connections of which IPVS got only the first and the last packet. Enough of those prove a fault by themselves.
 */
function hasOnlyUnprovenClients(answers: VirtualAnswers): boolean {
  const { regulars, cut, usesNat, isNeverAnswered } = answers
  return (
    regulars === 0 &&
    cut < minUnanswered &&
    countWaiting([answers]) >= minUnanswered &&
    Boolean(usesNat || isNeverAnswered)
  )
}

function isSuspectNat(answers: VirtualAnswers): boolean {
  return answers.usesNat === true && hasOnlyUnprovenClients(answers)
}

/**
 * Sets `isOneWay` for virtual servers with NAT from which no packets return.
 * A service that works answers each SYN through the director, even that of a scan.
 * Every user may read the sum of these packets, but only root those of each virtual server.
 * @param before the counters at the first reading
 */
async function markOneWay(
  answers: readonly VirtualAnswers[],
  before: Outcome<IpvsTrafficCounters> | undefined,
  { pid, isPrivileged }: Pick<PathRequest, 'pid' | 'isPrivileged'>,
  probes: Probes,
  deadline: Deadline,
): Promise<readonly VirtualAnswers[]> {
  if (before === undefined || !answers.some(isSuspectNat)) return answers
  const giveUp = (reason: Failure): readonly VirtualAnswers[] => {
    const silent: string[] = answers
      .filter(
        answer =>
          isSuspectNat(answer) && answer.isNeverAnswered && (answer.provenClients ?? 0) < minUnanswered,
      )
      .map(({ virtual }) => virtual)
    if (silent.length > 0) noteGap(`the half-open connections of ${joinWords(silent, 2)}`, reason, probes)
    return answers
  }
  if (!before.ok) return giveUp(before)
  const now = await readLiveStatistics(pid, probes)
  if (!now.ok) return giveUp(now)
  const isStill: boolean = now.value.packetsOut === before.value.packetsOut
  const ofServices = isStill ? undefined : await readCounters(pid, isPrivileged, probes, deadline)
  if (ofServices?.ok === false) return giveUp(ofServices)
  return answers.map(answer => {
    if (!isSuspectNat(answer)) return answer
    const { packetsIn, packetsOut } = ofServices?.value.get(`TCP ${answer.virtual}`)?.traffic ?? now.value
    const isAsked: boolean = (answer.retries?.connections ?? 0) >= minUnansweredWithControl
    return { ...answer, isOneWay: (packetsOut === 0 && packetsIn >= minUnanswered) || (isStill && isAsked) }
  })
}

async function readCounters(
  pid: number | undefined,
  isPrivileged: boolean,
  probes: Probes,
  deadline: Deadline,
): ReturnType<typeof readServiceCounters> {
  if (pid !== undefined) return failure('missing', 'their counters are in another network namespace')
  if (isPrivileged) return readServiceCounters([], probes, deadline)
  return failure('denied', 'only root may read the counters that show answers', [
    inspect('Run as root', 'check_lvs_director'),
  ])
}

/**
 * True if a virtual server or real server only reaches the minimum of unanswered connections with those that are still too young
 * to tell (`pending`). A second reading decides them.
 */
function isUndecided(answers: readonly VirtualAnswers[]): boolean {
  const all = answers.flatMap(({ virtual, servers }) => servers.map(server => ({ virtual, ...server })))
  const groups = [...groupAlike(all, ({ virtual }) => virtual), ...groupAlike(all, ({ address }) => address)]
  return groups.some(group => {
    const unanswered = sumBy(group, each => each.unanswered)
    const pending = sumBy(group, each => each.pending)
    return unanswered < minUnansweredWithControl && pending + unanswered >= minUnansweredWithControl
  })
}

/**
 * Returns the virtual servers that may have got a TCP connection to `virtual` (`192.0.2.10:80`).
 * Without one for this address, these are all with a firewall mark, because a connection does not show its mark.
 */
export function findTableServices(virtual: string, { services }: Table): TableService[] {
  const own = services.get(`TCP ${virtual}`) ?? services.get(`TCP ${virtual.replace(/:\d+$/, ':0')}`)
  return own ? [own] : [...services.values()].filter(({ service }) => service.kind === 'fwmark')
}

/** True if IPVS sends new connections to this real server. */
export function getsClients(
  { weight }: TableServer,
  { persistence }: TableService,
  keepsDrainedClients: boolean = false,
): boolean {
  return weight > 0 || (keepsDrainedClients && persistence !== undefined)
}

/** Keeps the real servers that are in use. Connections to one that keepalived has removed say nothing about current clients. */
function selectUsed(
  answers: readonly VirtualAnswers[],
  { table, keepsDrainedClients }: Pick<PathRequest, 'table' | 'keepsDrainedClients'>,
): VirtualAnswers[] {
  return answers.flatMap(answer => {
    const candidates: TableService[] = findTableServices(answer.virtual, table)
    const own = candidates.find(({ service }) => service.kind === 'address')
    const servers = answer.servers.flatMap(server => {
      // A drained real server may have no clients left. Its old responses must not hide an outage of the others.
      const isKept: boolean | undefined = keepsDrainedClients && server.unanswered + server.pending > 0
      const [used] = candidates.flatMap(service =>
        service.servers.filter(
          entry => entry.address === server.address && getsClients(entry, service, isKept),
        ),
      )
      return used ? { ...server, port: used.port } : []
    })
    if (servers.length === 0) return []
    const addresses = new Set(addressesOf(servers))
    const usesNat: boolean = candidates
      .flatMap(service => service.servers)
      .every(({ address, forward }) => forward === 'NAT' || !addresses.has(address))
    return [{ ...answer, servers, method: own?.servers[0]?.forward, usesNat }]
  })
}

/**
 * The real servers whose answers IPVS may see: those behind NAT, this host itself, and those with DR or TUN that may use this
 * director as their router. Their connections end in the state TIME_WAIT.
 */
async function findTwoWayServers(
  { table, pid, localServers = [] }: Pick<PathRequest, 'table' | 'pid' | 'localServers'>,
  connections: readonly IpvsConnection[],
  probes: Probes,
): Promise<ReadonlySet<string>> {
  const servers = [...table.services.values()].flatMap(service => service.servers)
  const behindNat = servers.flatMap(({ forward, address }) => (forward === 'NAT' ? address : []))
  const known = new Set([...behindNat, ...localServers])
  const ended = new Set(connections.flatMap(({ state, server }) => (state === 'TIME_WAIT' ? server : [])))
  const others = [...ended].map(formatHexEndpoint).filter(address => !known.has(address))
  // /proc/sys only shows the network namespace of the check.
  if (others.length === 0 || pid !== undefined) return known
  const findRoute = makeRouter(await readRoutesFor(others, probes))
  for (const address of others)
    if (await forwardsAnswers(familyOf(address), findRoute(address)?.device ?? 'all', probes))
      known.add(address)
  return known
}

/**
 * True if this director would forward responses that come from the VIP.
 * With IPv4, the kernel drops packets from its own addresses unless accept_local is set.
 */
async function forwardsAnswers(family: 4 | 6, device: string, probes: Probes): Promise<boolean> {
  const isOn = async (link: string, name: string): Promise<boolean> => {
    const setting = await readSysctl(['net', `ipv${family}`, 'conf', link, name], probes)
    return setting.ok && setting.value !== 0
  }
  if (family === 6) return isOn('all', 'forwarding')
  return (await isOn('all', 'accept_local')) || isOn(device, 'accept_local')
}
