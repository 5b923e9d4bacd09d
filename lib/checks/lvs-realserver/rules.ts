import type { Rules } from '../../core/rule.ts'
import { packetFilterRules } from '../packet-filter/rules.ts'
import { hostRules } from '../vip-ping/rules.ts'
import { serverRules } from '../vip-service/rules.ts'

const { 'firewall-unreadable': unreadable, ...forClients } = packetFilterRules

const localRules = {
  'link-down': {
    state: 'CRITICAL',
    when: 'the interface to the directors is down or has no link or no ARP, or lo is down',
    reads: ['ip address'],
  },
  'address-twice': {
    state: 'CRITICAL',
    when: 'another host has the IPv6 address of this real server too',
    reads: ['ip address'],
  },
  'vip-not-bound': {
    state: 'CRITICAL',
    when: 'DR, TUN: the VIP is missing from this host, but the service runs or its port is unknown',
    reads: ['ip address', 'ip route', 'sockets'],
  },
  drained: {
    state: 'WARNING',
    when: 'DR, TUN: the service is stopped and the VIP is missing, as after a planned removal',
    reads: ['ip address', 'ip route', 'sockets'],
  },
  'service-down': {
    state: 'CRITICAL',
    when: 'nothing listens on a port of the service',
    reads: ['sockets'],
  },
  'not-accepted': {
    state: 'WARNING',
    when: 'connections to the service wait for two seconds or longer because it hangs or is overloaded, or half-open ones fill its backlog',
    reads: ['sockets'],
  },
  'service-not-on-vip': {
    state: 'CRITICAL',
    when: 'the service listens on other addresses, but not on the VIP (NAT: not on the address of the real server)',
    reads: ['sockets'],
  },
  'arp-answers': {
    state: 'CRITICAL',
    when: 'this host answers ARP or NDP for a VIP, or announces it: arp_ignore or arp_announce is wrong, or the VIP is not on lo',
    reads: ['ip address', 'sysctls'],
  },
  'arp-silent': {
    state: 'WARNING',
    when: 'arp_ignore is 8: this host does not answer ARP, not even for its own address',
    reads: ['sysctls'],
  },
  'tunnel-down': {
    state: 'CRITICAL',
    when: 'TUN: the tunnel interface is missing or down, or has the wrong mode',
    reads: ['ip address'],
  },
  'rp-filter': {
    state: 'CRITICAL',
    when: 'rp_filter drops packets from clients, because the route to them leads to another interface (TUN: because they come from the tunnel)',
    reads: ['ip address', 'sysctls', 'routes', 'ip route get', 'clients'],
  },
  'short-ttl': {
    state: 'CRITICAL',
    when: 'packets of this host may pass so few routers that clients get no answer',
    reads: ['sysctls'],
  },
  'no-route-back': {
    state: 'CRITICAL',
    when: 'DR, TUN: answers do not reach clients, because a route, a rule or a gateway leads nowhere (WARNING if this only concerns some of them)',
    reads: ['routes', 'ip route get', 'ip neighbour', 'clients', 'counters'],
  },
  vrf: {
    state: 'CRITICAL',
    when: 'the interface to the directors belongs to a VRF, but the VIP does not',
    reads: ['ip address', 'ip route get', 'clients'],
  },
  'ipv6-off': {
    state: 'CRITICAL',
    when: 'IPv6 is disabled on this host, or the MTU is too small for it, but services need it',
    reads: ['keepalived.conf', 'ip address', 'sysctls'],
  },
  'slow-link': {
    state: 'WARNING',
    when: 'an interface of the service has half duplex, or somebody has limited it with tc',
    reads: ['ip address', 'link speed'],
  },
  'no-files': {
    state: 'CRITICAL',
    when: 'a process of the service has no free file descriptor (WARNING: fewer than 10 % are free); only root can see this',
    reads: ['open files'],
  },
  'conntrack-full': {
    state: 'range',
    when: 'the connection tracking table of the kernel is fuller than 80 % (95 %: CRITICAL)',
    reads: ['sysctls', 'counters'],
  },
  mtu: {
    state: 'WARNING',
    when: 'TUN: the MTU of the tunnel interface leaves no room for the tunnel header',
    reads: ['ip address'],
  },
  'vip-netmask': {
    state: 'WARNING',
    when: 'the VIP on lo has a prefix length below 32 (IPv6: 128); CRITICAL if this host therefore cannot answer clients or directors',
    reads: ['ip address', 'ip route get', 'clients'],
  },
  gateway: {
    state: 'WARNING',
    when: 'NAT: the default route does not lead to the director, or does not follow a failover',
    reads: ['ip route', 'ip neighbour'],
  },
  'director-loop': {
    state: 'WARNING',
    when: 'this host is also a backup director, and may send requests back to the active one',
    reads: ['ip_vs table', 'sysctls'],
  },
  ...forClients,
  load: {
    state: 'range',
    when: 'the load average per core is outside the range of -w or -c',
    reads: ['load'],
  },
  'no-entry': {
    state: 'UNKNOWN',
    when: 'keepalived.conf has no real server with an address of this host',
    reads: ['keepalived.conf', 'ip address'],
  },
  'mark-without-vip': {
    state: 'UNKNOWN',
    when: 'keepalived.conf uses a firewall mark for this host, and --vip does not name its VIPs',
    reads: ['keepalived.conf'],
  },
  'too-many': {
    state: 'UNKNOWN',
    when: 'there are more services than the check looks at',
    reads: ['keepalived.conf'],
  },
  'config-unreadable': {
    state: 'UNKNOWN',
    when: 'the check cannot read keepalived.conf',
    reads: ['keepalived.conf'],
  },
  'addresses-unreadable': {
    state: 'UNKNOWN',
    when: 'the check cannot read the addresses or routes of this host',
    reads: ['ip address', 'ip route'],
  },
  'sockets-unreadable': {
    state: 'UNKNOWN',
    when: 'the check cannot read which ports are open',
    reads: ['sockets'],
  },
  'settings-unreadable': {
    state: 'UNKNOWN',
    when: 'the check cannot read a kernel setting or the default route, or --interface names a missing interface',
    reads: ['sysctls', 'ip route'],
  },
  'load-unreadable': {
    state: 'UNKNOWN',
    when: 'with -w or -c: the check cannot read the load',
    reads: ['load'],
  },
  'firewall-unreadable': unreadable,
} as const satisfies Rules

/** From the monitoring host: the rules of check_vip_ping and check_vip_service for a single host. */
export const remoteRules = {
  ...hostRules,
  ...serverRules,
  'own-network': { state: 'UNKNOWN', when: 'this host has no route to the real server' },
  loss: { state: 'range', when: '40 % of the packets are lost (80 %: CRITICAL)' },
  slow: { state: 'range', when: 'the average round trip time is 200 ms or more (500 ms: CRITICAL)' },
} as const satisfies Rules

/** All rules of check_lvs_realserver. */
export const realServerRules = {
  ...localRules,
  ...withHostname(remoteRules),
} as const satisfies Rules

function withHostname<R extends Rules>(rules: R): R {
  const entries = Object.entries(rules).map(([id, rule]) => [id, { ...rule, when: `with -H: ${rule.when}` }])
  return Object.fromEntries(entries) as R
}
