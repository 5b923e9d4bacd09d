import type { FindingOf } from '@lvs/checks/core'
import type { Observed } from '@lvs/checks/facts'

/** The facts in all nodes of a tree. */
export function observedIn({ observed = {}, children }: FindingOf): Observed {
  return children.length === 0 ? observed : joinObserved([observed, ...children.map(observedIn)])
}

/** Joins the lists. Of any other fact, the first one counts. */
export function joinObserved(all: readonly Observed[]): Observed {
  const joined: Record<string, unknown> = {}
  for (const [key, value] of all.flatMap(each => Object.entries(each))) {
    const known: unknown = joined[key]
    joined[key] = Array.isArray(known) ? known.concat(value ?? []) : (known ?? value)
  }
  return joined
}
