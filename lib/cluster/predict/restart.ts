/** Predicts whether it is safe to restart keepalived on a director. */

import { findMax, keysOf } from '@lvs/host/data'
import { daemon, elsewhere, fix, inspect } from '@lvs/host/findings'
import { poolsOf, type VipFailoverResult } from '@lvs/host/simulation'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { assess, assessStart, combinePredictions } from './assess.ts'
import { findOutageSeconds, findSimulated, hasMoved, indexCourses, listKeys } from './moves.ts'
import { judgeOtherWork, markCondition } from './planned-work.ts'
import {
  isAllowed,
  type Prediction,
  type SimulatedPrediction,
  sortConcerns,
  type WhatIfQuestion,
  type WorkStep,
} from './prediction.ts'
import { doubtCure } from './present-problems.ts'
import { reportFatal } from './reload/judge-file.ts'
import { preventsStart } from './reload/pending.ts'
import type { Readiness } from './reload/readiness.ts'
import { addNewServers } from './reload/step.ts'
import { aboutServices, fitToHost, formatSeconds, nameServices } from './sentences.ts'
import { judgeSchedulers } from './services/schedulers.ts'

/** The approximate seconds that keepalived needs to stop and to start. */
const restartSeconds = 2
/** A CRITICAL concern of the stop is only a WARNING if the VIPs are back within this many seconds. */
const maxDegradedSeconds = 120

/**
 * Predicts a restart of keepalived as a stop, and then a start with the files on disk. A fatal mistake in these omits the start.
 * `newServers` are the real servers that its edited files add.
 */
export function predictRestart(
  cluster: Cluster,
  host: string,
  newServers: readonly Readiness[] = [],
): Prediction {
  const question: WhatIfQuestion = { kind: 'restart', host }
  const { description, next } = cluster.findDirector(host) ?? {}
  const down = assess(cluster, question, [{ kind: 'stops', director: host }])
  // If the files on disk are not loaded, `description.edited` describes them, and `next` is their model.
  const { mistakes = [] } = description?.edited ?? description ?? {}
  const fatal = mistakes.find(preventsStart)
  const { after: _, ...both } = fatal
    ? {
        ...down,
        concerns: [
          { ...reportFatal(fatal, host), text: 'keepalived does not start again' },
          ...down.concerns,
        ],
      }
    : addNewServers(
        joinStopAndStart(down, assessStart({ ...cluster, situation: down.after }, question, next)),
        { newServers },
        cluster,
      )
  const concerns = sortConcerns([
    ...both.concerns,
    ...judgeOtherWork(down, cluster),
    ...judgeSchedulers(cluster, host),
    ...judgeRemoved(both, cluster),
  ])
  const edited = next && `keepalived loads the edited files: --reload ${host} lists their changes`
  const prediction = { ...both, concerns, notes: [...both.notes, ...(edited ? [edited] : [])] }
  return { ...prediction, steps: listSteps(prediction, cluster) }
}

