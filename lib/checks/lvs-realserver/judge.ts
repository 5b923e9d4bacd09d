import { type Finding, joinAlike, reportUnknown, state } from '../../core/finding.ts'
import { count, joinWords } from '../../core/text.ts'
import { judgeDirectorLoop } from './also-director/judge.ts'
import { judgeArp, quietArpCommand } from './arp/judge.ts'
import type { Expected, LocalFacts, RealServerFacts } from './facts.ts'
import { judgeRemote } from './from-outside/judge.ts'
import { judgeGateways } from './gateway/judge.ts'
import { isLoopbackDown, judgeLinks, judgeLoopback, judgeOwnAddresses } from './interfaces/judge.ts'
import { judgeLoad, loadMetrics } from './load/judge.ts'
import type { RealServerOptions } from './options.ts'
import { judgePacketFilter } from './packet-filter/judge.ts'
import { judgePath } from './path/judge/judge.ts'
import { judgeHalfOpen } from './path/judge/ways.ts'
import { judgeClosedPorts, judgeQueues } from './service/judge.ts'
import { findListening } from './service/listening.ts'
import { summarize } from './summary.ts'
import { adviseOnTunnels, judgeTunnels } from './tunnel/judge.ts'
import { judgeMissingVips, judgeNetmasks } from './vips/judge.ts'
import { belongsHere, isInUse, listVips } from './vips/vip-state.ts'
import { agree } from './words.ts'

/** The verdict on a real server, on itself or from the monitoring host. */
export function judgeRealServer(facts: RealServerFacts, options: RealServerOptions): Finding {
  return facts.local === undefined ? judgeRemote(facts.remote, options) : judgeLocal(facts.local, options)
}

function judgeLocal(facts: LocalFacts, options: RealServerOptions): Finding {
  const { expected, interfaces } = facts
  if (!expected.ok) {
    const { text, hint } = expected
    return state('UNKNOWN', text, {
      rule: interfaces.ok ? 'config-unreadable' : 'addresses-unreadable',
      hint,
    })
  }
  const { targets, gateways } = expected.value
  if (targets.length === 0) return reportLimits(facts, expected.value)[0] ?? reportNoEntry(facts)
  const sockets = facts.sockets?.ok === true ? facts.sockets.value : undefined
  const ports = sockets === undefined ? [] : findListening(targets, sockets)
  const vips = listVips(targets, facts)
  const { path } = facts
  // Without IPv6, or after lo was down, no IPv6 VIP can be here: that is one problem.
  const isWithoutLo = isLoopbackDown(interfaces)
  const possible = vips.filter(
    ({ address }) => !(address.includes(':') && isWithoutLo) && path?.ipv6?.vips.includes(address) !== true,
  )
  const inUse = vips.filter(isInUse).map(({ address }) => address)
  // Where the VIP is missing, that is the problem.
  const reachable = ports.filter(({ target }) => target.method === 'NAT' || inUse.includes(target.vip ?? ''))
  const way = judgePath(path)
  const gateway = judgeGateways(targets, gateways, facts)
  const load = loadMetrics(facts, options)
  const problems = [
    ...judgeLinks(targets, facts),
    ...judgeLoopback(vips, facts),
    ...judgeOwnAddresses(targets, facts),
    ...judgeMissingVips(possible, ports, quietArpCommand(facts)),
    ...way.arriving,
    ...judgeClosedPorts(reachable),
    ...way.serving,
    // Without file descriptors the service cannot accept connections: that is one problem.
    ...(sockets === undefined || way.serving.length > 0 ? [] : judgeQueues(sockets, path?.rises)),
    ...way.leaving,
    ...judgeArp(vips, facts),
    ...judgeTunnels(targets, facts),
    ...reportUnreadable(facts),
    ...reportLimits(facts, expected.value),
    ...judgeNetmasks(vips, path?.ways),
    ...gateway.findings,
    ...judgeDirectorLoop(vips, facts),
    ...judgePacketFilter(targets, facts, options),
    ...judgeLoad(facts, load),
  ]
  const isFilterKnown = facts.firewall !== 'not asked' && facts.firewall.ok
  if (problems.length === 0 && isFilterKnown) problems.push(...judgeHalfOpen(path?.ways))
  return summarize({
    facts,
    targets,
    vips: vips.filter(belongsHere),
    ports,
    load,
    notes: { words: gateway.words, details: [...adviseOnTunnels(targets), ...gateway.details] },
    problems: joinServices(problems),
  })
}

/** A stopped service, or a drained real server, usually concerns several VIPs. */
function joinServices(problems: readonly Finding[]): Finding[] {
  const ofService = ['service-down', 'service-not-on-vip', 'drained']
  const keyOf = ({ rule = '' }: Finding) => (ofService.includes(rule) ? rule : undefined)
  return joinAlike(problems, keyOf, number => `the same for ${count(number, 'more VIP')}`)
}

/** Reports what could not be read. The other functions still judge the rest. */
function reportUnreadable({ interfaces, routes, sockets, arp, director }: LocalFacts): Finding[] {
  const route = [routes[4], routes[6]].find(each => each?.ok === false)
  const backupOnly = director?.backupOnly
  // Both come from ip: if it cannot run at all, that is one problem.
  const isSame = !interfaces.ok && route?.ok === false && interfaces.kind === route.kind
  return [
    ...(interfaces.ok
      ? []
      : [reportUnknown('addresses-unreadable', interfaces, 'the addresses of this host are unknown')]),
    ...(route?.ok !== false || isSame
      ? []
      : [reportUnknown('addresses-unreadable', route, 'the local routes are unknown')]),
    ...(sockets?.ok === false
      ? [reportUnknown('sockets-unreadable', sockets, 'the open ports are unknown')]
      : []),
    ...(arp?.ok === false ? [reportUnknown('settings-unreadable', arp, 'the ARP settings are unknown')] : []),
    ...(backupOnly?.ok === false
      ? [reportUnknown('settings-unreadable', backupOnly, 'net.ipv4.vs.backup_only is unknown')]
      : []),
  ]
}

/** Services that are configured but not checked. */
function reportLimits({ from }: LocalFacts, { marks, excess, targets }: Expected): Finding[] {
  const hint = 'Name the VIPs and ports: --vip VIP -p PORT'
  const shown = `firewall ${agree(marks.length, 'mark', 'marks')} ${joinWords(marks.map(String))}`
  const unnamed = `${shown} ${agree(marks.length, 'is', 'are')} not checked: ${from} does not contain the VIPs`
  const tooMany = `${from} has more than ${count(targets.length, 'service')} for this host: the others are not checked`
  return [
    ...(marks.length > 0 ? [state('UNKNOWN', unnamed, { rule: 'mark-without-vip', hint })] : []),
    ...(excess ? [state('UNKNOWN', tooMany, { rule: 'too-many', hint })] : []),
  ]
}

function reportNoEntry({ from, interfaces }: LocalFacts): Finding {
  const own = (interfaces.ok ? interfaces.value : [])
    .flatMap(each => each.addresses)
    .flatMap(({ scope, address }) => (scope === 'global' ? [address] : []))
  const shown = own.length === 0 ? '' : ` (${joinWords(own)})`
  return state('UNKNOWN', `${from} has no real server with an address of this host${shown}`, {
    rule: 'no-entry',
    hint: 'Use the file of this cluster, or name the service: --vip VIP -p PORT',
  })
}
