/** In which order several directors should load their files. */
import { type Action, daemon, elsewhere, fix, inspect } from '@lvs/checks/core'
import type { Event } from '@lvs/checks/simulation'
import { severity } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { assess } from '../assess.ts'
import { formatLongestGap, hasMoved } from '../moves.ts'
import { scheduleDowntime } from '../planned-work.ts'
import { isAllowed, type Played, type Step, stateOf } from '../prediction.ts'
import { fitToHost } from '../words.ts'
import type { Reload } from './health.ts'
import { isStopped, listHeld } from './pending.ts'
import { playReload } from './step.ts'

export interface Sequence {
  readonly reloads: readonly Reload[]
  readonly played: readonly Played[]
  /** Of all its steps. */
  readonly concerns: readonly Concern[]
}

/** With more directors, only two orders are tried. */
const maxPermuted = 3

/** The best order comes first. Of equal ones, that which begins with the standbys. */
export function rankOrders(reloads: readonly Reload[], cluster: Cluster): Sequence[] {
  const sorted = reloads.toSorted((one, other) => compareHeld(one, other, cluster))
  const orders = sorted.length > maxPermuted ? [sorted, sorted.toReversed()] : permute(sorted)
  return orders.map(order => playOrder(order, cluster)).toSorted(compare)
}

function compareHeld(one: Reload, other: Reload, cluster: Cluster): number {
  return listHeld(cluster, one.host).length - listHeld(cluster, other.host).length
}

function permute<Item>(items: readonly Item[]): Item[][] {
  if (items.length < 2) return [[...items]]
  return items.flatMap((first, at) => permute(items.toSpliced(at, 1)).map(rest => [first, ...rest]))
}

function playOrder(reloads: readonly Reload[], cluster: Cluster): Sequence {
  const played: Played[] = []
  for (const each of reloads) {
    const situation = played.at(-1)?.after ?? cluster.situation
    const earlier = played.map(({ question }) => question.host)
    played.push(playReload(each, { ...cluster, situation }, earlier))
  }
  return { reloads, played, concerns: played.flatMap(({ concerns }) => concerns) }
}

function compare(one: Sequence, other: Sequence): number {
  const countMoves = ({ played }: Sequence) =>
    played.flatMap(({ vips }) => vips.filter(each => hasMoved(each) || each.vacant)).length
  return severity(stateOf(other)) - severity(stateOf(one)) || countMoves(one) - countMoves(other)
}

/** If the directors reject each other in between, only one of them may run meanwhile. */
export function findDetour(
  { reloads, played }: Sequence,
  cluster: Cluster,
): { readonly action: Action; readonly steps: Step[]; readonly last?: Played } | undefined {
  const isSplit = played
    .slice(0, -1)
    .some(({ concerns }) =>
      concerns.some(({ rule, state }) => rule === 'vip-would-split' && state === 'CRITICAL'),
    )
  const [master, ...standbys] = reloads.toSorted((one, other) => compareHeld(other, one, cluster))
  if (!isSplit || master === undefined) return undefined
  const stops = standbys.map(({ host }): Event => ({ kind: 'stops', director: host }))
  const stopped = assess(cluster, { kind: 'reload', host: master.host }, stops)
  const rest = playOrder([master, ...standbys], { ...cluster, situation: stopped.after })
  if (!isAllowed(stopped) || !isAllowed(rest)) return undefined
  const names = joinWords(standbys.map(({ host }) => host))
  const steps = [
    ...standbys.map(each => ({ action: command('stop', each, cluster) })),
    ...rest.reloads.map((each, at) => {
      const gap = formatLongestGap(rest.played[at]?.vips ?? [])
      const detail = gap && `clients get no answer for up to ${gap}`
      return { action: command(at === 0 ? 'reload' : 'start', each, cluster), detail }
    }),
  ]
  const action = elsewhere(
    fix(`Stop keepalived on ${names}, reload ${master.host}, and then start ${names} with the new file`),
  )
  return { action, steps: finishSteps(steps, reloads, cluster), last: rest.played.at(-1) }
}

export function listSteps({ reloads }: Sequence, cluster: Cluster): Step[] {
  const load = (each: Reload) => command(isStopped(cluster, each.host) ? 'start' : 'reload', each, cluster)
  const steps = reloads.map(each => ({ action: load(each) }))
  return finishSteps(steps, reloads, cluster)
}

function finishSteps(
  steps: readonly Omit<Step, 'status'>[],
  reloads: readonly Reload[],
  cluster: Cluster,
): Step[] {
  const confirm = { action: inspect('Run this command again, to see whether keepalived has loaded the file') }
  const all = cluster.isFilesOnly || cluster.isSaved ? steps : [...steps, confirm]
  const hosts: string[] = reloads.map(({ host }) => host).toSorted()
  return [
    scheduleDowntime(hosts, cluster),
    ...all.map((each, at): Step => ({ ...each, status: at === 0 ? 'next' : 'later' })),
  ]
}

function command(
  verb: 'stop' | 'start' | 'reload',
  { host, file, waiting }: Reload,
  cluster: Cluster,
): Action {
  const install = verb === 'stop' || file === undefined || waiting !== undefined ? '' : `install ${file} and `
  const step = verb === 'stop' ? daemon.planned(verb) : daemon[verb]
  return fitToHost(cluster, host, fix(`On ${host}, ${install}${verb} keepalived`, step))
}
