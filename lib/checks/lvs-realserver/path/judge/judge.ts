import { familyOf } from '@lvs/host/addresses'
import { type Action, fix, inspect, runCommand, thisHost, untilReboot } from '@lvs/host/findings'
import { effectiveSetting, sysctlName } from '@lvs/host/network'
import { count, joinWords, type Phrase, quoteWord, say } from '@lvs/plugin/text'
import { largerConntrack, listConntrack, looseRpFilter, mtuReset } from '#advice/kernel.ts'
import { keepNetwork, raiseFileLimit, setSysctls } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { conntrackLimits, smallestIpv6Mtu } from '#shared/kernel/facts.ts'
import { judgeSlowLink } from '#shared/kernel/judge.ts'
import type { ForwardedService } from '../../facts.ts'
import { impactOf } from '../../sentences.ts'
import {
  type ClientPathFacts,
  countRefused,
  type Ipv6Facts,
  type LostAnswers,
  type OpenFiles,
} from '../facts.ts'
import { report } from '../rules.ts'
import { findGateway, judgeClientPaths } from './client-paths.ts'

/**
 * Reports where packets stop on this host, grouped by the stage of their path.
 * `path.rises` has the increase of the kernel's drop counters during the check, if it has read them twice.
 */
export function judgePath(
  path: ClientPathFacts = { ways: [], beyond: [] },
  targets: readonly ForwardedService[],
): Record<'arriving' | 'serving' | 'leaving', readonly Finding[]> {
  const found = [...judgeClientPaths(path.ways), ...judgeDefaultRouteMismatches(path)]
  // Lost responses need no second finding if their cause is already reported.
  if (found.length === 0 && path.lost !== undefined) found.push(judgeLost(path.lost))
  const isAnswer = ({ rule }: Finding) => rule === 'no-route-back'
  return {
    arriving: [
      ...(path.ipv6 === undefined ? [] : [judgeIpv6(path.ipv6, targets)]),
      ...found.filter(finding => !isAnswer(finding)),
      ...judgeConntrack(path),
    ],
    serving: (path.files ?? []).map(judgeFiles),
    leaving: [...found.filter(isAnswer), ...judgeTtl(path), ...(path.slow ?? []).flatMap(judgeSlowLink)],
  }
}

/** Reports a default TTL that is too low. Each router on the path subtracts one. */
function judgeTtl({ ttl }: ClientPathFacts): Finding[] {
  if (ttl === undefined) return []
  const text = `net.ipv4.ip_default_ttl is ${ttl}: answers get lost after ${count(ttl, 'router')}, and a director with NAT is one too`
  const actions = [setSysctls([['net.ipv4.ip_default_ttl', 64]])]
  return [report('short-ttl', text, { values: { ttl }, actions })]
}

/** Reports a process that has few or no file descriptors left. Each connection needs one. */
function judgeFiles({ pid, name, open, most: max }: OpenFiles): Finding {
  const isFull = open >= max
  const effect = isFull ? 'it cannot accept connections' : 'without a free one it cannot accept connections'
  const text = `${name} (process ${pid}) uses ${open} of ${max} file descriptors: ${effect}`
  const raise: string = raiseFileLimit(pid, max)
  return report('no-files', text, {
    ...(!isFull && { case: 'while some descriptors are free', clients: 'nothing yet' }),
    values: { program: name, pid, open, limit: max },
    actions: [untilReboot(runCommand(raise), fix('Increase LimitNOFILE of its unit, for its next start'))],
  })
}

/**
 * Reports why IPv6 does not work on this host.
 * Without IPv6, the kernel has removed the VIPs, and often the address of the real server with them.
 */
