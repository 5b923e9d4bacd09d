/**
 * Describes the changed and differing settings that an alarm lists as suspects, and the steps for them.
 * They are facts, so no sentence here calls one the cause.
 */

import { fitToDirectors } from '@lvs/checks/advice'
import { daemon, fix, inspect, splitWarning, unique } from '@lvs/checks/core'
import { count, joinWords, plural } from '@lvs/plugin/text'
import { formatTime } from '#core/time.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Suspect } from '#model/group/suspects/ranking.ts'
import { listChanges, maxImpactDelayMs } from '#model/group/suspects/recent-changes.ts'
import { findUnprovenImpact, type UnprovenImpact } from '#model/group/suspects/suspected-impact.ts'
import type { SuspectSelection } from '#model/group/suspects/suspects.ts'
import {
  describeChange,
  describeDifference,
  describePending,
  findChain,
  formatSection,
} from '#model/settings/sentences.ts'
import { writeCommandLine } from '#site/options/command-line.ts'
import { writeMoment } from '#site/options/time-option.ts'
import { makeStep, type NextStep } from './steps.ts'

export function describeSuspect(suspect: Suspect, { ended }: Cluster): string {
  const hosts: string = joinWords(suspect.hosts, 3)
  switch (suspect.found) {
    case 'changed':
    case 'earlier':
      return describeChange(suspect, ended)
    case 'not loaded':
      return describePending(suspect, ended)
    case 'differs':
      return `a difference: ${describeDifference(suspect, suspect.other, hosts, ended)}`
  }
}

/** Says that no setting has changed on the path of a fault without a known cause, so that the reader searches elsewhere. */
export function describeUnchanged(
  { good, unchanged }: SuspectSelection,
  { settings, ended }: Cluster,
): string[] {
  if (good === undefined || unchanged.length === 0) return []
  const missing = new Set(
    unchanged.flatMap(host => settings.listUncovered(host, good.time).map(({ name }) => formatSection(name))),
  )
  const gaps: string = missing.size === 0 ? '' : ` (not compared: ${joinWords([...missing], 3)})`
  return [`no setting has changed on ${joinWords(unchanged, 3)} since ${formatTime(good.time, ended)}${gaps}`]
}

/** Returns what the first line says in place of a weak suspect. */
export function describeLead({ suspects }: SuspectSelection): string {
  const changes: Suspect[] = suspects.filter(({ found }) => found === 'changed' || found === 'earlier')
  const hosts: string = joinWords(unique(changes.flatMap(change => change.hosts)), 3)
  return changes.length === 0
    ? 'the cause is unknown'
    : `${plural(changes.length, 'A setting has', 'Settings have')} changed on ${hosts}`
}

/** Explains why the cause that a rule has found is only a weak suspect. */
export function describeWeakSuspect(
  { isProxyLikelier, workingHost }: SuspectSelection,
  cause: string,
): string[] {
  const ofSetting: string =
    workingHost === undefined
      ? 'this setting was the same in the last good snapshot'
      : `${workingHost} works with the same setting`
  const reason: string = isProxyLikelier ? 'the proxy has changed' : ofSetting
  return [`a weak suspect, because ${reason}: ${cause}`]
}

/** Returns the steps for the suspects, if no rule knows the cause. */
export function adviseOnLead(inquiry: SuspectSelection, cluster: Cluster): NextStep[] {
  const { suspects, isLead } = inquiry
  const edit: Suspect | undefined = findEdit(inquiry)
  const pending: Suspect | undefined = suspects.find(
    (suspect, at) => isLead && suspect.found === 'not loaded' && (at === 0 || suspect.kind === 'name'),
  )
  return [
    ...(edit ? [{ ...adviseUndo(edit, inquiry, cluster), isUndo: true }] : []),
    ...(pending ? adviseReload(pending, cluster) : []),
  ]
}

/** Returns the main suspect, if it is a change that somebody can undo. */
function findEdit({ suspects: [first], isLead }: SuspectSelection): Suspect | undefined {
  if (!isLead || (first?.found !== 'changed' && first?.found !== 'earlier')) return undefined
  const isEvent: boolean = first.kind === 'listener' || (first.kind === 'program' && first.name === 'state')
  // The rules for the IPVS table print the exact command.
  return isEvent || first.kind === 'ipvs' ? undefined : first
}

