import { joinCommands, runCommand } from '../../../core/action.ts'
import { familyOf } from '../../../core/address.ts'
import type { Finding } from '../../../core/finding.ts'
import { plural } from '../../../core/text.ts'
import {
  type ArpSettings,
  announcesArp,
  answersArp,
  effective,
  type InterfaceSetting,
  sysctlName,
} from '../../../parsers/host/arp-settings.ts'
import { isLoopback } from '../../../parsers/host/interface.ts'
import { keepNetwork, type Setting, setSysctls } from '../../lasting.ts'
import { interfacesOf, type LocalFacts } from '../facts.ts'
import { isInNetwork } from '../interfaces/director-links.ts'
import { reportUnreadableSetting } from '../settings/judge.ts'
import { moveToLoopback } from '../vips/judge.ts'
import { aboutVips, fullLength, groupByProblem, isInUse, type Vip } from '../vips/vip-state.ts'
import { nameVips } from '../words.ts'
import { report } from './rules.ts'

interface ArpProblem {
  readonly name: string
  /** Prefix length of the VIP if it is on this interface itself: no setting keeps it quiet there. */
  readonly prefix?: number
  readonly answers: boolean
  readonly announces: boolean
}

/**
 * Only the director may answer ARP for a VIP. Judged as the kernel decides, for each interface that leads to the
 * directors.
 */
export function judgeArp(vips: readonly Vip[], facts: LocalFacts): Finding[] {
  const settings = facts.arp?.ok === true ? facts.arp.value : []
  const found = vips
    .filter(vip => isInUse(vip) && !isKeptQuiet(vip, facts))
    .flatMap(vip =>
      (facts.facing[vip.address] ?? []).flatMap(name => {
        const problem = findProblem(vip, name, settings, facts)
        return problem === undefined ? [] : { thing: vip, problem }
      }),
    )
  const silent = settings.filter(each => each.interface !== 'lo' && effective(each.ignore) === 8)
  return [
    ...groupByProblem(found).map(({ things, problem }) => reportAnswers(things, problem, settings, facts)),
    ...silent.map(reportSilence),
    ...(facts.arp?.ok === false ? [reportUnreadableSetting('the ARP settings are unknown', facts.arp)] : []),
  ]
}

/** Packet filter rules for ARP can replace the settings. */
function isKeptQuiet({ address }: Vip, { firewall }: LocalFacts): boolean {
  return firewall !== 'not asked' && firewall.ok && firewall.value.arpAddresses.includes(address)
}

function findProblem(
  { address: vip, holdings }: Vip,
  name: string,
  settings: readonly ArpSettings[],
  facts: LocalFacts,
): ArpProblem | undefined {
  const { director } = facts
  const here = holdings.find(each => each.interface.name === name)?.address
  // An active director that is a real server too has the VIP there.
  if (here !== undefined && (director?.vips.includes(vip) === true || director?.marks === true))
    return undefined
  // IPv6 answers only for addresses of the interface itself, and has no settings for it.
  if (familyOf(vip) === 6)
    return here === undefined || here.dadFailed
      ? undefined
      : { name, prefix: here.prefix, answers: true, announces: false }
  const setting = settings.find(each => each.interface === name)
  if (setting === undefined) return undefined
  const scopes = holdings.map(({ address }) => address.scope)
  const scope = scopes.find(each => each !== 'host') ?? scopes[0]
  const answers = answersArp(effective(setting.ignore), { onInterface: here !== undefined, scope })
  const own = interfacesOf(facts).find(each => each.name === name)
  const isNear = own !== undefined && isInNetwork(vip, own)
  const announces = here === undefined && announcesArp(effective(setting.announce), isNear)
  return answers || announces ? { name, prefix: here?.prefix, answers, announces } : undefined
}

function reportAnswers(
  found: readonly Vip[],
  { name, prefix, answers, announces }: ArpProblem,
  settings: readonly ArpSettings[],
  facts: LocalFacts,
): Finding {
  const vips = found.map(({ address }) => address)
  const about = aboutVips(found)
  const values = { interface: name, answers, announces }
  const protocol = familyOf(vips[0] ?? '') === 6 ? 'NDP' : 'ARP'
  const named = nameVips(vips)
  const does = answers ? `answers ${protocol} for ${named}` : `announces ${named} in ARP requests`
  const text = `${name} ${does}, so clients may bypass the director`
  const setting = settings.find(each => each.interface === name)
  if (prefix !== undefined || setting === undefined) {
    const where = `the ${plural(vips.length, 'VIP is', 'VIPs are')} on ${name}, expected on lo`
    const moves = vips.map(vip => moveToLoopback(vip, prefix ?? fullLength(vip), name))
    const actions = [keepNetwork(runCommand(joinCommands(moves)))]
    return report('arp-answers', `${text}: ${where}`, { about, values, actions })
  }
  const reasons = [
    ...(answers ? [`arp_ignore is ${describe(setting.ignore, name)}, expected 1`] : []),
    ...(announces ? [`arp_announce is ${describe(setting.announce, name)}, expected 2`] : []),
  ]
  const mistake = isSetForLoopback(settings, facts) ? ' (the values of lo have no effect)' : ''
  const action = setSysctls([
    ...(answers ? change(name, 'arp_ignore', 1, setting.ignore, [1, 2]) : []),
    ...(announces ? change(name, 'arp_announce', 2, setting.announce, [2]) : []),
  ])
  return report('arp-answers', `${text}: ${reasons.join(', ')}${mistake}`, {
    about,
    values: { ...values, arpIgnore: effective(setting.ignore), arpAnnounce: effective(setting.announce) },
    actions: [action],
  })
}

/** `0 (all 0, eth0 0)`: the larger one counts. */
function describe(setting: InterfaceSetting, name: string): string {
  return `${effective(setting)} (all ${setting.all}, ${name} ${setting.own})`
}

/** A common mistake: no request for the VIP ever arrives on lo. */
function isSetForLoopback(settings: readonly ArpSettings[], facts: LocalFacts): boolean {
  const isOfLoopback = (name: string) =>
    interfacesOf(facts).some(each => each.name === name && isLoopback(each))
  return settings.some(each => isOfLoopback(each.interface) && (each.ignore.own > 0 || each.announce.own > 0))
}

/** The settings that make `value` the effective one: the larger of all and own counts. */
function change(
  name: string,
  setting: string,
  value: number,
  { all, own }: InterfaceSetting,
  good: readonly number[],
): Setting[] {
  const isAllGood = all === value || (good.includes(all) && all > own)
  const links = [...(isAllGood ? [] : ['all']), ...(own > value && !good.includes(own) ? [name] : [])]
  return links.map(link => [sysctlName(4, link, setting), value])
}

function reportSilence({ interface: name, ignore }: ArpSettings): Finding {
  const text = `${name} does not answer ARP, not even for its own address: arp_ignore is ${describe(ignore, name)}, expected 1`
  return report('arp-silent', text, {
    values: { interface: name, arpIgnore: effective(ignore) },
    actions: [setSysctls(change(name, 'arp_ignore', 1, ignore, [1, 2]))],
  })
}

/** Whether a VIP can be added to lo without a change of the settings. */
export function isArpQuiet({ arp, facing }: LocalFacts): boolean {
  const names = Object.values(facing).flat()
  const settings = arp?.ok === true ? arp.value.filter(each => names.includes(each.interface)) : []
  return settings.every(
    ({ ignore, announce }) =>
      !answersArp(effective(ignore), { onInterface: false, scope: 'global' }) &&
      !announcesArp(effective(announce), true),
  )
}
