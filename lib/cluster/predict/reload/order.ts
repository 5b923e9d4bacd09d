/** In which order several directors should load their files. */
import { fitToDirectors } from '../../../checks/fit-hints.ts'
import { type Action, daemon, elsewhere, fix, look } from '../../../core/action.ts'
import { severity, worst } from '../../../core/state.ts'
import { joinWords } from '../../../core/text.ts'
import type { Cluster } from '../../model/cluster.ts'
import { findGap, hasMoved } from '../moves.ts'
import { type Step, stateOf } from '../prediction.ts'
import { formatSeconds } from '../words.ts'
import { listHeld, type Played, playEvents, playReload, type Reload } from './step.ts'

export interface Sequence {
  readonly reloads: readonly Reload[]
  readonly played: readonly Played[]
}

/** With more directors, only two orders are tried. */
const mostPermuted = 3

/** The best order comes first. Of equal ones, that which begins with the standbys. */
export function rankOrders(reloads: readonly Reload[], cluster: Cluster): Sequence[] {
  const sorted = reloads.toSorted((one, other) => countHeld(one, cluster) - countHeld(other, cluster))
  const orders = sorted.length > mostPermuted ? [sorted, sorted.toReversed()] : permute(sorted)
  return orders.map(order => playOrder(order, cluster)).toSorted(compare)
}

function countHeld({ host }: Reload, { situation }: Cluster): number {
  return listHeld(situation.directors.find(({ name }) => name === host)).length
}

function permute<Item>(items: readonly Item[]): Item[][] {
  if (items.length < 2) return [[...items]]
  return items.flatMap((first, at) => permute(items.toSpliced(at, 1)).map(rest => [first, ...rest]))
}

function playOrder(reloads: readonly Reload[], cluster: Cluster): Sequence {
  const played: Played[] = []
  for (const each of reloads) {
    const situation = played.at(-1)?.after ?? cluster.situation
    played.push(
      playReload(
        each,
        { ...cluster, situation },
        played.map(({ question }) => question.host),
      ),
    )
  }
  return { reloads, played }
}

export function rate({ played }: Pick<Sequence, 'played'>): ReturnType<typeof stateOf> {
  return worst(['OK', ...played.map(stateOf)])
}

function compare(one: Sequence, other: Sequence): number {
  const countMoves = ({ played }: Sequence) =>
    played.flatMap(({ vips }) => vips.filter(each => hasMoved(each) || each.vacant)).length
  return severity(rate(other)) - severity(rate(one)) || countMoves(one) - countMoves(other)
}

/** If the directors reject each other in between, only one of them may run meanwhile. */
export function findDetour(
  { reloads, played }: Sequence,
  cluster: Cluster,
): { readonly action: Action; readonly steps: Step[]; readonly last: Played } | undefined {
  const isSplit = played
    .slice(0, -1)
    .some(({ concerns }) =>
      concerns.some(({ rule, state }) => rule === 'vip-would-split' && state === 'CRITICAL'),
    )
  const [master, ...standbys] = reloads.toSorted(
    (one, other) => countHeld(other, cluster) - countHeld(one, cluster),
  )
  if (!isSplit || master === undefined) return undefined
  const stopped = playEvents(
    cluster,
    master.host,
    ...standbys.map(({ host }) => ({ kind: 'stops', director: host }) as const),
  )
  const rest = playOrder([master, ...standbys], { ...cluster, situation: stopped.after })
  const all = [stopped, ...rest.played]
  const last = all.at(-1)
  if (last === undefined || !['OK', 'WARNING'].includes(rate({ played: all }))) return undefined
  const names = joinWords(standbys.map(({ host }) => host))
  const describeGap = ({ vips }: Played) => {
    const seconds = Math.max(0, ...vips.map(each => findGap(each)?.most ?? 0))
    return seconds < 0.05 ? undefined : `clients get no answer for up to ${formatSeconds(seconds)}`
  }
  const steps = [
    ...standbys.map(each => ({ action: command('stop', each, cluster) })),
    ...rest.reloads.map((each, at) => ({
      action: command(at === 0 ? 'reload' : 'start', each, cluster),
      detail: describeGap(rest.played[at] ?? last),
    })),
  ]
  const action = elsewhere(
    fix(`Stop keepalived on ${names}, reload ${master.host}, and then start ${names} with the new file`),
  )
  return { action, steps: finishSteps(steps, cluster), last }
}

export function listSteps({ reloads }: Sequence, cluster: Cluster): Step[] {
  const isStopped = ({ host }: Reload) =>
    cluster.situation.directors.some(each => each.name === host && each.keepalived === 'stopped')
  return finishSteps(
    reloads.map(each => ({ action: command(isStopped(each) ? 'start' : 'reload', each, cluster) })),
    cluster,
  )
}

function finishSteps(steps: readonly Omit<Step, 'status'>[], { isFilesOnly, isSaved }: Cluster): Step[] {
  const confirm =
    isFilesOnly || isSaved
      ? []
      : [{ action: look('Run this command again, to see whether the file has arrived') }]
  return [...steps, ...confirm].map((each, at) => ({ ...each, status: at === 0 ? 'next' : 'later' }))
}

function command(
  verb: 'stop' | 'start' | 'reload',
  { host, file, waiting }: Reload,
  { findDirector }: Cluster,
): Action {
  const install = verb === 'stop' || file === undefined || waiting !== undefined ? '' : `install ${file} and `
  const action = fix(`On ${host}, ${install}${verb} keepalived`, daemon[verb])
  return fitToDirectors([{ host, manager: findDirector(host)?.manager }], () => action)[0] ?? action
}
