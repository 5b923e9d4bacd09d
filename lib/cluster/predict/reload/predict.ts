/** Predicts what happens when directors load new files, and in which order they should do that. */

import { type Action, daemon, elsewhere, fix, inspect } from '@lvs/host/findings'
import type { Event } from '@lvs/host/simulation'
import { severity } from '@lvs/plugin'
import { joinWords, withVerb } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { assess } from '../assess.ts'
import { formatLongestOutage, hasMoved } from '../moves.ts'
import { scheduleDowntime } from '../planned-work.ts'
import {
  isAllowed,
  makePrediction,
  type Prediction,
  type SimulatedPrediction,
  sortConcerns,
  stateOf,
  type WorkStep,
} from '../prediction.ts'
import { fitToHost } from '../sentences.ts'
import { confirmAlreadyLoaded } from './already-loaded.ts'
import type { PlannedReload } from './health.ts'
import { reportFatal } from './judge-file.ts'
import { judgeLaterFailures } from './later-failures.ts'
import { isStopped, listHeld, type PendingReload, type UnpredictableReload } from './pending.ts'
import { simulateReload } from './step.ts'

export interface RequestedReloads {
  /** The requests whose loaded or new configuration is unknown. */
  readonly obscure: readonly UnpredictableReload[]
  /** The requests whose files keepalived has already loaded. */
  readonly arrived: readonly PendingReload[]
  readonly reloads: readonly PlannedReload[]
}

/**
 * Returns one prediction for each request: first the unpredictable and the already loaded ones, then the others in their best
 * order.
 */
export function predictReloads(
  cluster: Cluster,
  { obscure, arrived, reloads }: RequestedReloads,
): Prediction[] {
  const hosts: string[] = [...obscure, ...arrived, ...reloads].map(({ host }) => host)
  const others = cluster.directors.flatMap(({ name }) => (hosts.includes(name) ? [] : name))
  return [
    ...obscure.map(reportUnpredictable),
    ...arrived.map(reload => confirmAlreadyLoaded(reload, cluster)),
    ...predictSequence(reloads, { ...cluster, ownFiles: new Set(reloads.flatMap(listOwnFiles)) }, others),
  ]
}

/** Lists the new files that were read on this host (`whole`), so that a location in them gets no host name. */
function listOwnFiles({ host, file, next: { whole, model } }: PlannedReload): string[] {
  const files = whole === undefined ? [] : [file, ...model.instances.map(({ mark }) => mark.file)]
  return files.map(file => `${host}:${file}`)
}

/**
 * Returns the prediction for a reload with an unknown side.
 * A fatal mistake is still reported, because it is fatal whatever is loaded.
 */
function reportUnpredictable({ host, concern, mistakes = [] }: UnpredictableReload): Prediction {
  const fatal = mistakes.flatMap(mistake => (mistake.isFatal ? reportFatal(mistake, host) : []))
  return makePrediction({ kind: 'reload', host }, { outcome: concern.text, concerns: [...fatal, concern] })
}

/**
 * Predicts the reloads in their best order, one prediction (`played`) for each. `others` are the directors that keep their files.
 * The last prediction also gets the steps, the notes, and the concerns about failures that end worse afterwards.
 */
function predictSequence(
  reloads: readonly PlannedReload[],
  cluster: Cluster,
  others: readonly string[],
): Prediction[] {
  const [best] = rankOrders(reloads, cluster)
  const last = best?.played.at(-1)
  if (best === undefined || last === undefined) return []
  // A detour stops the standbys first, if each order of plain reloads would cause a split brain.
  const detour = findDetour(best, cluster)
  // Allowed: the state is OK or WARNING.
  const isOrderAllowed = isAllowed(best)
  const isNoneRefused = best.played.every(({ changes = [] }) =>
    changes.every(({ effect }) => effect !== 'refused'),
  )
  const hasNoMistake = best.concerns.every(({ rule }) => rule !== 'file-has-mistake')
  const finalPrediction = detour?.last ?? (isOrderAllowed && isNoneRefused ? last : undefined)
  const worseFailures =
    finalPrediction === undefined ? [] : judgeLaterFailures(cluster, finalPrediction.after, others.length > 0)
  // These concerns suggest that the new file does not fit the files of the other directors.
  const isMismatch = worseFailures.length > 0 || last.concerns.some(isSplit)
  const addAll = others.map(other => `--reload ${other}=FILE`).join(' ')
  const notes = describeOrder(best, detour !== undefined)
  if (isMismatch && others.length > 0)
    notes.push(`${withVerb(others, 'keeps its', 'keep their')} file. To change all directors, add ${addAll}`)
  const steps =
    detour?.steps ?? (isOrderAllowed && isNoneRefused && hasNoMistake ? listSteps(best, cluster) : undefined)
  const advise = (concern: Concern) =>
    detour && isSplit(concern) ? { ...concern, actions: [detour.action], location: undefined } : concern
  return best.played.map(played => {
    const concerns = played.concerns.map(advise)
    if (played !== last) return { ...played, concerns }
    return {
      ...last,
      concerns: sortConcerns([...concerns, ...worseFailures]),
      notes: [...last.notes, ...notes],
      steps,
    }
  })
}

function isSplit({ rule }: Concern): boolean {
  return rule === 'vip-would-split'
}

function describeOrder(best: Sequence, hasDetour: boolean): string[] {
  if (best.reloads.length < 2 || stateOf(best) === 'UNKNOWN') return []
  if (stateOf(best) === 'CRITICAL')
    return [
      hasDetour ? 'no order of reloads is safe, so take these steps instead' : 'no order of reloads is safe',
    ]
  const [first, ...later] = best.reloads.map(({ host }) => host)
  return [`reload ${first} first, then ${joinWords(later)}`]
}

