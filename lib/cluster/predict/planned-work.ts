/** Predicts whether it is safe to stop keepalived on a director or to reboot it, and lists the steps for that. */

import { type Action, daemon, elsewhere, fix, inspect } from '@lvs/host/findings'
import { joinWords, plural } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { addServers, assess, assessStart, combinePredictions } from './assess.ts'
import { findSimulated, hasMoved } from './moves.ts'
import { hasKeepalived } from './other-servers.ts'
import {
  describeQuestion,
  isAllowed,
  type Prediction,
  sortConcerns,
  type WhatIfQuestion,
  type WorkStep,
} from './prediction.ts'
import type { RebootOutcome } from './reboot/judge.ts'
import { fitToHost } from './sentences.ts'
import { findUsedServer } from './services/places.ts'
import { judgeSchedulers } from './services/schedulers.ts'
import { predictServerStop } from './services/stop/predict.ts'
import { findDrainProgress } from './services/stop/progress.ts'
import { listDrainSteps, listReturnSteps } from './services/stop/steps.ts'
import { judgeUnknownPools } from './services/takeover.ts'

/** Predicts a stop of keepalived on a director, and its next start. */
export function predictStop(cluster: Cluster, host: string): Prediction {
  const [down, up, undo] = stopAndStart(cluster, { kind: 'stop', host })
  const back = `when it starts again, ${up.vips.some(hasMoved) ? up.outcome : 'no VIP moves'}`
  return {
    ...down,
    steps: [...listSteps(cluster, down, fix('Do your work, then start keepalived', daemon.start)), ...undo],
    notes: [...down.notes, ...(isAllowed(down) ? [back] : [])],
  }
}

/**
 * Predicts a reboot of a director: the stop of keepalived, what the boot does not restore, and the start of keepalived.
 * `restored` is what its agent has found out about its next boot.
 */
export function predictReboot(cluster: Cluster, host: string, restored: RebootOutcome): Prediction {
  const [down, up, undo] = stopAndStart(cluster, { kind: 'reboot', host })
  const withBootLosses = addReturn(down, restored)
  const concerns = [...up.concerns, ...judgeSchedulers(cluster, host)]
  const withStart = restored.startsKeepalived
    ? addStart(withBootLosses, down, { ...up, concerns })
    : withBootLosses
  const last = fix('Reboot it. Afterwards, check the cluster', 'lvs-checks status')
  return { ...withStart, steps: [...listSteps(cluster, down, last, withStart), ...undo] }
}

/** Adds the start of keepalived after the boot (`up`), without the concerns that its stop (`down`) already has. */
function addStart(prediction: Prediction, down: Prediction, up: Prediction): Prediction {
  const later = (text: string) => `after the boot, ${text}`
  const keyOf = ({ rule, state, about, values }: Concern) => JSON.stringify([rule, state, about, values])
  const keysOfStop = new Set(down.concerns.map(keyOf))
  const concerns = up.concerns.flatMap(concern =>
    keysOfStop.has(keyOf(concern)) ? [] : { ...concern, text: later(concern.text) },
  )
  const hasReturn = up.vips.some(hasMoved)
  const both = combinePredictions(prediction, [{ ...up, concerns, outcome: later(up.outcome), services: [] }])
  return hasReturn ? both : { ...both, outcome: down.outcome }
}

/** Turns the prediction of a stop into that of a reboot, by adding what the boot does not restore. */
export function addReturn(prediction: Prediction, { concerns, changes, unseen }: RebootOutcome): Prediction {
  const question: WhatIfQuestion = { kind: 'reboot', host: prediction.question.host }
  return {
    ...prediction,
    question,
    condition: describeQuestion(question),
    concerns: sortConcerns([...prediction.concerns, ...concerns]),
    changes,
    unseen: [...unseen, ...prediction.unseen],
  }
}

/**
 * Simulates a stop of keepalived (`down`), and its start with the files on disk (`up`).
 * If the director is a real server too, the steps of `down` drain it, and `undo` brings it back.
 */
