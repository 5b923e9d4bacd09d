/** The weaknesses of the next failover, as alarms of the question about redundancy. */

import type { Action } from '../../../core/action.ts'
import { look } from '../../../core/action.ts'
import { aboutAll } from '../../../core/finding.ts'
import type { Problem } from '../../model/problem.ts'
import { writeCommandLine } from '../../site/command-line.ts'
import type { Levels } from '../../wire/levels.ts'
import type { Account, Story } from '../story.ts'
import { adviseWeakness, describeWeakness } from '../words/outlook.ts'
import { makeStep } from '../words/steps.ts'

/** A weakness belongs to no host: it stays the same if the roles change. */
const prefix = '\tweakness '

const undecidable: Problem = {
  rule: 'cannot-predict',
  state: 'WARNING',
  text: 'the next failover had a weakness, and the check cannot tell yet whether it has ended',
  about: {},
  actions: [],
}

/**
 * During a fault or planned work, a weakness neither begins nor ends. Otherwise each fault would cause two more mails.
 * @param told the keys with an alarm
 */
export function listWeaknesses(
  { outlook, cluster }: Story,
  told: Levels,
): { key: string; level: 'WARNING'; cause: Account }[] {
  const command = writeCommandLine('what-if', cluster.naming)
  const { weaknesses, undecided = [] } = outlook ?? { weaknesses: [], undecided: 'all' as const }
  const tell = (cause: Problem, reason: string, actions: readonly Action[], keys: readonly string[]) => {
    const steps = actions.map(each => makeStep('fix it', each, false))
    const account: Account = {
      cause,
      state: 'WARNING',
      clients: 'nothing yet',
      about: aboutAll([cause.about]),
      reason,
      steps,
    }
    return keys.map(key => ({ key, level: 'WARNING', cause: account }) as const)
  }
  const found = weaknesses.flatMap(each =>
    tell(
      each,
      describeWeakness(each),
      adviseWeakness(each, command),
      each.keys.map(key => prefix + key),
    ),
  )
  const isUndecided = (key: string) =>
    undecided === 'all' ? key.startsWith(prefix) : undecided.some(each => prefix + each === key)
  const kept = [...told.keys()].filter(key => isUndecided(key) && !found.some(each => each.key === key))
  return [
    ...found,
    ...tell(undecidable, undecidable.text, [look('See each failure on the monitoring host', command)], kept),
  ]
}
