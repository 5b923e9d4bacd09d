/** Rates how well a setting can explain a fault. The rating only selects facts to show, and proves nothing. */

import { findRule, hasTrait, isMistakeInFile } from '#rules/rule-index.ts'
import type { SectionDifference } from '#wire/settings/pack.ts'
import type { Fault } from '../../fault.ts'
import type { OnHosts } from '../../settings/changes.ts'
import {
  type ChangeSeverity,
  findChangeSeverity,
  findSettingArea,
  type SettingArea,
} from '../../settings/effect.ts'
import type { FaultContext } from '../context.ts'
import { type FaultPath, isUnrelatedSetting, mentionsFailingPart } from './fault-path.ts'
import { matchPackets } from './packets.ts'

/** A fault, with everything that is needed to rate its suspects. */
export interface FaultAnalysis {
  readonly fault: Fault
  readonly way: FaultPath
  readonly context: FaultContext
  /** True if no rule has proven a cause. */
  readonly isOpen: boolean
  /** True if the cluster has worked with the setting that the rule blames. */
  readonly isWeak: boolean
}

export const severityPoints: Readonly<Record<ChangeSeverity, number>> = { drastic: 6, unknown: 3, mild: -1 }

/** Rates a setting as a suspect: higher is likelier. 0 or less means that the setting cannot explain the fault. */
export function rateSuspect(difference: OnHosts<SectionDifference>, own: FaultAnalysis): number {
  const { fault, way: path, context, isOpen } = own
  const { kind, hosts } = difference
  const isOn = (some: ReadonlySet<string>): boolean => hosts.some(host => some.has(host))
  // The first line already names the stopped unit.
  if (
    fault.cause.values.unit !== undefined &&
    !own.isWeak &&
    kind === 'program' &&
    difference.after === 'stopped'
  )
    return 0
  const blamed: boolean = isBlamed(difference, own)
  if (!blamed && (!isOn(path.hosts) || isUnrelatedSetting(difference, path) || !canCause(difference, own)))
    return 0
  const isOnDirector: boolean = hosts.some(host => context.findDirector(host))
  // Only a director runs IPVS.
  if (kind === 'sysctl' && difference.name.includes('.vs.') && !isOnDirector) return 0
  const packets = matchPackets(difference, path, context)
  if (packets === 'others' && !blamed) return 0
  const isNamed: boolean = mentionsFailingPart(difference, path)
  const severity: ChangeSeverity = findChangeSeverity(difference)
  const isAimed: boolean = packets === 'failing' || (packets === undefined && isNamed)
  const isOfBackend: boolean = path.defect !== undefined && isOnDirector
  const reasons: readonly (readonly [applies: boolean, points: number])[] = [
    [blamed, isOpen ? 3 : 6],
    [isOn(path.failing), 1],
    [kind === fault.shared?.cut?.kind && severity === 'drastic', 4],
    [isAimed, severity === 'mild' ? 0 : 2],
    [packets === 'others' || packets === 'unlikely', -5],
    [kind === 'proxy' && path.isAnswered && path.defect === undefined, 1],
    [takesAddress(difference, context), 4],
    // A mark only acts through another setting.
    [kind === 'filter' && /-j (?:CONN)?MARK\b|\bmark set\b/.test(difference.after ?? ''), -2],
    // Most sysctls only tune.
    [kind === 'sysctl', -1],
    // A setting for all packets would hit the other back ends too, and one of a single director would spare the others.
    [
      isOfBackend &&
        path.reachesOthers &&
        !isAimed &&
        findSettingArea(difference) === 'packets' &&
        kind !== 'link',
      severity === 'drastic' ? -2 : -4,
    ],
    [isOfBackend && fault.alike.some(({ host }) => context.findDirector(host) && !hosts.includes(host)), -4],
    // Another real server fails in the same way without this setting.
    [!blamed && !isOnDirector && path.failingServers.some(server => !hosts.includes(server)), -6],
    // Another director reaches the back ends with this setting.
    [isOfBackend && isOn(new Set(fault.cause.values.witnesses?.split(' '))), -4],
    // A director treats all servers of a pool alike, unless a setting names one.
    [Boolean(fault.cause.traffic?.outliers.length) && isOnDirector && !isAimed, -4],
    // Other real servers work with this setting, or behind this director.
    [isOn(path.siblings) || (isOnDirector && path.siblings.size > 0 && !isOn(path.failing)), -2],
  ]
  return reasons.reduce((sum, [applies, more]) => sum + (applies ? more : 0), severityPoints[severity])
}

/** True if a real server has got an address of the directors, on an interface that answers ARP. */
function takesAddress(
  { kind, after = '', hosts }: OnHosts<SectionDifference>,
  context: FaultContext,
): boolean {
  const [address = ''] = after.split('/')
  const { index, directors, findDirector } = context
  if (kind !== 'address' || / on (?:lo|tunl|dummy)/.test(after) || hosts.some(host => findDirector(host)))
    return false
  return index.isVip(address) || directors.some(({ addresses }) => addresses.includes(address))
}

