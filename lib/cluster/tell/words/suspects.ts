/** Changes and differences in an alarm. They are facts, so no sentence here calls one the cause. */

import { fitToDirectors } from '../../../checks/fit-hints.ts'
import { daemon, fix, look } from '../../../core/action.ts'
import { formatTime } from '../../../core/days.ts'
import { count, joinWords, plural } from '../../../core/text.ts'
import { incubation, listChanges } from '../../diagnose/settings/past.ts'
import { rateAlone } from '../../diagnose/settings/rate.ts'
import type { Inquiry, Suspect } from '../../diagnose/settings/suspects.ts'
import type { Cluster } from '../../model/cluster.ts'
import { describeChange, describeDifference, describePending } from '../../model/settings/words.ts'
import { writeCommandLine } from '../../site/options/command-line.ts'
import { writeMoment } from '../../site/options/moment.ts'
import type { Section } from '../../wire/settings/schema.ts'
import { makeStep, type NextStep } from './steps.ts'

export function describeSuspect(suspect: Suspect, { ended }: Cluster): string {
  const hosts: string = joinWords(suspect.hosts, 3)
  switch (suspect.found) {
    case 'changed':
      return describeChange(suspect, ended)
    case 'earlier':
      return `before the last good look, ${describeChange(suspect, ended)}`
    case 'not loaded':
      return describePending(suspect, ended)
    case 'differs':
      return `a difference: ${describeDifference(suspect, suspect.other, hosts, ended)}`
  }
}

/** If nothing has changed on the way of a fault: what was compared, and what was not. */
export function describeUnchanged(
  { good, unchanged, suspects, unseen }: Inquiry,
  { settings, ended, trees }: Cluster,
): string[] {
  const hasNews: boolean = suspects.some(({ found }) => found === 'not loaded' || found === 'earlier')
  if (good === undefined || unchanged.length === 0 || hasNews)
    return suspects.length > 0 && unseen.length > 0
      ? [`the settings of ${joinWords(unseen, 3)} are unknown`]
      : []
  const sections: Section[] = unchanged.flatMap(host => settings.of(host).sections)
  const nameBriefly = ({ kind, name }: Section): string =>
    kind === 'program'
      ? 'programs'
      : kind === 'route'
        ? 'routes'
        : kind === 'certificate'
          ? 'certificates'
          : name
  const missing = new Set(unchanged.flatMap(host => settings.listUncovered(host, good.time).map(nameBriefly)))
  const compared = new Set(sections.map(nameBriefly)).difference(missing)
  if (unseen.length > 0) missing.add(joinWords(unseen, 3))
  else if (trees.some(({ balancer }) => balancer.proxy)) missing.add('the back ends')
  const since: string = `since the last good look at ${formatTime(good.time, ended)}`
  const gaps: string = missing.size === 0 ? '' : `. Not compared: ${[...missing].join(', ')}`
  return [
    `no setting has changed on ${joinWords(unchanged, 3)} ${since}. Compared: ${[...compared].join(', ')}${gaps}`,
  ]
}

/** What the first line says in place of a weak suspect. */
export function describeLead({ suspects }: Inquiry): string {
  const changes: Suspect[] = suspects.filter(({ found }) => found === 'changed' || found === 'earlier')
  const hosts: string = joinWords([...new Set(changes.flatMap(each => each.hosts))], 3)
  return changes.length === 0
    ? 'the cause is unknown'
    : `${plural(changes.length, 'A setting has', 'Settings have')} changed on ${hosts}`
}

export function describeWeak({ isProxyLikelier, workingHost }: Inquiry, cause: string): string[] {
  const ofSetting: string =
    workingHost === undefined
      ? 'this setting was the same in the last good look'
      : `${workingHost} works with the same setting`
  const reason: string = isProxyLikelier ? 'the proxy has changed' : ofSetting
  return [`a weak suspect, because ${reason}: ${cause}`]
}

/** The steps for the suspects, if no rule knows the cause. */
export function adviseOnLead({ suspects, isLead }: Inquiry, cluster: Cluster): NextStep[] {
  const [first] = suspects
  if (!isLead || first === undefined) return []
  const isEdit: boolean =
    ['changed', 'earlier'].includes(first.found) && first.kind !== 'listener' && first.name !== 'start'
  const undo: NextStep = makeStep(
    'look first',
    look('Check whether the changed settings are right, and undo a wrong one'),
    false,
  )
  const pending: Suspect | undefined = suspects.find(
    each => each.found === 'not loaded' && (each === first || each.kind === 'name'),
  )
  return [...(isEdit ? [undo] : []), ...(pending ? adviseReload(pending, cluster) : [])]
}

function adviseReload({ hosts, section }: Suspect, { settings, findDirector }: Cluster): NextStep[] {
  const load = (names: string): string => `If the new value is right, load it on ${names}`
  const { reload } = settings.of(hosts[0] ?? '').sections.find(({ name }) => name === section) ?? {}
  const directors = hosts.map(host => ({ host, manager: findDirector(host)?.manager }))
  const actions = reload
    ? [fix(load(joinWords(hosts, 3)), reload)]
    : fitToDirectors(directors, names => fix(load(names), daemon.reload))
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
  return [makeStep('also', look(text, `sudo ${writeCommandLine('status', call)}`), false)]
}

const recently: string = `${incubation / 60_000}m`

export function adviseOnMore({ more, good }: Inquiry, { naming }: Cluster): NextStep[] {
  if (more === 0) return []
  const time: string = good === undefined ? recently : writeMoment(good.time + 1_000)
  const action = look(
    `Show ${count(more, 'more change')}`,
    writeCommandLine('diff', [...naming, '--since', time]),
  )
  return [makeStep('also', action, false)]
}

const mostRecent: number = 3

/** Whoever asks by hand may know of a fault that no check sees. */
export function describeRecent(cluster: Cluster): string[] {
  const { settings, ended, naming } = cluster
  const changes = listChanges(settings.listHosts(), ended - incubation, cluster)
    .filter(({ kind, name }) => kind !== 'listener' && name !== 'start')
    .sort((one, other) => other.until - one.until || rateAlone(other) - rateAlone(one))
  const lines: string[] = changes.slice(0, mostRecent).map(each => describeChange(each, ended))
  const command: string = writeCommandLine('diff', [...naming, '--since', recently])
  return changes.length > mostRecent
    ? [...lines, `${count(changes.length - mostRecent, 'more change')}: ${command}`]
    : lines
}
