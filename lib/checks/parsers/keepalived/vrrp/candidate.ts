import { type Candidate, listTrackers, maxTrackers, plainProgram, type Watch } from '../candidate.ts'
import type { Script, VrrpInstance } from '../model.ts'
import { findSoughtProgram } from '../sought-program.ts'
import { owner } from './complete-setting.ts'
import { type Defaults, readConduct } from './conduct.ts'
import type { InstanceDraft, World } from './draft.ts'
import type { LinkedGroup } from './group.ts'
import { countTracked, listWatches } from './watches.ts'

const startCommand = /^(?:systemctl (?:re)?start (\w[\w.-]{0,59})|service (\w[\w.-]{0,59}) (?:re)?start)$/

/** Adds to each instance what decides its elections. One with too many trackers gets nothing. */
export function addCandidates(
  instances: readonly VrrpInstance[],
  world: World,
  linked: readonly LinkedGroup[],
  defaults: Defaults,
): VrrpInstance[] {
  const groups = new Map(linked.flatMap(each => each.members.map(({ instance }) => [instance, each.group])))
  const owned = new Set(
    world.instances.flatMap((draft, at) =>
      instances[at]?.priority.value === owner ? (groups.get(draft) ?? []) : [],
    ),
  )
  // Of two blocks with one name, the first counts.
  const scripts = new Map(world.scripts.toReversed().map(each => [each.name, each]))
  const addTiming = (watch: Watch): Watch => {
    if (watch.kind === 'interface') return { ...watch, ...defaults.interfaceDelays.get(watch.name) }
    const found = watch.kind === 'script' ? scripts.get(watch.name) : undefined
    if (found === undefined) return watch
    const { script, interval, fall, rise } = found
    const sought = findSoughtProgram(script.words)
    const looksFor: string | undefined = sought && `${sought.isPart ? '*' : ''}${sought.name}`
    return { ...watch, program: findProgram(script), looksFor, interval, fall, rise }
  }
  return instances.map((instance, at) => {
    const draft = world.instances[at] as InstanceDraft
    const group = groups.get(draft)
    if (countTracked(draft) + countTracked(group) > maxTrackers) return instance
    const priority = instance.priority.value
    const hasOwner = group !== undefined && owned.has(group)
    const watches = listWatches(draft, priority === owner, group, hasOwner).map(addTiming)
    const mayWait = instance.state.value === 'BACKUP' && !instance.strict
    const candidate: Candidate = {
      priority,
      nopreempt: instance.nopreempt && true,
      preemptDelay: (mayWait && draft.preemptDelay?.value) || undefined,
      group: group?.name,
      trackers: listTrackers(watches),
      notify: findNotify([...draft.scripts, ...(group?.scripts ?? [])]),
      conduct: { ...readConduct(draft, group, instance, defaults), watches },
    }
    return { ...instance, candidate }
  })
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
