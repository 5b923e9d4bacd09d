import { makeReporter } from '../../../core/finding.ts'
import type { Rules } from '../../../core/rule.ts'
import { kernelRules } from '../../kernel/rules.ts'
import { softerCases } from '../softer-cases.ts'

/** Where packets stop between the interface of a director and a real server. */
export const pathRules = {
  'interface-without-ipv6': {
    state: 'CRITICAL',
    breaks: ['interface', 'way', 'reach'],
    when: 'an interface that needs IPv6 VIPs has no IPv6: it is switched off, or the MTU is below 1280',
    reads: ['ip address', 'keepalived.conf', 'sysctls'],
  },
  'vip-misplaced': {
    state: 'CRITICAL',
    clients: 'all fail',
    breaks: ['holder'],
    when: 'an IPv6 VIP is on another interface than its network, so clients do not find it',
    reads: ['ip address', 'keepalived.conf'],
  },
  'clients-unanswered': {
    state: 'CRITICAL',
    cases: { 'for a single client': 'WARNING' },
    clients: 'some fail',
    shows: 'answers',
    when: 'clients get no answer from a real server although others answer, or from a whole virtual server',
    silence: 'Health checks go to the address of the real server, not to the VIP.',
    reads: ['ip_vs connections', 'ip_vs table', 'keepalived.conf'],
  },
  'vip-without-arp': {
    state: 'CRITICAL',
    clients: 'all fail',
    breaks: ['holder'],
    when: 'this host has a VIP but does not answer ARP requests for it, because of arp_ignore or a missing local route',
    reads: ['ip address', 'keepalived.conf', 'sysctls'],
  },
  'pings-ignored': {
    state: 'advice',
    when: 'net.ipv4.icmp_echo_ignore_all is 1, so VIPs do not answer ping',
    reads: ['sysctls'],
  },
  'clients-filtered': {
    state: 'CRITICAL',
    clients: 'some fail',
    breaks: ['arrival'],
    when: 'the kernel drops packets of clients, because the route back to them leads through another interface (rp_filter)',
    reads: ['ip address', 'routes', 'sysctls'],
  },
  'real-server-off-link': {
    state: 'CRITICAL',
    cases: { 'if the router has not answered': 'WARNING', ...softerCases },
    clients: 'some fail',
    breaks: ['way'],
    when: 'a real server with DR is behind a router: its clients get no answer, although its health checks succeed',
    reads: ['keepalived.conf', 'ip address', 'ip route get'],
  },
  'real-server-unroutable': {
    state: 'CRITICAL',
    cases: { 'if it gets no clients': 'WARNING', ...softerCases },
    clients: 'some fail',
    breaks: ['way'],
    when: 'this host has no route to a real server, or one that drops its packets or leads to the wrong interface',
    reads: ['keepalived.conf', 'ip_vs table', 'routes', 'ip route get', 'ip neighbour'],
  },
  'real-server-neighbour': {
    state: 'WARNING',
    cases: { 'if it gets clients': 'CRITICAL', ...softerCases },
    clients: 'some fail',
    breaks: ['way'],
    when: 'a real server does not answer, and somebody has set its MAC address on this host by hand',
    reads: ['keepalived.conf', 'ip_vs table', 'ip neighbour', 'ping'],
  },
  'slow-link': { ...kernelRules['slow-link'], breaks: ['forwarding', 'way'] },
  'packets-lost': {
    state: 'WARNING',
    clients: 'slow',
    shows: 'way',
    when: 'some pings to a real server get lost, others arrive: a bad cable or port, or too much traffic',
    reads: ['ip_vs table', 'ip neighbour', 'ping'],
  },
  'link-silent': {
    state: 'CRITICAL',
    breaks: ['interface', 'way', 'reach', 'sole holder'],
    when: 'an interface has a carrier but receives no packet, although a MASTER or several real servers should send some',
    reads: ['ip_vs table', 'routes', 'link speed', 'arping'],
  },
  'nat-answers-lost': {
    state: 'CRITICAL',
    clients: 'some fail',
    shows: 'answers',
    breaks: ['NAT'],
    explains: ['clients-unanswered'],
    when: 'clients of a virtual server with NAT get no answer any more, and the way back through this director is broken',
    reads: ['ip_vs connections', 'routes', 'ip route get', 'ip neighbour'],
  },
  'packets-delayed': {
    state: 'WARNING',
    clients: 'slow',
    shows: 'way',
    when: 'all pings to a real server in a network of this host need 150 ms or more',
    reads: ['ip_vs table', 'routes', 'ping'],
  },
  'large-packets-lost': {
    state: 'WARNING',
    clients: 'some fail',
    shows: 'way',
    when: 'a real server answers small pings, but none of 1500 bytes: an MTU on the way is too small',
    reads: ['ip_vs table', 'routes', 'ping', 'link speed'],
  },
  'ipvs-drops': {
    state: 'WARNING',
    cases: { 'with backup_only': 'CRITICAL' },
    clients: 'some fail',
    breaks: ['forwarding'],
    when: 'IPVS drops connections on purpose, because of net.ipv4.vs.drop_packet, drop_entry or backup_only',
    reads: ['sysctls'],
  },
  'real-servers-full': {
    state: 'CRITICAL',
    clients: 'some fail',
    breaks: ['forwarding'],
    when: 'all real servers of a virtual server have as many connections as they may have, so IPVS refuses new clients',
    reads: ['ipvs limits'],
  },
  'ipvs-timeout': {
    state: 'WARNING',
    clients: 'some fail',
    when: 'IPVS forgets TCP connections after a few seconds without a packet',
    reads: ['ipvs limits'],
  },
  'few-local-ports': {
    state: 'CRITICAL',
    cases: { 'until a health check fails': 'WARNING' },
    breaks: ['health check'],
    when: 'this host may use so few ports for its own connections that health checks fail',
    reads: ['sysctls', 'journal', 'log file'],
  },
  'director-address-twice': {
    state: 'CRITICAL',
    breaks: ['health check'],
    explains: ['packets-lost'],
    when: 'real servers fail, and another host answers for the address from which this director checks them',
    reads: ['ip address', 'ip route get', 'ip neighbour', 'arping'],
  },
} as const satisfies Rules

export const report = makeReporter(pathRules)
