/** How likely a setting is to explain a fault. This only orders facts, and proves nothing. */

import type { SettingKind } from '../../../core/setting.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Fault } from '../../model/fault.ts'
import type { OnHosts } from '../../model/settings/changes.ts'
import { hasTrait, isMistakeInFile } from '../../rules/rule-index.ts'
import type { SectionDifference } from '../../wire/settings/pack.ts'
import { isBeside, namesFailing, type Way } from './way.ts'

/** A listener usually follows from another change, and most sysctls and limits only tune. */
const weights: Readonly<Record<SettingKind, number>> = {
  name: 5,
  keepalived: 4,
  proxy: 4,
  filter: 4,
  link: 4,
  ipvs: 4,
  route: 4,
  address: 3,
  sysctl: 3,
  program: 2,
  listener: 0,
  certificate: 0,
}

type Reason = readonly [applies: boolean, points: number]

function addUp(...reasons: readonly Reason[]): number {
  return reasons.reduce((sum, [applies, points]) => sum + (applies ? points : 0), 0)
}

/** A higher number comes first. */
export function rate(difference: OnHosts<SectionDifference>, way: Way): number {
  const { kind, hosts } = difference
  const isOn = (some: ReadonlySet<string>): boolean => hosts.some(each => some.has(each))
  return addUp(
    [true, rateAlone(difference)],
    [isOn(way.hosts), 4],
    [isOn(way.failing), 2],
    [isOn(way.failing) && way.blamed.includes(kind), 4],
    [namesFailing(difference, way), 2],
    [way.isAnswered && !way.isCut && kind === 'proxy', 2],
    [way.isCut && (kind === 'proxy' || kind === 'keepalived') && !namesFailing(difference, way), -2],
    [isOn(way.siblings), -3],
    [isBeside(difference, way), -5],
  )
}

/** Without a fault, only the change itself shows how drastic it is. */
export function rateAlone({ kind, name, within, before, after }: SectionDifference): number {
  const whole: string = [...within, name, before, after].join(' ')
  const ratio: number = readLast(after) / readLast(before)
  return addUp(
    [true, weights[kind]],
    [kind === 'program' && after === 'stopped', 5],
    // Less of something hurts more often than more of it.
    [ratio < 0.6, 1],
    [ratio > 1 && Number.isFinite(ratio) && !/port|listen|_id$/.test(name), -1],
    [/^lo |\.lo\.| (?:127\.0\.0\.1|::1)\//.test(whole), -3],
    [kind === 'filter' && before === undefined && /\b(?:accept|mark|log)\b/i.test(whole), -3],
    [name === 'start' || name === 'weight' || name === 'txqueuelen', -3],
  )
}

/** NaN unless the value only has numbers. */
function readLast(value: string = ''): number {
  return /^[\d ]+$/.test(value) ? Number(value.split(' ').at(-1)) : Number.NaN
}

/** Two rules guess: which stopped unit belongs to a closed port, and that any mistake in keepalived.conf may hurt clients. */
export function outranksCause(
  change: OnHosts<SectionDifference>,
  fault: Fault,
  way: Way,
  { settings }: Cluster,
): boolean {
  const { kind, name, before = '', hosts } = change
  const { rule, check, values, host } = fault.cause
  if (kind !== 'proxy' || !hosts.includes(host) || isBeside(change, way)) return false
  // A proxy that does not run sends no section.
  if (!settings.of(host).sections.some(each => each.name === change.section)) return false
  if (isMistakeInFile(check, rule)) return fault.isUnproven && way.isAnswered
  const [, port = ''] = /^\S*?(\d+)(?: |$)/.exec(before) ?? []
  return (
    hasTrait(values.reason ?? rule, 'no socket') &&
    values.unit !== undefined &&
    (name === 'bind' || name === 'listen') &&
    way.words.has(port)
  )
}
