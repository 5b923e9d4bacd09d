import { parseAddress } from '#addresses/address.ts'
import { isInSubnet } from '#addresses/subnet.ts'
import { readEach, textIn } from '#data/json.ts'

/** Addresses whose packets the kernel accepts: a single one, or a network (`ip route add local 192.0.2.0/24 dev lo`). */
export interface LocalRoute {
  /** Canonical text. */
  readonly address: string
  readonly prefix: number
  readonly device: string | undefined
}

/**
 * Parses the output of `ip -j route show table local type local`; undefined for any other text.
 * `family` is that of a default route, which is skipped without it.
 */
export function parseLocalRoutes(text: string, family?: 4 | 6): readonly LocalRoute[] | undefined {
  return readEach(text, (fields): LocalRoute[] | undefined => {
    const destination = textIn(fields.dst)
    const device = textIn(fields.dev)
    if (destination === undefined) return undefined
    // ip may omit a type that its filter names.
    if ((fields.type ?? 'local') !== 'local') return []
    if (destination === 'default')
      return family ? [{ address: family === 4 ? '0.0.0.0' : '::', prefix: 0, device }] : []
    const [, host = '', length] = /^([^/]+)(?:\/(\d{1,3}))?$/.exec(destination) ?? []
    const address = parseAddress(host)
    if (address === undefined) return undefined
    const whole = address.family === 4 ? 32 : 128
    return [{ address: address.text, prefix: Number(length ?? whole), device }]
  })?.flat()
}

/** The most specific route that covers the address. */
export function localRouteOf(address: string, routes: readonly LocalRoute[]): LocalRoute | undefined {
  return routes
    .filter(route => isInSubnet(address, route.address, route.prefix))
    .toSorted((one, other) => other.prefix - one.prefix)[0]
}