function stopAndStart(
  cluster: Cluster,
  question: WhatIfQuestion,
): [down: Prediction, up: Prediction, undo: WorkStep[]] {
  const { host } = question
  const { after, ...ofStop } = assess(cluster, question, [{ kind: 'stops', director: host }])
  const stopped = { ...cluster, situation: after }
  // If exactly one director keeps running, a note names it.
  const [only, other] = after.directors.filter(({ keepalived }) => keepalived === 'running')
  const alone: string = only?.model.instances.length === 0 ? 'is the only director' : 'has no standby'
  const notes = [...ofStop.notes, ...(only && !other ? [`${only.name} ${alone} meanwhile`] : [])]
  const concerns = sortConcerns([
    ...ofStop.concerns,
    ...judgeOtherWork(ofStop, cluster),
    ...judgeUnknownPools(stopped, host),
  ])
  const server = findUsedServer(host, stopped)
  const ofServers: Prediction[] = server === undefined ? [] : [predictServerStop(stopped, server)]
  const progress = server && findDrainProgress(stopped, server)
  // The second argument says that the IPVS tables are known.
  const steps = progress && listDrainSteps(progress, !cluster.isFilesOnly)
  return [
    { ...addServers({ ...ofStop, notes, concerns }, ofServers, cluster), steps },
    // `next` is the model of the edited files, if keepalived has not loaded them.
    assessStart(stopped, question, cluster.findDirector(host)?.next),
    progress === undefined ? [] : listReturnSteps(progress),
  ]
}

/** Returns the step to schedule a downtime. Only the monitoring system knows its downtimes, so no later step waits for it. */
export function scheduleDowntime(hosts: readonly string[], { planned }: Cluster): WorkStep {
  const names: string = `the ${plural(hosts.length, 'host', 'hosts')} ${joinWords(hosts)}`
  const action = elsewhere(fix(`Schedule a downtime for ${names} in your monitoring system`))
  return { status: hosts.every(host => planned.includes(host)) ? 'done' : 'unknown', action }
}

/** Returns the status of a step that verifies a condition. Files alone do not show that a condition holds. */
export function markCondition(holds: boolean, { isFilesOnly }: Cluster): WorkStep['status'] {
  return holds ? (isFilesOnly ? 'unknown' : 'done') : 'next'
}

/** Warns if a director in maintenance would take over, because it may go away at any moment. */
export function judgeOtherWork({ question, vips }: Prediction, { planned }: Cluster): Concern[] {
  const busy = planned.filter(
    name => name !== question.host && vips.some(vip => hasMoved(vip) && vip.after.includes(name)),
  )
  return busy.map(host => ({
    rule: 'other-maintenance',
    state: 'WARNING',
    text: `${host} takes over, although it is in maintenance`,
    actions: [elsewhere(fix(`Finish the work on ${host} first`))],
    about: { host },
  }))
}

/**
 * Lists the steps of planned work on a director: check the standby, stop keepalived, drain its servers, and the work (`last`).
 * `down` predicts the stop, and `whole` includes the return. `isAllowed` is true for the verdicts OK and WARNING.
 * No step may begin the work unless `whole` is allowed.
 */
function listSteps(cluster: Cluster, down: Prediction, last: Action, whole: Prediction = down): WorkStep[] {
  const { host } = down.question
  // Only the admin knows how to stop and start the programs of such a director.
  if (!hasKeepalived(cluster.findDirector(host))) return []
  const { keepalived } = findSimulated(cluster.situation, host) ?? {}
  const isStopped = keepalived === 'stopped' || keepalived === 'host down'
  const [isReplaced, isReady] = [isAllowed(down), isAllowed(whole)]
  const check = elsewhere(inspect('Make sure that another director can serve all clients'))
  const checkReturn = elsewhere(inspect(`Make sure that ${host} comes back as it is`))
  // The steps that drain the servers on this director wait until keepalived has stopped and the work may begin.
  const drain: readonly WorkStep[] = (down.steps ?? []).map(step =>
    (isStopped && isReady) || step.status === 'done' ? step : { ...step, status: 'later' },
  )
  const isDrained: boolean = drain.every(({ status }) => status === 'done')
  const stop = fix(`On ${host}, stop keepalived before any other service`, daemon.planned('stop'))
  return [
    { status: markCondition(isReplaced, cluster), action: check },
    ...(isReplaced && !isReady ? [{ status: 'next', action: checkReturn } as const] : []),
    { status: isStopped ? 'done' : isReady ? 'next' : 'later', action: fitToHost(cluster, host, stop) },
    ...drain,
    { status: isStopped && isReady && isDrained ? 'next' : 'later', action: fitToHost(cluster, host, last) },
  ]
}
