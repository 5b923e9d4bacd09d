/** The weaknesses of the next failover, as troubles of the question about redundancy. */

import { type Action, look } from '../../../core/action.ts'
import type { Cause } from '../../diagnose/diagnose.ts'
import type { Statement } from '../../model/problems/statements.ts'
import type { Levels } from '../../wire/levels.ts'
import type { Look } from '../../wire/look.ts'
import { makeStep } from '../words/steps.ts'
import { adviseWeakness, describeWeakness } from '../words/weakness.ts'

/** A weakness belongs to no host: it stays the same if the roles change. */
const prefix = '\tweakness '

interface WeakSpot {
  readonly key: string
  readonly level: 'WARNING'
  readonly cause: Cause
}

/**
 * During a fault or planned work, a weakness neither begins nor ends. Otherwise each fault would cause two more mails.
 * @param told the keys with an alarm
 * @param command the call of `lvs-checks what-if` for this cluster
 */
export function listWeaknesses({ outlook }: Look, told: Levels, command: string): WeakSpot[] {
  const { weaknesses, undecided = [] } = outlook ?? { weaknesses: [], undecided: 'all' as const }
  const found = weaknesses.flatMap(weakness => {
    const { rule, about, values, keys } = weakness
    const cause = toCause(
      { rule, phrase: describeWeakness(weakness), about, values },
      adviseWeakness(weakness, command),
    )
    return keys.map((key): WeakSpot => ({ key: prefix + key, level: 'WARNING', cause }))
  })
  const isUndecided = (key: string) =>
    undecided === 'all' ? key.startsWith(prefix) : undecided.some(each => prefix + each === key)
  const kept = [...told.keys()].filter(key => isUndecided(key) && !found.some(each => each.key === key))
  const phrase = 'the next failover had a weakness, and the check cannot tell yet whether it has ended'
  const cause = toCause({ rule: 'cannot-predict', phrase, about: {}, values: {} }, [
    look('See each failure on the monitoring host', command),
  ])
  return [...found, ...kept.map((key): WeakSpot => ({ key, level: 'WARNING', cause }))]
}

function toCause(
  own: Pick<Statement, 'rule' | 'about' | 'values'> & { phrase: string },
  actions: readonly Action[],
): Cause {
  const verdict = { state: 'WARNING', clients: 'nothing yet' } as const
  const host = own.about.host ?? ''
  const cause: Statement = {
    ...own,
    ...verdict,
    actions,
    host,
    check: 'check_lvs_failover',
    place: 'monitoring host',
  }
  return {
    ...verdict,
    cause,
    alike: [cause],
    consequences: [],
    uncertain: new Set(),
    hasOthersOnItsWay: false,
    hurting: [],
    hurtsUsers: false,
    isPlanned: false,
    sentence: own.phrase,
    headline: undefined,
    follows: [],
    steps: actions.map(each => makeStep('fix it', each, false)),
  }
}