/** Merges the predictions of the stop and the start. The stop only affects clients for as long as the VIPs are away. */
function joinStopAndStart(down: SimulatedPrediction, up: SimulatedPrediction): SimulatedPrediction {
  const { host } = down.question
  const movesOfStart = indexCourses(up.vips)
  const findMoveOfStart = (move: VipFailoverResult) => movesOfStart.get(listKeys(move)[0] ?? '')
  // The seconds until this director alone has the VIPs again. Infinity if it does not get them back, or if that is in doubt.
  const secondsAway = (move: VipFailoverResult): number => {
    const { after = [], doubt, settled } = findMoveOfStart(move) ?? {}
    return after.join() === host && !doubt ? restartSeconds + (settled?.most ?? 0) : Infinity
  }
  const moved = down.vips.filter(hasMoved)
  // Lowers a CRITICAL concern of the stop to WARNING if its VIPs move and are soon back. One without VIPs concerns all that move.
  const limitToRestart = (concern: Concern): Concern => {
    const { vips = [] } = concern.about
    const results = moved.filter(result => vips.length === 0 || result.vips.some(vip => vips.includes(vip)))
    const seconds = findMax(results, secondsAway)
    if (
      concern.state !== 'CRITICAL' ||
      concern.values?.isPresent ||
      results.length === 0 ||
      seconds > maxDegradedSeconds
    )
      return concern
    return { ...concern, state: 'WARNING', text: `${concern.text} for up to ${formatSeconds(seconds)}` }
  }
  // Drop the problems that clients have already (`isPresent`): the prediction of the start shows which of them last.
  const stop = {
    ...down,
    concerns: down.concerns.filter(concern => !concern.values?.isPresent).map(limitToRestart),
  }
  // The restart may be meant to end a present outage. If the director gets VIPs again, it is unknown whether that lasts.
  const getsVips: boolean = up.vips.some(({ after }) => after.includes(host))
  const start = {
    ...up,
    outcome: `after the start, ${up.outcome}`,
    concerns: up.concerns.map(concern =>
      concern.values?.isPresent && getsVips
        ? { ...concern, ...doubtCure(concern.about.services?.map(key => nameServices([{ key }])) ?? []) }
        : concern,
    ),
  }
  // Each move gets the longest outage as `vacant`: that of the stop, of the start, or the whole restart if nobody takes over.
  const vips = down.vips.map((first): VipFailoverResult => {
    const second = findMoveOfStart(first) ?? first
    const outages = [findOutageSeconds(first)?.most ?? 0, findOutageSeconds(second)?.most ?? 0]
    const away = first.after.length === 0 && first.before.length > 0 ? secondsAway(first) : 0
    const max = Math.max(...outages, away)
    const vacant = max > 0 && Number.isFinite(max) ? { least: 0, most: max } : undefined
    return { ...first, after: second.after, doubt: first.doubt ?? second.doubt, vacant }
  })
  const returned = new Set(keysOf(up.services))
  const services = [...down.services.filter(({ key }) => !returned.has(key)), ...up.services]
  const outcome = up.vips.some(hasMoved) ? {} : { outcome: down.outcome }
  // `broken` counts the connections that break. It is unknown if a VIP has no owner in the meantime.
  // The standby has no connections to report yet, so the count of the start is only added if it is above 0.
  const broken = moved.some(({ after }) => after.length === 0) ? undefined : down.broken
  const whole = combinePredictions(stop, [start])
  return { ...whole, ...outcome, vips, services, broken: up.broken ? whole.broken : broken, after: up.after }
}

/** Reports virtual servers that the edited file lacks. Without a standby none moves, so no other code notices that. */
function judgeRemoved({ question: { host }, vips, services }: Prediction, cluster: Cluster): Concern[] {
  const [director, next] = [findSimulated(cluster.situation, host), cluster.findDirector(host)?.next]
  if (director === undefined || next === undefined) return []
  const vipsAfterStart = new Set(vips.flatMap(vip => (vip.after.includes(host) ? vip.vips : [])))
  const reported = new Set(services.flatMap(({ key, outcome }) => (outcome === 'missing' ? key : [])))
  const kept = poolsOf({ model: next })
  // A firewall mark has no `vip`, and counts if the director has any VIP.
  const lost = [...poolsOf(director).values()].filter(
    ({ key, vip }) =>
      !kept.has(key) &&
      !reported.has(key) &&
      (vip === undefined ? vipsAfterStart.size > 0 : vipsAfterStart.has(vip)),
  )
  return lost.slice(0, 1).map(() => ({
    rule: 'service-would-be-removed',
    state: 'CRITICAL',
    text: `clients of ${nameServices(lost)} are refused`,
    because: `the edited file on ${host} lacks their virtual server`,
    actions: [elsewhere(fix('Keep the virtual server until its clients have gone'))],
    about: aboutServices(lost, host),
  }))
}

function listSteps(prediction: Prediction, cluster: Cluster): WorkStep[] {
  const { host } = prediction.question
  const isReady = isAllowed(prediction)
  const check = elsewhere(inspect('Make sure that clients are served during the restart, and afterwards'))
  const restart = fitToHost(cluster, host, fix(`On ${host}, restart keepalived`, daemon.planned('restart')))
  return [
    { status: markCondition(isReady, cluster), action: check },
    { status: isReady ? 'next' : 'later', action: restart },
    { status: 'later', action: elsewhere(inspect('Check the cluster', 'lvs-checks status')) },
  ]
}
