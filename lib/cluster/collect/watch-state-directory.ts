import type { Failure, Outcome, Probes } from '@lvs/host/probes'
import type { Gap } from '@lvs/plugin'
import { stateDirectoryGap } from '@lvs/plugin/runner'
import { formatHint } from '@lvs/plugin/text'
import type { Snapshot } from '#wire/snapshot.ts'

interface WithSnapshot {
  readonly snapshot: Snapshot
}

/**
 * Takes a snapshot, and adds the first failure of the state directory to it.
 * After a failure, it returns only the snapshot: the other keys of `Taken` were derived without that failure.
 * Only a refused write alarms, because the next write replaces a damaged file.
 * @param isService false for a call by hand, which only gets a note, so that it keeps its exit code on a read-only system
 */
export async function watchStateDirectory<Taken extends WithSnapshot>(
  probes: Probes,
  isService: boolean,
  takeSnapshot: (probes: Probes) => Promise<Taken>,
): Promise<Taken | WithSnapshot> {
  const gaps: Gap[] = []
  let refusal: Failure | undefined
  const write: Probes['store']['write'] = async (...asked) => {
    const written: Outcome<string> = await probes.store.write(...asked)
    if (!written.ok && written.kind === 'denied') refusal ??= written
    return written
  }
  const taken: Taken = await takeSnapshot({
    ...probes,
    store: { ...probes.store, write },
    noteGap: gap => (gap.kind === stateDirectoryGap.kind ? gaps.push(gap) : probes.noteGap?.(gap)),
  })
  const { snapshot } = taken
  const addNote = (note: string): WithSnapshot => ({
    snapshot: { ...snapshot, notes: [...new Set(snapshot.notes).add(note)] },
  })
  if (refusal === undefined) return gaps[0] === undefined ? taken : addNote(gaps[0].reason)
  const { text: reason, hint: actions = [] } = refusal
  const collectionErrors = [
    ...(snapshot.collectionErrors ?? []),
    { kind: 'no store', reason, actions } as const,
  ]
  if (isService) return { snapshot: { ...snapshot, collectionErrors } }
  return addNote(
    [`the monitoring host cannot write to its state directory: ${reason}`, formatHint(actions) ?? []]
      .flat()
      .join('. '),
  )
}