function adviseUndo(edit: Suspect, { isClear, moreSince }: SuspectSelection, cluster: Cluster): NextStep {
  const hosts: string = joinWords(edit.hosts, 3)
  const command: string | undefined = moreSince === undefined ? undefined : writeDiff(moreSince, cluster)
  const more: string = command === undefined ? '' : '. To see all changes'
  if (!isClear)
    return makeStep(`first step on ${hosts}`, inspect(`Undo the change if it is wrong${more}`, command), true)
  const ofRule: string = edit.after === undefined ? 'Restore this rule' : 'Remove this rule'
  return makeStep(
    `fix it on ${hosts}`,
    inspect(`${findChain(edit) ? ofRule : 'Undo this change'}${more}`, command),
    true,
  )
}

/**
 * Writes the command `lvs-checks diff --since`.
 * Only a recent time omits the date: a time alone means the last 24 hours, and the notification may wait for its reader.
 */
function writeDiff(since: number, { naming, ended }: Cluster): string {
  const moment: string = writeMoment(since - 1)
  const isRecent: boolean = ended - since < 3_600_000 && !moment.endsWith('Z')
  return writeCommandLine('diff', [...naming, '--since', isRecent ? moment.slice(11, 16) : moment])
}

function adviseReload({ hosts, section }: Suspect, { settings, findDirector }: Cluster): NextStep[] {
  const load = (names: string): string => `If the new value is right, load it on ${names}`
  const { reload } = settings.of(hosts[0] ?? '').sections.find(({ name }) => name === section) ?? {}
  const directors = hosts.map(host => ({ host, manager: findDirector(host)?.manager }))
  // If only one director waits, the others may have loaded the change already.
  const loadInOrder = (names: string): string =>
    hosts.length > 1
      ? `${splitWarning} Otherwise, if the new value is right, load it on ${names}`
      : load(names)
  const actions = reload
    ? [fix(load(joinWords(hosts, 3)), reload)]
    : fitToDirectors(directors, names => fix(loadInOrder(names), daemon.reload))
  return actions.map(action => makeStep('fix it', action, false))
}

export function adviseOnConsole(
  hosts: readonly string[],
  { services, index, findDirector }: Cluster,
): NextStep[] {
  const [host] = hosts
  if (host === undefined) return []
  // Nothing on a real server behind NAT shows that it is one.
  const nat = services
    .flatMap(({ servers }) => servers)
    .find(each => each.method === 'NAT' && index.nameOf(each.address) === host)
  const call: string[] =
    nat && !findDirector(host) ? ['--call', `check_lvs_realserver --method NAT -p ${nat.port}`] : []
  const text: string = `On the console of ${joinWords(hosts, 3)}, see what has changed there`
  return [makeStep('also', inspect(text, `sudo ${writeCommandLine('status', ['-v', ...call])}`), false)]
}

const recently: string = `${maxImpactDelayMs / 60_000}m`

/** Offers the command that lists all changes, because the choice of the suspects may be wrong. */
export function adviseOnMore(inquiry: SuspectSelection, cluster: Cluster): NextStep[] {
  if (inquiry.moreSince === undefined || findEdit(inquiry)) return []
  return [makeStep('also', inspect('See all changes', writeDiff(inquiry.moreSince, cluster)), false)]
}

const signs: Readonly<Record<UnprovenImpact['sign'], string>> = {
  failures: 'some requests have failed',
  rejections: 'some requests were rejected',
}

/**
 * Names a change that may have affected clients, although no check proves it.
 * With `isBrief`, only refers to `-v`, because an OK result lists no change.
 */
export function describeUnprovenImpact(cluster: Cluster, isBrief: boolean): string[] {
  const impact: UnprovenImpact | undefined = findUnprovenImpact(cluster)
  if (impact === undefined) return []
  const { change, sign } = impact
  return isBrief
    ? [`A new setting on ${joinWords(change.hosts, 3)} may be why ${signs[sign]}: use -v`]
    : [`${describeChange(change, cluster.ended)}. This may be why ${signs[sign]}`]
}

const maxRecent: number = 3

/** Lists the recent changes of settings. Whoever runs the check by hand may know of a fault that no check sees. */
export function describeRecent(cluster: Cluster): string[] {
  const { settings, ended, naming } = cluster
  const changes = listChanges(settings.listHosts(), ended - maxImpactDelayMs, cluster)
    .filter(({ kind, name }) => kind !== 'listener' && name !== 'start')
    .sort((one, other) => other.until - one.until)
  const lines: string[] = changes.slice(0, maxRecent).map(change => describeChange(change, ended))
  const command: string = writeCommandLine('diff', [...naming, '--since', recently])
  return changes.length > maxRecent
    ? [...lines, `${count(changes.length - maxRecent, 'more change')}: ${command}`]
    : lines
}
