/**
 * Reports the VIPs that keepalived alone does not move: a floating address, which a notify script must bind on the MASTER, and a
 * routed VIP, whose route must lead to its owner.
 */

import { fitToDirectors } from '@lvs/checks/rules'
import { addressesOf } from '@lvs/host/addresses'
import { daemon, elsewhere, fix, inspect, thisHost } from '@lvs/host/findings'
import type { FloatingAddress } from '@lvs/objects/plan'
import { joinWords, type Phrase, say } from '@lvs/plugin/text'
import { report } from '#rules/cluster.ts'
import { findLinks, hasTrait } from '#rules/rule-index.ts'
import type { HostView } from '#wire/answer.ts'
import { type FloatingAddressState, listFloatingStates } from '#wire/floating.ts'
import type { Report, SentProblem } from '#wire/report.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { Facts } from '../facts.ts'
import type { RuleHandlers } from '../handlers.ts'
import { toProblem } from '../normalize/findings.ts'
import type { Vip } from '../parts.ts'
import type { Problem } from '../problem.ts'
import { orderViews } from '../vips.ts'
import { checkAdverts } from './vip-ownership.ts'

export const routeHandlers: RuleHandlers = {
  'vip-not-routed': {
    isDuplicate: ({ host }, all) => all.some(other => other.host === host && isSuspect(other)),
  },
}

/** Returns the misplaced floating addresses, then the floating or routed addresses whose packets do not arrive. */
export function judgeMovedAddresses(facts: Facts): Problem[] {
  const { layout, views } = facts.snapshot
  if (layout.isOneHost) return []
  const { floating = [] } = layout
  const misplaced = floating.flatMap(each => judgeFloating(each, facts))
  const explained = new Set(misplaced.flatMap(({ about }) => about.vips ?? []))
  const moved = new Set([...addressesOf(floating), ...views.flatMap(({ routed = [] }) => routed)])
  const lost = layout.vips
    .filter(vip => moved.has(vip) && !explained.has(vip))
    .flatMap(vip => judgeRoute(facts.findVip(vip), facts))
  return [...misplaced, ...lost]
}

/**
 * Compares where a floating address is with who is MASTER of its instance.
 * `bound` is from the site file, and says which directors should have the address on an interface: the `master`, `all` or `none`.
 * The first case that applies decides: several MASTERs; `bound` is not `master`; no director has the address; several have it;
 * one has it that is not MASTER. A `case` selects a milder state from the table of the rule.
 */
function judgeFloating(floating: FloatingAddress, facts: Facts): Problem[] {
  const { address, bound } = floating
  const { isCertain } = facts.findVip(address)
  const views: HostView[] = orderViews(facts.snapshot)
  const states = listFloatingStates(floating, views)
  const select = (test: (state: FloatingAddressState) => boolean) =>
    states.filter(test).map(({ host }) => host)
  const masters = select(({ instance }) => instance.role === 'MASTER')
  const [having, lacking] = [
    select(state => state.isBound === true),
    select(state => state.isBound === false),
  ]
  const [master] = masters
  const instance = states[0]?.instance
  if (instance === undefined) return []
  const addressPhrase = `the floating address ${address}`
  const about = { vips: [address], instances: [instance.name] }
  const values = { holders: having.join(' '), masters: masters.join(' ') }
  const misplaced = (
    host: string,
    text: Phrase,
    more: Parameters<typeof report<'floating-misplaced'>>[2],
  ): Problem[] => [toProblem(host, report('floating-misplaced', text, { about, values, ...more }), facts)]
  const rerun = elsewhere(
    fix(`Run the notify script by hand on ${master ?? 'the MASTER'}, and read its errors`),
  )
  const masterPhrase = say`${thisHost} is MASTER of ${instance.name}`

  if (master !== undefined && masters.length > 1) {
    // If the instance has VIPs of its own, the rule `split-brain` reports the two MASTERs.
    if (instance.held.length + instance.notHeld.length > 0) return []
    const text = say`${masterPhrase}, but so ${masters.length > 2 ? 'are' : 'is'} ${joinWords(masters.slice(1))}`
    return misplaced(master, text, { variant: 'two-masters', clients: 'some fail', actions: [checkAdverts] })
  }
  if (bound === 'none') return []
  if (bound === 'all')
    return lacking.flatMap(host =>
      misplaced(host, say`${thisHost} does not have ${addressPhrase}, which all directors need`, {
        ...(host === master
          ? { variant: 'missing', clients: 'all fail' }
          : { case: 'if clients may still reach it' }),
        actions: [
          elsewhere(fix(`Add ${address} to an interface of ${host}, and to its network configuration`)),
        ],
      }),
    )
  const [holder, second] = having
  if (holder === undefined) {
    // Without a MASTER, the problems of the instance are the cause.
    if (master === undefined || !lacking.includes(master)) return []
    const text = say`${masterPhrase}, but ${isCertain ? 'no director has' : 'does not have'} ${addressPhrase}, which a script should move there`
    const actions = [
      rerun,
      elsewhere(fix('If no director needs it on an interface, write bound: none in the site file')),
    ]
    return misplaced(master, text, { variant: 'missing', clients: 'all fail', actions })
  }
  const wrongHolders = having.filter(host => host !== master)
  if (second !== undefined) {
    const text = say`${thisHost} has ${addressPhrase}, but so ${having.length > 2 ? 'do' : 'does'} ${joinWords(having.filter(host => host !== wrongHolders[0]))}${master === undefined ? '' : `, and only ${master} is MASTER`}`
    const actions = [
      fix(
        `Remove ${address} from ${master === undefined ? 'each director that is not MASTER' : joinWords(wrongHolders)}`,
      ),
      fix('If all directors have it on purpose, write bound: all in the site file'),
    ].map(elsewhere)
    return misplaced(wrongHolders[0] ?? holder, text, { variant: 'doubled', clients: 'unknown', actions })
  }
  // One director has the address. That is right if it is the MASTER, and may be right if its role is unknown.
  if (
    wrongHolders.length === 0 ||
    states.some(state => state.host === holder && state.instance.role === 'unknown')
  )
    return []
  if (master === undefined) {
    const actions = fitToDirectors(
      views.filter(({ host }) => host === holder),
      name => inspect(`Find out on ${name} why it is not MASTER`, daemon.log('-n 50')),
    )
    const text = say`${thisHost} has ${addressPhrase}, but is not MASTER of ${instance.name}`
    return misplaced(holder, text, { variant: 'no-master', case: 'if clients may still reach it', actions })
  }
  return misplaced(
    master,
    say`${masterPhrase}, but no script has moved ${addressPhrase} there: it is on ${holder}`,
    {
      case: 'if clients may still reach it',
      actions: [
        rerun,
        elsewhere(fix(`Remove ${address} from ${holder}. This cuts off the clients that reach it there`)),
      ],
    },
  )
}

