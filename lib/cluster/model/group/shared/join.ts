/**
 * Joins the pools that fail together and in the same way into one fault, if their servers share something that the working ones
 * do not, such as a subnet or a port. A loss is a fault in which directors lose servers.
 * Its `location` is where the connections fail: at the `name`, on the network path (`way`), at the `port`, or in the `program`.
 */

import { isPaused, locateDefect, type Server, splitAddress } from '@lvs/balancers/pools'
import { networkOf, parseAddress } from '@lvs/host/addresses'
import { groupAlike, type NonEmpty } from '@lvs/host/data'
import { uniq } from 'es-toolkit/array'
import { findRule, hasTrait } from '#rules/rule-index.ts'
import type { Fault, SharedPart } from '../../fault.ts'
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
}

/** The maximum number of faults that are examined. A broken agent must not keep the judge busy, so further faults stay apart. */
const maxFaults: number = 1_000

/**
 * Returns the faults after joining those with a shared cause. A joined fault takes the place of its first member.
 * It groups the losses by location and directors, then by their onset, then by what their servers share.
 * If the directors have lost `all` servers, the group also takes the other faults that show lost packets.
 */
export function joinSharedCauses(context: FaultContext): readonly Fault[] {
  const { faults } = context
  if (!faults.some(({ cause }) => findFailureLocation(cause))) return faults
  const open: Fault[] = faults
    .filter(({ isPlanned, cause }) => !isPlanned && !cause.isDoubted)
    .slice(0, maxFaults)
  const groups: Group[] = groupAlike(
    listServerLosses(open, context),
    loss => `${loss.location} ${loss.directors}`,
  )
    .flatMap(splitByTime)
    .flatMap(each => splitByPart(each, context))
  const joined = new Map<Fault, Fault>()
  for (const group of groups) {
    const { losses, part } = group
    const isFree = (fault: Fault): boolean => !joined.has(fault) && !findFailureLocation(fault.cause)
    const effects =
      part.kind === 'all'
        ? open.filter(fault => isFree(fault) && isSideEffect(fault, losses[0], context))
        : []
    const members: Fault[] = [...losses.map(({ fault }) => fault), ...effects]
    if (members.length === 1) continue
    const whole: Fault = merge(group, effects, context)
    for (const member of members) joined.set(member, whole)
  }
  return uniq(faults.map(fault => joined.get(fault) ?? fault))
}

/** Groups the losses that have begun together, allowing for the time that their health checks need. */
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
function splitByPart(together: NonEmpty<ServerLoss>, context: FaultContext): Group[] {
  const findPart = indexParts(together, context)
  const identify = ({ kind, name }: SharedPart): string => `${kind} ${name}`
  return groupAlike(together, loss => identify(findPart(loss))).map(losses => ({
    losses,
    part: findPart(losses[0]),
  }))
}

function merge({ losses, part }: Group, effects: readonly Fault[], context: FaultContext): Fault {
  const [{ fault: first, location, directors }, ...others] = losses
  const whole: Fault = mergeFaults([first, ...others.map(({ fault }) => fault), ...effects], context)
  const servers = groupAlike(
    losses.flatMap(loss => loss.servers),
    ({ name }) => name,
  ).map(([server]) => server)
  return {
    ...whole,
    shared: { ...part, location, directors, servers },
  }
}

/**
 * True if a fault shows that other packets of a director get lost too, since it has lost all its servers.
 * Then the director is cut off, and its clients, its adverts and ping meet the same fault.
 */
function isSideEffect(fault: Fault, loss: ServerLoss, context: FaultContext): boolean {
  const { directors } = loss
  const fits: boolean = fault.alike.every(({ check, rule, state, shows, host, place, values }) => {
    // `holder`: another director reports that nobody answers ARP for the VIP.
    if (shows === 'holder' && state !== 'UNKNOWN') return true
    // A problem of a host fits if it is on one of these directors, and shows lost packets or blames the firewall.
    if (place !== 'VIP' && place !== 'service')
      return (
        directors.includes(host) &&
        (hasTrait(rule, 'lost packets') || findRule(check, rule)?.blames?.includes('filter'))
      )
    // A ping or a test request fits if nothing has come back, and one of these directors has its VIP (`host`).
    const isSilent: boolean =
      hasTrait(rule, 'silent host') || (hasTrait(values.reason, 'no reply') && !values.isConnected)
    return isSilent && context.findVip(host).holders.some(holder => directors.includes(holder))
  })
  return fits && doCoincide(findOnset(fault, context), findCauseWindow(loss))
}

/** Returns the shared part of one kind, such as a subnet, in which a loss lies. */
type Scope = (loss: ServerLoss) => SharedPart | undefined

/** The most servers in the name of a shared part. That name only serves as a key. */
const maxNamed: number = 10

const findHost = ({ address }: Server): string => splitAddress(address).host ?? address
const findPort = ({ address }: Server): string => `${splitAddress(address).port}`

/**
 * Returns a function that finds the widest part that the servers of a loss share with the other lost ones, but with no
 * working server. The `losses` have the same directors and the same `location`, and have begun together.
 */
function indexParts(losses: NonEmpty<ServerLoss>, context: FaultContext): (loss: ServerLoss) => SharedPart {
  const [{ location, directors }] = losses
  if (location === 'name') return () => ({ kind: 'resolver' })
  // The servers respond, so they only share a cause if the same addresses fail in the same way.
  if (location !== 'way') return indexServers(losses, loss => `${loss.address} ${loss.defect?.kind}`)
  const lost = new Set(losses.flatMap(({ servers }) => servers))
  const reachable: Server[] = listReachable(directors, context).filter(server => !lost.has(server))
  const makeScope = (kind: SharedPart['kind'], findName: (server: Server) => string | undefined): Scope => {
    const working = new Set(reachable.map(findName))
    const failing = Map.groupBy(lost, findName)
    return ({ servers }) => {
      const [name, ...more] = new Set(servers.map(findName))
      if (name === undefined || more.length > 0 || working.has(name)) return undefined
      // Two of many hosts may well die on their own, so a subnet or a port needs three.
      const minHosts: number = kind === 'all' ? 2 : 3
      return new Set(failing.get(name)?.map(findHost)).size < minHosts ? undefined : { kind, name }
    }
  }
  // One name for all servers: this scope only fits if no server is reachable.
  const inAll: Scope = makeScope('all', () => '')
  const inSubnet: Scope = makeScope('subnet', indexSubnets(directors, context))
  const onPort: Scope = makeScope('port', findPort)
  const onHosts = indexServers(losses, findHost)
  return loss => inAll(loss) ?? inSubnet(loss) ?? onPort(loss) ?? onHosts(loss)
}

/** Returns a function that names a loss after its servers. A loss whose servers all belong to a larger one gets that name. */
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
