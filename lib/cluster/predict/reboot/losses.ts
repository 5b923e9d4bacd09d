import { fix } from '../../../core/action.ts'
import type { State } from '../../../core/state.ts'
import type { BootAnswer, BootFact } from '../../boot/facts.ts'
import type { Cluster } from '../cluster.ts'
import { playAll } from '../moves.ts'
import type { Concern } from '../prediction.ts'
import { makePermanent } from './actions.ts'
import { describeLoss, explainFate } from './words.ts'

interface Rebooted {
  readonly cluster: Cluster
  readonly host: string
  /** false if it certainly does not. */
  readonly startsKeepalived: boolean
}

type Group = readonly [BootFact, ...BootFact[]]

const ids: Readonly<Record<BootFact['effect'], string>> = {
  restored: '',
  lost: 'lost-at-boot',
  'not found': 'not-found-at-boot',
}

/** One concern for each cause: a script that cannot run loses the VIP and its settings together. */
export function judgeLosses(answer: BootAnswer, rebooted: Rebooted): Concern[] {
  const open = answer.facts.filter(({ effect }) => effect !== 'restored')
  const groups = Map.groupBy(open, ({ kind, name, effect, obstacle, hiddenBy }) =>
    JSON.stringify([
      effect,
      hiddenBy,
      obstacle ?? (kind === 'setting' || kind === 'vip' || kind === 'mark' ? kind : [kind, name]),
    ]),
  )
  return [...groups.values()].map(group => judgeGroup(group as unknown as Group, answer, rebooted))
}

function judgeGroup(facts: Group, answer: BootAnswer, rebooted: Rebooted): Concern {
  const { host } = rebooted
  const [first] = facts
  const gap = first.hiddenBy === undefined ? undefined : answer.gaps[first.hiddenBy]
  const isHidden: boolean = gap !== undefined || first.obstacle?.reason === 'unknown restart policy'
  const harm = facts.map(each => findHarm(each, answer.facts, rebooted)).find(each => each !== undefined)
  const isCertain: boolean = first.effect === 'lost'
  const state: State = isHidden ? 'UNKNOWN' : isCertain && harm !== undefined ? 'CRITICAL' : 'WARNING'
  const absence = `no file or script was found that restores ${facts.length === 1 ? 'it' : 'them'} at boot`
  const actions = makePermanent(facts, answer.hasSystemd)
  const namesOf = (kind: BootFact['kind']): string[] =>
    facts.flatMap(each => (each.kind === kind ? each.name : []))
  return {
    id: isHidden ? 'boot-unknown' : ids[first.effect],
    state,
    text: `${describeLoss(facts)}${harm === undefined ? '' : isCertain ? `, and ${harm}` : `: then ${harm}`}`,
    because: [
      explainFate(first) ?? absence,
      gap && `its agent ${gap.reason.startsWith('cannot') ? '' : 'reports: '}${gap.reason}`,
    ]
      .filter(Boolean)
      .join(', but '),
    actions: gap?.actions.length ? gap.actions : actions,
    ...(first.place !== undefined && { place: `${host}:${first.place}` }),
    about: { host, vips: namesOf('vip'), interfaces: namesOf('interface') },
    values: { kind: first.kind, name: first.name, reason: first.obstacle?.reason },
  }
}

/** How clients notice a loss. undefined if health checks or the other directors keep them away from it. */
function findHarm(fact: BootFact, all: readonly BootFact[], rebooted: Rebooted): string | undefined {
  const { kind, name } = fact
  const returns = (sought: BootFact['kind']): boolean =>
    all.some(each => each.kind === sought && each.effect !== 'lost')
  const isServing: boolean = returns('service') || all.every(each => each.kind !== 'service')
  const isTunnel: boolean =
    kind === 'interface' && all.some(each => each.kind === 'vip' && each.device === name)
  const isDirector: boolean = all.some(each => each.kind === 'keepalived')
  if (name.endsWith('.arp_ignore'))
    return returns('vip') ? 'this host takes the VIP from the director by ARP' : undefined
  if (kind === 'vip' || kind === 'gateway' || isTunnel || (name.endsWith('.rp_filter') && !isDirector))
    return isServing ? 'the clients that the directors send there get no answer' : undefined
  if (!isDirector || !getsVips(rebooted)) return undefined
  const isUntracked: boolean = rebooted.cluster.directors.every(
    ({ name: own, model }) =>
      own !== rebooted.host ||
      model.instances.every(
        ({ candidate, trackScripts }) =>
          trackScripts.length === 0 && !candidate?.trackers.some(each => each.kind !== 'interface'),
      ),
  )
  const isLocal: boolean =
    (kind === 'service' &&
      rebooted.cluster.facts.layout.realServers.every(each => each.name !== rebooted.host)) ||
    name.endsWith('.ip_nonlocal_bind')
  return kind === 'mark' || /forward/.test(name) || (isLocal && isUntracked)
    ? 'clients get no answer once the VIPs are back'
    : undefined
}

/** Whether a director is MASTER again after its start. */
function getsVips({ cluster, host, startsKeepalived }: Rebooted): boolean {
  if (!startsKeepalived) return false
  const { vips } = playAll(cluster, [
    { kind: 'dies', director: host },
    { kind: 'starts', director: host },
  ])
  return vips.some(({ after }) => after.includes(host))
}

/** A bond or a bridge is often up before it passes adverts. */
export function adviseOnLinks(facts: readonly BootFact[], { directors }: Cluster, host: string): Concern[] {
  const model = directors.find(({ name }) => name === host)?.model
  if (model === undefined || directors.length < 2 || model.global.delays !== undefined) return []
  const link = facts.find(
    ({ kind, name, type = '' }) =>
      kind === 'interface' &&
      /^(?:bond|team|bridge)$/.test(type) &&
      model.instances.some(each => each.interface?.value === name),
  )
  if (link === undefined) return []
  return [
    {
      id: 'deaf-at-boot',
      state: 'OK',
      text: 'it may be a second MASTER for some seconds',
      because: `${link.name} is a ${link.type}, which can be up before it passes adverts`,
      actions: [fix('Add vrrp_startup_delay 10 to global_defs')],
      about: { host, interfaces: [link.name] },
    },
  ]
}
