/**
 * Detects when a result says nothing about the cluster, because the checking host has the VIP itself, or because its own
 * route, router, neighbour entry or firewall is at fault.
 */

import { addressesOf } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { type Action, elsewhere, fix, inspect, type ProblemSubjects } from '@lvs/host/findings'
import { type FirstHop, isUnanswered, type OwnAddress } from '@lvs/host/network'
import { type Extras, metricsOf } from '@lvs/plugin'
import { joinWords, quoteWord, say } from '@lvs/plugin/text'
import { ipFor, neighbourRemoval } from '#advice/kernel.ts'
import { keepNetwork } from '#advice/persistent-fixes.ts'
import { requestingHost } from '#core/phrase.ts'
import type { Finding } from '#findings.ts'
import { addressOf, type TargetFacts } from './facts.ts'
import { report } from './rules.ts'

/**
 * Reports that this host has the VIPs that it has probed, so that the responses do not show what clients get.
 * `effect` completes the sentence: `the ping did not leave it`.
 */
export function reportProbedItself(
  addresses: readonly OwnAddress[],
  effect: string,
  extras: Extras & { readonly about: ProblemSubjects },
): Finding {
  const devices = [...new Set(addresses.flatMap(address => address.interface ?? []))]
  const place = devices.length === 0 ? '' : ` (on ${joinWords(devices)})`
  const text = say`${requestingHost} has ${joinWords(addressesOf(addresses))} itself${place}, so ${effect}`
  const actions = [
    elsewhere(fix('Run this check on the monitoring host, not on a director or a real server')),
  ]
  return report('asked-itself', text, { actions, ...extras })
}

/**
 * Replaces the OK of a host check that has probed a VIP of its own host. Only a `quiet` address (on lo, on a dummy interface
 * or in a local route) is certainly a VIP and gives UNKNOWN, which would mark the host as down. Any other only gives advice.
 * `command` is the command that checks this host itself.
 */
export function judgeProbeOfOwnVip(verdict: Finding, own: OwnAddress | undefined, command: string): Finding {
  if (own === undefined || verdict.state !== 'OK') return verdict
  const itself: Finding = reportProbedItself([own], 'the check has only tested this host', {
    about: { vips: [own.address] },
    actions: [inspect('If it is a VIP, check this host with', command)],
    metrics: metricsOf(verdict).map(metric => (own.quiet ? { ...metric, value: undefined } : metric)),
  })
  return own.quiet ? itself : { ...itself, state: 'OK', advice: true, clients: 'nothing yet' }
}

/** A fault of the host that runs the check. */
export interface OwnFault {
  readonly text: string
  readonly hint: readonly Action[]
}

/** Returns why the packets of this host never reach the VIP, whatever the cluster does. Returns undefined without a proof. */
export function findOwnHostFault(hop: FirstHop | undefined): OwnFault | undefined {
  if (hop === undefined) return undefined
  const { address, lack, route, neighbour, ownLink } = hop
  const ip = ipFor(address)
  if (lack !== undefined) {
    const what = lack === 'no route' ? 'no route' : `a route of type ${lack}`
    const text = `this monitoring host has ${what} to ${address}, so it cannot send a request`
    return { text, hint: [elsewhere(inspect('Run on this host', `${ip} route show match ${address}`))] }
  }
  if (hop.answersDirectly === true && route?.gateway !== undefined) {
    const text = `this monitoring host sends packets for ${address} to the router ${route.gateway}, but ${address} answers directly on ${ownLink}`
    const removal = `${ip} route del ${route.destination} via ${route.gateway} dev ${quoteWord(route.device)}`
    return { text, hint: [keepNetwork(fix('Remove the route', removal))] }
  }
  if (hop.isHeld === true) {
    const text = `this monitoring host drops its own packets for ${address}: they do not reach ${route?.device}`
    return {
      text,
      hint: [inspect('Look for outgoing packets in its firewall', 'nft list ruleset; iptables -S OUTPUT')],
    }
  }
  if (neighbour === undefined) return undefined
  if (route?.gateway !== undefined && isUnanswered(hop.neighbour?.state)) {
    const text = `this monitoring host gets no answer from its router ${neighbour.address} on ${neighbour.device}, so it cannot reach ${address}`
    const command = `ip -s link show ${quoteWord(neighbour.device)}`
    return { text, hint: [elsewhere(inspect('Check the router, and the link of this host', command))] }
  }
  const [mac] = hop.macs ?? []
  // `macs` answer ARP for the address. They are only known if the neighbour entry is permanent.
  if (mac === undefined || neighbour.mac === undefined || hop.macs?.includes(neighbour.mac)) return undefined
  const text = `this monitoring host has a permanent neighbour entry for ${neighbour.address} with ${neighbour.mac}, but ${mac} answers`
  return { text, hint: [fix('Remove the entry', neighbourRemoval(neighbour.address, neighbour.device))] }
}

/** True if the address is on a link of this host, and no host there responds for it. Then no director has this VIP. */
export function isUnclaimed(hop: FirstHop | undefined): boolean {
  return hop?.route !== undefined && hop.route.gateway === undefined && isUnanswered(hop.neighbour?.state)
}

/** Reports faults of this host's network, with one finding for all targets behind the same wrong route, router or entry. */
export function reportOwnNetwork(targets: readonly TargetFacts[]): Finding[] {
  const nameCause = ({ firstHop }: TargetFacts) =>
    `${firstHop?.lack} ${firstHop?.route?.gateway} ${firstHop?.route?.device} ${firstHop?.isHeld} ${firstHop?.macs}`
  return groupAlike(targets, nameCause).flatMap(alike => {
    const [first, ...others] = alike
    const blame = findOwnHostFault(first.firstHop)
    if (blame === undefined) return []
    const more = others.length === 0 ? '' : ` (also for ${joinWords(others.map(({ target }) => target))})`
    const about = { vips: alike.map(addressOf) }
    return [report('own-network', blame.text + more, { about, actions: blame.hint })]
  })
}

export const checkBothDirectors = elsewhere(inspect('Run on both directors', 'check_lvs_director'))

/** Adds next steps to a finding about a VIP that does not respond, unless it already has some. */
export function adviseNext(finding: Finding): Finding {
  const isSilent = finding.rule === 'no-reply' || finding.rule === 'unreachable'
  if (!isSilent || finding.actions?.length !== 0) return finding
  return { ...finding, actions: [checkBothDirectors] }
}
