/** The types that judges use. With them, a wrong rule id or a wrong key of `values` does not compile. */

import type { RuleIdOf, ValuesOf } from '@lvs/host/findings'
import type { FindingOf } from './core/finding.ts'
import type { ruleTables } from './rules.ts'

/** The id of a rule of any check. */
export type RuleId = RuleIdOf<typeof ruleTables>

/** The values that a problem of any rule may have. */
export type KnownValues = ValuesOf<typeof ruleTables>

/** One node of the result of a check. A wrong rule id or a wrong key of `values` does not compile. */
export type Finding = FindingOf<RuleId, KnownValues>
