import { declareValues, type Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { ifClientsConnect, inferredOutage, lintAdvice, majorRisk, minorRisk } from '#core/rule-defaults.ts'
import { mayBeFirewall } from '#shared/firewall/facts.ts'
import { kernelRules } from '#shared/kernel/rules.ts'
import { softerCases } from '../downgrade-cases.ts'

// Fields of a rule. `shows`: the component whose failure it reports. `breaks`: the components that fail because of it.
// `explains`: the rules that it causes. `blames`: the kinds of host settings behind it. `refutedBy`: the client connections that
// contradict it.

const hiddenCauses = mayBeFirewall('check_lvs_director --firewall')

// Keys of `cases` in the rules. A judge passes one to `report`, and the finding gets the state of that case.
export const ifServesAllItself = 'if backup_only makes this director serve all clients itself'
export const ifOneClient = 'if only one client is affected'
export const ifOnlyNetworkKnown = 'if the check only knows the network of the senders'

/** The rules for packets that get lost between the interface of a director and a real server. */
export const pathRules = {
  'interface-without-ipv6': {
    ...majorRisk,
    cases: { 'if the instances on this interface still work': 'WARNING' },
    breaks: ['interface', 'way', 'reach'],
    explains: ['real-server-unroutable', 'off-link'],
    blames: ['sysctl', 'link'],
    when: 'an interface that needs IPv6 VIPs has no IPv6: it is switched off, or the MTU is below 1280',
  },
  'vip-misplaced': {
    ...inferredOutage,
    cases: { [ifClientsConnect]: 'WARNING' },
    clients: 'all fail',
    breaks: ['holder'],
    refutedBy: {
      of: 'vips',
      although: values => `the VIP is on ${values.interface}, and its network on ${values.expected}`,
    },
    when: 'an IPv6 VIP is on another interface than its network, so clients do not find it',
  },
  'clients-unanswered': {
    state: 'CRITICAL',
    basis: 'observed',
    cases: { [ifOneClient]: 'WARNING' },
    clients: 'some fail',
    shows: 'answers',
    values: declareValues<{ connections: number; direct?: string; onlyFirstPacket?: boolean }>(),
    hiddenCauses,
    when: 'clients get no answer from a real server although others answer, from a dead one that stays in use, or from a whole virtual server',
    silence: 'Health checks go to the address of the real server, not to the VIP.',
  },
  'packets-for-former-vip': {
    state: 'WARNING',
    basis: 'inferred',
    clients: 'some fail',
    breaks: ['VIP'],
    values: declareValues<{ perSecond: number }>(),
    when: 'this director has been dropping packets for a foreign address since it gave up a VIP: a router probably keeps its MAC address',
    silence: 'The new MASTER works, and test requests from its own subnet succeed.',
  },
  'vip-without-arp': {
    ...inferredOutage,
    clients: 'all fail',
    breaks: ['holder'],
    blames: ['sysctl', 'link'],
    when: 'this host has a VIP but does not answer ARP requests for it, because of arp_ignore or a missing local route',
  },
  'vmac-setting': {
    ...inferredOutage,
    cases: { 'on a standby': 'WARNING', [ifClientsConnect]: 'WARNING' },
    clients: 'all fail',
    breaks: ['holder', 'arrival'],
    variants: { adverts: { breaks: ['holder', 'arrival', 'adverts'] } },
    blames: ['sysctl'],
    refutedBy: {
      of: 'vips',
      if: ({ setting }) => setting === 'rp_filter',
      although: values =>
        `rp_filter is 1 on the vmac ${values.interface}: it may drop those of other networks`,
    },
    when: 'rp_filter, arp_filter or arp_ignore keeps clients or adverts away from a vmac',
  },
  'vmac-arp-mixed': {
    ...minorRisk,
    cases: { 'if the interface below answers for the VIPs': 'advice' },
    when: 'a vmac answers ARP requests for the addresses of the interface below it, or that interface answers for the VIPs',
  },
  'pings-ignored': {
    ...lintAdvice,
    when: 'net.ipv4.icmp_echo_ignore_all is 1, so VIPs do not answer ping',
  },
  'clients-filtered': {
    ...inferredOutage,
    cases: {
      [ifOnlyNetworkKnown]: 'WARNING',
      'if the senders may not be clients': 'advice',
    },
    clients: 'some fail',
    breaks: ['arrival'],
    blames: ['sysctl', 'route'],
    when: 'the kernel drops packets of clients, because the route back to them leads through another interface (rp_filter)',
  },
  'real-server-off-link': {
    ...inferredOutage,
    cases: {
      'if the router has not answered': 'WARNING',
      'if the table has another forwarding method': 'WARNING',
      [ifClientsConnect]: 'advice',
      ...softerCases,
    },
    clients: 'some fail',
    breaks: ['way'],
    blames: ['route'],
    refutedBy: {
      of: 'realServers',
      method: 'DR',
      although: ({ gateway }) => `the route to a real server with DR leads to ${gateway}`,
    },
    ifOtherMethod: 'would use DR behind a router',
    when: 'a real server with DR is behind a router: its clients get no answer, although its health checks succeed',
  },
  'real-server-unroutable': {
    ...inferredOutage,
    cases: { 'if the real server gets no clients': 'WARNING', ...softerCases },
    clients: 'some fail',
    breaks: ['way'],
    blames: ['route'],
    traits: ['blocks servers'],
    when: 'this host has no route to a real server, or one that drops its packets or leads to the wrong interface',
  },
  'real-server-neighbour': {
    state: 'WARNING',
    basis: 'inferred',
    cases: { 'if the real server gets clients': 'CRITICAL', ...softerCases },
    clients: 'some fail',
    breaks: ['way'],
    blames: ['route', 'link'],
    when: 'a real server does not answer, and somebody has set its MAC address on this host by hand',
  },
  'slow-link': { ...kernelRules['slow-link'], breaks: ['forwarding', 'way'] },
  'packets-lost': {
    state: 'WARNING',
    basis: 'observed',
    clients: 'slow',
    shows: 'way',
    hiddenCauses,
    when: 'some pings to a real server get lost, others arrive: a bad cable or port, or too much traffic',
  },
  'link-silent': {
    ...majorRisk,
    breaks: ['interface', 'way', 'reach', 'sole owner'],
    when: 'an interface has a carrier but receives no packet, although a MASTER or several real servers should send some',
  },
  'nat-answers-lost': {
    state: 'CRITICAL',
    basis: 'observed',
    clients: 'some fail',
    shows: 'answers',
    breaks: ['NAT'],
    explains: ['clients-unanswered'],
    when: 'clients of a virtual server with NAT get no answer, and the return path through this director is broken',
  },
  'packets-delayed': {
    state: 'WARNING',
    basis: 'observed',
    clients: 'slow',
    shows: 'way',
    hiddenCauses,
    when: 'all pings to a real server in a network of this host need 150 ms or more',
  },
  'large-packets-lost': {
    state: 'WARNING',
    basis: 'observed',
    cases: { 'if all real servers seem to filter large pings': 'advice' },
    clients: 'some fail',
    shows: 'way',
    explains: ['large-packets-rejected'],
    hiddenCauses,
    when: 'a real server answers small pings, but none of 1500 bytes: an MTU on the path is too small',
  },
  'large-packets-rejected': {
    state: 'CRITICAL',
    basis: 'observed',
    clients: 'some fail',
    values: declareValues<{ mtu: number; setBy: string; mss: number; rejected: number; interface: string }>(),
    blames: ['link', 'route'],
    when: 'this director rejects packets that exceed the MTU of a tunnel, a route or an interface, and their senders do not send smaller ones',
    silence: 'Health checks and short requests fit into small packets.',
  },
  'ipvs-drops': {
    state: 'WARNING',
    basis: 'inferred',
    cases: {
      'if backup_only stops all forwarding': 'CRITICAL',
      [ifServesAllItself]: 'WARNING',
    },
    clients: 'some fail',
    breaks: ['forwarding'],
    blames: ['sysctl'],
    when: 'IPVS drops connections on purpose, because of net.ipv4.vs.drop_packet, drop_entry or backup_only',
  },
  'real-servers-full': {
    ...inferredOutage,
    cases: {
      'if only an earlier run has found them full': 'WARNING',
      'if they are only nearly full': 'advice',
    },
    clients: 'some fail',
    breaks: ['forwarding'],
    blames: ['ipvs'],
    when: 'the real servers of a virtual server have reached their uthreshold, so IPVS refuses new clients',
  },
  'ipvs-timeout': {
    state: 'WARNING',
    basis: 'inferred',
    clients: 'some fail',
    blames: ['ipvs'],
    when: 'IPVS forgets TCP connections after a few seconds without a packet',
  },
  'few-local-ports': {
    ...majorRisk,
    cases: { 'until a health check fails': 'WARNING' },
    breaks: ['health check'],
    blames: ['sysctl'],
    when: 'this host may use so few ports for its own connections that health checks fail',
  },
  'director-address-twice': {
    ...majorRisk,
    breaks: ['health check'],
    explains: ['packets-lost'],
    when: 'real servers fail, and another host answers for the address from which this director checks them',
  },
} as const satisfies Rules

export const report = makeReporter(pathRules)
