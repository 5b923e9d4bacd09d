import type { ObservedFacts } from '@lvs/checks/facts'
import type { FindingOf } from '@lvs/checks/rules'

/** Merges the observed facts of all nodes in a tree of findings. */
export function observedIn({ observed = {}, children }: FindingOf): ObservedFacts {
  return children.length === 0 ? observed : joinObserved([observed, ...children.map(observedIn)])
}

/** Merges observed facts. Lists are concatenated; of any other fact, the first one counts. */
export function joinObserved(all: readonly ObservedFacts[]): ObservedFacts {
  const joined: Record<string, unknown> = {}
  for (const [key, value] of all.flatMap(each => Object.entries(each))) {
    const known: unknown = joined[key]
    joined[key] = Array.isArray(known) ? known.concat(value ?? []) : (known ?? value)
  }
  return joined
}
