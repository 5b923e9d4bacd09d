import { formatEndpoint } from '../../../core/endpoint.ts'
import { isLoopbackAddress, isWildcard, type Socket, servesAddress } from '../../../parsers/host/socket.ts'
import { type SocketFacts, servedAddress, type Target } from '../facts.ts'
import type { ServicePort } from '../option-types.ts'

/** The port of a target: is it open, and where? */
export interface Listening {
  readonly target: Target
  readonly port: ServicePort
  /** It is open at the address where clients arrive. */
  readonly isOpen: boolean
  /** Health checks, which connect to the address of the real server itself, pass. */
  readonly checksPass: boolean
  /** All addresses on which it is open. */
  readonly openOn: readonly string[]
}

/** The targets whose port is known. */
export function findListening(targets: readonly Target[], facts: SocketFacts): Listening[] {
  return targets.flatMap(target =>
    target.service === undefined ? [] : findPort(target, target.service, facts),
  )
}

function findPort(target: Target, port: ServicePort, facts: SocketFacts): Listening {
  const { rip } = target
  const address = servedAddress(target)
  const sockets = facts.sockets.filter(each => each.protocol === port.protocol && each.port === port.port)
  const outward = sockets.filter(each => !isLoopbackAddress(each.address))
  const isOpenAt = (at: string) => {
    const answer = facts.asked[formatEndpoint(at, port.port)]
    if (answer === 'answers') return true
    const found = sockets.map(each => servesAddress(each, { ...port, address: at }))
    // An IPv6 socket on all addresses may accept IPv4: only a refused connection proves that it does not.
    return found.includes('yes') || (found.includes('perhaps') && answer !== 'refuses')
  }
  // Without an address any socket counts that other hosts can reach.
  const isOpen = address === undefined ? outward.length > 0 : isOpenAt(address)
  // If the address of the real server is unknown, it is taken to have the family of the VIP.
  const isLikeVip = (each: Socket) => !isWildcard(each) || address === undefined || isOpen
  const checksPass =
    rip === undefined ? outward.some(each => each.address !== address && isLikeVip(each)) : isOpenAt(rip)
  const openOn = sockets.map(each => each.address)
  return { target, port, isOpen, checksPass, openOn: [...new Set(openOn)] }
}