function judgeIpv6(
  { vips, disabled, narrow, lacking }: Ipv6Facts,
  targets: readonly ForwardedService[],
): Finding {
  // With an address of its own, this host passes the health checks.
  const clients = impactOf(targets.some(({ vip = '' }) => vips.includes(vip)) && lacking === undefined)
  const reportIpv6 = (text: Phrase, status: string, names: readonly string[], ...actions: Action[]) =>
    report('ipv6-off', text, {
      about: { vips },
      clients,
      values: { status, interfaces: names.join(' ') },
      actions,
    })
  if (lacking !== undefined) {
    const text = say`${joinWords(lacking)} has no IPv6 address: the directors cannot reach ${thisHost} for ${joinWords(vips)}`
    const action = fix(
      `Give ${quoteWord(lacking[0])} the IPv6 address that this real server has in keepalived.conf`,
    )
    return reportIpv6(text, 'no address', lacking, action)
  }
  const effect = say`${thisHost} drops all packets for ${joinWords(vips)}`
  const [first] = Object.entries(narrow)
  if (first !== undefined) {
    const [name, mtu] = first
    const text = say`${name} has an MTU of ${mtu}, but IPv6 needs ${smallestIpv6Mtu}: ${effect}`
    const action = keepNetwork(
      fix(`Raise the MTU, then add the IPv6 addresses of ${quoteWord(name)} again`, mtuReset(name)),
    )
    return reportIpv6(text, `MTU ${mtu}`, [name], action)
  }
  const names = Object.keys(disabled)
  if (Object.values(disabled).every(value => value === undefined)) {
    const action = fix(
      'If the kernel command line has ipv6.disable=1, remove it, then restart this host. This cuts off its clients',
    )
    return reportIpv6(say`the kernel has no IPv6 on ${joinWords(names)}: ${effect}`, 'missing', names, action)
  }
  return reportIpv6(
    say`IPv6 is disabled on ${joinWords(names)}: ${effect}`,
    'disabled',
    names,
    setSysctls(['all', ...names].map(name => [sysctlName(6, name, 'disable_ipv6'), 0])),
    fix('Then restart the network configuration: it adds the IPv6 addresses again'),
  )
}

function judgeConntrack({ conntrack, rises }: ClientPathFacts): Finding[] {
  if (conntrack === undefined) return []
  const { count: used, max } = conntrack
  const share = (used / max) * 100
  if (share <= conntrackLimits.warning) return []
  const dropped = rises?.drop ?? 0
  const isFull = dropped > 0 || used >= max
  const effect = say`${thisHost} drops new connections${isFull ? '' : ' when it is full'}`
  const seen = dropped > 0 ? ` (${count(dropped, 'packet')} just now)` : ''
  return [
    report('conntrack-full', say`connection tracking uses ${used} of ${max} entries: ${effect}${seen}`, {
      state: share > conntrackLimits.critical ? 'CRITICAL' : 'WARNING',
      clients: isFull ? 'some fail' : undefined,
      values: { used, limit: max, dropped },
      actions: [setSysctls([largerConntrack(max)]), listConntrack],
    }),
  ]
}

/**
 * Reports responses that get lost because a neighbour does not answer ARP.
 * The neighbour is a client in the network of this host, or the gateway of other clients: the kernel does not show which.
 */
function judgeLost({ neighbour, link, connections }: LostAnswers): Finding {
  const text = say`answers to clients get lost: ${thisHost} sends them to ${neighbour}, which does not answer ARP on ${link} (${count(connections, 'connection')} just now)`
  return report('no-route-back', text, {
    values: { gateway: neighbour, interface: link, dropped: connections },
    actions: [
      inspect('If this is a gateway, find the route that leads there', 'ip rule; ip route show table all'),
      inspect('If it is a client, check whether the switch separates the two ports'),
    ],
  })
}

/**
 * Reports that clients of other networks are dropped, because the default route is missing or rp_filter expects them elsewhere.
 * None of them has ever had a response, so only the counters show them.
 */
function judgeDefaultRouteMismatches({ beyond, rises, ways: paths }: ClientPathFacts): Finding[] {
  if (rises === undefined) return []
  return beyond.flatMap(({ family, link, leaves, rpFilter }) => {
    // If a client of another network is known, its own path is judged instead.
    const isKnown = paths.some(path => path.isKnown && !path.isNear && familyOf(path.client) === family)
    if (isKnown) return []
    if (leaves !== undefined && rpFilter !== undefined) {
      const dropped = rises.IPReversePathFilter ?? 0
      if (dropped === 0) return []
      const text = `${link} drops packets from other networks: rp_filter is ${effectiveSetting(rpFilter)}, and the default route leads to ${leaves} (${count(dropped, 'packet')} just now)`
      return report('rp-filter', text, {
        values: { interface: link, rpFilter: effectiveSetting(rpFilter), leavesBy: leaves, dropped },
        actions: [setSysctls([looseRpFilter(link)])],
      })
    }
    // Programs of this host also look up routes: only a dropped connection shows a client without a route.
    const refused = Math.min(countRefused(rises), rises[family === 4 ? 'OutNoRoutes' : 'Ip6OutNoRoutes'] ?? 0)
    if (refused <= 0) return []
    const text = say`${thisHost} has no IPv${family} default route: answers to other networks do not leave (${count(refused, 'connection')} just now)`
    const actions = [findGateway]
    return report('no-route-back', text, { values: { family, dropped: refused }, actions })
  })
}
