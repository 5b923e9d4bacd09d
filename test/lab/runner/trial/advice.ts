/** The commands that `what-if` advises for a healthy cluster. `status` repeats the urgent ones. */

import { makeStep } from '../../../../lib/cluster/report/sentences/steps.ts'
import { writeSavedSnapshot } from '../../../../lib/cluster/wire/saved-snapshot.ts'
import type { Snapshot } from '../../../../lib/cluster/wire/snapshot.ts'
import type { Action } from '../../../../lib/host/findings/action.ts'
import { askWhatIf } from '../answers.ts'
import { isFix, listTasks, type Names, type Task } from '../follow.ts'
import type { Topology } from '../topology.ts'

export type Questions = NonNullable<Topology['questions']>

interface Output {
  readonly predictions?: readonly { readonly concerns: readonly { readonly actions: readonly Action[] }[] }[]
}

export async function listAdvice(
  snapshot: Snapshot,
  names: Names,
  questions: Questions = [[]],
): Promise<Task[]> {
  const tasks = new Map<string, Task>()
  for (const words of questions) {
    const { predictions = [] }: Output = JSON.parse(
      await askWhatIf(writeSavedSnapshot({ snapshot, remarks: [] }), [...words, '--output', 'json']),
    )
    for (const { actions } of predictions.flatMap(({ concerns }) => concerns)) {
      const steps = actions.map(action => makeStep(action.isAlternative ? 'or' : 'fix it', action, false))
      const fixes: Task[] = listTasks(steps, names).filter(isFix)
      if (!fixes[0]?.needsHand) for (const each of fixes) tasks.set(`${each.hosts} ${each.line}`, each)
    }
  }
  return [...tasks.values()]
}
