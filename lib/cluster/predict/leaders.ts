/**
 * Predicts the moves of VIPs that follow the leader of a database.
 * The database chooses a new leader after a failure, but not if keepalived stops.
 */

import { describeLeaderHint } from '@lvs/checks/rules'
import { addressesOf } from '@lvs/host/addresses'
import { type Action, elsewhere, fix } from '@lvs/host/findings'
import type { Event, FailoverObstacle, SimulatedCluster, SimulatedDirector } from '@lvs/host/simulation'
import { joinWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import { listFollowers } from '#model/leaderships.ts'
import type { Concern } from '#model/problem.ts'
import { findSimulated, hasMoved, listNames, type Move } from './moves.ts'
import { serviceFails } from './sentences.ts'

function fails({ failing }: SimulatedDirector, script: string): boolean {
  return failing.some(({ kind, name }) => kind === 'script' && name === script)
}

/**
 * Returns the events in which the database promotes a standby, because `events` end each leader.
 * `leaderships` are the declared leader scripts: tracked scripts that only succeed on the leader. So a promotion is the event
 * that this script recovers, on the first director that is left. `listFollowers` returns the VRRP instances that track it.
 */
export function listPromotions({ leaderships, situation }: Cluster, events: readonly Event[]): Event[] {
  return leaderships.flatMap(({ script }): Event | [] => {
    const databaseHosts = situation.directors.filter(
      ({ keepalived, model }) => keepalived === 'running' && listFollowers(model, script).length > 0,
    )
    // A director is lost if it dies, if the script fails there, or if the interface of an instance that tracks the script fails.
    const isLost = ({ name, model }: SimulatedDirector): boolean =>
      events.some(event => {
        if (event.director !== name || event.kind !== 'fails')
          return event.director === name && event.kind === 'dies'
        const interfaces = listFollowers(model, script).map(follower => follower.interface?.value)
        return (event.tracker.kind === 'interface' ? interfaces : [script]).includes(event.tracker.name)
      })
    const leaders = databaseHosts.filter(member => !fails(member, script))
    const successor = databaseHosts.find(member => !isLost(member))
    if (successor === undefined || leaders.length === 0 || !leaders.every(isLost)) return []
    return { kind: 'recovers', director: successor.name, tracker: { kind: 'script', name: script } }
  })
}

/** Returns the words to append to the outcome if the database promotes a standby. The time that it needs for that is unknown. */
export function describePromotions(promotions: readonly Event[]): string {
  const names = joinWords(uniq(promotions.map(({ director }) => director)))
  return names && ` after the database has made ${names} its leader`
}

function adviseSwitch(director: string): Action {
  return elsewhere(fix(`Make ${director} the leader of the database first`))
}

/**
 * Explains a standby that is in FAULT only because of one script, and returns {} for any other obstacle.
 * For a declared leader script, it returns the reason. For any other script, it adds the advice how to declare it.
 */
export function explainStandby(
  obstacle: FailoverObstacle,
  actions: readonly Action[],
  { leaderships, situation }: Cluster,
): Partial<Pick<Concern, 'because' | 'actions' | 'isByDesign'>> {
  const [only, other] = obstacle.kind === 'FAULT' ? obstacle.failing : []
  const standby = findSimulated(situation, obstacle.director)
  if (only === undefined || other !== undefined || standby === undefined || !fails(standby, only.name))
    return {}
  if (!leaderships.some(({ script }) => script === only.name))
    return { actions: [...actions, elsewhere(fix(describeLeaderHint(only.name)))] }
  const because = `${standby.name} is not the leader: ${only.name} fails there`
  return { because, actions: [adviseSwitch(standby.name)], isByDesign: true }
}

/** Reports a standby that becomes MASTER although it is not the leader. That can happen if the script has a weight. */
export function judgeLeaders(
  moves: readonly Move[],
  after: SimulatedCluster,
  { leaderships }: Cluster,
): Concern[] {
  return leaderships.flatMap(({ script }) =>
    after.directors.flatMap((director): Concern | [] => {
      const { name: host, model } = director
      const instancesAndVips = listFollowers(model, script).flatMap(follower => [
        follower.name,
        ...addressesOf(follower.vips),
      ])
      const arrived = moves.filter(
        move =>
          hasMoved(move) &&
          move.after.includes(host) &&
          instancesAndVips.includes(move.vips[0] ?? move.instance),
      )
      if (arrived.length === 0 || !fails(director, script)) return []
      return {
        ...serviceFails,
        text: `${host} takes over ${joinWords(arrived.flatMap(listNames), 3)}, although it is not the leader`,
        because: `the leader script ${script} fails there`,
        actions: [adviseSwitch(host)],
        about: { host, vips: arrived.flatMap(({ vips }) => vips), trackers: [script] },
        values: { reason: 'not the leader', director: host },
      }
    }),
  )
}
