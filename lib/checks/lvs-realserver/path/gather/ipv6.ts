import { holdingsOf, type Interface } from '../../../../parsers/host/interface.ts'
import type { Probes } from '../../../../probe/probes.ts'
import { readDisableIpv6 } from '../../../kernel/gather.ts'
import { smallestIpv6Mtu } from '../../../kernel/limits.ts'
import type { Ipv6Facts } from '../facts.ts'

export interface Ipv6Request {
  /** VIPs that the kernel does not accept. */
  readonly missing: readonly string[]
  /** VIPs that this host probably serves, although it has no address for their services. */
  readonly likely: readonly string[]
  readonly interfaces: readonly Interface[]
  /** The interfaces to the directors. */
  readonly links: readonly Interface[]
}

/** Why IPv6 VIPs cannot work on this host; undefined if IPv6 is on. */
export async function findMissingIpv6(
  { missing, likely, interfaces, links }: Ipv6Request,
  probes: Pick<Probes, 'readFile'>,
): Promise<Ipv6Facts | undefined> {
  const vips = [...new Set([...missing, ...likely])]
  if (vips.length === 0) return undefined
  const settings = await Promise.all(
    ['lo', ...links.map(({ name }) => name)].map(async name => {
      const setting = await readDisableIpv6(name, probes)
      return [name, setting.ok ? setting.value : setting.kind === 'missing' ? undefined : 0] as const
    }),
  )
  const off = settings.filter(([, value]) => value !== 0)
  if (off.length === 0) {
    // IPv6 is on, and the VIP is here: the address of the real server has been lost.
    const bare = links.filter(
      each => !each.addresses.some(({ family, scope }) => family === 6 && scope === 'global'),
    )
    const held = likely.filter(vip => holdingsOf(vip, interfaces).length > 0)
    const lacking = bare.map(({ name }) => name)
    return held.length === 0 || lacking.length === 0
      ? undefined
      : { vips: held, disabled: {}, narrow: {}, lacking }
  }
  const narrow = links
    .filter(({ mtu }) => mtu > 0 && mtu < smallestIpv6Mtu)
    .map(({ name, mtu }) => [name, mtu])
  return { vips, disabled: Object.fromEntries(off), narrow: Object.fromEntries(narrow) }
}
