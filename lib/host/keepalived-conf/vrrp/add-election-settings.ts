/**
 * Collects for each VRRP instance the settings that decide which director becomes MASTER: priority, preemption, sync group
 * and trackers.
 */

import { sumBy } from 'es-toolkit/math'
import {
  type DetailedTracker,
  type ElectionSettings,
  listTrackers,
  maxTrackers,
  plainProgram,
} from '../election-settings.ts'
import type { Written } from '../keyword.ts'
import type { Script, VrrpInstance } from '../model.ts'
import { findSoughtProgram } from '../sought-program.ts'
import type { Statement } from '../tree.ts'
import { addressOwnerPriority } from './complete-setting.ts'
import type { GroupDraft, InstanceDraft, StateDraft, VrrpProcessDraft } from './draft.ts'
import { type ElectionDefaults, readElectionSettings } from './election-settings.ts'
import type { LinkedGroup } from './group.ts'

const startCommand = /^(?:systemctl (?:re)?start (\w[\w.-]{0,59})|service (\w[\w.-]{0,59}) (?:re)?start)$/

/** Adds `candidate`, the settings that decide its elections, to each instance. An instance with too many trackers gets none. */
export function addCandidates(
  instances: readonly VrrpInstance[],
  world: VrrpProcessDraft,
  linked: readonly LinkedGroup[],
  defaults: ElectionDefaults,
): VrrpInstance[] {
  const groups = new Map(
    linked.flatMap(group => group.members.map(({ instance }) => [instance, group.group])),
  )
  const groupsWithOwner = new Set(
    world.instances.flatMap((draft, at) =>
      instances[at]?.priority.value === addressOwnerPriority ? (groups.get(draft) ?? []) : [],
    ),
  )
  // Of two blocks with one name, the first counts.
  const scripts = new Map(world.scripts.toReversed().map(script => [script.name, script]))
  const addTiming = (watch: DetailedTracker): DetailedTracker => {
    if (watch.kind === 'interface') return { ...watch, ...defaults.interfaceDelays.get(watch.name) }
    const found = watch.kind === 'script' ? scripts.get(watch.name) : undefined
    if (found === undefined) return watch
    const { script, interval, fall, rise } = found
    const sought = findSoughtProgram(script.words)
    // For a script such as `pgrep nginx`: the process or unit that it tests. `*` means that a part of the name is enough.
    const looksFor: string | undefined = sought && `${sought.isPart ? '*' : ''}${sought.name}`
    return { ...watch, program: findProgram(script), looksFor, interval, fall, rise }
  }
  return instances.map((instance, at) => {
    const draft = world.instances[at] as InstanceDraft
    const group = groups.get(draft)
    if (countTracked(draft) + countTracked(group) > maxTrackers) return instance
    const priority = instance.priority.value
    const hasOwner = group !== undefined && groupsWithOwner.has(group)
    const watches = listWatches(draft, priority === addressOwnerPriority, group, hasOwner).map(addTiming)
    const mayWait = instance.state.value === 'BACKUP' && !instance.strict
    const candidate: ElectionSettings = {
      priority,
      nopreempt: instance.nopreempt && true,
      preemptDelay: (mayWait && draft.preemptDelay?.value) || undefined,
      group: group?.name,
      trackers: listTrackers(watches),
      notify: findNotify([...draft.scripts, ...(group?.scripts ?? [])]),
      conduct: { ...readElectionSettings(draft, group, instance, defaults), watches },
    }
    return { ...instance, candidate }
  })
}

function findNotify(scripts: readonly Script[]): ElectionSettings['notify'] {
  const [script] = ['notify_master', 'notify'].flatMap(name =>
    scripts.filter(({ keyword }) => keyword === name),
  )
  const program = script && findProgram(script)
  if (script === undefined || program === undefined) return undefined
  const [, unit, service] =
    startCommand.exec([program.split('/').at(-1), ...script.words.slice(1)].join(' ')) ?? []
  return { keyword: script.keyword, program, starts: unit ?? service }
}

export function findProgram({ words: [program = ''] }: Script): string | undefined {
  return plainProgram.test(program) ? program : undefined
}

const kinds = ['script', 'process', 'file', 'bfd', 'interface'] as const

