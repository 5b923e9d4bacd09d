import { addressesOf, familyOf } from '@lvs/host/addresses'
import { type Action, placeholder, runCommand, thisHost } from '@lvs/host/findings'
import { answersArp, sysctlName } from '@lvs/host/network'
import { joinWords, type Phrase, say } from '@lvs/plugin/text'
import { looseRpFilter } from '#advice/kernel.ts'
import { commandToSet, keepSysctls, type SysctlSetting } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { type DirectorView, type InstanceView, isInNetworkOf } from '../../director-view.ts'
import type { VmacSettings } from '../facts.ts'
import { report } from '../rules.ts'

/**
 * Reports sysctls that break a vmac. Packets for a VIP arrive on its vmac, but routes lead through the parent interface.
 * Settings for `all` break that.
 */
export function judgeVmacs(view: DirectorView): Finding[] {
  const instances = new Map(view.instances.map(instance => [instance.expected.name, instance]))
  return (view.facts.vmacs ?? []).flatMap(vmac => {
    const instance = instances.get(vmac.instance)
    if (instance === undefined) return []
    return judgeClients(vmac, instance, view) ?? judgeAddresses(vmac, instance) ?? []
  })
}

/** Reports a setting that keeps clients away from the vmac: strict rp_filter, arp_filter or arp_ignore. */
function judgeClients(
  vmac: VmacSettings,
  { expected, role }: InstanceView,
  view: DirectorView,
): Finding | undefined {
  const { interface: name, rpFilter, arpIgnore, arpFilter, arpIgnoreBelow } = vmac
  // The route to another network of a VIP leads through the vmac.
  const own = expected.vips.filter(
    ({ address, device }) =>
      device === name && familyOf(address) === 4 && isInNetworkOf(expected.interface, address, view),
  )
  if (own.length === 0) return undefined
  const isServing = role !== 'BACKUP'
  const reportSetting = (
    setting: string,
    value: number,
    effect: Phrase,
    fixes: readonly SysctlSetting[],
    variant?: 'adverts',
  ) => {
    const forecast = placeholder('forecast', isServing ? '' : ': clients will get no answer after a failover')
    const text = say`${effect} on the vmac ${name}, because ${setting} is ${value}${forecast}`
    return report('vmac-setting', text, {
      variant,
      case: isServing ? undefined : 'on a standby',
      about: { instances: [expected.name], vips: addressesOf(own) },
      clients: isServing ? 'all fail' : 'nothing yet',
      values: { interface: name, setting, value },
      actions: [setKernel(fixes, name)],
    })
  }
  const vips = joinWords(addressesOf(own), 3)
  const setBoth = (setting: string, value: number): SysctlSetting[] =>
    ['all', name].map(link => [sysctlName(4, link, setting), value])
  if (rpFilter === 1) {
    const variant = expected.usesVmacForAdverts && 'adverts'
    const effect = `the kernel drops ${variant ? 'VRRP adverts and ' : ''}packets for ${vips}`
    return reportSetting('rp_filter', 1, effect, [looseRpFilter(name)], variant)
  }
  // If the interface below answers ARP for the VIPs, clients find them even if the vmac is silent.
  if (answersArpForOtherInterfaces(arpIgnoreBelow)) return undefined
  const effect = say`${thisHost} ${isServing ? 'does' : 'would'} not answer ARP requests for ${vips}`
  if (arpFilter !== 0) return reportSetting('arp_filter', arpFilter, effect, setBoth('arp_filter', 0))
  // arp_ignore 8 never answers. With 2, the sender must be in the network of an address of the vmac, which a /32 rules out.
  if (arpIgnore === 8 || (arpIgnore === 2 && own.every(({ prefix }) => prefix === 32)))
    return reportSetting('arp_ignore', arpIgnore, effect, setBoth('arp_ignore', 1))
  return undefined
}

/** True if an interface with this arp_ignore also answers ARP for the addresses of other interfaces. */
const answersArpForOtherInterfaces = (arpIgnore: number): boolean =>
  answersArp(arpIgnore, { onInterface: false, scope: 'global' })

/** Reports a vmac or its parent interface that answers ARP for the addresses of the other. Each should answer only for its own. */
function judgeAddresses(vmac: VmacSettings, { expected }: InstanceView): Finding | undefined {
  const { interface: below = '', name } = expected
  const reportLink = (link: string, value: number, effect: string, isAdvice: boolean) =>
    report('vmac-arp-mixed', `${effect}, because arp_ignore of ${link} is ${value}`, {
      case: isAdvice ? 'if the interface below answers for the VIPs' : undefined,
      about: { instances: [name] },
      values: { interface: link, value },
      actions: [setKernel([[sysctlName(4, link, 'arp_ignore'), 1]], vmac.interface)],
    })
  if (answersArpForOtherInterfaces(vmac.arpIgnore)) {
    const effect = `the vmac ${vmac.interface} answers ARP requests for the addresses of ${below} with the MAC of the MASTER`
    return reportLink(vmac.interface, vmac.arpIgnore, effect, false)
  }
  if (!answersArpForOtherInterfaces(vmac.arpIgnoreBelow)) return undefined
  const effect = `clients may use the MAC of ${below} instead of the virtual MAC of ${name}`
  return reportLink(below, vmac.arpIgnoreBelow, effect, true)
}

/**
 * Returns the action that sets these sysctls. Those of the vmac need not persist:
 * keepalived creates it at each start, with the right settings.
 */
function setKernel(settings: readonly SysctlSetting[], vmac: string): Action {
  const others = settings.filter(([name]) => !name.startsWith(sysctlName(4, vmac, '')))
  return keepSysctls(runCommand(commandToSet(settings)), others)
}
