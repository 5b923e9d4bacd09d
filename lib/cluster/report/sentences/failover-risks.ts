/** Sentences about the risks of the next failover of a cluster in a steady state. */

import { type Action, elsewhere, inspect } from '@lvs/host/findings'
import type { Gap } from '@lvs/plugin'
import { count, formatHint } from '@lvs/plugin/text'
import type { FailoverRisks } from '#diagnose/failover-risks.ts'
import { writeCommandLine } from '#load/options/command-line.ts'
import type { Cluster } from '#model/cluster.ts'
import type { FailoverRisk } from '#predict/single-failures/simulate.ts'
import { makeLines, type OutputLine } from './budget.ts'
import { describeGap } from './gaps.ts'

const maxShown = 3

/** Returns the lines of `status` about the risks (`weaknesses`), and about what could not be predicted (`unseen`). */
export function describeFailoverRisks(
  outlook: FailoverRisks | undefined,
  { naming, faults, gaps, directors }: Cluster,
): OutputLine[] {
  if (outlook === undefined) return []
  const { weaknesses: risks, unseen } = outlook
  const command = writeCommandLine('what-if', naming)
  const rest = risks.length - maxShown
  const more = rest > 0 ? `${count(rest, 'more failover risk', 'more failover risks')} and ` : ''
  const describe = (risk: FailoverRisk): string => {
    const urgent: Action[] = adviseOnFailoverRisk(risk, command).filter(({ isLasting }) => !isLasting)
    return `not safe: ${describeFailoverRisk(risk)}. ${formatHint(urgent)}`
  }
  // True if a gap tells the reader something new. The others only show with -v.
  const isNew = ({ actions }: Gap): boolean => {
    // Without an action, the reason is a fault or planned work, which the reader has just seen.
    if (actions.length === 0) return faults.length === 0
    const isListed: boolean =
      gaps.some(gap => formatHint(gap.actions) === formatHint(actions)) ||
      directors.some(({ filterGrant }) => filterGrant && filterGrant === actions[0]?.command)
    return !isListed && !faults.some(({ hurtsUsers }) => hurtsUsers)
  }
  return [
    ...makeLines('failover risk', risks.slice(0, maxShown).map(describe)),
    ...makeLines('remark', risks.length === 0 ? [] : [`see ${more}each failure: ${command}`]),
    ...unseen.map((gap): OutputLine => ({ kind: isNew(gap) ? 'gap' : 'detail', text: describeGap(gap) })),
  ]
}

/** Describes a failover risk: `if chk_haproxy fails on lvs1, 192.0.2.10 stays there, and clients get no answer. The reason: …` */
export function describeFailoverRisk({ conditions, failures, text, because }: FailoverRisk): string {
  if (conditions.length === 0) return text
  const more = failures > 1 ? ` (and in ${count(failures - 1, 'more failure')})` : ''
  return `if ${conditions[0]}${more}, ${text}${because === undefined ? '' : `. The reason: ${because}`}`
}

/** Returns one or two actions for a failover risk, never none. `command` is the call of `lvs-checks what-if` for this cluster. */
export function adviseOnFailoverRisk({ actions, location }: FailoverRisk, command: string): Action[] {
  const placed = actions.map((action, at) =>
    elsewhere(
      at > 0 || location === undefined ? action : { ...action, text: `${action.text} (${location})` },
    ),
  )
  return placed.length > 0 ? placed.slice(0, 2) : [elsewhere(inspect('See each failure', command))]
}
