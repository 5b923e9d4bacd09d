import { count, joinWords, plural } from '../../../core/text.ts'
import { Clients } from '../../diagnose/clients.ts'
import type { Graph } from '../../diagnose/graph.ts'
import type { VirtualService } from '../../wire/layout.ts'
import type { Look } from '../../wire/look.ts'
import { describeUnconfirmed, listTargets } from './clients.ts'

/** The sentence for a cluster without a fault. It counts only what was checked. */
export function describeHealthy(facts: Look, graph: Graph): string {
  const { layout, views, reports } = facts
  const { vips, services, isOneHost } = layout
  const active = graph.holders.ofAny(layout)
  const isStandby = isOneHost && active.length === 0 && (views[0]?.instances?.length ?? 0) > 0
  const held = count(vips.filter(vip => graph.holders.of(vip).length > 0).length, 'VIP')
  const clients = new Clients(facts, graph)
  const { asked, unconfirmed } = clients
  const parts = [
    ...(isStandby ? ['it is BACKUP'] : []),
    ...(active.length === 0
      ? []
      : [`${isOneHost ? 'it' : joinWords(active)} ${plural(active.length, 'holds', 'hold')} ${held}`]),
    ...(isOneHost ? describeOwnServices(facts) : describeAnswers([...asked], facts, graph)),
  ]
  const unasked = isOneHost ? [] : services.filter(each => !asked.has(each) && !unconfirmed.has(each))
  const rest = unasked.length === 0 ? '' : `, but no request was sent to ${listTargets(unasked)}`
  const doubt = unconfirmed.size === 0 ? '' : `. ${describeUnconfirmed(clients)}`
  return (parts.join(', and ') || `${count(reports.length, 'check')} found no problem`) + rest + doubt
}

function describeAnswers(
  asked: readonly VirtualService[],
  { layout, planned }: Look,
  { index }: Graph,
): string[] {
  if (asked.length === 0) return []
  const used = new Set(asked.flatMap(({ servers }) => servers.map(({ address }) => index.nameOf(address))))
  const { length } = layout.realServers.filter(({ name }) => used.has(name) && !planned?.includes(name))
  const behind = layout.directors.length > 0 && length > 0 ? ` on ${count(length, 'real server')}` : ''
  return [`${count(asked.length, 'service')} ${plural(asked.length, 'runs', 'run')}${behind}`]
}

/** One host sends no request through a VIP. A director sees its table, and a real server its sockets. */
function describeOwnServices({ layout: { services, directors }, views }: Look): string[] {
  const { length } = services.filter(({ port }) => port !== 0)
  if (directors.length === 0) return length === 0 ? [] : [`it listens for ${count(length, 'service')}`]
  const table = views[0]?.table
  return table === undefined || services.length === 0
    ? []
    : [`its IPVS table has ${count(table.length, 'virtual server')}`]
}
