import { familyOf, formatEndpoint, isLoopbackAddress, type ServicePort } from '@lvs/host/addresses'
import { isWildcard, type Socket } from '@lvs/host/network'
import { uniq } from 'es-toolkit/array'
import { type ForwardedService, type SocketFacts, servedAddress } from '../facts.ts'

/** Whether and where the port of a target is open. */
export interface ServicePortState {
  readonly target: ForwardedService
  readonly port: ServicePort
  /** The port is open at the address where clients arrive. */
  readonly isOpen: boolean
  /** Health checks, which connect to the address of the real server itself, pass. */
  readonly checksPass: boolean
  /** All addresses on which the port is open. */
  readonly openOn: readonly string[]
}

/** Returns the address and port at which a socket must accept the clients, after any redirect. */
export function socketEndpointOf(target: ForwardedService): {
  readonly address: string | undefined
  readonly service: ServicePort | undefined
} {
  const { service, redirect } = target
  if (redirect === undefined) return { address: servedAddress(target), service }
  return {
    address: redirect.address,
    service: service && { ...service, port: redirect.port ?? service.port },
  }
}

/** Returns the state of the port of each target whose port is known. */
export function findListening(targets: readonly ForwardedService[], facts: SocketFacts): ServicePortState[] {
  return targets.flatMap(target => {
    const { address, service } = socketEndpointOf(target)
    return service === undefined ? [] : findPort(target, address, service, facts)
  })
}

function findPort(
  target: ForwardedService,
  address: string | undefined,
  port: ServicePort,
  facts: SocketFacts,
): ServicePortState {
  const { rip, checkPort, redirect } = target
  if (redirect?.isElsewhere && address !== undefined) {
    // The service is on another host or in a container, so only the test connection (`asked`) counts. Without one, it counts as
    // open.
    const isOpen = (facts.asked[formatEndpoint(address, port.port)] ?? 'answers') === 'answers'
    return { target, port, isOpen, checksPass: false, openOn: [] }
  }
  const sockets = facts.sockets.filter(
    socket => socket.protocol === port.protocol && socket.port === port.port,
  )
  const outward = sockets.filter(socket => !isLoopbackAddress(socket.address))
  const isOpenAt = (at: string) => {
    const answer = facts.asked[formatEndpoint(at, port.port)]
    if (answer === 'answers') return true
    const found = sockets.map(socket => servesAddress(socket, { ...port, address: at }))
    // An IPv6 socket on all addresses may accept IPv4: only a refused connection proves that it does not.
    return found.includes('yes') || (found.includes('perhaps') && answer !== 'refuses')
  }
  // Without an address any socket counts that other hosts can reach.
  const isOpen = address === undefined ? outward.length > 0 : isOpenAt(address)
  // If the address of the real server is unknown, it is taken to have the family of the VIP. So a wildcard socket only passes the
  // health checks if it also serves the VIP.
  const isLikeVip = (socket: Socket) => !isWildcard(socket) || address === undefined || isOpen
  const isChecked = (at: string): boolean =>
    checkPort === undefined
      ? isOpenAt(at)
      : facts.sockets.some(
          socket => servesAddress(socket, { protocol: 'TCP', address: at, port: checkPort }) !== 'no',
        )
  const checksPass =
    rip === undefined
      ? outward.some(socket => socket.address !== address && isLikeVip(socket))
      : isChecked(rip)
  const openOn = sockets.map(socket => socket.address)
  return { target, port, isOpen, checksPass, openOn: uniq(openOn) }
}

/** Returns whether the socket accepts packets for this address and port. `perhaps`: an IPv6 socket may accept IPv4. */
export function servesAddress(
  socket: Socket,
  expected: Pick<Socket, 'protocol' | 'address' | 'port'>,
): 'yes' | 'no' | 'perhaps' {
  if (socket.protocol !== expected.protocol || socket.port !== expected.port) return 'no'
  if (socket.address === expected.address) return 'yes'
  const family = familyOf(expected.address)
  if (socket.address === '0.0.0.0') return family === 4 ? 'yes' : 'no'
  if (socket.address !== '::') return 'no'
  if (family === 6) return 'yes'
  return socket.ipv6Only === undefined ? 'perhaps' : socket.ipv6Only ? 'no' : 'yes'
}
