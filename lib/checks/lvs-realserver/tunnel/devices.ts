/** Extracts from the facts of a real server what the tunnel judge compares: the expected tunnel traffic, and the interfaces. */

import { addressesOf, familyOf } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { valueIfOk } from '@lvs/host/probes'
import { uniq } from 'es-toolkit/array'
import { isArpQuiet } from '../arp/exposure.ts'
import { type ForwardedService, interfacesOf, type LocalServerFacts } from '../facts.ts'
import { isTunnel } from '../interfaces/director-links.ts'
import { aboutTargets } from '../sentences.ts'
import { listVips, locateVip } from '../vips/vip-state.ts'
import type { AbsentServerVips, TunnelDevice, TunnelTraffic } from './unpacking.ts'

/** Groups the TUN services by tunnel type, real server address and address families. */
export function groupByTunnel(targets: readonly ForwardedService[]): TunnelTraffic[] {
  const all = targets.flatMap(target => {
    const { method, vip, rip } = target
    if (method !== 'TUN' || vip === undefined) return []
    // A service with `rip` comes from keepalived.conf, whose default is IPIP. With options alone, the type is unknown.
    const tunnel = target.tunnel ?? (rip === undefined ? undefined : ({ type: 'ipip' } as const))
    return { target, vip, way: { tunnel, rip, inner: familyOf(vip), outer: familyOf(rip ?? vip) } }
  })
  return groupAlike(all, ({ way: path }) => JSON.stringify(path)).map(same => ({
    ...same[0].way,
    vips: uniq(same.map(({ vip }) => vip)),
    about: aboutTargets(same.map(({ target }) => target)),
  }))
}

/** Lists the tunnel interfaces of a real server, with their settings. */
export function listTunnelDevices(facts: LocalServerFacts): TunnelDevice[] {
  const tunnels = interfacesOf(facts).filter(isTunnel)
  return tunnels.map(({ name, kind, flags, mtu, carries, limits, addresses }) => {
    const setting = facts.rpFilter?.[name]
    const rpFilter = valueIfOk(setting)
    const own: string[] = addressesOf(addresses)
    return { name, kind, flags, mtu, carries, limits, addresses: own, rpFilter }
  })
}

/** Lists the VIPs of TUN that this host neither has nor redirects. None on a director, where keepalived may manage them. */
export function findAbsentVips(facts: LocalServerFacts): AbsentServerVips | undefined {
  const targets = valueIfOk(facts.expected)?.targets.filter(({ method }) => method === 'TUN') ?? []
  const absent = listVips(targets, facts).filter(vip => locateVip(vip).status === 'missing')
  const vips: string[] = facts.director === undefined ? addressesOf(absent) : []
  // A new tunnel gets a VIP in any case, so its fix must know the ARP settings.
  return vips.length === 0 && isArpQuiet(facts) ? undefined : { vips, isArpQuiet: isArpQuiet(facts) }
}
