/**
 * Describes the changed and differing settings that an alarm lists, and the steps for them. An `Inquiry` has these for one fault,
 * and `good` is the last snapshot without that fault. `found` says what a setting is: `changed`, edited but `not loaded`, or one
 * that `differs` from that of the working host `other`.
 */

import { findNamed } from '@lvs/host/data'
import { fix, inspect } from '@lvs/host/findings'
import { count, joinWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { writeCommandLine } from '#load/options/command-line.ts'
import { writeMoment } from '#load/options/time-option.ts'
import type { Cluster } from '#model/cluster.ts'
import { type Inquiry, type ListedSetting, maxListed } from '#model/group/changes/inquiry.ts'
import { listChanges } from '#model/group/changes/recent-changes.ts'
import {
  describeChange,
  describeDifference,
  describePending,
  formatSection,
} from '#model/settings/sentences.ts'
import { formatTime } from '#model/time.ts'
import { makeStep, type NextStep } from './steps.ts'

export function describeSetting(setting: ListedSetting, { ended }: Cluster): string {
  if (setting.found === 'changed') return describeChange(setting, ended)
  if (setting.found === 'not loaded') return describePending(setting, ended)
  return `a difference: ${describeDifference(setting, setting.other, joinWords(setting.hosts, 3), ended)}`
}

/** Lists the changes of a fault, and then the differences of its host. Of many differences, it only gives the number. */
export function describeSettings({ changes, differences }: Inquiry, cluster: Cluster): string[] {
  const [first] = differences
  const isShort: boolean = first === undefined || differences.length <= maxListed
  const lines: string[] = [...changes, ...(isShort ? differences : [])].map(each =>
    describeSetting(each, cluster),
  )
  if (isShort || first === undefined) return lines
  const command: string = writeCommandLine('diff', [...cluster.naming, first.other, ...first.hosts])
  return [
    ...lines,
    `${first.hosts} differs from ${first.other} in ${differences.length} settings: ${command}`,
  ]
}

/**
 * Says that no setting has changed on the path of a fault without a known cause, so that the reader searches elsewhere.
 * `unchanged` are the hosts of that path. It names the sections whose recorded changes do not reach back far enough.
 */
export function describeUnchanged({ good, unchanged }: Inquiry, { settings, ended }: Cluster): string[] {
  if (good === undefined || unchanged.length === 0) return []
  const uncompared = new Set(
    unchanged.flatMap(host => settings.listUncovered(host, good.time).map(({ name }) => formatSection(name))),
  )
  const gaps: string = uncompared.size === 0 ? '' : ` (not compared: ${joinWords([...uncompared], 3)})`
  return [`no setting has changed on ${joinWords(unchanged, 3)} since ${formatTime(good.time, ended)}${gaps}`]
}

/** Returns what the first line says instead of a finding that is not the cause. */
export function describeUnknownCause({ changes }: Inquiry): string {
  const hosts: string[] = uniq(changes.flatMap(change => change.hosts))
  return `the cause is unknown${hosts.length === 0 ? '' : `, but a setting has changed on ${joinWords(hosts, 3)}`}`
}

const doubts: Readonly<Record<NonNullable<Inquiry['doubt']>, string>> = {
  unchanged: 'this setting was the same while it worked',
  unlinked: 'nothing links it to this failure',
}

/** Shows the finding of a rule that is not the cause. */
export function describeDoubt({ doubt }: Inquiry, finding: string): string[] {
  return doubt === undefined ? [] : [`a check also reports this, but ${doubts[doubt]}: ${finding}`]
}

/**
 * Writes the command `lvs-checks diff --since`.
 * Only a recent time omits the date: a time alone means the last 24 hours, and the notification may wait for its reader.
 */
function writeDiff(since: number, { naming, ended }: Cluster): string {
  const moment: string = writeMoment(since - 1)
  // A moment is `2026-12-29T03:12:10`. It ends with Z if the local time is ambiguous, and must then stay whole.
  const isRecent: boolean = ended - since < 3_600_000 && !moment.endsWith('Z')
  return writeCommandLine('diff', [...naming, '--since', isRecent ? moment.slice(11, 16) : moment])
}

/** Returns the reload for a listed address or certificate that its program has not loaded. */
export function adviseReload({ changes }: Inquiry, { settings }: Cluster): NextStep[] {
  const pending = changes.find(
    ({ found, kind }) => found === 'not loaded' && (kind === 'name' || kind === 'certificate'),
  )
  if (pending === undefined) return []
  const { hosts, section } = pending
  const { reload } = findNamed(settings.of(hosts[0] ?? '').sections, section) ?? {}
  const action = fix(`If the new value is right, load it on ${joinWords(hosts, 3)}`, reload)
  return [makeStep('fix it', action, false)]
}

/** Returns the step for silent hosts: only `status` on their console can show what has changed there. */
export function adviseOnConsole(
  hosts: readonly string[],
  { services, index, findDirector }: Cluster,
): NextStep[] {
  const [host] = hosts
  if (host === undefined) return []
  // Nothing on a real server behind NAT shows that it is one, so the command must name the method and the port.
  const nat = services
    .flatMap(({ servers }) => servers)
    .find(each => each.method === 'NAT' && index.nameOf(each.address) === host)
  const call: string[] =
    nat && !findDirector(host) ? ['--call', `check_lvs_realserver --method NAT -p ${nat.port}`] : []
  const text: string = `On the console of ${joinWords(hosts, 3)}, see what has changed there`
  return [makeStep('also', inspect(text, `sudo ${writeCommandLine('status', ['-v', ...call])}`), false)]
}

/** Offers the command that lists all changes, if the alarm omits some. */
export function adviseOnMore({ good, omitted }: Inquiry, cluster: Cluster): NextStep[] {
  if (good === undefined || omitted === 0) return []
  const text: string = `${cluster.isOneHost ? 'See' : 'On the monitoring host, see'} ${count(omitted, 'more change')}`
  return [makeStep('also', inspect(text, writeDiff(good.time + 1_000, cluster)), false)]
}

const recentMinutes: number = 15
const maxRecent: number = 3

/**
 * Lists the recent changes of settings, without listening ports and restarts (the setting `start`).
 * Whoever runs the check by hand may know of a fault that no check sees.
 */
export function describeRecent(cluster: Cluster): string[] {
  const { settings, ended, naming } = cluster
  const changes = listChanges(settings.listHosts(), ended - recentMinutes * 60_000, cluster)
    .filter(({ kind, name }) => kind !== 'listener' && name !== 'start')
    .sort((one, other) => other.until - one.until)
  const lines: string[] = changes.slice(0, maxRecent).map(change => describeChange(change, ended))
  const command: string = writeCommandLine('diff', [...naming, '--since', `${recentMinutes}m`])
  return changes.length > maxRecent
    ? [...lines, `${count(changes.length - maxRecent, 'more change')}: ${command}`]
    : lines
}
