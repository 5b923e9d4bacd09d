import { spellHint } from '../../core/action.ts'
import type { Failure, Outcome } from '../../probe/outcome.ts'
import type { Probes } from '../../probe/probes.ts'
import type { Snapshot } from '../wire/look.ts'

/**
 * Takes a look, and adds the first write that fails. A store that the user has switched off is `missing`, which is not a fault.
 * @param isService a call by hand only gets a note, so it keeps its exit code on a read-only system
 */
export async function watchStore(
  probes: Probes,
  isService: boolean,
  takeLook: (probes: Probes) => Promise<Snapshot>,
): Promise<Snapshot> {
  const failures: Failure[] = []
  const pass = (outcome: Outcome<string>): Outcome<string> => {
    if (!outcome.ok && outcome.kind === 'denied') failures.push(outcome)
    return outcome
  }
  const look: Snapshot = await takeLook({
    ...probes,
    remember: (name, text) => probes.remember(name, text).then(pass),
    store: { ...probes.store, write: (name, text) => probes.store.write(name, text).then(pass) },
  })
  if (failures[0] === undefined) return look
  const { text: reason, hint: actions = [] } = failures[0]
  const text = `the monitoring host cannot store what it knows: ${reason}`
  if (!isService)
    return { ...look, notes: [...(look.notes ?? []), [text, spellHint(actions) ?? []].flat().join('. ')] }
  return { ...look, lapses: [...(look.lapses ?? []), { kind: 'no store', reason, actions }] }
}
