/** Chooses the steps of a trial. It asks no host, so a recording shows which commands a scenario tries. */
import type { Fault } from '../../../../lib/cluster/model/fault.ts'
import type { Snapshot } from '../../../../lib/cluster/wire/snapshot.ts'
import { diagnoseFaults } from '../../../cluster/diagnose.ts'
import { isFix, listTasks, type Names, type Reader, type Task } from '../follow.ts'

export interface Plan {
  readonly tasks: readonly Task[]
  /** They have no fix, or one in words that the scenario does not follow. */
  readonly unfixed: readonly Fault[]
  /** A step says that the fix may be incomplete, and that the next run shows the rest. */
  readonly mayGoOn: boolean
}

/** A fix also counts if a look comes first. `byHand` belongs to the first fault. */
export function planFixes(snapshot: Snapshot, names: Names, { byHand, skips }: Reader<unknown>): Plan {
  const { causes, explain } = diagnoseFaults(snapshot)
  const tasks: Task[] = []
  const unfixed: Fault[] = []
  for (const fault of causes) {
    const fixes: Task[] = listTasks(explain(fault).steps, names).filter(
      each => isFix(each) && !skips?.test(each.line),
    )
    const [first] = fixes
    const hasHand: boolean = byHand !== undefined && fault === causes[0]
    if (first === undefined || (first.needsHand && !hasHand)) unfixed.push(fault)
    else tasks.push(...fixes)
  }
  const mayGoOn: boolean = causes.some(each =>
    explain(each).steps.some(({ text }) => /\bCheck again after\b/.test(text)),
  )
  return { tasks, unfixed, mayGoOn }
}
