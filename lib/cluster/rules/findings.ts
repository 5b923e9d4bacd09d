/** The rules of the checks together with those of the cluster, and the types that follow from them. */

import { type FindingOf, ruleTables } from '@lvs/checks/rules'
import type { RuleIdOf, ValuesOf } from '@lvs/host/findings'
import { clusterRules } from './cluster.ts'
import { failoverRules } from './failover.ts'

export const tables = {
  ...ruleTables,
  check_lvs_cluster: clusterRules,
  check_lvs_failover: failoverRules,
} as const

/** The id of a rule of any check, also of the cluster. */
export type RuleId = RuleIdOf<typeof tables>

/** The values that a problem of any rule may have. */
export type KnownValues = ValuesOf<typeof tables>

export type Finding = FindingOf<RuleId, KnownValues>

/** Casts any values to `KnownValues`. Only for the final result of a check, whose values no code reads. */
export function castToKnownValues(values: object | undefined): KnownValues | undefined {
  return values
}
