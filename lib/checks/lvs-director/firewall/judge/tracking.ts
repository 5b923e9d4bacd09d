/** Finds packets that the firewall drops only because connection tracking does not know their connection. */

import { joinAbout } from '@lvs/host/findings'
import { follow, type Ruleset } from '@lvs/host/firewall'
import type { Finding } from '#findings.ts'
import { findBlockedPackets } from '#shared/firewall/packet-to-follow.ts'
import { describeRule, valuesOfStop } from '#shared/firewall/sentences.ts'
import { type DirectorView, holdsVips } from '../../director-view.ts'
import type { DirectorFirewallFacts } from '../facts.ts'
import { type DirectorJourney, listRemote } from '../packets-to-follow.ts'
import { report } from '../rules.ts'
import { aboutService, nameServices } from '../services.ts'
import { hintForTracking } from './tracking-hints.ts'

/**
 * Reports a firewall that drops the FIN of each client. Connection tracking forgets each packet that IPVS takes.
 * It accepts an ACK as the start of a connection, but never a FIN.
 * @param journeys those of services whose other packets pass the firewall
 */
export function judgeClosing(
  view: DirectorView,
  ruleset: Ruleset,
  journeys: readonly DirectorJourney[],
  facts: DirectorFirewallFacts,
): Finding[] {
  const asksForState = ruleset.some(({ rules }) =>
    rules.some(({ conditions }) => conditions.some(({ on }) => on === 'state' || on === 'any')),
  )
  if (facts.conntrack !== false || !asksForState) return []
  // Connection tracking sees the answers of a service on this host. So at least one real server must be elsewhere.
  const closing = journeys
    .filter(({ kind, service }) => kind === 'next' && listRemote(service, facts).length > 0)
    .map(journey => ({
      ...journey,
      packet: { ...journey.packet, states: ['invalid'], flags: ['fin', 'ack'] },
    }))
    .filter(each => isLostByTracking(ruleset, each))
  return findBlockedPackets(ruleset, closing, each => nameServices([each])).map(blockade => {
    const { stop, journeys: stopped } = blockade
    const isServing = stopped.some(({ service }) => holdsVips(view, service.address))
    const effect = isServing
      ? 'their connections stay open'
      : 'their connections will stay open after a failover'
    const text = `the firewall drops each FIN from clients of ${nameServices(stopped)}${describeRule(stop)}: ${effect}`
    return report('firewall-drops-fin', text, {
      about: joinAbout(stopped.map(({ service }) => aboutService(service))),
      values: valuesOfStop(stop),
      actions: hintForTracking(blockade, ruleset, facts),
    })
  })
}

/** True if the packet is only dropped because connection tracking does not know its connection. */
export function isLostByTracking(ruleset: Ruleset, { kind, hooks, packet }: DirectorJourney): boolean {
  const isUnknown = kind === 'answer' || packet.states?.join() === 'invalid'
  return isUnknown && follow(ruleset, hooks, { ...packet, states: ['established'] }) === undefined
}
