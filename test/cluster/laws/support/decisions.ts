import { stateOf } from '../../../../lib/cluster/predict/prediction.ts'
import type { Trial } from './law.ts'
import type { Output } from './output.ts'

/** Demands that two outputs have the same states, causes and predictions. */
export function compareDecisions(kind: string, before: Output, after: Output): Trial {
  const isSame = (list: (output: Output) => string[]): boolean => list(before).join() === list(after).join()
  return {
    kind,
    subject: [before, after].map(each => listCauses(each).join(', ')).join(' → '),
    demands: {
      'the states stay': isSame(({ status, clients, redundancy }) => [
        status.state,
        clients.state,
        redundancy.state,
      ]),
      'the causes stay': isSame(listCauses),
      'the predictions stay': isSame(({ views }) =>
        views.failures.map(each => `${each.condition} ${stateOf(each)}`).sort(),
      ),
    },
  }
}

function listCauses({ status }: Output): string[] {
  return status.causes
    .map(({ state, rule, hosts }) => `${state} ${rule}@${hosts.toSorted().join('+')}`)
    .sort()
}
