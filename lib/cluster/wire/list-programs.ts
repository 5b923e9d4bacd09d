import type { Pool } from '@lvs/balancers/pools'
import type { HostView } from './answer.ts'
import type { SentProgram } from './program.ts'

/** The programs that serve clients on these hosts. */
export function listPrograms(views: readonly HostView[]): SentProgram[] {
  return views.flatMap(({ programs = [] }) => programs)
}

/** The pools of all these programs. */
export function listPools(views: readonly HostView[]): Pool[] {
  return listPrograms(views).flatMap(({ pools }) => pools)
}
