import { type Action, fix, orElse } from '../../../core/action.ts'
import { plural } from '../../../core/text.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Problem } from '../../model/problem.ts'
import type { BootAnswer, BootFact } from '../../wire/boot.ts'
import { makePermanent } from './actions.ts'
import {
  type HarmFinder,
  isNeededForStart,
  makeHarmFinder,
  mayWaitForInterfaces,
  type Rebooted,
} from './harm.ts'
import { describeLoss, explainFate } from './words.ts'

type Group = readonly [BootFact, ...BootFact[]]

/** Without an obstacle, all facts of one of these kinds have the same remedy. */
const joined: readonly BootFact['kind'][] = ['setting', 'vip', 'mark']

/** One concern for each cause: a script that cannot run loses the VIP and its settings together. */
export function judgeLosses(answer: BootAnswer, rebooted: Rebooted): Problem[] {
  const open = answer.facts.filter(({ effect }) => effect !== 'restored')
  const groups = Map.groupBy(open, ({ kind, name, effect, obstacle, hiddenBy }) =>
    JSON.stringify([effect, hiddenBy, obstacle ?? (joined.includes(kind) ? kind : [kind, name])]),
  )
  const findHarm = makeHarmFinder(answer.facts, rebooted)
  return [...groups.values()].flatMap(([first, ...others]) =>
    first === undefined ? [] : judgeGroup([first, ...others], findHarm, answer, rebooted),
  )
}

function judgeGroup(
  facts: Group,
  findHarm: HarmFinder,
  answer: BootAnswer,
  { cluster, host }: Rebooted,
): Problem {
  const [first] = facts
  const gap = first.hiddenBy === undefined ? undefined : answer.gaps[first.hiddenBy]
  const isHidden: boolean = gap !== undefined || first.obstacle?.reason === 'unknown restart policy'
  const isCertain: boolean = first.effect === 'lost'
  const harm = facts.map(findHarm).find(each => each !== undefined)
  const noStart = mayWaitForInterfaces(cluster, host)
    ? 'keepalived may not start'
    : 'keepalived does not start'
  const result = harm ?? (facts.some(each => isNeededForStart(each, cluster, host)) ? noStart : undefined)
  const cause: string =
    explainFate(first) ??
    `no file or script was found that restores ${plural(facts.length, 'it', 'them')} at boot`
  const actions: Action[] = makePermanent(facts, answer.hasSystemd)
  const namesOf = (kind: BootFact['kind']): string[] =>
    facts.flatMap(each => (each.kind === kind ? each.name : []))
  return {
    rule: isHidden ? 'boot-unknown' : isCertain ? 'lost-at-boot' : 'not-found-at-boot',
    state: isHidden ? 'UNKNOWN' : isCertain && harm !== undefined ? 'CRITICAL' : 'WARNING',
    text: `${describeLoss(facts)}${result === undefined ? '' : `${isCertain ? ', and' : ': then'} ${result}`}`,
    because: gap === undefined ? cause : `${cause}. The agent has not seen everything: ${gap.reason}`,
    actions: gap?.actions.length ? [...gap.actions, ...actions.slice(0, 1).map(orElse)] : actions,
    about: { host, vips: namesOf('vip'), interfaces: namesOf('interface') },
    values: { kind: first.kind, name: first.name, reason: first.obstacle?.reason },
  }
}

/** A bond or a bridge is often up before it passes adverts. */
export function adviseOnLinks(facts: readonly BootFact[], { directors }: Cluster, host: string): Problem[] {
  const model = directors.find(({ name }) => name === host)?.model
  if (model === undefined || directors.length < 2 || model.global.delays !== undefined) return []
  const link = facts.find(
    ({ kind, name, type = '' }) =>
      kind === 'interface' &&
      /^(?:bond|team|bridge)$/.test(type) &&
      // Without the candidates, the description lacks the delays too.
      model.instances.some(each => each.candidate !== undefined && each.interface?.value === name),
  )
  if (link === undefined) return []
  return [
    {
      rule: 'deaf-at-boot',
      state: 'OK',
      text: 'it may be a second MASTER for some seconds',
      because: `${link.name} is a ${link.type}, which can be up before it passes adverts`,
      actions: [fix('Add vrrp_startup_delay 10 to global_defs')],
      about: { host, interfaces: [link.name] },
    },
  ]
}
