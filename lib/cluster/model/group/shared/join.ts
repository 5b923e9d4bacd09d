/** Joins the pools that fail together and in the same way into one fault, if they share something that the working ones do not. */

import { isPaused, locateDefect, type Server, splitAddress } from '@lvs/checks/balancers'
import { groupAlike, type NonEmpty, networkOf, parseAddress, unique } from '@lvs/checks/core'
import { contains, readAddressRange } from '@lvs/checks/parsers'
import { findRule, hasTrait } from '#rules/rule-index.ts'
import type { SettingChange } from '#wire/settings/pack.ts'
import type { Fault, SharedPart } from '../../fault.ts'
import { sumChanges } from '../../settings/changes.ts'
import { blocksPackets } from '../../settings/effect.ts'
import type { FaultContext } from '../context.ts'
import {
  doCoincide,
  findCauseWindow,
  findFailureLocation,
  findOnset,
  listServerLosses,
  type ServerLoss,
} from './losses.ts'
import { mergeFaults } from './merge.ts'

interface Group {
  readonly losses: NonEmpty<ServerLoss>
  readonly part: SharedPart
  readonly cut: SettingChange | undefined
}

/** The maximum number of faults that are examined. A broken agent must not keep the judge busy, so further faults stay apart. */
const maxFaults: number = 1_000

/** Returns the faults after joining those with a shared cause. A joined fault takes the place of its first member. */
export function joinSharedCauses(context: FaultContext): readonly Fault[] {
  const { faults } = context
  if (!faults.some(({ cause }) => findFailureLocation(cause))) return faults
  const open: Fault[] = faults
    .filter(({ isPlanned, cause }) => !isPlanned && !cause.isDoubted)
    .slice(0, maxFaults)
  const findCut = indexCuts(context)
  const groups: Group[] = groupAlike(
    listServerLosses(open, context),
    loss => `${loss.location} ${loss.directors}`,
  )
    .flatMap(splitByTime)
    .flatMap(each => splitByPart(each, findCut, context))
  const joined = new Map<Fault, Fault>()
  for (const group of groups) {
    const { losses, cut } = group
    const isFree = (fault: Fault): boolean => !joined.has(fault) && !findFailureLocation(fault.cause)
    const effects = cut
      ? open.filter(fault => isFree(fault) && isSideEffect(fault, cut, losses[0], context))
      : []
    const members: Fault[] = [...losses.map(({ fault }) => fault), ...effects]
    if (members.length === 1) continue
    const whole: Fault = merge(group, effects, context)
    for (const member of members) joined.set(member, whole)
  }
  return unique(faults.map(fault => joined.get(fault) ?? fault))
}

function splitByTime(losses: readonly ServerLoss[]): NonEmpty<ServerLoss>[] {
  const leaders = new Map<ServerLoss, ServerLoss>()
  let leader: ServerLoss | undefined
  for (const loss of losses.toSorted((one, other) => one.onset.until - other.onset.until)) {
    if (leader === undefined || !doCoincide(leader.onset, findCauseWindow(loss))) leader = loss
    leaders.set(loss, leader)
  }
  return groupAlike(losses, loss => leaders.get(loss))
}

/** Splits simultaneous losses by what their servers share. The first scope that fits decides. */
function splitByPart(
  together: NonEmpty<ServerLoss>,
  findCut: FindBlockingChange,
  context: FaultContext,
): Group[] {
  // Two hosts may well die on their own, unless a change explains both.
  const findPart = indexParts(together, findCut(together) ? 2 : 3, context)
  const identify = ({ kind, name }: SharedPart): string => `${kind} ${name}`
  return groupAlike(together, loss => identify(findPart(loss))).map(losses => ({
    losses,
    part: findPart(losses[0]),
    cut: findCut(losses),
  }))
}

function merge({ losses, part, cut }: Group, effects: readonly Fault[], context: FaultContext): Fault {
  const [{ fault: first, location, directors }, ...others] = losses
  const whole: Fault = mergeFaults([first, ...others.map(({ fault }) => fault), ...effects], context)
  const servers = groupAlike(
    losses.flatMap(loss => loss.servers),
    ({ name }) => name,
  ).map(([server]) => server)
  return {
    ...whole,
    shared: { ...part, location, directors, servers, cut },
  }
}

const maxCuts: number = 50

/** Finds a change that may block all these servers, and that each of their directors has had just before. */
type FindBlockingChange = (losses: NonEmpty<ServerLoss>) => SettingChange | undefined

