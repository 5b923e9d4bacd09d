import { allowSudo, config, copies, type HostName, matched, vips, waitFor } from './hosts.ts'

/** A fault of the cluster, and a call of a check that reports it as a problem. */
export interface Fault {
  readonly on: HostName
  readonly call: string
  /** A script for the host of the check, before its first run. */
  readonly prepare?: string
  /** Scripts that cause the fault. The check has run once before. */
  readonly cause: Partial<Record<HostName, string>>
}

const copy = `${copies}/keepalived.conf`
const drop = (match: string): string =>
  `nft 'add table inet filter; add chain inet filter input { type filter hook input priority 0; }; add rule inet filter input ${match} drop'`
const take = (vip: string): string => `ip address add ${vip}/32 dev eth0`
const stopPort = (port: number): string => `kill $(pgrep -f '^busybox httpd -p ${port} ')`
const endKeepalived = (signal: string): string =>
  `kill -${signal} $(cat /run/keepalived.pid /run/vrrp.pid)\n${waitFor("! ps -C keepalived -o stat= | grep -qv '^Z'")}`
const director = { on: 'd1', call: 'check_lvs_director' } as const
const drift = { on: 'd1', call: 'check_ipvs_drift' } as const
const lint = (more: string = '') => ({ on: 'd1', call: `check_keepalived_config ${more}`.trim() }) as const
const realServer = (options: string = `--vip ${vips.web} -p 80`) =>
  ({ on: 'r1', call: `check_lvs_realserver ${options} -w 99 -c 99` }) as const

/** The faults of hosts without IPVS. */
export const faults: Readonly<Record<string, Fault>> = {
  'check_vip_ping: the VIP of an include is silent': {
    on: 'm',
    call: `check_vip_ping --config ${copy} -p 1 -t 5`,
    cause: { d1: drop(`ip daddr ${vips.mail}`) },
  },
  'check_vip_ping: a VIP loses packets': {
    on: 'm',
    call: `check_vip_ping -H ${vips.web} -p 4 -w 5000,20% -c 9000,100%`,
    cause: { d1: drop('icmp sequence 2') },
  },
  'check_vip_ping: the monitoring host has the VIP': {
    on: 'm',
    call: `check_vip_ping -H ${vips.web} -p 1`,
    cause: { m: take(vips.web) },
  },
  'check_vip_service: the port is closed': {
    on: 'm',
    call: 'check_vip_service -H 192.0.2.21 -p 80',
    cause: { r1: stopPort(80) },
  },
  'check_vip_service: a real server of an include is down': {
    on: 'm',
    call: `check_vip_service -H ${vips.mail} -p 8025 --config ${copy}`,
    cause: { d1: 'busybox httpd -p 8025 -h /var/log', r1: stopPort(8025) },
  },
  'check_vip_service: the monitoring host answers itself': {
    on: 'm',
    call: `check_vip_service -H ${vips.web} -p 80 --tcp`,
    cause: { m: `ip address add ${vips.web}/32 dev lo; busybox httpd -p 80 -h /var/log` },
  },
  'check_vip_conflict: a second host has the VIP of an include': {
    on: 'd1',
    call: `check_vip_conflict --config ${config}`,
    cause: { m: take(vips.mail) },
  },
  'check_vip_conflict: a real server answers ARP': {
    on: 'm',
    call: `check_vip_conflict --config ${copy}`,
    cause: { r1: 'sysctl -qw net.ipv4.conf.all.arp_ignore=0' },
  },
  'check_vip_conflict: two hosts have an IPv6 VIP': {
    on: 'd1',
    call: 'check_vip_conflict -H 2001:db8::10',
    cause: Object.fromEntries(
      ['d1', 'm'].map(host => [host, 'ip address add 2001:db8::10/128 dev eth0 nodad']),
    ),
  },
  'check_lvs_director: the instance of an include has the wrong role': {
    on: 'd1',
    call: 'check_lvs_director --no-log --role WEB=master --role backup',
    cause: {},
  },
  'check_lvs_director: keepalived was killed': { ...director, cause: { d1: endKeepalived('KILL') } },
  'check_lvs_director: the VRRP process is suspended': {
    ...director,
    cause: { d1: 'kill -STOP $(cat /run/vrrp.pid)' },
  },
  'check_lvs_director: a tracked script fails': {
    ...director,
    cause: { d1: `: >/run/dead\n${waitFor('grep -q "Entering FAULT" /var/log/messages')}; sleep 30` },
  },
  'check_lvs_director: an include was changed, but not loaded': {
    on: 'd1',
    call: 'check_lvs_director --loaded-within 1',
    cause: { d1: `sleep 3; echo '# changed' >>${matched}; sleep 2` },
  },
  'check_lvs_director: the firewall drops adverts': {
    on: 'd1',
    call: 'check_lvs_director --no-log --firewall',
    prepare: allowSudo,
    cause: { d1: drop('meta l4proto 112') },
  },
  'check_lvs_realserver: it answers ARP': {
    ...realServer(),
    cause: { r1: 'sysctl -qw net.ipv4.conf.all.arp_ignore=0' },
  },
  'check_lvs_realserver: the VIP of an include is missing': {
    ...realServer(`--config ${copy}`),
    cause: { r1: `ip address del ${vips.mail}/32 dev lo` },
  },
  'check_lvs_realserver: the port is closed': { ...realServer(), cause: { r1: stopPort(80) } },
  'check_lvs_realserver: packets have too few hops': {
    ...realServer(),
    cause: { r1: 'sysctl -qw net.ipv4.ip_default_ttl=3' },
  },
  'check_lvs_realserver: a policy route drops the responses': {
    ...realServer(),
    cause: {
      m: `ip route add ${vips.web} via 192.0.2.21; busybox wget -qO- http://${vips.web}/`,
      r1: `ip route add blackhole default table 100; ip rule add from ${vips.web} table 100`,
    },
  },
  'check_lvs_realserver: the firewall drops clients': {
    ...realServer(`--vip ${vips.web} -p 80 --firewall`),
    prepare: allowSudo,
    cause: { r1: drop(`ip daddr ${vips.web} tcp dport 80`) },
  },
  'check_lvs_realserver: a director does not serve its own port': {
    on: 'd1',
    call: `check_lvs_realserver --local-service ${vips.mail}:25`,
    cause: {},
  },
  'check_keepalived_config: an include names a missing interface': {
    ...lint(),
    cause: { d1: `sed -i s/eth0/eth7/ ${matched}` },
  },
  'check_keepalived_config: a script is missing': {
    ...lint('--keepalived-test'),
    cause: { d1: `sed -i s,/usr/bin/test,/usr/bin/gone, ${config}` },
  },
  'check_keepalived_config: the user of the scripts is missing': {
    ...lint(),
    cause: { d1: `sed -i 's/script_user root/script_user toor/' ${config}` },
  },
  'check_keepalived_config: an include of the peer differs': {
    ...lint('--peer /run/peer/keepalived.conf'),
    prepare: `cp -r /etc/keepalived /run/peer; sed -i 's/priority 150/priority 100/' /run/peer/*.conf /run/peer/*/*`,
    cause: { d1: "sed -i 's/id 52/id 53/' /run/peer/conf.d/mail.conf" },
  },
  'check_keepalived_config: the backup differs': {
    ...lint('--backup /run/backup'),
    prepare: 'cp -r /etc/keepalived /run/backup',
    cause: { d1: "sed -i 's/id 52/id 53/' /run/backup/conf.d/mail.conf" },
  },
}

