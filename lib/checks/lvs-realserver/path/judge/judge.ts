import { type Finding, state } from '../../../../core/finding.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import { count, joinWords } from '../../../../core/text.ts'
import { effective, sysctlName } from '../../../../parsers/host/arp-settings.ts'
import { judgeSlowLink } from '../../../slow-link/judge.ts'
import { setSysctls } from '../../words.ts'
import type { Ipv6Facts, LostAnswers, OpenFiles, PathFacts } from '../facts.ts'
import { judgeWays } from './ways.ts'

/** Where packets stop on this host, in the order of their way. */
export interface PathVerdict {
  readonly arriving: readonly Finding[]
  readonly serving: readonly Finding[]
  readonly leaving: readonly Finding[]
}

/** Follows packets from the interface to the socket and back: reports where they stop. */
export function judgePath(path: PathFacts = { ways: [], beyond: [] }): PathVerdict {
  const found = [
    ...judgeWays(
      path.ways.filter(
        ({ isBehindNat, isKnown, special, answer }) =>
          !isBehindNat || (isKnown && special !== undefined && !answer.ok),
      ),
    ),
    ...judgeBeyond(path),
  ]
  // What has a cause already needs no second statement.
  if (found.length === 0 && path.lost !== undefined) found.push(judgeLost(path.lost))
  const isAnswer = ({ rule }: Finding) => rule === 'no-route-back'
  return {
    arriving: [
      ...(path.ipv6 === undefined ? [] : [judgeIpv6(path.ipv6)]),
      ...found.filter(each => !isAnswer(each)),
      ...judgeConntrack(path),
    ],
    serving: [...(path.files ?? []).map(judgeFiles), ...judgeBacklog(path)],
    leaving: [...found.filter(isAnswer), ...judgeTtl(path), ...(path.slow ?? []).flatMap(judgeSlowLink)],
  }
}

/** The kernel counts these drops only without SYN cookies. */
function judgeBacklog({ rises }: PathFacts): Finding[] {
  const dropped = rises?.TCPReqQFullDrop ?? 0
  if (dropped === 0) return []
  const text = `half-open connections fill the backlog of a port, and SYN cookies are off: this host dropped ${count(dropped, 'new connection')} just now`
  return [state('WARNING', text, { rule: 'not-accepted', hint: setSysctls(['net.ipv4.tcp_syncookies=1']) })]
}

/** Each router on the way takes one. */
function judgeTtl({ ttl }: PathFacts): Finding[] {
  if (ttl === undefined) return []
  const text = `net.ipv4.ip_default_ttl is ${ttl}: answers get lost after ${count(ttl, 'router')}, and a director with NAT is one too`
  return [state('CRITICAL', text, { rule: 'short-ttl', hint: setSysctls(['net.ipv4.ip_default_ttl=64']) })]
}

/** Each connection needs a file descriptor. */
function judgeFiles({ pid, name, open, most }: OpenFiles): Finding {
  const isFull = open >= most
  const effect = isFull ? 'it cannot accept connections' : 'without a free one it cannot accept connections'
  const text = `${name} (process ${pid}) uses ${open} of ${most} file descriptors: ${effect}`
  const hint = `Run this, and increase LimitNOFILE of its unit: prlimit --pid ${pid} --nofile=${most * 4}:${most * 4}`
  return state(isFull ? 'CRITICAL' : 'WARNING', text, { rule: 'no-files', hint })
}

