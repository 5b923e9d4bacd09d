/**
 * Finds the ports of a proxy that have no default website.
 * A proxy that chooses its pool by host name or path may answer each other request with an error.
 */

import { groupAlike } from '@lvs/host/data'
import type { ProxyListener } from './proxy.ts'

/** A port at which a request for `/` without a name reaches no website. */
export interface PortWithoutDefaultSite {
  /** undefined: each address. */
  readonly address?: string | undefined
  readonly port: number
  /** A request with this name and path reaches a website. If both are absent, the port has none. */
  readonly name?: string | undefined
  readonly path?: string | undefined
}

/** Returns the ports of a proxy that have no default website. */
export function listWithoutDefault(entrances: readonly ProxyListener[]): PortWithoutDefaultSite[] {
  const byPort = groupAlike(entrances, ({ address, ports }) => `${address} ${ports}`)
  return byPort.flatMap((same): PortWithoutDefaultSite | [] => {
    const [first] = same
    // Nothing is known about an invalid port, or about one with rules that the check could not follow (`gaps`).
    if (first.ports[0] > 65_535 || same.some(({ gaps }) => gaps.length > 0)) return []
    const place = { address: first.address, port: first.ports[0] }
    const websites = same.flatMap(listener => listener.websites)
    if (websites.length === 0) return place
    const paths = websites.flatMap(({ names, routes, isDefault, access }) => {
      if (access?.obstacle === 'no answer') return []
      const isForAll: boolean = names.length === 0 || isDefault === true
      const name: string | undefined = isForAll ? undefined : names.find(name => !name.includes('*'))
      return isForAll || name !== undefined ? routes.map(route => ({ ...route, name })) : []
    })
    if (paths.some(({ name, path }) => name === undefined && path === undefined)) return []
    const toPools = paths.filter(({ pool }) => pool !== undefined)
    const best = toPools.find(({ path }) => path === undefined) ?? toPools[0] ?? paths[0]
    return best === undefined ? [] : { ...place, name: best.name, path: best.path }
  })
}