/** The words that name an interface in the lines of a list. */
const interfaceWords: ReadonlyMap<string, readonly string[]> = new Map([
  ['virtual_ipaddress', ['dev']],
  ['virtual_ipaddress_excluded', ['dev']],
  ['virtual_routes', ['dev', 'oif']],
  ['virtual_rules', ['dev', 'iif', 'oif']],
])

function countTracked(draft: StateDraft | undefined): number {
  return sumBy(kinds, kind => draft?.tracks[kind].length ?? 0)
}

/**
 * Returns everything that an instance tracks, merged as vrrp_complete_instance() and sync_group_tracking_init() of
 * keepalived's vrrp.c do. `hasOwner` is true if a member of the sync group has priority 255.
 */
function listWatches(
  draft: InstanceDraft,
  isOwner: boolean,
  group: GroupDraft | undefined,
  hasOwner: boolean,
): DetailedTracker[] {
  // `weighted` is sync_group_tracking_weight.
  const isUnweighted = group !== undefined && group.weighted === undefined
  const trackers = listWritten(draft)
    .filter(({ kind, name }) => kind !== 'interface' || name !== draft.interface?.value)
    .map(tracker => dropWeight(tracker, isOwner, isUnweighted))
  const shared = listWritten(group).map(
    (tracker): DetailedTracker => ({ ...tracker, weight: hasOwner ? 0 : tracker.weight, isOfGroup: true }),
  )
  const watches = new Map<string, DetailedTracker>()
  for (const watch of [...trackers, ...listImplied(draft), ...shared]) {
    const key = `${watch.kind} ${watch.name}`
    // keepalived keeps a tracker without weight. Otherwise the later one counts.
    if (watches.get(key)?.weight !== 0) watches.set(key, watch)
  }
  return [...watches.values()]
}

function listWritten(draft: StateDraft | undefined): DetailedTracker[] {
  return kinds.flatMap(kind =>
    (draft?.tracks[kind] ?? []).map(
      ({ name, weight, isReversed, path, looksFor, mark, weightMark, downDelay, upDelay }) => ({
        kind,
        name,
        path,
        looksFor,
        weight: isReversed ? 0 - weight : weight,
        isReversed: isReversed || undefined,
        mark: weightMark ?? mark,
        downDelay,
        upDelay,
      }),
    ),
  )
}

/**
 * Marks a tracker that keepalived ignores because of priority 255 or a sync group, or sets the default weight of a file to
 * 0. `checkWeights` reports these cases.
 */
function dropWeight(watch: DetailedTracker, isOwner: boolean, isUnweighted: boolean): DetailedTracker {
  const { kind, weight, isReversed } = watch
  // keepalived logs that it ignores the weight of an interface in a sync group, but it has registered that weight before.
  const isDropped = isOwner || (isUnweighted && kind !== 'process' && kind !== 'interface')
  if (weight === 0 || !isDropped) return watch
  // The default weight of a file is 1, and `listWritten` has negated it for `reverse`.
  const isDefault = kind === 'file' && weight === (isReversed ? -1 : 1)
  if (isDefault) return { ...watch, weight: 0 }
  return { ...watch, ignoredFor: isOwner ? 'priority 255' : 'sync group' }
}

/** Returns the interfaces that an instance tracks implicitly: its own, and those of its VIPs, routes and rules. */
function listImplied({ interface: own, vmacName, statement }: InstanceDraft): DetailedTracker[] {
  const lines = statement.block?.statements ?? []
  const tracksOwn = !lines.some(({ keyword }) => keyword === 'dont_track_primary')
  const others = lines.flatMap(list =>
    listNamed(list).filter(
      ({ value }) => value !== vmacName && (value !== own?.value || !list.keyword.startsWith('virtual_ip')),
    ),
  )
  return [...(own !== undefined && tracksOwn ? [own] : []), ...others].map(({ value, mark }) => ({
    kind: 'interface',
    name: value,
    weight: 0,
    mark,
  }))
}

function listNamed({ keyword, block }: Statement): Written<string>[] {
  const before = interfaceWords.get(keyword)
  if (before === undefined) return []
  return (block?.statements ?? [])
    .filter(({ words }) => !words.some(({ text }) => text === 'no_track'))
    .flatMap(({ words }) => words.filter((_, at) => before.includes(words[at - 1]?.text ?? '')))
    .map(({ text, mark }) => ({ value: text, mark }))
}
