/** A source of facts that may need a permission, and who may read it. `lvs-checks permissions`, the sudoers file and the docs use this table. */
export interface FactSource {
  /** The files, or the call of a program. */
  readonly what: string
  /** Set unless every user may usually read it. A test reads the other sources as nobody. */
  readonly restricted?: true
  /** What the checks do not see without it. */
  readonly why: string
  /** Who may read the source on a host that closes it. */
  readonly who: string
  /** The commands with which the checks read it through sudo. */
  readonly sudo?: readonly string[]
}

/** The arguments of nft that skip the rules of iptables. If sudo refuses them, the check lists all rules. */
export const nftShortcuts: readonly string[] = [
  '-j list chains',
  '-j list table inet filter',
  '-j list table inet firewalld',
  '-j list table inet f2b-table',
]

/** The sources of facts that may need a permission, by their ids. */
export const factSources = {
  'keepalived.conf': {
    what: 'the keepalived.conf that keepalived uses, its included files, and a tracked file that may have changed a role',
    why: 'the VIPs, virtual servers and real servers that must exist',
    who: 'Often only root, because it contains passwords.',
  },
  ping: {
    what: 'ping of iputils',
    why: 'whether VIPs and hosts answer',
    who: 'Every user on Debian. Elsewhere this depends on net.ipv4.ping_group_range.',
  },
  secrets: {
    what: 'files named by options: passwords, keys, certificates',
    restricted: true,
    why: 'whether a service works that requires them',
    who: 'Their owner.',
  },
  'site file': {
    what: 'the site file, and the files that it names',
    restricted: true,
    why: 'which hosts and services the cluster has',
    who: 'Their owner. Give them to the group nagios.',
  },
  'peer and backups': {
    what: 'the copies of keepalived.conf for --peer and --backup',
    restricted: true,
    why: 'whether both directors and the backup have the same configuration',
    who: 'This depends on how they are copied.',
  },
  'vip script': {
    what: 'the script of --vip-script, and its backup',
    restricted: true,
    why: 'whether the script of a real server can run, and whether its backup is up to date',
    who: 'This depends on their mode.',
  },
  'ipvsadm -Sn': {
    what: 'ipvsadm -Sn, as root or with --ipvsadm',
    restricted: true,
    why: 'the settings of IPVS that /proc/net/ip_vs lacks',
    who: 'Only root.',
    sudo: ['/usr/sbin/ipvsadm -Sn'],
  },
  'ipvs limits': {
    what: 'ipvsadm -L --timeout, --thresholds, --daemon and --stats, as root, or with --firewall or --ipvsadm',
    restricted: true,
    why: 'how soon IPVS forgets connections, how many it allows, where it copies them, and the traffic of each virtual server',
    who: 'Only root.',
    sudo: [
      '/usr/sbin/ipvsadm -L --timeout',
      '/usr/sbin/ipvsadm -Ln --thresholds',
      '/usr/sbin/ipvsadm -L --daemon',
      '/usr/sbin/ipvsadm -Ln --stats --exact',
    ],
  },
  processes: {
    what: '/run/keepalived.pid and similar files; stat, status, cmdline, mountinfo and net/dev of /proc/PID; /proc/uptime; the files of keepalived.service',
    why: 'whether keepalived and the programs that it tracks run',
    who: 'Every user, unless /proc is mounted with hidepid.',
  },
  journal: {
    what: 'journalctl: the messages of keepalived, and the time of the oldest entry',
    restricted: true,
    why: 'failovers, failed health checks, and errors of keepalived',
    who: 'Members of the group systemd-journal.',
    sudo: [
      '/usr/bin/journalctl --no-pager SYSLOG_IDENTIFIER=Keepalived SYSLOG_IDENTIFIER=Keepalived_vrrp SYSLOG_IDENTIFIER=Keepalived_healthcheckers SYSLOG_IDENTIFIER=Keepalived_bfd SYSLOG_IDENTIFIER=keepalived _UID=0 + _SYSTEMD_UNIT=keepalived.service + UNIT=keepalived.service _PID=1 --output=json --reverse --lines=2000 --output-fields=MESSAGE,PRIORITY,SYSLOG_IDENTIFIER,SYSLOG_PID,_PID,_TRANSPORT,UNIT',
      '/usr/bin/journalctl --no-pager --system --boot --output=json --lines=1 --output-fields=PRIORITY --cursor=t=0',
    ],
  },
  'log file': {
    what: '/var/log/keepalived.log, /var/log/syslog or /var/log/messages with their rotated files (and olddir of logrotate), or the file of --log; only if the journal has no messages of keepalived',
    restricted: true,
    why: 'failovers, failed health checks, and errors of keepalived, on hosts without a journal',
    who: 'Members of the group adm on Debian, elsewhere only root.',
  },
  'kernel log': {
    what: 'journalctl: the messages of the kernel; otherwise dmesg or /var/log/kern.log',
    restricted: true,
    why: 'errors of the kernel, such as a full table of connections',
    who: 'As for the journal.',
    sudo: [
      '/usr/bin/journalctl --no-pager _TRANSPORT=kernel --output=json --reverse --lines=2000 --output-fields=MESSAGE,PRIORITY,SYSLOG_IDENTIFIER,SYSLOG_PID,_PID,_TRANSPORT,UNIT',
    ],
  },
  'open files': {
    what: 'ss -Hlntp; the files in /proc/PID/fd',
    restricted: true,
    why: 'whether a service can still accept connections',
    who: 'Only root.',
  },
  arping: {
    what: 'arping (of iputils, Thomas Habets or BusyBox): ARP requests for an IPv4 VIP',
    restricted: true,
    why: 'whether a second host answers for a VIP',
    who: 'Every user on Debian and Red Hat, elsewhere only root.',
    sudo: ['/usr/bin/arping -b -c 3 -I eth0 192.0.2.10'],
  },
  ndisc6: {
    what: 'ndisc6: neighbour solicitations for an IPv6 VIP',
    restricted: true,
    why: 'whether a second host answers for an IPv6 VIP',
    who: 'Every user on Debian, elsewhere only root.',
    sudo: ['/usr/bin/ndisc6 -m -n -r 1 -w 700 2001:db8::10 eth0'],
  },
  tcpdump: {
    what: 'tcpdump, with --listen only',
    restricted: true,
    why: 'other directors with the same virtual_router_id',
    who: 'Only root.',
    sudo: ['/usr/bin/timeout 5 /usr/bin/tcpdump -n -l -e -t -v -i eth0 (ip proto 112 or ip6 proto 112)'],
  },
  'proxy state': {
    what: 'the statistics of HAProxy, and its log; the error and access logs of nginx; the journal of any other program; a connection to each other backend',
    restricted: true,
    why: 'the health checks, queues, errors and traffic of a proxy, also on a real server',
    who: 'The statistics: only root, unless HAProxy has a stats page without a login. The logs: as for the journal.',
  },
  firewall: {
    what: 'nft -j list of the chains, a table or the ruleset; iptables-save and ip6tables-save of each variant where the kernel has their tables; arptables -L -n if the settings do not keep ARP quiet; tc filter show; ip xfrm policy if IPsec has dropped packets',
    restricted: true,
    why: 'whether the rules of this host let packets of the services pass',
    who: 'Only root. Without --firewall, the check skips it.',
    sudo: [
      '/usr/sbin/nft -j list ruleset',
      ...nftShortcuts.map(shortcut => `/usr/sbin/nft ${shortcut}`),
      '/usr/sbin/iptables-save',
      '/usr/sbin/ip6tables-save',
      '/usr/sbin/iptables-legacy-save',
      '/usr/sbin/ip6tables-legacy-save',
      '/usr/sbin/iptables-nft-save',
      '/usr/sbin/ip6tables-nft-save',
      '/usr/sbin/arptables -L -n',
      '/usr/sbin/arptables-legacy -L -n',
      '/usr/sbin/arptables-nft -L -n',
      '/usr/sbin/ip xfrm policy',
      '/usr/sbin/ip xfrm state count',
    ],
  },
} as const satisfies Readonly<Record<string, FactSource>>

/** The id of a source in `factSources`. */
export type SourceId = keyof typeof factSources