/** Without IPv6 the kernel has removed the VIPs, and often the address of the real server with them. */
function judgeIpv6({ vips, disabled, narrow, lacking }: Ipv6Facts): Finding {
  if (lacking !== undefined) {
    const text = `${joinWords(lacking)} has no IPv6 address: the directors cannot reach this host for ${joinWords(vips)}`
    const hint = `Add the address of this real server from keepalived.conf: ip address add ADDRESS/64 dev ${quoteWord(lacking[0])}`
    return state('CRITICAL', text, { rule: 'ipv6-off', hint })
  }
  const effect = `this host drops all packets for ${joinWords(vips)}`
  const [first] = Object.entries(narrow)
  if (first !== undefined) {
    const [name, mtu] = first
    const text = `${name} has an MTU of ${mtu}, but IPv6 needs 1280: ${effect}`
    const hint = `Run this, then add the IPv6 addresses of ${quoteWord(name)} again: ip link set ${quoteWord(name)} mtu 1500`
    return state('CRITICAL', text, { rule: 'ipv6-off', hint })
  }
  const names = Object.keys(disabled)
  const isWithout = Object.values(disabled).every(value => value === undefined)
  if (isWithout) {
    const text = `the kernel has no IPv6 on ${joinWords(names)}: ${effect}`
    const hint = 'Remove ipv6.disable=1 from the kernel command line, then restart this host'
    return state('CRITICAL', text, { rule: 'ipv6-off', hint })
  }
  const settings = ['all', ...names].map(name => `${sysctlName(6, name, 'disable_ipv6')}=0`)
  const text = `IPv6 is disabled on ${joinWords(names)}: ${effect}`
  const hint = `${setSysctls(settings)}. Then restart the network configuration: it adds the IPv6 addresses again`
  return state('CRITICAL', text, { rule: 'ipv6-off', hint })
}

/** As check_lvs_director: a table that is nearly full is full at the next peak. */
const conntrackLimits = { warning: 80, critical: 95 }

function judgeConntrack({ conntrack, rises }: PathFacts): Finding[] {
  if (conntrack === undefined) return []
  const { count: used, max } = conntrack
  const share = (used / max) * 100
  if (share <= conntrackLimits.warning) return []
  const dropped = rises?.drop ?? 0
  const isFull = dropped > 0 || used >= max
  const effect = isFull
    ? 'this host drops new connections'
    : 'this host drops new connections when it is full'
  const seen = dropped > 0 ? ` (${count(dropped, 'packet')} just now)` : ''
  const text = `connection tracking uses ${used} of ${max} entries: ${effect}${seen}`
  const hint = `${setSysctls([`net.netfilter.nf_conntrack_max=${max * 2}`])}. Find out what fills it: conntrack -L`
  return [
    state(share > conntrackLimits.critical ? 'CRITICAL' : 'WARNING', text, { rule: 'conntrack-full', hint }),
  ]
}

/** The neighbour is a client in the network of this host, or the gateway of other clients: the kernel does not show which. */
function judgeLost({ neighbour, link, connections }: LostAnswers): Finding {
  const text = `answers to clients get lost: this host sends them to ${neighbour}, which does not answer ARP on ${link} (${count(connections, 'connection')} just now)`
  const hint = `If this is a gateway, find the route that leads there: ip rule; ip route show table all. If it is a client, check whether the switch separates the two ports`
  return state('CRITICAL', text, { rule: 'no-route-back', hint })
}

/** Clients of other networks, none of which has ever had an answer: only counters show them. */
function judgeBeyond({ beyond, rises, ways }: PathFacts): Finding[] {
  if (rises === undefined) return []
  return beyond.flatMap(({ family, link, leaves, rpFilter }) => {
    // Known clients have shown it already.
    const isKnown = ways.some(
      way => way.isKnown && !way.isNear && way.client.includes(':') === (family === 6),
    )
    if (isKnown) return []
    if (leaves !== undefined && rpFilter !== undefined) {
      const dropped = rises.IPReversePathFilter ?? 0
      if (dropped === 0) return []
      const text = `${link} drops packets from other networks: rp_filter is ${effective(rpFilter)}, and the default route leads to ${leaves} (${count(dropped, 'packet')} just now)`
      return state('CRITICAL', text, {
        rule: 'rp-filter',
        hint: setSysctls([`${sysctlName(4, link, 'rp_filter')}=2`]),
      })
    }
    // Programs of this host also ask for routes, and a full queue also drops connections: neither is a client without a route.
    const full = (rises.ListenOverflows ?? 0) + (rises.TCPReqQFullDrop ?? 0)
    const refused = Math.min(
      (rises.ListenDrops ?? 0) - full,
      rises[family === 4 ? 'OutNoRoutes' : 'Ip6OutNoRoutes'] ?? 0,
    )
    if (refused <= 0) return []
    const text = `this host has no IPv${family} default route: answers to other networks do not leave (${count(refused, 'connection')} just now)`
    const hint = `${family === 6 ? 'ip -6' : 'ip'} route add default via GATEWAY`
    return state('CRITICAL', text, { rule: 'no-route-back', hint })
  })
}