const mail = `-t ${vips.mail}:8025`

/** The faults that need the kernel of the lab, mostly for IPVS. */
export const faultsWithIpvs: Readonly<Record<string, Fault>> = {
  'check_ipvs_drift: the virtual server of an include is missing': {
    ...drift,
    cause: { d1: `ipvsadm -D ${mail}` },
  },
  'check_ipvs_drift: a weight was changed by hand': {
    ...drift,
    cause: { d1: `ipvsadm -e ${mail} -r 192.0.2.21:8025 -g -w 7` },
  },
  'check_ipvs_drift: the only real server is down': {
    ...drift,
    cause: { r1: stopPort(8025), d1: waitFor(`! ipvsadm -Ln ${mail} | grep -q Route`) },
  },
  'check_ipvs_drift: a real server has left a table without a file': {
    on: 'd1',
    call: 'check_ipvs_drift --no-keepalived',
    prepare: `${endKeepalived('TERM')}
ipvsadm -C; ipvsadm -A ${mail} -s rr; ipvsadm -a ${mail} -r 192.0.2.21:8025 -g
ipvsadm -a ${mail} -r 192.0.2.100:8025 -g`,
    cause: { d1: `ipvsadm -d ${mail} -r 192.0.2.100:8025` },
  },
  'check_lvs_realserver: traffic control delays packets': {
    ...realServer(),
    cause: { r1: 'tc qdisc add dev eth0 root netem delay 300ms' },
  },
  'check_lvs_director: the IPVS table is empty': { ...director, cause: { d1: 'ipvsadm -C' } },
  'check_lvs_director: IPVS drops packets': {
    ...director,
    cause: { d1: 'sysctl -qw net.ipv4.vs.drop_packet=3' },
  },
  'check_lvs_director: the sync daemon is stopped': {
    ...director,
    cause: { d1: 'ipvsadm --stop-daemon master' },
  },
}
