import type { Deadline } from '@lvs/plugin'
import { isLoopbackAddress } from '#core/address.ts'
import { type Socket, servesAddress } from '#parsers/host/socket.ts'
import { noteGap } from '#probe/gaps.ts'
import { type Outcome, valueIfOk } from '#probe/outcome.ts'
import type { Probes } from '#probe/probes.ts'
import { explainUnread, firewallIfRead, isFullyRead } from '#shared/firewall/facts.ts'
import { isArpQuiet } from '../../arp/exposure.ts'
import {
  type ForwardedService,
  type LocalServerFacts,
  type Redirect,
  type RedirectDoubt,
  servedAddress,
} from '../../facts.ts'
import { listVips } from '../../vips/vip-state.ts'
import {
  countDropped,
  findPolicyRoutes,
  findRedirectSigns,
  isForwarding,
  selectLocallyRoutedVips,
} from './signs.ts'

type HostFacts = Pick<LocalServerFacts, 'interfaces' | 'facing' | 'routes' | 'arp' | 'firewall'>

interface Redirects {
  /** The same targets, each with its redirect if it needs one. */
  readonly targets: readonly ForwardedService[]
  readonly doubt?: RedirectDoubt
}

/**
 * Finds firewall redirects for services whose VIP or socket is missing: with a redirect, a real server needs neither.
 * A host that has both needs no probe here.
 */
export async function gatherRedirects(
  targets: readonly ForwardedService[],
  host: HostFacts,
  open: Outcome<{ readonly sockets: readonly Socket[] }>,
  probes: Probes,
  deadline: Deadline,
): Promise<Redirects> {
  const sockets = valueIfOk(open)?.sockets
  // Without the local routes, only the rules can show that a VIP is redirected.
  const hasRules: boolean = firewallIfRead(host.firewall) !== undefined
  const absent = new Set(
    listVips(targets, host).flatMap(({ address, route, holdings }) =>
      (route === 'missing' || (route === 'unknown' && hasRules)) && holdings.length === 0 ? address : [],
    ),
  )
  const lacksVip = ({ method, vip = '' }: ForwardedService): boolean => method !== 'NAT' && absent.has(vip)
  const unserved = targets.filter(
    target => lacksVip(target) || (sockets !== undefined && !hasSocket(target, sockets)),
  )
  if (unserved.length === 0) return { targets }
  const routed = await findPolicyRoutes([...absent], probes, deadline)
  const read = await followRules(unserved, lacksVip, routed, host, probes)
  const found = new Map(
    read.flatMap(({ target, redirect }) => (redirect === 'unclear' ? [] : [[target, redirect] as const])),
  )
  for (const vip of await selectLocallyRoutedVips(routed, probes, deadline))
    for (const target of unserved) if (target.vip === vip && !found.has(target)) found.set(target, {})
  const rest = unserved
    .filter(service => !found.has(service))
    .map(target => ({ target, ...guessSocket(target, sockets ?? [], targets) }))
  const isUnread = rest.length > 0 && !isFullyRead(host.firewall)
  const usual = rest.find(({ isUsual }) => isUsual)?.socket
  const signs = !isUnread
    ? undefined
    : routed.length > 0
      ? 'likely'
      : await findRedirectSigns(usual, probes, deadline)
  if (signs !== undefined) noteGap('rules that redirect clients', explainUnread(host.firewall), probes)
  const isUnclear = (target: ForwardedService): boolean => read.some(each => each.target === target)
  const doubted = rest.filter(({ target }) => signs !== undefined || isUnclear(target))
  const isAnyAbsent = doubted.some(({ target }) => lacksVip(target))
  const dropped = isAnyAbsent ? await countDropped(probes, deadline) : undefined
  // A host with the ARP settings expects its VIPs on lo. One that forwards would not count the packets that it loses.
  const mayLackVip = isAnyAbsent && !isArpQuiet(host) && !(await isForwarding(probes))
  const otherPorts: Record<number, number> = {}
  for (const { target, socket, isUsual } of doubted) {
    const isLikely = signs === 'likely' || isUnclear(target)
    const isOtherPort = socket !== undefined && socket.port !== target.service?.port
    const isTrusted = lacksVip(target)
      ? dropped === undefined && (isLikely || mayLackVip)
      : isLikely && isUsual && isOtherPort
    if (isTrusted) found.set(target, { port: isUsual ? socket?.port : target.checkPort })
    if (isOtherPort && (isUsual || isLikely)) otherPorts[target.service?.port ?? 0] = socket.port
  }
  return {
    targets: targets.map(target => (found.has(target) ? { ...target, redirect: found.get(target) } : target)),
    doubt: doubted.length === 0 ? undefined : { dropped, otherPorts },
  }
}

/**
 * Traces each target through the firewall rules, if they were read.
 * `routed` has the VIPs that another routing table makes local.
 */
async function followRules(
  targets: readonly ForwardedService[],
  lacksVip: (target: ForwardedService) => boolean,
  routed: readonly string[],
  host: HostFacts,
  probes: Probes,
): Promise<{ readonly target: ForwardedService; readonly redirect: Redirect | 'unclear' }[]> {
  const reading = firewallIfRead(host.firewall)
  if (reading === undefined) return []
  const { findRedirect } = await import('./follow.ts')
  return targets.flatMap(target => {
    const path = { isLocal: !lacksVip(target), hasPolicyRoute: routed.includes(target.vip ?? '') }
    const redirect = findRedirect(target, path, reading.ruleset, host, probes)
    return redirect === undefined ? [] : { target, redirect }
  })
}

function hasSocket(target: ForwardedService, sockets: readonly Socket[]): boolean {
  const { service } = target
  const address = servedAddress(target)
  if (service === undefined) return true
  return sockets.some(
    socket => servesAddress(socket, { ...service, address: address ?? socket.address }) !== 'no',
  )
}

/** Ports that are unlikely targets of a redirect: SSH, DHCP, RPC, NTP, SNMP, and the agents of monitoring systems. */
const systemPorts: readonly number[] = [22, 68, 111, 123, 161, 5665, 5666, 6556, 9100, 10050]

/**
 * Guesses the socket to which an unread rule may lead.
 * `isUsual` is true if it has the port of the service, that of its health check, or one such as 8080 for 80.
 */
function guessSocket(
  { service, checkPort }: ForwardedService,
  sockets: readonly Socket[],
  targets: readonly ForwardedService[],
): { readonly socket?: Socket; readonly isUsual: boolean } {
  const open = sockets.filter(
    socket => socket.protocol === service?.protocol && !isLoopbackAddress(socket.address),
  )
  const named = open.find(({ port }) => port === service?.port) ?? open.find(({ port }) => port === checkPort)
  // A health check on another port shows where the service is, even if it has stopped.
  if (named !== undefined || checkPort !== undefined) return { socket: named, isUsual: named !== undefined }
  const free = open.filter(
    ({ port }) => !systemPorts.includes(port) && !targets.some(target => target.service?.port === port),
  )
  const similar = free.find(({ port }) => String(port).endsWith(String(service?.port)))
  return { socket: similar ?? free[0], isUsual: similar !== undefined }
}