/** True if the rule of the cause blames this kind of setting on this host. */
export function isBlamed(
  difference: OnHosts<SectionDifference>,
  { fault, way: path, isWeak }: FaultAnalysis,
): boolean {
  const { kind, name, hosts } = difference
  const { check, rule } = fault.cause
  if (isWeak || !hosts.some(host => (kind === 'certificate' ? path.hosts : path.failing).has(host)))
    return false
  if (isMistakeInFile(check, rule)) return kind === 'keepalived' && !fault.isUnproven
  if (kind === 'sysctl' && !name.includes(findRule(check, rule)?.sysctl ?? '')) return false
  if (kind === 'program' && difference.after === 'stopped') return path.blamed.includes('listener')
  if (kind === 'program' && name === 'max open files')
    return path.blamed.includes(kind) && findChangeSeverity(difference) !== 'mild'
  return path.blamed.includes(kind) && !isUnrelatedSetting(difference, path)
}

function canCause(difference: OnHosts<SectionDifference>, own: FaultAnalysis): boolean {
  const { fault, way: path, isOpen } = own
  const { kind, name, hosts } = difference
  const { check, rule, values, place } = fault.cause
  // No setting has stopped keepalived. But the failover may have activated a wrong setting that no check sees.
  if (values.ending === 'stopped')
    return findChangeSeverity(difference) === 'drastic' && hosts.every(host => path.successors.includes(host))
  if (values.program !== undefined) return kind === 'proxy' || name === 'script'
  if (hasTrait(rule, 'silent host') && place !== 'VIP' && !hosts.some(host => path.failing.has(host)))
    return false
  // The server has named the reason for its error, so only another target can have led there.
  if (values.namesCause && findChangeSeverity(difference) !== 'drastic') return false
  if (isOpen || (path.blamed.length === 0 && !isMistakeInFile(check, rule)))
    return fitsSymptom(difference, own)
  // The rule knows the wrong setting, but another one may have taken it away, or have made it necessary.
  return findChangeSeverity(difference) === 'drastic' && fault.hurtsUsers
}

/** True if what a setting controls fits the way in which clients fail. */
function fitsSymptom(
  difference: OnHosts<SectionDifference>,
  { fault, way: path, context }: FaultAnalysis,
): boolean {
  const { name, within, hosts } = difference
  const { defect, isAnswered, isGatewayError, isOfElection, services } = path
  const isDrastic: boolean = findChangeSeverity(difference) === 'drastic'
  const isOnDirector: boolean = hosts.every(host => context.findDirector(host))
  const usesProxy: boolean = services.some(({ scheduler }) => scheduler === undefined)
  const area: SettingArea = findSettingArea(difference)
  // Neither IPVS nor a proxy answers ping or ARP.
  if ((area === 'balancing' || area === 'requests') && fault.cause.place === 'VIP') return false
  switch (area) {
    case 'election':
      return isOfElection || services.length === 0 || (isDrastic && !isAnswered && defect === undefined)
    case 'balancing':
      return defect === undefined && !isAnswered
    case 'requests':
      if (defect === undefined) return true
      if (name === 'server_name') return false
      if ((within[0] ?? name).startsWith('frontend')) return mentionsFailingPart(difference, path)
      return isDrastic
    case 'packets':
      // An application may fail because it does not reach its database.
      if (!isOnDirector) return !isAnswered || isGatewayError || isDrastic
      // A lost packet does not refuse a connection.
      if (defect === 'port')
        return isDrastic && !/\bdrop\b/i.test(difference.after ?? '') && difference.kind !== 'route'
      // A response of the application has passed the director in both directions.
      return !isAnswered || (usesProxy && isGatewayError)
    case 'process':
      if (within[0] === 'keepalived') return usesProxy ? isOfElection : !isAnswered
      return defect === undefined || isDrastic
    case 'certificate':
      return defect === undefined && !isAnswered && usesProxy
  }
}

/**
 * True if a proxy has been told to leave the port that is closed.
 * That is likelier than the cause that the rule names, because the rule only guesses which stopped unit belongs to a port.
 */
export function outranksCause(change: OnHosts<SectionDifference>, fault: Fault, path: FaultPath): boolean {
  const { kind, name, before = '', hosts } = change
  const { rule, values, host } = fault.cause
  if (kind !== 'proxy' || !hosts.includes(host)) return false
  const [, port = ''] = /^\S*?(\d+)(?: |$)/.exec(before) ?? []
  return (
    hasTrait(values.reason ?? rule, 'no socket') &&
    values.unit !== undefined &&
    (name === 'bind' || name === 'listen') &&
    path.words.has(port)
  )
}
