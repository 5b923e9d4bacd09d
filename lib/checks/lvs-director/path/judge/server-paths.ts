import { addressesOf, vipsOf } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import {
  type Action,
  fix,
  hostAt,
  inspect,
  placeholder,
  runCommand,
  thisHost,
  type Values,
} from '@lvs/host/findings'
import { dropsPackets, isUnanswered, parseRouteError } from '@lvs/host/network'
import { clean, type Phrase, quoteWord, say } from '@lvs/plugin/text'
import { linkRaising, neighbourRemoval, restoreOr } from '#advice/kernel.ts'
import { keepNetwork } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { allowForChange, type DirectorView, ifServing } from '../../director-view.ts'
import { listHosts, nameRealServers } from '../../sentences.ts'
import type { ServerPathFacts } from '../facts.ts'
import { report } from '../rules.ts'

/** Why packets do not reach a real server. Those with equal values are one problem. */
interface PathFault {
  /** Default: real-server-unroutable. */
  readonly rule?: 'real-server-neighbour'
  /** With `address`, the fault concerns only this real server. */
  readonly values: Values & { readonly cause: string; readonly address?: string }
  readonly text: (subject: Phrase) => Phrase
  readonly actions: readonly Action[]
}

/** The tests for each cause, in the order in which the kernel handles a packet. */
const pathFaultFinders: readonly ((
  path: ServerPathFacts,
  vips: ReadonlySet<string>,
) => PathFault | undefined)[] = [
  findOwnAddress,
  findDownInterface,
  findDrop,
  findDetour,
  findSource,
  findMissingArp,
  findFixedNeighbour,
]

/** Reports why packets to real servers do not leave this host, or take a wrong route. */
export function judgeServerPaths(view: DirectorView): Finding[] {
  const reported = new Set(view.instances.flatMap(({ downInterfaces }) => downInterfaces))
  const paths = (view.facts.path?.ways ?? []).filter(
    ({ network }) => network === undefined || !reported.has(network.interface),
  )
  const vips = new Set(vipsOf(view.expected?.instances ?? []))
  // Real servers behind NAT do not have the VIPs: one of them may be the only address of this host there.
  const behindNat = new Set(
    view.expected?.realServers?.flatMap(({ address, method }) => (method === 'NAT' ? [address] : [])),
  )
  const problems = paths.flatMap(path => {
    const [problem] = pathFaultFinders.flatMap(
      find => find(path, behindNat.has(path.address) ? new Set() : vips) ?? [],
    )
    return problem === undefined ? [] : [{ way: path, problem }]
  })
  return groupAlike(problems, ({ problem }) => JSON.stringify(problem.values)).map(all => {
    const [{ problem }] = all
    const { rule = 'real-server-unroutable', values, actions } = problem
    const subject = nameRealServers(all.map(({ way: path }) => path.address))
    // keepalived removes a real server if its health check fails. Then clients notice nothing.
    const isUsed = all.some(each => each.way.isUsed)
    const text = say`${problem.text(subject)}${isUsed ? ', but IPVS still sends clients there' : ''}`
    // `alike` are unexamined real servers with the same route. They share a fault unless it concerns one address.
    const realServers = all.flatMap(({ way: path }) => [
      path.address,
      ...(values.address === undefined ? (path.alike ?? []) : []),
    ])
    const facts = {
      about: { realServers },
      case: isUsed ? 'if the real server gets clients' : 'if the real server gets no clients',
      clients: isUsed ? ifServing(view, 'some fail') : 'nothing yet',
      values: { ...values, isUsed },
      actions,
    } as const
    return report(rule, ...allowForChange(view, text, facts))
  })
}

function findOwnAddress({ address, isHere }: ServerPathFacts): PathFault | undefined {
  if (isHere !== true) return undefined
  return {
    text: subject => say`${thisHost} has the address of ${subject} itself, so packets never leave it`,
    values: { cause: 'own address', address },
    actions: [inspect('Find the interface, and remove the address there', `ip address show to ${address}`)],
  }
}

function findDownInterface({ network }: ServerPathFacts): PathFault | undefined {
  if (network === undefined || network.isRunning) return undefined
  return {
    text: subject => say`${network.interface} is down or has no carrier: it leads to ${subject}`,
    values: { cause: 'interface down', interface: network.interface },
    actions: [
      keepNetwork(runCommand(linkRaising(network.interface))),
      inspect('Then check its cable', `ip link show ${quoteWord(network.interface)}`),
    ],
  }
}

