import type { Trait } from '../../../core/rule.ts'
import { shortenKey } from '../../../core/service.ts'
import { severity } from '../../../core/state.ts'
import { count, joinWords, plural } from '../../../core/text.ts'
import type { Clients, Harm, Target } from '../../diagnose/clients.ts'
import type { Cluster } from '../../model/cluster.ts'
import { nameService } from '../../model/names.ts'
import { listHolders } from '../../model/vips.ts'
import { hasTrait } from '../../rules/rule-index.ts'
import { keyForClients } from '../../site/address-index.ts'

/** The first sentence of a notification leaves room for its cause. */
const longestList = 45

/** What clients get, in one sentence for each kind of harm. The worst comes first. */
export function describeHarms(harms: readonly Harm[]): { state: Harm['state']; text: string }[] {
  const ranked = harms.toSorted(
    (one, other) => severity(one.state) - severity(other.state) || Number(other.isSeen) - Number(one.isSeen),
  )
  return [...Map.groupBy(ranked, describeEffect)].map(([effect, own]) => ({
    state: own[0]?.state ?? 'WARNING',
    text: `${effect} ${listTargets(own.map(({ target }) => target))}`,
  }))
}

function describeEffect({ statement: { rule, clients, values }, isSeen }: Harm): string {
  if (rule === 'sorry-server-active') return 'Clients only get the sorry server at'
  if (clients === 'slow') return isSeen ? 'Clients wait too long for' : 'Clients may wait too long for'
  const who = clients === 'some fail' ? 'Some clients' : 'Clients'
  if (!isSeen) return `${who} may get no answer from`
  const is = (trait: Trait) => hasTrait(values.reason, trait)
  if (is('certificate')) return `${who} reject the certificate of`
  if (is('error answer')) return `${who} get errors from`
  return `${who} get ${is('no connection') || is('no answer') ? 'no answer' : 'wrong answers'} from`
}

/** `192.0.2.10:80 and :443`, `7 services on 192.0.2.10` */
export function listTargets(targets: readonly Target[]): string {
  const unique = [...new Set(targets)]
  const byVip = Map.groupBy(unique, each => (typeof each === 'string' ? each : (each.vip ?? each.key)))
  const names = [...byVip].flatMap(([vip, own]) =>
    own.map((each, at) => nameTarget(each, at === 0 ? undefined : vip)),
  )
  const vips = [...byVip.keys()]
  const noun = unique.every(each => typeof each === 'string') ? 'VIP' : 'service'
  const choices = [
    joinWords(names, names.length),
    ...(vips.length < unique.length
      ? [`${count(unique.length, noun)} on ${joinWords(vips, vips.length)}`]
      : []),
  ]
  return (
    choices.find(({ length }) => length <= longestList || unique.length === 1) ??
    `${names[0]} and ${count(unique.length - 1, `more ${noun}`)}`
  )
}

/** @param known the VIP that the reader has just seen */
function nameTarget(target: Target, known: string | undefined): string {
  if (typeof target === 'string') return target
  const { key, vip, port } = target
  // Clients know nothing of a firewall mark.
  const isMark = key.startsWith('FWM') && vip !== undefined && port !== undefined
  const name = isMark ? shortenKey(keyForClients(target)) : nameService(target)
  return known === undefined ? name : name.slice(name.lastIndexOf(':'))
}

/** For a cluster whose clients are well. It only claims what was checked. */
export function describeServed(cluster: Cluster, { asked }: Clients): string {
  if (asked.size === 0) return 'No check shows a problem for clients'
  const active = listHolders(cluster)
  return active.length === 0 ? 'Clients are served' : `Clients are served by ${joinWords(active, 3)}`
}

/** The evidence for describeServed(). */
export function describeAsked({ services }: Cluster, clients: Clients): string {
  const { asked, unconfirmed } = clients
  const others = services.filter(each => !asked.has(each) && !unconfirmed.has(each))
  if (unconfirmed.size === 0) return describeAnswering(asked, others)
  const doubt = describeUnconfirmed(clients)
  return asked.size + others.length === 0 ? doubt : `${describeAnswering(asked, others)}. ${doubt}`
}

export function describeUnconfirmed({ unconfirmed }: Clients): string {
  return `Nothing confirms ${listTargets([...unconfirmed])}, which need not answer`
}

function describeAnswering(asked: ReadonlySet<Target>, others: readonly Target[]): string {
  const answer = `${listTargets([...asked])} ${plural(asked.size, 'answers', 'answer')}`
  if (others.length === 0)
    return asked.size === 0 ? 'The site file names no service, so only the VIPs are checked' : answer
  return `${asked.size === 0 ? 'No' : `${answer}, but no`} check connects to ${listTargets(others)}`
}
