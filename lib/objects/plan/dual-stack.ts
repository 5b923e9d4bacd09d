/** Finds the IPv4 and IPv6 addresses that belong to the same real server. */

import { familyOf } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import type { ConfiguredService } from './configured-services.ts'

/** The IPv4 address of a real server and its IPv6 address. */
type AddressPair = readonly [ipv4: string, ipv6: string]

/**
 * The addresses that certainly belong to the same real servers: of two services with the same port, host name
 * and number of real servers, all addresses end alike, as 192.0.2.21 and 2001:db8::21 do, and no other service contradicts it.
 */
export function joinAddresses(services: readonly ConfiguredService[]): AddressPair[] {
  const pairs = groupAlike(services, service => `${signatureOf(service)} ${endOf(vipOf(service))}`)
    .filter(alike => alike.length === 2)
    .flatMap(pairServers)
    .filter(pairs => pairs.every(pair => endOf(pair[0]) === endOf(pair[1])))
    .flat()
  const partners = Map.groupBy(
    [...pairs, ...pairs.map(([ipv4, ipv6]) => [ipv6, ipv4] as const)],
    ([one]) => one,
  )
  const isUnique = (address: string) => new Set(partners.get(address)?.map(([, other]) => other)).size === 1
  return pairs.filter(pair => pair.every(isUnique))
}

/** Addresses that may belong to the same real servers: they end alike, or have the same place in the same service. */
export function guessAddresses(services: readonly ConfiguredService[]): AddressPair[] {
  return groupAlike(services, signatureOf)
    .flatMap(pairServers)
    .flatMap(pairs =>
      pairs.map(([ipv4, ipv6]) => {
        const [, alike] = pairs.find(([, other]) => endOf(other) === endOf(ipv4)) ?? []
        return [ipv4, alike ?? ipv6] as const
      }),
    )
}

/** Pairs the services of both families in their order, and returns the real servers of each pair. */
function pairServers(alike: readonly ConfiguredService[]): AddressPair[][] {
  const { 4: four = [], 6: six = [] } = Object.groupBy(alike, ({ service }) => service.family)
  if (four.length !== six.length) return []
  return four.map(({ block }, service) =>
    block.realServers.flatMap(({ address }, at) => {
      const other = six[service]?.block.realServers[at]?.address ?? ''
      // An IPv4 service may have IPv6 real servers behind a tunnel.
      return familyOf(address) === 6 || familyOf(other) === 4 ? [] : [[address, other] as const]
    }),
  )
}

/** Returns what the IPv4 and the IPv6 twin of a service share: the port or mark, and the virtualhosts of the real servers. */
function signatureOf({ service, block }: ConfiguredService): string {
  const front = service.kind === 'fwmark' ? `mark ${service.mark}` : `${service.protocol} ${service.port}`
  const names = block.realServers.map(({ checkers }) =>
    checkers.flatMap(checker => checker.virtualHost ?? []),
  )
  return `${front} ${JSON.stringify(names)}`
}

function vipOf({ service }: ConfiguredService): string {
  return service.kind === 'address' ? service.address : ''
}

/** Returns the last part of an address, which administrators often choose alike in both families. */
function endOf(address: string): string {
  return address.split(/[.:]/).at(-1) ?? ''
}
