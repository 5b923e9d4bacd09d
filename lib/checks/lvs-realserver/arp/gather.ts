import { familyOf, parseAddress } from '@lvs/host/addresses'
import { type ArpSettings, type Interface, isLoopback, readSetting } from '@lvs/host/network'
import { type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { LocalServerFacts } from '../facts.ts'
import { nameEntries } from '../vips/seen-before.ts'
import type { ExpectedServerVip } from '../vips/vip-state.ts'
import { type ArpFacts, isHarmless, listExposures } from './exposure.ts'

/**
 * Reads the firewall rules for ARP, but only if arp_ignore and arp_announce would reveal an IPv4 VIP.
 * @param seen what earlier runs have found working on this host, as `nameEntries` writes it
 */
export async function gatherArpFilter(
  vips: readonly ExpectedServerVip[],
  facts: ArpFacts & Pick<LocalServerFacts, 'firewall'>,
  seen: ReadonlySet<string>,
  probes: Probes,
  deadline: Deadline,
): Promise<LocalServerFacts['arpFilter']> {
  const isExposed = (vip: ExpectedServerVip): boolean =>
    familyOf(vip.address) === 4 && listExposures(vip, facts).some(exposure => !isHarmless(vip, exposure))
  const exposed = vips.filter(isExposed)
  if (exposed.length === 0) return undefined
  const filter = await (await import('./gather-rules.ts')).gatherArpRules(facts.firewall, probes, deadline)
  // A host that once had the right sysctls does not rely on rules, so unread rules are no longer `likely`.
  const hadSettings: boolean = exposed.some(({ address }) => seen.has(nameEntries({ vip: address }).arp))
  return hadSettings && filter.unread !== undefined ? { ...filter, unread: 'possible' } : filter
}

/** Reads arp_ignore and arp_announce of the interfaces to the directors and of lo. IPv6 has no such settings. */
export async function readArpSettings(
  vips: readonly string[],
  facing: LocalServerFacts['facing'],
  interfaces: readonly Interface[],
  probes: Probes,
): Promise<LocalServerFacts['arp']> {
  const asked = vips.filter(vip => parseAddress(vip)?.family === 4).flatMap(vip => facing[vip] ?? [])
  if (asked.length === 0) return undefined
  const loopbacks = interfaces.filter(isLoopback).map(({ name }) => name)
  const settings: ArpSettings[] = []
  for (const name of new Set([...asked, ...loopbacks])) {
    const [ignore, announce] = await Promise.all([
      readSetting(name, 'arp_ignore', probes),
      readSetting(name, 'arp_announce', probes),
    ])
    if (!ignore.ok) return ignore
    if (!announce.ok) return announce
    settings.push({ interface: name, ignore: ignore.value, announce: announce.value })
  }
  return success(settings)
}
