/**
 * Determines whether a director could serve each of its own services (--local-service), from its sockets, its firewall and
 * its role.
 */

import { isLoopbackAddress, keyOfService } from '@lvs/host/addresses'
import { isWildcard } from '@lvs/host/network'
import { firewallIfRead } from '#shared/firewall/facts.ts'
import { findBlockedPackets } from '#shared/firewall/packet-to-follow.ts'
import type { ForwardedService, LocalServerFacts, OwnVip } from '../facts.ts'
import { listJourneys } from '../firewall/packets-to-follow.ts'
import { findListening, type ServicePortState } from '../service/listening.ts'

/**
 * The states of the socket of a service. `VIP only`: a request to another address does not reach the service.
 * `forwarded`: the firewall sends the port elsewhere.
 * `hidden`: the port responds without a socket, for example through the IPVS table of another program.
 * `not started`: no socket yet, but a notify script may start the service.
 * `name server`: it listens on the addresses of a standby, and may add the VIP when that arrives, as BIND does.
 */
export const socketStates = [
  'open',
  'VIP only',
  'forwarded',
  'hidden',
  'closed',
  'not started',
  'name server',
  'unknown',
] as const

/** The state of one service that a director serves itself. */
export interface ServiceReadiness {
  /** The service, as `formatService` writes it. */
  readonly key: string
  readonly isHeld: boolean
  readonly socket: (typeof socketStates)[number]
}

export interface OwnService extends ServiceReadiness {
  readonly listening: ServicePortState
}

/** True if the service may start when its VIP arrives. */
export function isAwaited({ socket }: Pick<ServiceReadiness, 'socket'>): boolean {
  return socket === 'not started' || socket === 'name server'
}

/** True if the sockets of this standby do not show whether it could serve. */
export function isUntested({ socket }: Pick<ServiceReadiness, 'socket'>): boolean {
  return isAwaited({ socket }) || socket === 'unknown'
}

/** Lists the services of --local-service with their states. Empty if the sockets are unreadable. */
export function listOwnServices(facts: LocalServerFacts): OwnService[] {
  const { expected, sockets, ownVips = [] } = facts
  if (!expected.ok || sockets?.ok !== true) return []
  const forwarded = findForwarded(expected.value.targets, facts)
  return findListening(expected.value.targets, sockets.value).flatMap(listening => {
    const { target, port } = listening
    const vip = ownVips.find(({ address }) => address === target.vip)
    if (vip === undefined) return []
    const key = keyOfService(vip.address, port)
    const found: ServiceReadiness['socket'] = findState(listening, vip, forwarded)
    // A service that has run on this standby before does not wait for its VIP: it has failed.
    const isLost: boolean = isAwaited({ socket: found }) && facts.takeover?.[key]?.seen === 'on the standby'
    return { key, isHeld: vip.role === 'holder', socket: isLost ? 'closed' : found, listening }
  })
}

function findState(
  { target, port, isOpen, openOn }: ServicePortState,
  { address, role }: OwnVip,
  forwarded: ReadonlySet<ForwardedService>,
): ServiceReadiness['socket'] {
  if (role === 'other namespace') return 'unknown'
  if (isOpen && openOn.includes(address)) return 'VIP only'
  if (isOpen && openOn.some(each => isWildcard({ address: each }))) return 'open'
  if (forwarded.has(target)) return 'forwarded'
  if (isOpen) return 'hidden'
  if (role === 'unknown') return 'unknown'
  if (role !== 'holder' && port.port === 53 && !openOn.every(isLoopbackAddress)) return 'name server'
  return role === 'standby with a script' ? 'not started' : 'closed'
}

/**
 * Returns the services that the firewall redirects.
 * A container, or a program on another port, needs no socket on the port of the service.
 */
function findForwarded(targets: readonly ForwardedService[], facts: LocalServerFacts): Set<ForwardedService> {
  const reading = firewallIfRead(facts.firewall)
  if (reading === undefined) return new Set()
  const found = findBlockedPackets(reading.ruleset, listJourneys(targets, facts), ({ target }) =>
    JSON.stringify(target),
  )
  return new Set(
    found.flatMap(({ stop, journeys }) =>
      stop.how === 'redirected' ? journeys.map(({ target }) => target) : [],
    ),
  )
}
