import { spellHint } from '../../core/action.ts'
import type { Failure, Outcome } from '../../probe/outcome.ts'
import type { Probes } from '../../probe/probes.ts'
import { toOwnReport } from '../agent/summarize.ts'
import { report } from '../rules/cluster.ts'
import type { Look } from '../wire/look.ts'

/** Probes that notice the first write that fails. A store that the user has switched off is `missing`, which is not a fault. */
export function watchWrites(probes: Probes, notice: (failure: Failure) => void): Probes {
  const pass = (outcome: Outcome<string>): Outcome<string> => {
    if (!outcome.ok && outcome.kind === 'denied') notice(outcome)
    return outcome
  }
  return {
    ...probes,
    remember: (name, text) => probes.remember(name, text).then(pass),
    store: { ...probes.store, write: (name, text) => probes.store.write(name, text).then(pass) },
  }
}

/**
 * Adds to a look that the store cannot be written.
 * @param isService a call by hand only gets a note, so it keeps its exit code on a read-only system
 */
export function addUnstored(
  look: Look,
  { text: reason, hint: actions = [] }: Failure,
  isService: boolean,
): Look {
  const text = `the monitoring host cannot store what it knows: ${reason}`
  if (!isService)
    return { ...look, notes: [...(look.notes ?? []), [text, spellHint(actions) ?? []].flat().join('. ')] }
  const own = toOwnReport('', report('cannot-store', text, { actions }), look.ended)
  return { ...look, reports: [...look.reports, own] }
}