/** An order in which several directors load their files, with its predictions. */
interface Sequence {
  readonly reloads: readonly PlannedReload[]
  readonly played: readonly SimulatedPrediction[]
  /** The concerns of all steps. */
  readonly concerns: readonly Concern[]
}

/** The most directors for which every order is tried. With more, only two orders are. */
const maxPermuted = 3

/** Simulates the orders, and sorts them best first. Of equal ones, the order that begins with the standbys comes first. */
function rankOrders(reloads: readonly PlannedReload[], cluster: Cluster): Sequence[] {
  const sorted = reloads.toSorted((one, other) => compareHeld(one, other, cluster))
  const orders = sorted.length > maxPermuted ? [sorted, sorted.toReversed()] : permute(sorted)
  return orders.map(order => playOrder(order, cluster)).toSorted(compareSequences)
}

function compareHeld(one: PlannedReload, other: PlannedReload, cluster: Cluster): number {
  return listHeld(cluster, one.host).length - listHeld(cluster, other.host).length
}

function permute<Item>(items: readonly Item[]): Item[][] {
  if (items.length < 2) return [[...items]]
  return items.flatMap((first, at) => permute(items.toSpliced(at, 1)).map(rest => [first, ...rest]))
}

function playOrder(reloads: readonly PlannedReload[], cluster: Cluster): Sequence {
  const played: SimulatedPrediction[] = []
  for (const reload of reloads) {
    const situation = played.at(-1)?.after ?? cluster.situation
    const earlier = played.map(({ question }) => question.host)
    played.push(simulateReload(reload, { ...cluster, situation }, earlier))
  }
  return { reloads, played, concerns: played.flatMap(({ concerns }) => concerns) }
}

/** Sorts the better state first (it has the higher severity number), and then the order with fewer moves or outages of VIPs. */
function compareSequences(one: Sequence, other: Sequence): number {
  const countMoves = ({ played }: Sequence) =>
    played.flatMap(({ vips }) => vips.filter(vip => hasMoved(vip) || vip.vacant)).length
  return severity(stateOf(other)) - severity(stateOf(one)) || countMoves(one) - countMoves(other)
}

/**
 * Finds a safe procedure if the directors would reject each other's adverts between the reloads: stop the standbys, reload
 * the director with the most VIPs, and start the standbys. A split brain after the last reload is no reason for it.
 */
function findDetour(
  { reloads, played }: Sequence,
  cluster: Cluster,
): { readonly action: Action; readonly steps: WorkStep[]; readonly last?: SimulatedPrediction } | undefined {
  const splits = played
    .slice(0, -1)
    .some(({ concerns }) => concerns.some(concern => isSplit(concern) && concern.state === 'CRITICAL'))
  const [master, ...standbys] = reloads.toSorted((one, other) => compareHeld(other, one, cluster))
  if (!splits || master === undefined) return undefined
  const stops = standbys.map(({ host }): Event => ({ kind: 'stops', director: host }))
  const stopped = assess(cluster, { kind: 'reload', host: master.host }, stops)
  const rest = playOrder([master, ...standbys], { ...cluster, situation: stopped.after })
  if (!isAllowed(stopped) || !isAllowed(rest)) return undefined
  const names = joinWords(standbys.map(({ host }) => host))
  const steps = [
    ...standbys.map(standby => ({ action: command('stop', standby, cluster) })),
    ...rest.reloads.map((reload, at) => {
      const gap = formatLongestOutage(rest.played[at]?.vips ?? [])
      const detail = gap && `clients get no answer for up to ${gap}`
      return { action: command(at === 0 ? 'reload' : 'start', reload, cluster), detail }
    }),
  ]
  const action = elsewhere(
    fix(`Stop keepalived on ${names}, reload ${master.host}, and then start ${names} with the new file`),
  )
  return { action, steps: finishSteps(steps, reloads, cluster), last: rest.played.at(-1) }
}

function listSteps({ reloads }: Sequence, cluster: Cluster): WorkStep[] {
  const load = (reload: PlannedReload) =>
    command(isStopped(cluster, reload.host) ? 'start' : 'reload', reload, cluster)
  const steps = reloads.map(reload => ({ action: load(reload) }))
  return finishSteps(steps, reloads, cluster)
}

/** Puts a downtime before the steps, and a confirmation after them. Files alone or a saved snapshot cannot confirm a reload. */
function finishSteps(
  steps: readonly Omit<WorkStep, 'status'>[],
  reloads: readonly PlannedReload[],
  cluster: Cluster,
): WorkStep[] {
  const confirm = { action: inspect('Run this command again, to see whether keepalived has loaded the file') }
  const all = cluster.isFilesOnly || cluster.isSaved ? steps : [...steps, confirm]
  const hosts: string[] = reloads.map(({ host }) => host).toSorted()
  return [
    scheduleDowntime(hosts, cluster),
    ...all.map((each, at): WorkStep => ({ ...each, status: at === 0 ? 'next' : 'later' })),
  ]
}

/** Returns the step for one director. It installs the `file` of this host too, unless that is there already (`waiting`). */
function command(
  verb: 'stop' | 'start' | 'reload',
  { host, file, waiting }: PlannedReload,
  cluster: Cluster,
): Action {
  const install = verb === 'stop' || file === undefined || waiting !== undefined ? '' : `install ${file} and `
  const step = verb === 'stop' ? daemon.planned(verb) : daemon[verb]
  return fitToHost(cluster, host, fix(`On ${host}, ${install}${verb} keepalived`, step))
}
