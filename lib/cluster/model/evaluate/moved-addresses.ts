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
  const named = `the floating address ${address}`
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
  const isMaster = say`${thisHost} is MASTER of ${instance.name}`

  if (master !== undefined && masters.length > 1) {
    // If the instance has VIPs of its own, the rule `split-brain` reports the two MASTERs.
    if (instance.held.length + instance.notHeld.length > 0) return []
    const text = say`${isMaster}, but so ${masters.length > 2 ? 'are' : 'is'} ${joinWords(masters.slice(1))}`
    return misplaced(master, text, { variant: 'two-masters', clients: 'some fail', actions: [checkAdverts] })
  }
  if (bound === 'none') return []
  if (bound === 'all')
    return lacking.flatMap(host =>
      misplaced(host, say`${thisHost} does not have ${named}, which all directors need`, {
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
    const text = say`${isMaster}, but ${isCertain ? 'no director has' : 'does not have'} ${named}, which a script should move there`
    const actions = [
      rerun,
      elsewhere(fix('If no director needs it on an interface, write bound: none in the site file')),
    ]
    return misplaced(master, text, { variant: 'missing', clients: 'all fail', actions })
  }
  const wrong = having.filter(host => host !== master)
  if (second !== undefined) {
    const text = say`${thisHost} has ${named}, but so ${having.length > 2 ? 'do' : 'does'} ${joinWords(having.filter(host => host !== wrong[0]))}${master === undefined ? '' : `, and only ${master} is MASTER`}`
    const actions = [
      fix(
        `Remove ${address} from ${master === undefined ? 'each director that is not MASTER' : joinWords(wrong)}`,
      ),
      fix('If all directors have it on purpose, write bound: all in the site file'),
    ].map(elsewhere)
    return misplaced(wrong[0] ?? holder, text, { variant: 'doubled', clients: 'unknown', actions })
  }
  if (wrong.length === 0 || states.some(state => state.host === holder && state.instance.role === 'unknown'))
    return []
  if (master === undefined) {
    const actions = fitToDirectors(
      views.filter(({ host }) => host === holder),
      name => inspect(`Find out on ${name} why it is not MASTER`, daemon.log('-n 50')),
    )
    const text = say`${thisHost} has ${named}, but is not MASTER of ${instance.name}`
    return misplaced(holder, text, { variant: 'no-master', case: 'if clients may still reach it', actions })
  }
  return misplaced(master, say`${isMaster}, but no script has moved ${named} there: it is on ${holder}`, {
    case: 'if clients may still reach it',
    actions: [
      rerun,
      elsewhere(fix(`Remove ${address} from ${holder}. This cuts off the clients that reach it there`)),
    ],
  })
}

/**
 * Reports a VIP whose packets do not reach its owner.
 * No check sees the routers, but if nothing arrives at the director, they are the remaining cause.
 */
function judgeRoute({ address: vip, holders, floating }: Vip, facts: Facts): Problem[] {
  const { reports, views } = facts.snapshot
  const [holder, second] = holders
  if (holder === undefined || second !== undefined) return []
  const services = reports.filter(({ host, check }) => host === vip && check === 'check_vip_service')
  const isRefused = (each: Report) => findOutage(each)?.values?.reason === 'refused'
  // Such an address does not leave the former MASTER. With a stale route, that director refuses instead of being silent.
  const isEverywhere = floating !== undefined && floating.bound !== 'master'
  const sockets = views.flatMap(({ host, services = [] }) => (host === holder ? services : []))
  const isListening =
    sockets.length > 0 && sockets.every(({ socket }) => socket === 'open' || socket === 'VIP only')
  const isElsewhere = isEverywhere && isListening && services.every(isRefused)
  // A failed ping alone is not enough, because a firewall that only drops ping is common.
  if (services.length === 0 || !(isVipSilent(vip, { reports }) || isElsewhere)) return []
  const role = isEverywhere ? 'is the MASTER for' : 'has'
  const text = say`${thisHost} ${role} ${vip}, but does not seem to get its packets: the network may not route them to ${holder}`
  const actions = [
    fix(`Point the route of ${vip} to ${holder}, in the router or in the cloud`),
    inspect('See on each director whether the packets arrive', `tcpdump -c 10 -ni any host ${vip}`),
  ].map(elsewhere)
  return [toProblem(holder, report('vip-not-routed', text, { about: { vips: [vip] }, actions }), facts)]
}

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
 */
function isSuspect({ rule, state, clients, traffic }: Problem): boolean {
  if (hasTrait(rule, 'guess') || traffic !== undefined) return false
  return state === 'CRITICAL' || (state === 'WARNING' && clients !== 'nothing yet')
}
