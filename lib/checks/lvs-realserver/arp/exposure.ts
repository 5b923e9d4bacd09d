/** Computes from the kernel settings on which interfaces a real server answers ARP or NDP for a VIP, or announces it. */

import { familyOf, hostPrefixLength, isInSubnet } from '@lvs/host/addresses'
import { type ArpRule, contains, readAddressRange } from '@lvs/host/firewall'
import { answersArp, effectiveSetting } from '@lvs/host/network'
import { interfacesOf, type LocalServerFacts } from '../facts.ts'
import { type ExpectedServerVip, isInUse } from '../vips/vip-state.ts'

/** How an interface reveals a VIP to its network, according to the settings of the kernel. */
export interface ArpExposure {
  readonly name: string
  /** Prefix length of the VIP if it is on this interface itself: arp_ignore 1 does not keep it quiet there. */
  readonly prefix?: number
  readonly answers: boolean
  readonly announces: boolean
  /** The VIP is in a network of the interface, so its neighbours send requests for it. */
  readonly isNear: boolean
}

export type ArpFacts = Pick<LocalServerFacts, 'arp' | 'facing' | 'interfaces' | 'director'>

/** Lists how each interface that leads to the directors reveals the VIP. It follows the logic of the kernel. */
export function listExposures(vip: ExpectedServerVip, facts: ArpFacts): ArpExposure[] {
  if (!isInUse(vip)) return []
  return (facts.facing[vip.address] ?? []).flatMap(name => findExposure(vip, name, facts) ?? [])
}

/** Lists the exposures that no firewall rule prevents. Rules for ARP can replace the settings. */
export function listUnfilteredExposures(vip: ExpectedServerVip, facts: LocalServerFacts): ArpExposure[] {
  const rules = familyOf(vip.address) === 4 ? (facts.arpFilter?.rules ?? []) : []
  return listExposures(vip, facts)
    .map(exposure => ({
      ...exposure,
      answers: exposure.answers && !stopsArp(rules, 'answers', vip.address),
      announces: exposure.announces && !stopsArp(rules, 'announcements', vip.address),
    }))
    .filter(({ answers, announces }) => answers || announces)
}

function findExposure(
  { address: vip, holdings }: ExpectedServerVip,
  name: string,
  facts: ArpFacts,
): ArpExposure | undefined {
  const { director, arp } = facts
  const here = holdings.find(holding => holding.interface.name === name)?.address
  // This host is also the active director of the VIP, so it must answer for it on this interface.
  if (here !== undefined && (director?.vips.includes(vip) === true || director?.marks === true))
    return undefined
  const addresses = interfacesOf(facts).find(link => link.name === name)?.addresses ?? []
  const isNear = addresses.some(
    ({ address, prefix }) => prefix < hostPrefixLength(vip) && isInSubnet(vip, address, prefix),
  )
  // IPv6 answers only for addresses of the interface itself, and has no settings for it.
  if (familyOf(vip) === 6)
    return here === undefined || here.dadFailed
      ? undefined
      : { name, prefix: here.prefix, answers: true, announces: false, isNear }
  const setting = arp?.ok === true ? arp.value.find(each => each.interface === name) : undefined
  if (setting === undefined) return undefined
  const scopes = holdings.map(({ address }) => address.scope)
  const scope = scopes.find(scope => scope !== 'host') ?? scopes[0]
  const ignore = effectiveSetting(setting.ignore)
  // With 2, the VIP and the requesting host must be in one network of the interface.
  const answers = answersArp(ignore, { onInterface: here !== undefined && (ignore !== 2 || isNear), scope })
  const announces = announcesArp(effectiveSetting(setting.announce), isNear)
  return answers || announces ? { name, prefix: here?.prefix, answers, announces, isNear } : undefined
}

/** True if a VIP can be added to lo without a change of the ARP settings. */
export function isArpQuiet({ arp, facing }: Pick<LocalServerFacts, 'arp' | 'facing'>): boolean {
  const names = Object.values(facing).flat()
  const settings = arp?.ok === true ? arp.value.filter(each => names.includes(each.interface)) : []
  return settings.every(
    ({ ignore, announce }) =>
      !answersArp(effectiveSetting(ignore), { onInterface: false, scope: 'global' }) &&
      !announcesArp(effectiveSetting(announce), true),
  )
}

/**
 * True if the exposure does not matter: the VIP does not use DR and is in no network of the interface.
 * A tunnel may lead to a network in which no host sends ARP requests for the VIP.
 */
export function isHarmless({ targets }: ExpectedServerVip, { isNear }: ArpExposure): boolean {
  return !isNear && targets.every(({ method }) => method !== 'DR')
}

export function stopsArp(rules: readonly ArpRule[], what: ArpRule['stops'][number], vip: string): boolean {
  return rules.some(
    ({ addresses, not = false, stops }) =>
      stops.includes(what) &&
      addresses.some(address => contains(readAddressRange(address), readAddressRange(vip))) !== not,
  )
}

/**
 * True if an ARP request of this host may contain the VIP as its sender.
 * See arp_solicit() in net/ipv4/arp.c: with 1 only if the VIP is in a network of the interface, with 2 never.
 */
export function announcesArp(announce: number, isInNetwork: boolean): boolean {
  if (announce === 1) return isInNetwork
  return announce !== 2
}
