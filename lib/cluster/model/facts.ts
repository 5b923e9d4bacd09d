import type { Snapshot } from '#wire/snapshot.ts'
import type { Evidence } from './evidence/evidence.ts'
import type { FloatingRole } from './normalize/floating-roles.ts'
import type { ClusterParts } from './parts.ts'
import type { Problem } from './problem.ts'

/** All that a rule of the cluster may read. No stage changes it. */
export interface Facts extends ClusterParts {
  /** The snapshot in the format of this version, whichever version has taken it. */
  readonly snapshot: Snapshot
  readonly roles: readonly FloatingRole[]
  readonly evidence: Evidence
  /** What the single checks have reported. Each has only seen one host or one service. */
  readonly findings: readonly Problem[]
}
