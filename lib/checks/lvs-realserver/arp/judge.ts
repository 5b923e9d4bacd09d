import { addressesOf, familyOf, hostPrefixLength } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { type Action, fix, joinCommands, runCommand } from '@lvs/host/findings'
import {
  type ArpSettings,
  effectiveSetting,
  type InterfaceSetting,
  isLoopback,
  sysctlName,
} from '@lvs/host/network'
import { valueIfOk } from '@lvs/host/probes'
import { plural } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { changing } from '#advice/kernel.ts'
import {
  commandToSet,
  keepNetwork,
  keepSysctls,
  type SysctlSetting,
  setSysctls,
} from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { interfacesOf, type LocalServerFacts } from '../facts.ts'
import { listGlobalAddresses } from '../interfaces/director-links.ts'
import type { RealServerOptions } from '../options.ts'
import { adviseToAssume, nameVips } from '../sentences.ts'
import { reportUnreadableSetting } from '../settings/rules.ts'
import { moveToLoopback } from '../vips/judge.ts'
import { aboutVips, type ExpectedServerVip } from '../vips/vip-state.ts'
import { type ArpExposure, isArpQuiet, isHarmless, listUnfilteredExposures } from './exposure.ts'
import { ifArpRulesUnknown, report } from './rules.ts'

/**
 * Reports interfaces that answer ARP or NDP for a VIP, which only the director may do, and interfaces that answer no ARP at
 * all.
 */
export function judgeArp(
  vips: readonly ExpectedServerVip[],
  facts: LocalServerFacts,
  options: Pick<RealServerOptions, 'assume-rule'>,
): Finding[] {
  const settings = valueIfOk(facts.arp) ?? []
  // `unread`: the check could not read the ARP rules. Then --assume-rule arp declares that they keep IPv4 quiet.
  const isAssumed: boolean =
    facts.arpFilter?.unread !== undefined && options['assume-rule'].some(({ kind }) => kind === 'arp')
  const found = vips
    .filter(({ address }) => familyOf(address) === 6 || !isAssumed)
    .flatMap(vip => listUnfilteredExposures(vip, facts).map(exposure => ({ vip, exposure })))
    .filter(({ vip, exposure }) => !isHarmless(vip, exposure))
  // arp_ignore 8 answers no ARP request at all.
  const silent = settings.filter(
    setting => effectiveSetting(setting.ignore) === 8 && needsArp(setting.interface, vips, facts),
  )
  return [
    ...groupAlike(found, ({ exposure }) => JSON.stringify(exposure)).map(same =>
      reportAnswers(uniq(same.map(({ vip }) => vip)), same[0].exposure, settings, facts),
    ),
    ...silent.map(reportSilence),
    ...(facts.arp?.ok === false ? [reportUnreadableSetting('the ARP settings are unknown', facts.arp)] : []),
  ]
}

/** True if the interface must answer ARP for an address of its own. One that has only VIPs may be silent. */
function needsArp(name: string, vips: readonly ExpectedServerVip[], facts: LocalServerFacts): boolean {
  const link = interfacesOf(facts).find(link => link.name === name)
  const isOwn = (address: string): boolean =>
    familyOf(address) === 4 && !vips.some(vip => vip.address === address)
  return link === undefined || (!isLoopback(link) && listGlobalAddresses(link).some(isOwn))
}