function indexCuts(context: FaultContext): FindBlockingChange {
  const { settings } = context
  const known = new Map<string, SettingChange[]>()
  const listCuts = (host: string): SettingChange[] =>
    sumChanges(settings.readChanges(host)).filter(blocksPackets).slice(-maxCuts)
  return losses => {
    const [first = [], ...others] = losses[0].directors.map(host =>
      known
        .getOrInsertComputed(host, listCuts)
        .filter(each =>
          losses.every(loss => doCoincide(each, findCauseWindow(loss)) && mayCause(each, loss, context)),
        ),
    )
    return first.findLast(({ kind }) => others.every(own => own.some(each => each.kind === kind)))
  }
}

/** Returns the text of a changed setting: a line of another program, such as a rule of iptables. */
function readSetting({ kind, within, name, before, after = before }: SettingChange): string {
  return kind === 'route' ? name : `${within} ${name} ${after}`
}

function mayCause(
  change: SettingChange,
  { location, servers, directors }: ServerLoss,
  context: FaultContext,
): boolean {
  const setting: string = readSetting(change)
  const fits: boolean = location === 'way' || (location === 'port' && /\breject\b/i.test(setting))
  // Health checks are not forwarded, and nearly all use TCP.
  const isAside: boolean = /\b(?:forward|lo)\b|(?<![,\w-])(?:udp|icmp|vrrp|112) /i.test(setting)
  const hosts: string[] = servers.map(({ address }) => splitAddress(address).host ?? '')
  if (isRouteBypassed(change, directors, hosts, context)) return false
  return fits && !isAside && servers.every(server => concerns(setting, splitAddress(server.address)))
}

/**
 * True if a route does not carry the packets to these addresses: it leads to a wider network, and the directors reach the
 * addresses in their own subnets.
 */
function isRouteBypassed(
  { name, before, after }: SettingChange,
  hosts: readonly string[],
  addresses: readonly string[],
  { settings }: FaultContext,
): boolean {
  const [route, length = 0] = /^route (?:default|\S+\/(\d+))$/.exec(name) ?? []
  const isNearer = (address: string): boolean =>
    hosts.every(host => Number(settings.findOwnSubnet(host, address)?.prefix) > Number(length))
  // A routing rule may prefer another table.
  const isMain: boolean = !/\btable\b/.test(`${before} ${after}`)
  return route !== undefined && isMain && addresses.length > 0 && unique(addresses).every(isNearer)
}

/** True if a port is in a range of a firewall rule: `80`, `8000:8080` or `8000-8080`. */
function isInRange(port: number, range: string): boolean {
  const [from = 0, to = from] = range.split(/[:-]/).map(Number)
  return from <= port && port <= to
}

/** True unless a setting names only other addresses or ports. */
function concerns(setting: string, { host = '', port = 0 }: ReturnType<typeof splitAddress>): boolean {
  const { networks, ports } = readTargets(setting)
  const hasHost: boolean =
    networks.length === 0 ||
    parseAddress(host) === undefined ||
    networks.some(network => contains(readAddressRange(network), readAddressRange(host)))
  return hasHost && (ports.length === 0 || ports.some(range => isInRange(port, range)))
}

/** Returns the networks and ports that a setting names. A negated or shortened list may mean any packet, so it yields none. */
function readTargets(setting: string): Record<'networks' | 'ports', string[]> {
  if (/!|,\u2026/.test(setting)) return { networks: [], ports: [] }
  return {
    networks: setting.split(/[ ,]/).filter(word => parseAddress(word.split(/[/-]/, 1)[0] ?? '')),
    ports: /\b[sd]ports? ([\d,:-]+)/.exec(setting)?.[1]?.split(',') ?? [],
  }
}