function findDrop({ route, entry }: ServerPathFacts): PathFault | undefined {
  if (route.ok ? !dropsPackets(route.value) : route.kind !== 'unreachable') return undefined
  const type = route.ok ? route.value.type : parseRouteError(route.text)
  if (type === undefined) {
    const actions = [inspect('Compare the routes with those of the other director', 'ip route; ip -6 route')]
    return {
      text: subject => say`${thisHost} has no route to ${subject}`,
      values: { cause: 'no route' },
      actions,
    }
  }
  const action =
    entry === undefined
      ? inspect('Find it in the other routing tables', `ip rule; ip route show table all type ${type}`)
      : keepNetwork(runCommand(`ip route del ${type} ${entry}`))
  return {
    text: subject => say`a route of type ${type} drops all packets to ${subject}`,
    values: { cause: type, route: entry },
    actions: [action],
  }
}

/**
 * Detects a route that leaves through another interface than that of the real server's network.
 * This is fine if the real server answers there, such as a container.
 */
function findDetour({ address, route, entry, network, neighbour }: ServerPathFacts): PathFault | undefined {
  const isResolved = neighbour?.mac !== undefined && !isUnanswered(neighbour.state)
  if (!route.ok || network === undefined || route.value.gateway !== undefined || isResolved) return undefined
  const { device, type } = route.value
  if (type !== 'unicast' || device === undefined || device === network.interface) return undefined
  return {
    text: subject =>
      say`packets to ${subject} leave through ${device}, where nobody answers: its network is on ${network.interface}`,
    values: { cause: 'wrong interface', interface: device, ...(entry ? { route: entry } : { address }) },
    actions: [
      entry === undefined
        ? inspect('Find the rule that leads there', `ip rule; ip route get ${address}`)
        : keepNetwork(runCommand(`ip route del ${entry} dev ${quoteWord(device)}`)),
    ],
  }
}

/**
 * Detects health checks that have a VIP as their source address.
 * Real servers with DR have the VIP too, and drop packets that seem to come from themselves.
 */
function findSource({ route }: ServerPathFacts, vips: ReadonlySet<string>): PathFault | undefined {
  const source = route.ok && route.value.type === 'unicast' ? route.value.source : undefined
  if (source === undefined || !vips.has(source)) return undefined
  return {
    text: subject =>
      say`health checks of ${subject} leave with the VIP ${source} as their source, and real servers drop them`,
    values: { cause: 'VIP as source', source },
    actions: [
      inspect(
        'Find the route with this source, and give it the own address of this host',
        'ip route show table all',
      ),
    ],
  }
}

function findMissingArp({ network }: ServerPathFacts): PathFault | undefined {
  if (network?.isWithoutArp !== true) return undefined
  return {
    rule: 'real-server-neighbour',
    text: subject => say`ARP is switched off on ${network.interface}, so ${thisHost} cannot find ${subject}`,
    values: { cause: 'ARP off', interface: network.interface },
    actions: [keepNetwork(runCommand(`ip link set ${quoteWord(network.interface)} arp on`))],
  }
}

/** Detects a permanent neighbour entry at whose MAC address nobody answers. `isAlive` is only tested for such an entry. */
function findFixedNeighbour({ address, neighbour, isAlive }: ServerPathFacts): PathFault | undefined {
  if (isAlive !== false || neighbour === undefined) return undefined
  const { mac = 'no address', device } = neighbour
  return {
    rule: 'real-server-neighbour',
    text: subject =>
      say`${subject} does not answer at ${mac}, the MAC address in a permanent neighbour entry`,
    values: { cause: 'permanent entry', address, mac },
    actions: [
      keepNetwork(
        fix('Remove it, so that the kernel looks for the current one', neighbourRemoval(address, device)),
      ),
    ],
  }
}

/** Reports real servers with DR that are behind a router. Health checks are routed there, but the packets of clients are not. */
export function judgeOffLink(view: DirectorView): Finding[] {
  const all = view.network?.offLink ?? []
  const [first, ...others] = all
  if (first === undefined) return []
  const more = others.length === 0 ? '' : say` (also ${listHosts(addressesOf(others))})`
  // `seen`: the gateway has answered as a router. Otherwise it may be the real server itself.
  const [verb, effect] = first.seen ? ['is', 'get'] : ['seems to be', 'may get']
  const forecast = placeholder('forecast', `: clients ${effect} no answer, although health checks succeed`)
  const text = say`real server ${hostAt(first.address)} of ${clean(first.of)}${more} uses DR but ${verb} behind the router ${first.gateway}${forecast}`
  const facts = {
    about: { realServers: all.flatMap(({ address, alike = [] }) => [address, ...alike]) },
    case: first.seen ? undefined : 'if the router has not answered',
    clients: first.seen ? ifServing(view, 'some fail') : 'nothing yet',
    values: { gateway: first.gateway, isRouter: first.seen },
    actions: [
      inspect('Check the route', `ip route get ${first.address}`),
      restoreOr(
        'the direct route to its network',
        'move the real server to a network of both directors, or use lb_kind TUN',
      ),
    ],
  } as const
  return [report('real-server-off-link', ...allowForChange(view, text, facts))]
}