/** Reports VIPs that one interface reveals. The fix moves them to lo if they are on that interface, or else sets the sysctls. */
function reportAnswers(
  found: readonly ExpectedServerVip[],
  exposure: ArpExposure,
  settings: readonly ArpSettings[],
  facts: LocalServerFacts,
): Finding {
  const { name, prefix, answers, announces, isNear } = exposure
  const vips = addressesOf(found)
  const isArp = familyOf(vips[0] ?? '') === 4
  const isUnread = isArp && facts.arpFilter?.unread !== undefined
  const named = nameVips(vips)
  const does = answers
    ? `answers ${isArp ? 'ARP' : 'NDP'} for ${named}`
    : `announces ${named} in ARP requests`
  const setting = isArp ? settings.find(setting => setting.interface === name) : undefined
  const isMisplaced = prefix !== undefined && answers
  const about = aboutVips(found)
  const values = { interface: name, answers, announces }
  // Unread rules make the result UNKNOWN if the kernel modules suggest them, or if the setup looks like that of Red Hat's manual:
  // it puts the VIP on this interface, leaves the sysctls alone, and uses arptables. Not so if keepalived manages a VIP here.
  const isUnknown =
    isUnread &&
    facts.managed === undefined &&
    (facts.arpFilter?.unread === 'likely' || (isMisplaced && !isArpQuiet(facts)))
  // A router may send the VIP to an address of the directors. Then nobody sends ARP requests for the VIP itself.
  const effect = isNear ? 'so clients may bypass the director' : 'which matters if a router asks for it'
  const text = `${name} ${does}${isUnread ? ' unless arptables prevents it' : ''}, ${effect}`
  const usual = isNear ? undefined : ('if the VIP is from another network' as const)
  const common = { about, case: isUnknown ? ifArpRulesUnknown : usual } as const
  const advise = (repair: (lead?: string) => Action): Action[] => {
    const declare: Action[] = isUnread ? [adviseToAssume('rules keep ARP quiet', ['arp'], facts)] : []
    return isUnknown ? [...declare, repair('If this host has no such rules, run')] : [repair(), ...declare]
  }
  if (isMisplaced || setting === undefined) {
    const where = `the ${plural(vips.length, 'VIP is', 'VIPs are')} on ${name}, expected on lo`
    const moves = vips.map(vip => moveToLoopback(vip, prefix ?? hostPrefixLength(vip), name))
    // lo alone does not keep ARP quiet.
    const changes = setting === undefined ? [] : listChanges(setting, true, true)
    const command = joinCommands([...(changes.length === 0 ? [] : [commandToSet(changes)]), ...moves])
    const lost =
      facts.arpFilter?.rules.length === 0 && changes.length > 0
        ? 'Restore the rules of arptables if this host had any. Otherwise run'
        : undefined
    const actions = advise((lead = lost) =>
      keepNetwork(
        keepSysctls(changing(vips, lead === undefined ? runCommand(command) : fix(lead, command)), changes),
      ),
    )
    return report('arp-answers', `${text}: ${where}`, { ...common, values, actions })
  }
  const reasons = [
    ...(answers ? [`arp_ignore is ${describe(setting.ignore, name)}, expected 1`] : []),
    ...(announces ? [`arp_announce is ${describe(setting.announce, name)}, expected 2`] : []),
  ]
  const mistake = isSetForLoopback(settings, facts) ? ' (the values of lo have no effect)' : ''
  return report('arp-answers', `${text}: ${reasons.join(', ')}${mistake}`, {
    ...common,
    values: {
      ...values,
      arpIgnore: effectiveSetting(setting.ignore),
      arpAnnounce: effectiveSetting(setting.announce),
    },
    actions: advise(() => setSysctls(listChanges(setting, answers, announces))),
  })
}

function listChanges(setting: ArpSettings, answers: boolean, announces: boolean): SysctlSetting[] {
  const { interface: name, ignore, announce } = setting
  return [
    ...(answers && ![1, 2].includes(effectiveSetting(ignore))
      ? change(name, 'arp_ignore', 1, ignore, [1, 2])
      : []),
    ...(announces && effectiveSetting(announce) !== 2 ? change(name, 'arp_announce', 2, announce, [2]) : []),
  ]
}

/** Formats a setting as `0 (all 0, eth0 0)`. The larger value counts. */
function describe(setting: InterfaceSetting, name: string): string {
  return `${effectiveSetting(setting)} (all ${setting.all}, ${name} ${setting.own})`
}

/** True if the ARP settings were made for lo. This is a common mistake: no request for the VIP ever arrives on lo. */
function isSetForLoopback(settings: readonly ArpSettings[], facts: LocalServerFacts): boolean {
  const isOfLoopback = (name: string) =>
    interfacesOf(facts).some(link => link.name === name && isLoopback(link))
  return settings.some(
    setting => isOfLoopback(setting.interface) && (setting.ignore.own > 0 || setting.announce.own > 0),
  )
}

/** Returns the sysctl changes that make `value` effective; the larger of `all` and `own` counts. `good` values may stay. */
function change(
  name: string,
  setting: string,
  value: number,
  { all, own }: InterfaceSetting,
  good: readonly number[],
): SysctlSetting[] {
  const isAllGood = all === value || (good.includes(all) && all > own)
  const links = [...(isAllGood ? [] : ['all']), ...(own > value && !good.includes(own) ? [name] : [])]
  return links.map(link => [sysctlName(4, link, setting), value])
}

function reportSilence({ interface: name, ignore }: ArpSettings): Finding {
  const text = `${name} does not answer ARP, not even for its own address: arp_ignore is ${describe(ignore, name)}, expected 1`
  return report('arp-silent', text, {
    values: { interface: name, arpIgnore: effectiveSetting(ignore) },
    actions: [setSysctls(change(name, 'arp_ignore', 1, ignore, [1, 2]))],
  })
}
