/** Names services and VIPs as their clients know them. */

import { shortenKey } from '@lvs/host/addresses'
import { count, joinWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { keyForClients } from '#load/plan/address-index.ts'
import type { ClientTarget } from './fault.ts'
import { nameService } from './names.ts'

/** The maximum length of a list of services. The first sentence of a notification must leave room for the cause. */
const maxListLength = 45

/** Names services or VIPs briefly: `192.0.2.10:80 and :443`, `7 services on 192.0.2.10`. */
export function listTargets(targets: readonly ClientTarget[]): string {
  const distinct = uniq(targets)
  const byVip = Map.groupBy(distinct, target =>
    typeof target === 'string' ? target : (target.vip ?? target.key),
  )
  const names = [...byVip.values()].flatMap(targets =>
    targets.map((target, at) => nameTarget(target, at > 0)),
  )
  const vips = [...byVip.keys()]
  const noun = nounOf(distinct)
  const choices = [
    joinWords(names, names.length),
    ...(vips.length < distinct.length
      ? [`${count(distinct.length, noun)} on ${joinWords(vips, vips.length)}`]
      : []),
  ]
  return (
    choices.find(({ length }) => length <= maxListLength || distinct.length === 1) ??
    `${names[0]} and ${count(distinct.length - 1, `more ${noun}`)}`
  )
}

/** Names a service or VIP as clients know it. With `isVipKnown`, the reader has just seen the VIP, so the port is enough. */
function nameTarget(target: ClientTarget, isVipKnown: boolean): string {
  if (typeof target === 'string') return target
  if (target.vip === undefined || target.port === undefined) return nameService(target)
  // Clients know nothing of a firewall mark.
  const [protocol, endpoint] = keyForClients(target).split(' ')
  return shortenKey(`${protocol} ${isVipKnown ? `:${target.port}` : endpoint}`)
}

export function nounOf(targets: readonly ClientTarget[]): string {
  return targets.every(target => typeof target === 'string') ? 'VIP' : 'service'
}
