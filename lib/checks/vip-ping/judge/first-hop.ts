import { type Finding, state } from '../../../core/finding.ts'
import type { Metric } from '../../../core/metric.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { joinWords } from '../../../core/text.ts'
import type { FirstHop } from '../../../probe/host/first-hop.ts'
import type { TargetFacts } from '../facts.ts'

interface Explanation {
  readonly text: string
  readonly hint: string
}

/** Why the packets of this host never reach the VIP, whatever the cluster does. undefined without a proof. */
export function blameOwnHost(hop: FirstHop | undefined): Explanation | undefined {
  if (hop === undefined) return undefined
  const { address, lack, route, neighbour, ownLink } = hop
  const ip = ipFor(address)
  if (lack !== undefined) {
    const what = lack === 'no route' ? 'no route' : `a route of type ${lack}`
    const text = `this monitoring host has ${what} to ${address}, so it cannot ask`
    return { text, hint: `Run on this host: ${ip} route show match ${address}` }
  }
  if (hop.answersDirectly === true && route?.gateway !== undefined) {
    const text = `this monitoring host sends packets for ${address} to the router ${route.gateway}, but ${address} answers directly on ${ownLink}`
    const hint = `Remove the route: ${ip} route del ${route.destination} via ${route.gateway} dev ${quoteWord(route.device)}`
    return { text, hint }
  }
  if (hop.isHeld === true) {
    const text = `this monitoring host drops its own packets for ${address}: they do not reach ${route?.device}`
    return {
      text,
      hint: 'Look for outgoing packets in its packet filter: nft list ruleset; iptables -S OUTPUT',
    }
  }
  if (neighbour === undefined) return undefined
  if (route?.gateway !== undefined && isSilent(hop)) {
    const text = `this monitoring host gets no answer from its router ${neighbour.address} on ${neighbour.device}, so it cannot ask ${address}`
    return {
      text,
      hint: `Check the router, and the link of this host: ip -s link show ${quoteWord(neighbour.device)}`,
    }
  }
  const [mac] = hop.macs ?? []
  if (mac === undefined || neighbour.mac === undefined || hop.macs?.includes(neighbour.mac)) return undefined
  const text = `this monitoring host has a permanent neighbour entry for ${neighbour.address} with ${neighbour.mac}, but ${mac} answers`
  return {
    text,
    hint: `Remove the entry: ip neigh del ${neighbour.address} dev ${quoteWord(neighbour.device)}`,
  }
}

/** The address is on a link of this host, and no host there answers for it: no director has this VIP. */
export function isUnclaimed(hop: FirstHop | undefined): boolean {
  return hop?.route !== undefined && hop.route.gateway === undefined && isSilent(hop)
}

/** The kernel has sent ARP requests or neighbour solicitations in vain. */
function isSilent({ neighbour }: FirstHop): boolean {
  return neighbour !== undefined && /FAILED|INCOMPLETE/.test(neighbour.state)
}

/** What to look at on this host if its route or its neighbour entry is strange, but nothing proves it wrong. */
export function suspectOwnHost(hop: FirstHop | undefined): string | undefined {
  if (hop?.ownLink !== undefined)
    return `Check the route of this host: ${ipFor(hop.address)} route get ${hop.address}`
  if (hop?.neighbour?.state.includes('PERMANENT') !== true || hop.macs !== undefined) return undefined
  return `Check the permanent neighbour entry of this host: ip neigh show to ${hop.neighbour.address}`
}

/** One statement for all targets behind the same wrong route, router or entry. */
export function reportOwnNetwork(
  targets: readonly TargetFacts[],
  measure: (target: TargetFacts) => readonly Metric[],
): Finding[] {
  const nameCause = ({ firstHop }: TargetFacts) =>
    `${firstHop?.lack} ${firstHop?.route?.gateway} ${firstHop?.route?.device} ${firstHop?.isHeld} ${firstHop?.macs}`
  const causes = Map.groupBy(targets, nameCause)
  return [...causes.values()].flatMap(alike => {
    const [first, ...others] = alike
    const blame = blameOwnHost(first?.firstHop)
    if (blame === undefined) return []
    const more = others.length === 0 ? '' : ` (also for ${joinWords(others.map(({ target }) => target))})`
    const metrics = alike.flatMap(measure)
    return [state('UNKNOWN', blame.text + more, { rule: 'own-network', hint: blame.hint, metrics })]
  })
}

const nextSteps: Readonly<Record<string, string>> = {
  'no-reply': 'Run on both directors: check_lvs_director',
  unreachable: 'Run on both directors: check_lvs_director',
}

/** What to do about a VIP that does not answer. */
export function adviseNext(finding: Finding, targets: readonly TargetFacts[]): Finding {
  const children = finding.children.map(each => adviseNext(each, targets))
  const suspicion = targets.map(({ firstHop }) => suspectOwnHost(firstHop)).find(each => each !== undefined)
  const next = nextSteps[finding.rule ?? '']
  if (next === undefined || finding.hint !== undefined) return { ...finding, children }
  return { ...finding, children, hint: suspicion === undefined ? next : `${suspicion}. ${next}` }
}

function ipFor(address: string): string {
  return address.includes(':') ? 'ip -6' : 'ip'
}
