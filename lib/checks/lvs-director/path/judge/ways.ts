import { type Finding, state } from '../../../../core/finding.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import { joinWords } from '../../../../core/text.ts'
import { type DirectorView, soften } from '../../director-view.ts'
import type { WayFacts } from '../facts.ts'

interface Problem {
  readonly rule: 'real-server-unroutable' | 'real-server-neighbour'
  readonly text: (subject: string) => string
  readonly hint: string
}

/** In the order in which the kernel decides. */
const searches: readonly ((way: WayFacts, vips: ReadonlySet<string>) => Problem | undefined)[] = [
  findOwnAddress,
  findDownInterface,
  findDrop,
  findDetour,
  findSource,
  findMissingArp,
  findFixedNeighbour,
]

/** Why packets to real servers do not leave this host, or go astray. */
export function judgeWays(view: DirectorView): Finding[] {
  const reported = new Set(view.instances.flatMap(({ downInterfaces }) => downInterfaces))
  const ways = (view.facts.path?.ways ?? []).filter(
    ({ network }) => network === undefined || !reported.has(network.interface),
  )
  const vips = new Set(view.instances.flatMap(({ expected }) => expected.vips.map(({ address }) => address)))
  // Real servers behind NAT do not have the VIPs: one of them may be the only address of this host there.
  const behindNat = new Set(
    view.expected?.realServers?.flatMap(({ address, method }) => (method === 'NAT' ? [address] : [])),
  )
  const problems = ways.flatMap(way => {
    const [problem] = searches.flatMap(find => find(way, behindNat.has(way.address) ? new Set() : vips) ?? [])
    return problem === undefined ? [] : [{ way, problem }]
  })
  const bySolution = Map.groupBy(problems, ({ problem }) => problem.hint)
  return [...bySolution.values()].map(all => {
    const addresses = all.map(({ way }) => way.address)
    const [{ problem }] = all as [(typeof all)[number]]
    const subject = `${addresses.length === 1 ? 'real server' : 'real servers'} ${joinWords(addresses)}`
    // keepalived removes a real server if its health check fails. Then clients notice nothing.
    const isUsed = all.some(each => each.way.isUsed)
    const text = `${problem.text(subject)}${isUsed ? ', but IPVS still sends clients there' : ''}`
    return soften(
      view,
      state(isUsed ? 'CRITICAL' : 'WARNING', text, { rule: problem.rule, hint: problem.hint }),
    )
  })
}

const unroutable = 'real-server-unroutable'

function findOwnAddress({ address, isHere }: WayFacts): Problem | undefined {
  if (isHere !== true) return undefined
  return {
    rule: unroutable,
    text: subject => `this host has the address of ${subject} itself, so packets never leave it`,
    hint: `Find the interface, and remove the address there: ip address show to ${address}`,
  }
}

function findDownInterface({ network }: WayFacts): Problem | undefined {
  if (network === undefined || network.isRunning) return undefined
  return {
    rule: unroutable,
    text: subject => `${network.interface} is down or has no carrier: it leads to ${subject}`,
    hint: `Run: ip link set ${quoteWord(network.interface)} up. Then check its cable: ip link show ${quoteWord(network.interface)}`,
  }
}

/** The errors of the kernel for the types of routes that drop packets (fib_props in net/ipv4/fib_semantics.c). */
const types: readonly (readonly [RegExp, string])[] = [
  [/Invalid argument/, 'blackhole'],
  [/Permission denied/, 'prohibit'],
  [/No route to host/, 'unreachable'],
]

function findDrop({ route, entry }: WayFacts): Problem | undefined {
  if (route.ok ? !types.some(([, type]) => type === route.value.type) : route.kind !== 'unreachable')
    return undefined
  const type = route.ok ? route.value.type : types.find(([pattern]) => pattern.test(route.text))?.[1]
  if (type === undefined) {
    const hint = 'Compare the routes with those of the other director: ip route; ip -6 route'
    return { rule: unroutable, text: subject => `this host has no route to ${subject}`, hint }
  }
  const hint =
    entry === undefined
      ? `Find it in the other routing tables: ip rule; ip route show table all type ${type}`
      : `Run: ip route del ${type} ${entry}`
  return {
    rule: unroutable,
    text: subject => `a route of type ${type} drops all packets to ${subject}`,
    hint,
  }
}

/** A route to another interface is fine if the real server answers there, such as a container. */
function findDetour({ address, route, entry, network, neighbour }: WayFacts): Problem | undefined {
  const isResolved = neighbour?.mac !== undefined && !/FAILED|INCOMPLETE/.test(neighbour.state)
  if (!route.ok || network === undefined || route.value.gateway !== undefined || isResolved) return undefined
  const { device, type } = route.value
  if (type !== 'unicast' || device === undefined || device === network.interface) return undefined
  return {
    rule: unroutable,
    text: subject =>
      `packets to ${subject} leave through ${device}, where nobody answers: its network is on ${network.interface}`,
    hint:
      entry === undefined
        ? `Find the rule that leads there: ip rule; ip route get ${address}`
        : `Run: ip route del ${entry} dev ${quoteWord(device)}`,
  }
}

/** Real servers with DR have the VIP too: they drop packets that seem to come from themselves. */
function findSource({ route }: WayFacts, vips: ReadonlySet<string>): Problem | undefined {
  const source = route.ok && route.value.type === 'unicast' ? route.value.source : undefined
  if (source === undefined || !vips.has(source)) return undefined
  return {
    rule: unroutable,
    text: subject =>
      `health checks of ${subject} leave with the VIP ${source} as their source, and real servers drop them`,
    hint: 'Find the route with this source, and give it the own address of this host: ip route show table all',
  }
}

function findMissingArp({ network }: WayFacts): Problem | undefined {
  if (network?.isWithoutArp !== true) return undefined
  return {
    rule: 'real-server-neighbour',
    text: subject => `ARP is switched off on ${network.interface}, so this host cannot find ${subject}`,
    hint: `Run: ip link set ${quoteWord(network.interface)} arp on`,
  }
}

function findFixedNeighbour({ address, neighbour, isAlive }: WayFacts): Problem | undefined {
  if (isAlive !== false || neighbour === undefined) return undefined
  const { mac, device } = neighbour
  return {
    rule: 'real-server-neighbour',
    text: subject => `${subject} does not answer at ${mac}, the MAC address in a permanent neighbour entry`,
    hint: `Remove it, so that the kernel looks for the current one: ip neigh del ${address} dev ${quoteWord(device)}`,
  }
}
