import type { Occurrence } from '#wire/occurrences.ts'
import type { ClusterParts } from '../parts.ts'
import type { ClusterSettings } from '../settings/settings.ts'
import type { GroupedProblems } from './group.ts'

/** The parts of a cluster with their faults and their past: what the steps that join faults need. */
export interface FaultContext extends ClusterParts, GroupedProblems {
  readonly began: number
  readonly ended: number
  readonly occurrences: readonly Occurrence[]
  readonly settings: ClusterSettings
}
