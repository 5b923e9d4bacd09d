import type { HostName } from '../../lab/topologies/lvs/network.ts'

/** One run of a check as root in the lab. After a change here, run `npm run record -- readers`. */
export interface Situation {
  /** `namespace`: a real server on the kernel of this machine. That of the lab lacks parts of nftables. */
  readonly on: HostName | 'namespace'
  readonly call: string
  /** Scripts for the same host. */
  readonly cause?: string
  readonly fix?: string
  /** The questions whose answers show the fault. undefined: all is well. */
  readonly evidence?: RegExp
}

const vip = '192.0.2.10'
const patient = '-t 100'
const realServer = (more = '') =>
  ({
    on: 'r1',
    call: `check_lvs_realserver --vip ${vip} -p 80 -w 99 -c 99 ${patient} ${more}`.trim(),
  }) as const
const behindNat = {
  on: 'n1',
  call: `check_lvs_realserver --method NAT -p 80 --gateway 198.51.100.1 -w 99 -c 99 ${patient}`,
} as const
const director = { on: 'd1', call: `check_lvs_director --no-log --no-ping ${patient}` } as const
const drift = (more = '') =>
  ({ on: 'd1', call: `check_ipvs_drift --no-health-checks ${patient} ${more}`.trim() }) as const
const config = (file: string) =>
  ({ on: 'd2', call: `check_keepalived_config ${file} --keepalived-test ${patient}` }) as const
const conflict = (address: string) =>
  ({ on: 'd2', call: `check_vip_conflict -H ${address} ${patient}` }) as const

const setting = (name: string, wrong: number, right: number) => ({
  cause: `sysctl -qw ${name}=${wrong}`,
  fix: `sysctl -qw ${name}=${right}`,
})
const rule = (program: string, text: string) => ({
  cause: `${program} -I ${text}`,
  fix: `${program} -D ${text}`,
})
const queue = (text: string, more = '') => ({
  cause: `tc qdisc add dev eth0 root ${text}\n${more}`,
  fix: 'tc qdisc del dev eth0 root',
})
const weight = {
  cause: `ipvsadm -e -t ${vip}:80 -r 192.0.2.21:80 -g -w 7`,
  fix: `ipvsadm -e -t ${vip}:80 -r 192.0.2.21:80 -g -w 1`,
}
const instance = (device: string, more = '') =>
  `printf 'vrrp_instance VI_1 {\\ninterface ${device}\\nvirtual_router_id 9\\npriority 100\\n${more}virtual_ipaddress {\\n192.0.2.9/24\\n}\\n}\\n' >/run/small.conf`
const drop = `INPUT -d ${vip} -p tcp --dport 80 -j DROP`

