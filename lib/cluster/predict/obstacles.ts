/** Sentences about what keeps a director from doing the right thing. */
import { type Action, elsewhere, fix, look } from '../../core/action.ts'
import { describeAge } from '../../core/days.ts'
import type { Deafness, Obstacle } from '../../simulation/vrrp/course.ts'
import type { Cluster } from '../model/cluster.ts'
import type { Move } from './moves.ts'
import { describeFailing, formatPlace } from './words.ts'

export interface Reason {
  readonly because: string
  readonly actions: readonly Action[]
  readonly location?: string
}

/** A director that is absent says least about a mistake. */
const lastResorts: readonly Obstacle['kind'][] = ['FAULT', 'stopped', 'no such instance', 'host down']

export function chooseObstacle({ obstacles }: Move, { situation }: Cluster): Obstacle | undefined {
  // The question itself may have removed a director.
  const isAssumed = ({ kind, director }: Obstacle) =>
    (kind === 'host down' || kind === 'stopped') &&
    situation.directors.some(({ name, keepalived }) => name === director && keepalived === 'running')
  return obstacles
    .filter(each => !isAssumed(each))
    .toSorted((one, other) => lastResorts.indexOf(one.kind) - lastResorts.indexOf(other.kind))[0]
}

export function explainObstacle(obstacle: Obstacle, move: Move, cluster: Cluster): Reason {
  const { because, action } = describe(obstacle, move)
  const place = action.kind === 'fix' ? obstacle.place : undefined
  return {
    because,
    actions: [elsewhere(action)],
    location: place && formatPlace(cluster, place.director, place.mark),
  }
}

function describe(obstacle: Obstacle, move: Move): { because: string; action: Action } {
  const { director } = obstacle
  const tracker = move.failed.at(-1)?.tracker.name ?? 'its trackers'
  const findCause = look(`Find the cause on ${director}`, 'lvs-checks status')
  switch (obstacle.kind) {
    case 'weight':
      return describeWeight(obstacle, move)
    case 'nopreempt':
      return {
        because: `${director} has nopreempt, so it ignores the lower priority`,
        action: fix(`Use no weight for ${tracker} on all directors`),
      }
    case 'preempt delay':
      return {
        because: `${director} waits ${describeAge(obstacle.seconds)} before it takes over (preempt_delay)`,
        action: fix(`Use no weight for ${tracker} on all directors, or lower preempt_delay`),
      }
    case 'tracker ignored':
      return obstacle.reason === 'sync group'
        ? {
            because: 'keepalived ignores a tracker with a weight in an instance of a sync group',
            action: fix(`Use no weight for ${tracker}, or move it to the vrrp_sync_group`),
          }
        : {
            because: 'keepalived ignores a tracker with a weight if the priority is 255',
            action: fix(`Use no weight for ${tracker}, or a priority below 255`),
          }
    case 'sync group':
      return {
        because: `${obstacle.instance} is in the same sync group on ${director}, and cannot become MASTER`,
        action: fix(
          'Use the same sync groups on all directors, and give their members the same order of priorities',
        ),
      }
    case 'FAULT':
      return {
        because: `${director} is in FAULT state${obstacle.failing.length > 0 ? `: ${describeFailing(obstacle.failing)} there` : ''}`,
        action: findCause,
      }
    case 'stopped':
      return { because: `keepalived is not running on ${director}`, action: findCause }
    case 'host down':
      return { because: `${director} is down`, action: fix(`Bring ${director} back`) }
    case 'no such instance':
      return {
        because: `${director} has no instance with ${move.vips[0] ?? `the virtual_router_id of ${move.instance}`}`,
        action: fix(`Give ${director} the instance ${move.instance}, with the same VIPs`),
      }
    case 'deaf':
      return describeDeafness(obstacle)
  }
}

function describeWeight(
  {
    director,
    instance,
    holder,
    holderPriority,
    priority,
    weight,
    neededWeight,
    failing,
  }: Obstacle & { kind: 'weight' },
  move: Move,
): { because: string; action: Action } {
  const tracker = move.failed.at(-1)?.tracker.name
  if (failing.length > 0)
    return {
      because: `${describeFailing(failing)} on ${director}, so it has priority ${priority}, and ${holder} has ${holderPriority}`,
      action: look(`Find the cause on ${director}`, 'lvs-checks status'),
    }
  if (tracker === undefined)
    return {
      because: `${instance} has priority ${holderPriority} on ${holder}, and ${priority} on ${director}`,
      action: fix('Give the members of a sync group the same order of priorities'),
    }
  if (weight === 0)
    return {
      because: `${instance} is in the same sync group, but keeps priority ${holderPriority}, and ${director} has ${priority}`,
      action: fix(`Track ${tracker} in the vrrp_sync_group on all directors`),
    }
  const effect = weight < 0 ? `its weight ${weight} leaves` : `without its weight ${weight}, ${holder} keeps`
  const larger = neededWeight === 0 ? '' : `weight ${neededWeight}, or `
  return {
    because: `${effect} priority ${holderPriority}, and ${director} has ${priority}`,
    action: fix(`Use ${larger}no weight${weight > 0 ? ', on all directors' : ''}`),
  }
}

const settings: Readonly<Record<Exclude<Deafness, 'packet filter' | 'unicast_peer' | 'unicast'>, string>> = {
  virtual_router_id: 'virtual_router_id',
  version: 'version of VRRP',
  advert_int: 'advert_int',
  authentication: 'authentication',
  VIPs: 'list of VIPs',
  'multicast group': 'multicast group',
}

function describeDeafness({ director, sender, reason, own, theirs }: Obstacle & { kind: 'deaf' }): {
  because: string
  action: Action
} {
  if (reason === 'packet filter')
    return {
      because: `a packet filter keeps the adverts of ${sender} from ${director}`,
      action: look('Find its rule on the directors', 'lvs-checks status'),
    }
  if (reason === 'unicast_peer')
    return {
      because: `${director} gets no adverts from ${sender}: their unicast peers do not match`,
      action: fix(`List each of the other directors in unicast_peer, on ${sender} and on ${director}`),
    }
  if (reason === 'unicast')
    return {
      because: `only one of ${director} and ${sender} uses unicast`,
      action: fix('Use unicast on all directors, or on none'),
    }
  const setting = settings[reason]
  const values =
    own === undefined || theirs === undefined ? `another ${setting}` : `${setting} ${theirs}, not ${own}`
  return {
    because: `${director} ignores the adverts of ${sender}, which have ${values}`,
    action: fix(
      reason === 'VIPs'
        ? 'Put the VIPs that differ into virtual_ipaddress_excluded, or give all directors the same'
        : `Use the same ${setting} on all directors`,
    ),
  }
}
