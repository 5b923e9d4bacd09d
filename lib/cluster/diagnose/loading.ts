/** Advises how a corrected keepalived.conf gets loaded on the directors. */

import { fitToDirectors } from '@lvs/checks/rules'
import { orderBy } from '@lvs/host/data'
import { type Action, daemon, fix, type Hint, type ProblemSubjects } from '@lvs/host/findings'
import { formatHint } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import { isMistakeInFile } from '#rules/rule-index.ts'

/**
 * Adapts a fix to the action after it that gives the order for changing both directors (`isRollout`). It joins the two, because a
 * notification may show only one step. It drops the order during a split brain, or if only one keepalived runs.
 */
export function fitRollout(
  hint: Hint,
  { vips }: ProblemSubjects,
  { faults, directors, isOneHost }: Cluster,
): Hint {
  const [first, second, ...others] = hint
  if (first === undefined || !second?.isRollout) return hint
  const isSplit: boolean = faults
    .flatMap(({ cause, consequences }) => [cause, ...consequences])
    // A log can also show a split brain that has ended.
    .filter(
      ({ shows, breaks, state }) => shows === 'sole owner' && breaks?.includes('VIP') && state !== 'UNKNOWN',
    )
    .some(({ about }) => vips?.some(vip => about.vips?.includes(vip)) ?? true)
  const isAlone: boolean = !isOneHost && directors.filter(({ keepalived }) => keepalived.or(true)).length < 2
  if (isSplit || isAlone) return [first, ...others]
  if (first.command !== undefined) return hint
  return [{ ...first, text: formatHint([first, second]) ?? '', isRollout: true }, ...others]
}

/**
 * Returns the step that loads a corrected keepalived.conf.
 * keepalived reads its file and tests its scripts only at a start or a reload.
 */
export function adviseLoading({ cause, alike }: Fault, { directors }: Cluster): Action[] {
  const { check, rule, state, actions } = cause
  const isChange: boolean = isMistakeInFile(check, rule) && state !== 'UNKNOWN' && actions[0]?.kind === 'fix'
  // Add nothing if a later action has a command, which loads the file. For a difference from a `peer`, any action counts.
  if (
    !isChange ||
    actions.slice(cause.peer === undefined ? 1 : 0).some(({ kind, command }) => kind === 'fix' && command)
  )
    return []
  const hosts: string[] = alike.flatMap(({ host, peer }) => [host, peer ?? []].flat())
  // A running keepalived has the clients, so its step comes first.
  const changed = directors
    .filter(({ name }) => hosts.includes(name))
    .toSorted(orderBy(each => !each.keepalived.or(true)))
  return [...Map.groupBy(changed, ({ keepalived }) => keepalived.or(true))].flatMap(([isRunning, same]) =>
    fitToDirectors(
      same.map(({ name, manager }) => ({ host: name, manager })),
      names => fix(`Load the change on ${names}`, isRunning ? daemon.reload : daemon.start),
    ),
  )
}
