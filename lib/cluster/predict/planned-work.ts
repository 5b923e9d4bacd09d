/** May I stop or reboot this director now? */

import { fitToDirectors } from '../../checks/fit-hints.ts'
import { type Action, daemon, elsewhere, fix, look } from '../../core/action.ts'
import { joinWords } from '../../core/text.ts'
import type { Director, Situation } from '../../simulation/situation.ts'
import type { Cluster } from '../model/cluster.ts'
import type { Problem } from '../model/problem.ts'
import { assess, combine } from './assess.ts'
import { findServerOn } from './failures.ts'
import { hasMoved } from './moves.ts'
import { type Prediction, type Step, sortConcerns, stateOf } from './prediction.ts'
import type { Return } from './reboot/judge.ts'
import { predictServerStop } from './services/real-server.ts'

export function predictStop(cluster: Cluster, host: string): Prediction {
  const { after, ...prediction } = playStop(cluster, host, 'stop')
  const start = playStart(cluster, host, 'stop', after)
  const back = start.vips.some(hasMoved)
    ? `when it starts again, ${start.outcome}`
    : 'when it starts again, no VIP moves'
  const steps = listSteps(cluster, host, prediction, fix('Do your work, then start keepalived', daemon.start))
  return {
    ...prediction,
    steps,
    notes: [...(prediction.notes ?? []), ...(isAllowed(prediction) ? [back] : [])],
  }
}

/** @param restored what its agent has found out about its next boot */
export function predictReboot(cluster: Cluster, host: string, restored: Return): Prediction {
  const { after, ...down } = playStop(cluster, host, 'reboot')
  const last = fix('Reboot it. Afterwards, check the cluster', 'lvs-checks status')
  const prediction = addReturn({ ...down, steps: listSteps(cluster, host, down, last) }, restored)
  if (restored.startsKeepalived === false) return prediction
  const { after: _, ...up } = playStart(cluster, host, 'reboot', after)
  const later = (text: string) => `after the boot, ${text}`
  const keyOf = ({ rule, state, about, values }: Problem) => JSON.stringify([rule, state, about, values])
  const known = new Set(down.concerns.map(keyOf))
  const concerns = up.concerns.flatMap(each =>
    known.has(keyOf(each)) ? [] : { ...each, text: later(each.text) },
  )
  const hasReturn = up.vips.some(hasMoved)
  const both = combine(prediction, [{ ...up, concerns, outcome: later(up.outcome), services: [] }])
  return hasReturn ? both : { ...both, outcome: down.outcome }
}

export function addReturn(prediction: Prediction, { concerns, changes, unseen }: Return): Prediction {
  return {
    ...prediction,
    question: { kind: 'reboot', host: prediction.question.host },
    condition: `you reboot ${prediction.question.host}`,
    concerns: sortConcerns([...prediction.concerns, ...concerns]),
    changes,
    unseen: [...unseen, ...prediction.unseen],
  }
}

type Work = 'stop' | 'reboot'

function playStop(cluster: Cluster, host: string, kind: Work): Prediction & { readonly after: Situation } {
  const { after, ...own } = assess(cluster, {
    question: { kind, host },
    condition: `you ${kind} ${host}`,
    events: [{ kind: 'stops', director: host }],
    isPlanned: true,
  })
  const running = after.directors.filter(({ keepalived }) => keepalived === 'running').map(({ name }) => name)
  const notes = [
    ...(own.notes ?? []),
    ...(running.length === 1 ? [`${joinWords(running)} has no standby meanwhile`] : []),
  ]
  const concerns = sortConcerns([...own.concerns, ...judgeOtherWork(own, cluster)])
  const server = findServerOn(host, cluster)
  const others = server === undefined ? [] : [predictServerStop({ ...cluster, situation: after }, server)]
  return { ...combine({ ...own, notes, concerns }, others), after }
}

/** A director in maintenance may go away at any moment. */
function judgeOtherWork({ question, vips }: Prediction, { planned }: Cluster): Problem[] {
  const busy = planned.filter(
    name => name !== question.host && vips.some(each => hasMoved(each) && each.after.includes(name)),
  )
  return busy.map(host => ({
    rule: 'other-maintenance',
    state: 'WARNING',
    text: `${host} takes over, although it is in maintenance`,
    actions: [elsewhere(fix(`Finish the work on ${host} first`))],
    about: { host },
  }))
}

/** keepalived starts with the files on its disk, and with an empty kernel. */
function playStart(
  cluster: Cluster,
  host: string,
  kind: Work,
  stopped: Situation,
): ReturnType<typeof assess> {
  const next = cluster.findDirector(host)?.next
  const renew = (each: Director): Director =>
    each.name === host
      ? {
          ...each,
          model: next ?? each.model,
          keepalived: 'stopped',
          instances: {},
          table: undefined,
          kernel: undefined,
        }
      : each
  return assess(
    { ...cluster, situation: { directors: stopped.directors.map(renew) } },
    {
      question: { kind, host },
      condition: `you ${kind} ${host}`,
      events: [{ kind: 'starts', director: host }],
      isPlanned: true,
    },
  )
}

function isAllowed(prediction: Prediction): boolean {
  return ['OK', 'WARNING'].includes(stateOf(prediction))
}

function listSteps(cluster: Cluster, host: string, prediction: Prediction, last: Action): Step[] {
  const { keepalived } = cluster.situation.directors.find(({ name }) => name === host) ?? {}
  const manager = cluster.findDirector(host)?.manager
  const fit = (action: Action) => fitToDirectors([{ host, manager }], () => action)[0] ?? action
  const isStopped = keepalived === 'stopped' || keepalived === 'host down'
  const isReady = isAllowed(prediction)
  const steps: readonly Step[] = [
    {
      status: isReady ? 'done' : 'next',
      action: look('Make sure that another director can serve all clients'),
    },
    {
      status: isStopped ? 'done' : isReady ? 'next' : 'later',
      action: fit(fix(`On ${host}, stop keepalived before any other service`, daemon.stop)),
    },
    { status: isStopped && isReady ? 'next' : 'later', action: fit(last) },
  ]
  return steps.map(each => ({ ...each, action: elsewhere(each.action) }))
}