/**
 * Reports a VIP whose packets do not reach its owner.
 * No check sees the routers, but if nothing arrives at the director, they are the remaining cause.
 */
function judgeRoute({ address: vip, holders, floating }: Vip, facts: Facts): Problem[] {
  const { reports, views } = facts.snapshot
  const [holder, second] = holders
  if (holder === undefined || second !== undefined) return []
  const requests = reports.filter(({ host, check }) => host === vip && check === 'check_vip_service')
  const isRefused = (each: Report) => findOutage(each)?.values?.reason === 'refused'
  // An address that all directors have, or none, does not leave the former MASTER. With a stale route, that director refuses
  // instead of being silent. So refusals count too, if the owner listens on all its ports.
  const isEverywhere = floating !== undefined && floating.bound !== 'master'
  const sockets = views.flatMap(({ host, services = [] }) => (host === holder ? services : []))
  const isListening =
    sockets.length > 0 && sockets.every(({ socket }) => socket === 'open' || socket === 'VIP only')
  const isRefusedElsewhere = isEverywhere && isListening && requests.every(isRefused)
  // A failed ping alone is not enough, because a firewall that only drops ping is common.
  if (requests.length === 0 || !(isVipSilent(vip, { reports }) || isRefusedElsewhere)) return []
  const role = isEverywhere ? 'is the MASTER for' : 'has'
  const text = say`${thisHost} ${role} ${vip}, but does not seem to get its packets: the network may not route them to ${holder}`
  const actions = [
    fix(`Point the route of ${vip} to ${holder}, in the router or in the cloud`),
    inspect('See on each director whether the packets arrive', `tcpdump -c 10 -ni any host ${vip}`),
  ].map(elsewhere)
  return [toProblem(holder, report('vip-not-routed', text, { about: { vips: [vip] }, actions }), facts)]
}

/** Returns the problem of a report that shows no response to ping, or that all connections fail. */
function findOutage({ check, problems }: Report): SentProblem | undefined {
  return problems.find(problem =>
    check === 'check_vip_ping'
      ? hasTrait(problem.rule, 'silent host')
      : problem.clients === 'all fail' && findLinks(check, problem).shows === 'service',
  )
}

/** True if neither a ping nor a connection to this VIP has got any response. */
export function isVipSilent(vip: string, { reports }: Pick<Snapshot, 'reports'>): boolean {
  return reports.every(report => {
    if (report.host !== vip) return true
    if (report.check !== 'check_vip_service')
      return report.check !== 'check_vip_ping' || findOutage(report) !== undefined
    const { reason, isConnected } = findOutage(report)?.values ?? {}
    return hasTrait(reason, 'no reply') && isConnected !== true
  })
}

/**
 * True for a problem of a director that may explain its unreachable VIP.
 * The routers are only suspects if it has no such problem.
 * Another `guess` does not count, nor does a problem that only the traffic of clients shows: neither names a cause.
 */
function isSuspect({ rule, state, clients, traffic }: Problem): boolean {
  if (hasTrait(rule, 'guess') || traffic !== undefined) return false
  return state === 'CRITICAL' || (state === 'WARNING' && clients !== 'nothing yet')
}
