import type { Outcome } from '../../probe/outcome.ts'
import type { DirectorSource } from '../site/directors.ts'
import type { Description } from '../wire/description/description.ts'

/** All that may tell what a director has. */
export interface Heard {
  /** As the site file or the command line names it, with its copy if it has one. */
  readonly named: DirectorSource
  /** Its last known description. The time is in milliseconds since the epoch. */
  earlier?: { readonly description: Description; readonly time: number }
  /** undefined while it has not answered. */
  answer?: Outcome<Description>
}

/** The director wins. If it does not answer, the newer of its last known description and its copy counts. */
export function chooseSource({ named, earlier, answer }: Heard, now: number): DirectorSource {
  const fresh = answer?.ok ? answer.value : undefined
  const silence = answer?.ok === false ? answer : undefined
  const use = (description: Description) => ({ ...named, description, model: description.model })
  if (earlier !== undefined) {
    const { description, time } = earlier
    const age = Math.max(0, now - time) / 1000
    if (fresh === undefined && time >= (named.copy?.modified ?? 0))
      return { ...use(description), age, silence, ...(answer === undefined && { isAwaited: true }) }
    // Somebody has edited the file, but keepalived still uses what it had then.
    if (fresh?.loaded === 'no' && description.loaded !== 'no' && age < (fresh.loadedAgo ?? 0))
      return {
        ...use({ ...description, loaded: 'no', manager: fresh.manager, edited: fresh }),
        age,
        isCurrent: true,
        next: fresh.model,
      }
    // Without a process, the agent can only guess the path.
    if (fresh?.loaded === 'stopped' && fresh.file !== description.file) return { ...use(description), age }
  }
  return fresh === undefined ? { ...named, silence } : { ...use(fresh), isCurrent: true }
}