export const situations: Readonly<Record<string, Situation>> = {
  'a healthy real server': realServer('--vip 2001:db8::10'),
  'a healthy real server behind NAT': behindNat,
  'a healthy director': director,
  'a table as configured': drift(),
  'a table as configured, from ipvsadm': drift('--ipvsadm'),
  'a correct keepalived.conf': { ...config('/run/small.conf'), cause: instance('eth0') },
  'a VIP with one owner': conflict(`${vip} -H 2001:db8::10`),
  'a VIP that answers ping': {
    on: 'm',
    call: `check_vip_ping -H ${vip} -w 5000,90% -c 9000,100% ${patient}`,
  },

  'a real server answers ARP': {
    ...realServer(),
    ...setting('net.ipv4.conf.all.arp_ignore', 0, 1),
    evidence: /arp_ignore|address show/,
  },
  'a real server lacks a VIP': { ...realServer('--vip 192.0.2.12'), evidence: /table local|address show/ },
  'a UDP port is closed': { ...realServer('-p 5353/udp'), evidence: /netstat -|net\/udp|ss -Hlnt/ },
  'traffic control delays packets': { ...realServer(), ...queue('netem delay 300ms'), evidence: /tc qdisc/ },
  'a class of traffic control is slow': {
    ...realServer(),
    ...queue('handle 1: htb default 10', 'tc class add dev eth0 parent 1: classid 1:10 htb rate 90kbit'),
    evidence: /tc class/,
  },
  'a filter of traffic control drops clients': {
    ...realServer(),
    cause: `tc qdisc add dev eth0 ingress
tc filter add dev eth0 parent ffff: protocol ip u32 match ip dst ${vip}/32 match ip dport 80 0xffff action drop`,
    fix: 'tc qdisc del dev eth0 ingress',
    evidence: /tc filter|tc qdisc/,
  },
  'nft drops clients': {
    ...realServer(),
    on: 'namespace',
    cause: `nft 'add table inet wall; add chain inet wall in { type filter hook input priority 0; }; add rule inet wall in ip daddr ${vip} tcp dport 80 drop'`,
    fix: 'nft delete table inet wall',
    evidence: /nft |proc\/modules|self\/status/,
  },
  'iptables for nftables drops clients': {
    ...realServer(),
    on: 'namespace',
    ...rule('iptables-nft', `${drop} -m comment --comment closed`),
    evidence: /nft |iptables.*save/,
  },
  'the legacy iptables drops clients': {
    ...realServer(),
    ...rule('iptables-legacy', drop),
    evidence: /iptables.*save|ip_tables_names/,
  },
  'IPsec blocks the answers': {
    ...realServer(),
    cause: `modprobe xfrm_user
ip xfrm policy add src ${vip}/32 dst 0.0.0.0/0 dir out action block
ping -c 1 -W 1 -I ${vip} 192.0.2.100 || true`,
    fix: `ip xfrm policy delete src ${vip}/32 dst 0.0.0.0/0 dir out`,
    evidence: /xfrm/,
  },
  'a policy route drops the answers': {
    ...realServer(),
    on: 'namespace',
    cause: `ip route add blackhole default table 100\nip rule add from ${vip} table 100`,
    fix: `ip rule del from ${vip} table 100\nip route flush table 100`,
    evidence: /fib_triestat|route get|net\/route|tcp_metrics/,
  },
  'packets have too few hops': {
    ...realServer(),
    ...setting('net.ipv4.ip_default_ttl', 3, 64),
    evidence: /ip_default_ttl/,
  },
  'the gateway behind NAT is wrong': {
    ...behindNat,
    cause: 'ip route replace default via 198.51.100.2',
    fix: 'ip route replace default via 198.51.100.1',
    evidence: /route show default/,
  },
  'IPVS drops packets on purpose': {
    ...director,
    ...setting('net.ipv4.vs.drop_packet', 3, 0),
    evidence: /drop_packet|net\/ip_vs$/,
  },
  'IPVS forgets connections': {
    ...director,
    cause: 'ipvsadm --set 1 1 1',
    fix: 'ipvsadm --set 900 120 300',
    evidence: /--timeout/,
  },
  'the sync daemon is stopped': {
    ...director,
    cause: 'ipvsadm --stop-daemon master',
    fix: 'ipvsadm --start-daemon master --mcast-interface eth0 --syncid 51',
    evidence: /net\/udp/,
  },
  'the sync daemon has another id': {
    ...director,
    cause: 'ipvsadm --stop-daemon master\nipvsadm --start-daemon master --mcast-interface eth0 --syncid 15',
    fix: 'ipvsadm --stop-daemon master\nipvsadm --start-daemon master --mcast-interface eth0 --syncid 51',
    evidence: /--daemon/,
  },
  'an interface of a director does not forward': {
    ...director,
    ...setting('net.ipv4.conf.eth1.forwarding', 0, 1),
    evidence: /forward|net\/route/,
  },
  'the checkers of keepalived are suspended': {
    ...director,
    cause: 'kill -STOP $(cat /run/*checkers.pid)',
    fix: 'kill -CONT $(cat /run/*checkers.pid)',
    evidence: /\/stat$|\/children$/,
  },
  'a weight was changed by hand': { ...drift(), ...weight, evidence: /net\/ip_vs$/ },
  'a weight was changed by hand, from ipvsadm': { ...drift('--ipvsadm'), ...weight, evidence: /net\/ip_vs$/ },
  'keepalived.conf names a missing interface': {
    ...config('/run/small.conf'),
    cause: instance('eth7'),
    evidence: /net\/dev|command keepalived/,
  },
  'two directors answer ARP': {
    ...conflict(vip),
    cause: `ip address add ${vip}/32 dev eth0`,
    fix: `ip address del ${vip}/32 dev eth0`,
    evidence: /arping|address show/,
  },
  'two directors answer NDP': {
    ...conflict('2001:db8::10'),
    cause: 'ip address add 2001:db8::10/128 dev eth0 nodad',
    fix: 'ip address del 2001:db8::10/128 dev eth0',
    evidence: /ndisc6/,
  },
  'a VIP loses packets': {
    on: 'm',
    call: `check_vip_ping -H ${vip} -p 6 -w 5000,20% -c 9000,100% ${patient}`,
    ...rule('iptables', 'INPUT -p icmp -m statistic --mode nth --every 2 --packet 1 -j DROP'),
    evidence: /command ping/,
  },
}
