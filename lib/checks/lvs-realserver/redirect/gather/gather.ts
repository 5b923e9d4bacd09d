import { isLoopbackAddress } from '@lvs/host/addresses'
import type { Socket } from '@lvs/host/network'
import { noteGap, type Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { explainUnread, firewallIfRead, isFullyRead } from '#shared/firewall/facts.ts'
import {
  type ForwardedService,
  type LocalServerFacts,
  type Redirect,
  type RedirectDoubt,
  servedAddress,
} from '../../facts.ts'
import type { AssumedRule } from '../../options.ts'
import { servesAddress } from '../../service/listening.ts'
import { nameEntries } from '../../vips/seen-before.ts'
import { countDropped, mayHaveNatRules } from './refute.ts'

export interface RedirectRequest extends Pick<LocalServerFacts, 'interfaces' | 'facing' | 'firewall'> {
  readonly targets: readonly ForwardedService[]
  /** The VIPs that this host lacks. */
  readonly absent: readonly string[]
  /** The absent VIPs that another routing table may make local, as for TPROXY. */
  readonly routed: readonly string[]
  readonly sockets: readonly Socket[] | undefined
  readonly assumed: readonly AssumedRule[]
  /** What earlier runs have seen on this host, as `nameEntries` writes it. */
  readonly seen: ReadonlySet<string>
}

interface Redirects {
  /** The same targets, each with its redirect if it needs one. */
  readonly targets: readonly ForwardedService[]
  readonly doubt?: RedirectDoubt
}

/**
 * Finds firewall redirects for services whose VIP or socket is missing: with a redirect, a real server needs neither.
 * Only a rule that the check has read counts, or one that the user has declared. A host that has both needs no probe here.
 */
export async function gatherRedirects(
  request: RedirectRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<Redirects> {
  const { targets, sockets, firewall, routed, seen } = request
  const unserved = targets.filter(
    target => lacksVip(target, request) || (sockets !== undefined && !hasSocket(target, sockets)),
  )
  if (unserved.length === 0) return { targets }
  const byReadRules = await followRules(unserved, request, probes)
  const found = new Map<ForwardedService, Redirect>()
  for (const [target, redirect] of byReadRules) if (redirect !== 'unclear') found.set(target, redirect)
  const unexplained = unserved
    .filter(target => !found.has(target))
    .map(target => {
      const port = findAssumedPort(target, request)
      return { target, port, ...guessSocket(target, port, sockets ?? [], targets) }
    })
  const isUnread = unexplained.length > 0 && !isFullyRead(firewall)
  const usual = unexplained.find(({ isUsual }) => isUsual)?.socket
  // `likely` or `possible` if rules that the check has not read may redirect clients. Otherwise falsy.
  const unread = isUnread && (routed.length > 0 ? 'likely' : await mayHaveNatRules(usual, probes, deadline))
  const mayBeRedirected = unexplained.filter(({ target }) => unread || byReadRules.has(target))
  const isAnyAbsent = mayBeRedirected.some(({ target }) => lacksVip(target, request))
  // If this host drops packets for an address that it lacks, no rule redirects a missing VIP.
  const dropped = isAnyAbsent ? await countDropped(probes, deadline) : undefined
  const vips: string[] = []
  const otherPorts: Record<number, number> = {}
  // A declared rule counts as a redirect. Otherwise there is doubt, unless an earlier run has seen this host work without a rule.
  for (const { target, port, socket, isUsual } of mayBeRedirected) {
    const isAbsent = lacksVip(target, request)
    if (isAbsent && dropped !== undefined) continue
    if (port !== undefined) found.set(target, port === 'same' ? {} : { port })
    else if (!seen.has(nameEntries(target)[isAbsent ? 'address' : 'socket'])) {
      if (isAbsent) vips.push(target.vip ?? '')
      const isOtherPort = socket !== undefined && socket.port !== target.service?.port
      if (isOtherPort && (isUsual || unread === 'likely' || byReadRules.has(target)))
        otherPorts[target.service?.port ?? 0] = socket.port
    }
  }
  const isDoubted = vips.length > 0 || Object.keys(otherPorts).length > 0
  if (unread && (isDoubted || mayBeRedirected.some(({ target }) => found.has(target))))
    noteGap('rules that redirect clients', explainUnread(firewall), probes)
  return {
    targets: targets.map(target => (found.has(target) ? { ...target, redirect: found.get(target) } : target)),
    doubt: isDoubted || dropped !== undefined ? { dropped, vips, otherPorts } : undefined,
  }
}

function lacksVip({ method, vip = '' }: ForwardedService, { absent }: RedirectRequest): boolean {
  return method !== 'NAT' && absent.includes(vip)
}

/** Returns the port to which a rule of --assume-rule leads the clients of a service; undefined without such a rule. */
function findAssumedPort(target: ForwardedService, request: RedirectRequest): number | 'same' | undefined {
  const redirects = request.assumed.filter(rule => rule.kind === 'redirect')
  const own = redirects.find(({ from }) => from !== undefined && from === target.service?.port)
  if (own !== undefined) return own.to
  return lacksVip(target, request) && redirects.some(({ from }) => from === undefined) ? 'same' : undefined
}

/** Traces each target through the firewall rules, if they were read. */
async function followRules(
  targets: readonly ForwardedService[],
  request: RedirectRequest,
  probes: Probes,
): Promise<Map<ForwardedService, Redirect | 'unclear'>> {
  const reading = firewallIfRead(request.firewall)
  if (reading === undefined) return new Map()
  const { findRedirect } = await import('./follow.ts')
  return new Map(
    targets.flatMap(target => {
      const hasPolicyRoute: boolean = request.routed.includes(target.vip ?? '')
      const path = { isLocal: !lacksVip(target, request), hasPolicyRoute }
      const redirect = findRedirect(target, path, reading.ruleset, request, probes)
      return redirect === undefined ? [] : [[target, redirect]]
    }),
  )
}

export function hasSocket(target: ForwardedService, sockets: readonly Socket[]): boolean {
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
 * Guesses the socket to which an unread rule may lead, for the hint.
 * `isUsual` is true if it has the port of the service, that of its health check, or one such as 8080 for 80.
 */
function guessSocket(
  { service, checkPort }: ForwardedService,
  assumed: number | 'same' | undefined,
  sockets: readonly Socket[],
  targets: readonly ForwardedService[],
): { readonly socket?: Socket; readonly isUsual: boolean } {
  const open = sockets.filter(
    socket => socket.protocol === service?.protocol && !isLoopbackAddress(socket.address),
  )
  const [named] = [assumed, service?.port, checkPort].flatMap(each =>
    open.filter(({ port }) => port === each),
  )
  // A health check on another port shows where the service is, even if it has stopped.
  if (named !== undefined || checkPort !== undefined) return { socket: named, isUsual: named !== undefined }
  const free = open.filter(
    ({ port }) => !systemPorts.includes(port) && !targets.some(target => target.service?.port === port),
  )
  const similar = free.find(({ port }) => String(port).endsWith(String(service?.port)))
  return { socket: similar ?? free[0], isUsual: similar !== undefined }
}