/** True if a fault follows from the change that cuts off the servers. That change may also block clients, adverts and ping. */
function isSideEffect(
  fault: Fault,
  cut: SettingChange,
  { directors }: ServerLoss,
  context: FaultContext,
): boolean {
  const setting: string = readSetting(cut)
  const [address = ''] = context.findDirector(directors[0])?.addresses ?? []
  const isGeneral: boolean = concerns(setting, { host: address })
  const fits: boolean = fault.alike.every(({ check, rule, state, shows, host, place, values }) => {
    // Another director reports that nobody answers ARP.
    if (shows === 'holder' && state !== 'UNKNOWN') return cut.kind === 'link'
    if (place === 'VIP' || place === 'service') {
      const isSilent: boolean =
        hasTrait(rule, 'silent host') || (hasTrait(values.reason, 'no reply') && !values.isConnected)
      return isGeneral && isSilent && context.findVip(host).holders.some(holder => directors.includes(holder))
    }
    if (!directors.includes(host)) return false
    return hasTrait(rule, 'lost packets') ? isGeneral : findRule(check, rule)?.blames?.includes(cut.kind)
  })
  if (!fits) return false
  const { from, until } = findOnset(fault, context)
  return from < cut.until && until >= cut.until
}

/** Returns the shared part of one kind, such as a subnet, in which a loss lies. */
type Scope = (loss: ServerLoss) => SharedPart | undefined

const maxNamed: number = 10

const findHost = ({ address }: Server): string => splitAddress(address).host ?? address
const findPort = ({ address }: Server): string => `${splitAddress(address).port}`

/**
 * Returns a function that finds the widest part that the servers of a loss share with the other lost ones, but with no
 * working server. The `losses` have the same directors and the same `manner`, and have begun together.
 * Fewer lost hosts than `minHosts` do not show that a network or a port is at fault.
 */
function indexParts(
  losses: NonEmpty<ServerLoss>,
  minHosts: number,
  context: FaultContext,
): (loss: ServerLoss) => SharedPart {
  const [{ location, directors }] = losses
  if (location === 'name') return () => ({ kind: 'resolver' })
  if (location !== 'way') return indexServers(losses, loss => `${loss.address} ${loss.defect?.kind}`)
  const lost = new Set(losses.flatMap(({ servers }) => servers))
  const others: Server[] = listReachable(directors, context).filter(server => !lost.has(server))
  const makeScope = (kind: SharedPart['kind'], findName: (server: Server) => string | undefined): Scope => {
    const working = new Set(others.map(findName))
    const failing = Map.groupBy(lost, findName)
    return ({ servers }) => {
      const [name, ...more] = new Set(servers.map(findName))
      if (name === undefined || more.length > 0 || working.has(name)) return undefined
      return new Set(failing.get(name)?.map(findHost)).size < minHosts ? undefined : { kind, name }
    }
  }
  const inAll: Scope = makeScope('all', () => '')
  const inSubnet: Scope = makeScope('subnet', indexSubnets(directors, context))
  const onPort: Scope = makeScope('port', findPort)
  const onHosts = indexServers(losses, findHost)
  return loss => inAll(loss) ?? inSubnet(loss) ?? onPort(loss) ?? onHosts(loss)
}

/** Returns a function that groups losses by their servers. The largest loss stands for those that have no further server. */
function indexServers(
  losses: readonly ServerLoss[],
  identify: (server: Server) => string,
): (loss: ServerLoss) => SharedPart {
  const sets: Set<string>[] = losses
    .map(({ servers }) => new Set(servers.map(identify)))
    .sort((one, other) => other.size - one.size)
  return ({ servers }) => {
    const own = new Set(servers.map(identify))
    return {
      kind: 'servers',
      name: [...(sets.find(set => own.isSubsetOf(set)) ?? own)].sort().slice(0, maxNamed).join(),
    }
  }
}

/** Returns the servers on other hosts that these directors reach, or may reach. A refusal is a response too. */
function listReachable(directors: readonly string[], { trees }: FaultContext): Server[] {
  return trees
    .filter(({ director }) => directors.includes(director))
    .flatMap(({ director, balancer, pools }) =>
      pools
        .flatMap(({ servers }) => servers)
        .filter(server => server.host !== director && !isPaused(server))
        // keepalived does not check a sorry server.
        .filter(({ defect, isBackup }) =>
          balancer.proxy ? !defect || locateDefect(defect.kind) !== 'way' : !isBackup,
        ),
    )
}

/** Returns a function that finds the subnet of a server. Behind a router, it assumes the usual size: /24 or /64. */
function indexSubnets(
  [director = '']: readonly string[],
  { settings }: FaultContext,
): (server: Server) => string | undefined {
  const known = new Map<string, string | undefined>()
  return server =>
    known.getOrInsertComputed(findHost(server), host =>
      networkOf(
        host,
        settings.findOwnSubnet(director, host)?.prefix ?? (parseAddress(host)?.family === 6 ? 64 : 24),
      ),
    )
}
