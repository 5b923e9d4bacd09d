/** The causes that a notification can be about. Each has "levels": its alarm keys, each with a state. */

import { orderBy } from '@lvs/host/data'
import { aboutAll, type ProblemSubjects } from '@lvs/host/findings'
import type { Fault } from '#model/fault.ts'
import { aboutOf, type Concern } from '#model/problem.ts'
import type { ConcernValues } from '#rules/concerns.ts'
import { castToKnownValues, type Finding, type KnownValues, type RuleId } from '#rules/findings.ts'
import { type AlarmLevels, findWorst, rankLevel } from '#wire/levels.ts'
import type { FaultExplanation } from '../explanation.ts'
import { labelLaterStep, makeStep } from '../sentences/steps.ts'
import type { Summary } from '../summary.ts'

/** A fault, or a concern: a failover risk, or a doubt that no check reports. */
export type Cause = Fault | Concern<string, KnownValues | ConcernValues>

/** The levels of each cause. The cause is undefined if the check cannot decide, although nothing has failed. */
export type LevelsByCause = ReadonlyMap<Cause | undefined, AlarmLevels>

/** The parts of an explanation that a notification uses. */
export type CauseWords = Pick<FaultExplanation, 'reason' | 'background' | 'steps' | 'details'>

export function isFault(cause: Cause | undefined): cause is Fault {
  return cause !== undefined && 'alike' in cause
}

/** Returns the machine-readable data of a cause. The `about` of a fault covers all hosts that have it. */
export function identifyCause(
  cause: Cause,
): Pick<Finding, 'clients' | 'values'> & { rule: RuleId; about: ProblemSubjects } {
  const { rule, values } = isFault(cause) ? cause.cause : cause
  return {
    rule: rule as RuleId,
    about: aboutAll(isFault(cause) ? cause.alike.map(aboutOf) : [cause.about]),
    clients: isFault(cause) ? cause.clients : cause.state === 'UNKNOWN' ? 'unknown' : 'nothing yet',
    values: castToKnownValues(values),
  }
}

/** Returns the text and the steps of a cause. Without a cause, it says why the check cannot tell whether clients are served. */
export function explainCause(cause: Cause | undefined, { cluster, explain }: Summary): CauseWords {
  if (isFault(cause)) return explain(cause)
  const doubt: string = cluster.isOneHost
    ? 'One host alone does not show it: use --site FILE on the monitoring host'
    : 'No check connects to a service, and no director shows that it forwards: name a service in the site file'
  const steps = (cause?.actions ?? []).map((action, at) => {
    const first: string = action.kind === 'fix' ? 'fix it' : 'next step'
    return makeStep(at === 0 ? first : labelLaterStep(action), action, false)
  })
  return { reason: [cause?.text ?? doubt], background: [], steps, details: {} }
}

export function dropEmpty<Item>(all: readonly (readonly [Item, AlarmLevels])[]): Map<Item, AlarmLevels> {
  return new Map(all.filter(([, levels]) => levels.size > 0))
}

/** Keeps only these keys, and the items that have one of them. */
export function selectKeys<Item>(
  all: Iterable<readonly [Item, AlarmLevels]>,
  keys: AlarmLevels,
): Map<Item, AlarmLevels> {
  return dropEmpty([...all].map(([item, own]) => [item, new Map([...own].filter(([key]) => keys.has(key)))]))
}

/** Sorts items worst first, and of equal ones the new ones first. Otherwise the order of the diagnosis stays. */
export function rankByLevel<Item>(
  all: Iterable<readonly [Item, AlarmLevels]>,
  notified: AlarmLevels,
): Map<Item, AlarmLevels> {
  const rated = [...all].map(([item, levels]) => {
    const worst: number = rankLevel(findWorst(levels.values()))
    const isNew = [...levels].some(
      ([key, level]) => rankLevel(level) === worst && worst > rankLevel(notified.get(key)),
    )
    return { item, levels, worst, isNew }
  })
  rated.sort(
    orderBy(
      each => -each.worst,
      each => !each.isNew,
    ),
  )
  return new Map(rated.map(({ item, levels }) => [item, levels]))
}
