import type { Candidate, Tracker } from '../candidate.ts'
import { mostTrackers, plainProgram } from '../election.ts'
import type { Script, VrrpInstance } from '../model.ts'
import type { InstanceDraft, StateDraft, World } from './draft.ts'
import type { LinkedGroup } from './group.ts'

const owner = 255
const kinds = ['script', 'process', 'file', 'bfd', 'interface'] as const
const startCommand = /^(?:systemctl (?:re)?start (\w[\w.-]{0,59})|service (\w[\w.-]{0,59}) (?:re)?start)$/

/** Adds to each instance what decides its elections. One with too many trackers gets nothing. */
export function addCandidates(
  instances: readonly VrrpInstance[],
  world: World,
  linked: readonly LinkedGroup[],
): VrrpInstance[] {
  const groups = new Map(linked.flatMap(each => each.members.map(({ instance }) => [instance, each.group])))
  const owned = new Set(
    world.instances.flatMap((draft, at) =>
      instances[at]?.priority.value === owner ? (groups.get(draft) ?? []) : [],
    ),
  )
  // Of two blocks with one name, the first counts.
  const scripts = new Map(world.scripts.toReversed().map(each => [each.name, each]))
  const addTiming = (tracker: Tracker): Tracker => {
    const found = tracker.kind === 'script' ? scripts.get(tracker.name) : undefined
    if (found === undefined) return tracker
    return { ...tracker, program: findProgram(found.script), interval: found.interval, fall: found.fall }
  }
  return instances.map((instance, at) => {
    const draft = world.instances[at] as InstanceDraft
    const group = groups.get(draft)
    if (countTracked(draft) + countTracked(group) > mostTrackers) return instance
    const priority = instance.priority.value
    const isUnweighted = group !== undefined && group.weighted === undefined
    const why = priority === owner ? 'priority 255' : isUnweighted ? 'sync group' : undefined
    const own = listTrackers(draft).map(each => dropWeight(each, why))
    const shared = listTrackers(group).map(each =>
      group && owned.has(group) ? { ...each, weight: 0 } : each,
    )
    const trackers = new Map([...own, ...shared].map(each => [`${each.kind} ${each.name}`, each]))
    const mayWait = instance.state.value === 'BACKUP' && !instance.strict
    const candidate: Candidate = {
      priority,
      nopreempt: instance.nopreempt && true,
      preemptDelay: (mayWait && draft.preemptDelay?.value) || undefined,
      group: group?.name,
      trackers: [...trackers.values()]
        .filter(({ kind, weight, ignoredFor }) => kind !== 'interface' || (weight !== 0 && !ignoredFor))
        .map(addTiming),
      notify: findNotify([...draft.scripts, ...(group?.scripts ?? [])]),
    }
    return { ...instance, candidate }
  })
}

function countTracked(draft: StateDraft | undefined): number {
  return kinds.reduce((sum, kind) => sum + (draft?.tracks[kind].length ?? 0), 0)
}

function listTrackers(draft: StateDraft | undefined): Tracker[] {
  return kinds.flatMap(kind =>
    (draft?.tracks[kind] ?? []).map(({ name, weight, isReversed, path }) => ({
      kind,
      name,
      path,
      weight: isReversed ? 0 - weight : weight,
      isReversed: isReversed || undefined,
    })),
  )
}

/** checkWeights() reports these cases. */
function dropWeight(tracker: Tracker, why: Tracker['ignoredFor']): Tracker {
  const { kind, weight } = tracker
  if (why === undefined || weight === 0 || (kind === 'process' && why === 'sync group')) return tracker
  return kind === 'file' && weight === 1 ? { ...tracker, weight: 0 } : { ...tracker, ignoredFor: why }
}

function findNotify(scripts: readonly Script[]): Candidate['notify'] {
  const [script] = ['notify_master', 'notify'].flatMap(name =>
    scripts.filter(({ keyword }) => keyword === name),
  )
  const program = script && findProgram(script)
  if (script === undefined || program === undefined) return undefined
  const [, unit, service] =
    startCommand.exec([program.split('/').at(-1), ...script.words.slice(1)].join(' ')) ?? []
  return { keyword: script.keyword, program, starts: unit ?? service }
}

function findProgram({ words: [program = ''] }: Script): string | undefined {
  return plainProgram.test(program) ? program : undefined
}
