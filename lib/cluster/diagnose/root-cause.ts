/** Decides how much is known about the cause of a fault. Its sentence and its steps follow from that. */

import type { Fault } from '#model/fault.ts'
import { isUnexplained } from '#model/group/group-faults.ts'
import type { Problem } from '#model/problem.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { FaultDetails } from './details.ts'

export type RootCause =
  /** A check has seen this on its host, and all that fails depends on it. Only such a cause gets the fix of its rule. */
  | { readonly certainty: 'proven'; readonly observation: Problem }
  /** A check has seen this on the path of the failing clients, but nothing links it to their failure. */
  | { readonly certainty: 'suspected'; readonly finding: Problem }
  /** The checks know what fails, but not why. */
  | { readonly certainty: 'unknown' }

/**
 * The cause is unknown for a mere symptom, if the settings speak against it (`doubt`), or if a running host is unreachable
 * (`cutOff`). It is only suspected if the evidence contradicts it (`isDoubted`), or if another cause fits too (`hasRival`).
 */
export function findRootCause(fault: Fault, { inquiry, cutOff }: FaultDetails): RootCause {
  const { cause } = fault
  const isSymptom: boolean = isUnexplained(cause) || (hasTrait(cause.rule, 'of traffic') && !cause.hasOwnFix)
  if (isSymptom || inquiry?.doubt || cutOff) return { certainty: 'unknown' }
  return fault.isUnproven || ((cause.isDoubted || cause.hasRival) && fault.hurtsUsers)
    ? { certainty: 'suspected', finding: cause }
    : { certainty: 'proven', observation: cause }
}
