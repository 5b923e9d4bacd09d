import type { Rules } from '../../core/rule.ts'
import { packetFilterRules } from '../packet-filter/rules.ts'
import { pathRules } from './path/rules.ts'

/** What check_lvs_director reports, outages first. */
export const directorRules = {
  'vip-bound-without-keepalived': {
    state: 'CRITICAL',
    when: 'keepalived is not running, but this host still has a VIP, which the other director takes too',
    reads: ['processes', 'keepalived.conf', 'ip address'],
  },
  'keepalived-not-running': {
    state: 'CRITICAL',
    when: 'keepalived is not running: neither its pid files nor the processes of this host show it',
    reads: ['processes'],
  },
  'keepalived-unknown': {
    state: 'UNKNOWN',
    when: 'the check cannot see the processes of this host, so it cannot tell whether keepalived is running',
    reads: ['processes'],
  },
  'keepalived-stopped': {
    state: 'CRITICAL',
    when: 'a process of keepalived is suspended by a signal: it exists but does nothing',
    reads: ['processes'],
  },
  'started-twice': {
    state: 'WARNING',
    when: 'two keepaliveds in one network namespace manage the same VIPs or virtual servers',
    reads: ['processes', 'keepalived.conf'],
  },
  'child-missing': {
    state: 'CRITICAL',
    when: 'virtual servers are configured but keepalived has no checkers process, or instances but no VRRP process',
    reads: ['processes', 'keepalived.conf'],
  },
  'ip-vs-missing': {
    state: 'CRITICAL',
    when: 'virtual servers are configured, but the kernel module ip_vs is not loaded',
    reads: ['ip_vs table', 'keepalived.conf'],
  },
  'table-empty': {
    state: 'CRITICAL',
    when: 'virtual servers are configured, but the IPVS table is empty',
    reads: ['ip_vs table', 'keepalived.conf'],
  },
  'table-unreadable': {
    state: 'UNKNOWN',
    when: 'the check cannot read the IPVS table',
    reads: ['ip_vs table'],
  },
  'interface-down': {
    state: 'CRITICAL',
    when: 'an interface that an instance uses or tracks does not exist, is down or has no carrier',
    reads: ['ip address', 'keepalived.conf'],
  },
  'vip-partly-bound': {
    state: 'CRITICAL',
    when: 'this host has only some of the VIPs of an instance',
    reads: ['ip address', 'keepalived.conf'],
  },
  'sync-group-torn': {
    state: 'CRITICAL',
    when: 'some instances of a vrrp_sync_group are MASTER here and others are BACKUP',
    reads: ['ip address', 'keepalived.conf'],
  },
  'vip-missing-on-master': {
    state: 'CRITICAL',
    when: 'an instance is MASTER according to the log, but all of its VIPs are missing',
    reads: ['ip address', 'keepalived.conf', 'journal', 'log file'],
  },
  'vip-bound-on-backup': {
    state: 'CRITICAL',
    when: 'an instance is not MASTER according to the log, but this host still has some of its VIPs',
    reads: ['ip address', 'keepalived.conf', 'journal', 'log file'],
  },
  'vip-duplicate': {
    state: 'CRITICAL',
    when: 'the kernel has disabled an IPv6 VIP, because another host uses it',
    reads: ['ip address', 'keepalived.conf'],
  },
  'vrid-taken': {
    state: 'CRITICAL',
    when: 'another host is MASTER with the virtual_router_id of an instance, but no host answers for its VIPs',
    reads: ['journal', 'log file', 'keepalived.conf', 'ip address', 'ping'],
  },
  'vips-differ': {
    state: 'advice',
    when: 'the MASTER of an instance has sent adverts with other VIPs than this director has, but no VIP is known to be lost',
    reads: ['journal', 'log file', 'keepalived.conf', 'ip address', 'ping'],
  },
  'no-takeover': {
    state: 'CRITICAL',
    when: 'a tracked script fails here, but no other director has taken over: either the VIPs are still here, or they do not answer',
    reads: ['journal', 'log file', 'keepalived.conf', 'ip address', 'ping'],
  },
  'script-failed': {
    state: 'WARNING',
    when: 'a tracked script has failed and not succeeded since',
    reads: ['journal', 'log file', 'keepalived.conf', 'ip address', 'ping'],
  },
  'instance-fault': {
    state: 'CRITICAL',
    when: 'an instance is in FAULT state according to the log, and neither an interface nor a tracked script is the cause',
    reads: ['journal', 'log file', 'ip address', 'keepalived.conf'],
  },
  'addresses-unreadable': {
    state: 'UNKNOWN',
    when: 'the check cannot read the addresses of this host',
    reads: ['ip address'],
  },
  'real-server-off-link': {
    state: 'CRITICAL',
    when: 'a real server with DR is behind a router: its clients get no answer, although its health checks succeed',
    reads: ['keepalived.conf', 'ip address', 'ip route get'],
  },
  ...packetFilterRules,
  'mark-missing': {
    state: 'CRITICAL',
    when: 'no rule of the packet filter sets the firewall mark of a virtual server, or only for a wrong interface, address or port',
    reads: ['packet filter', 'keepalived.conf'],
  },
  'real-server-filtered': {
    state: 'WARNING',
    when: 'the packet filter drops the health checks of a real server',
    reads: ['packet filter', 'keepalived.conf'],
  },
  'interface-without-ipv6': {
    state: 'CRITICAL',
    when: 'an interface that needs IPv6 VIPs has no IPv6: it is switched off, or the MTU is below 1280',
    reads: ['ip address', 'keepalived.conf', 'sysctls'],
  },
  'vip-misplaced': {
    state: 'CRITICAL',
    when: 'an IPv6 VIP is on another interface than its network, so clients do not find it',
    reads: ['ip address', 'keepalived.conf'],
  },
  ...pathRules,
  'ip-forward-off': {
    state: 'CRITICAL',
    when: 'real servers use NAT, but the kernel does not forward packets of their address family',
    reads: ['sysctls', 'keepalived.conf'],
  },
  'role-unexpected': {
    state: 'WARNING',
    when: 'an instance has a different role than --role expects, according to its VIPs',
    reads: ['ip address', 'keepalived.conf'],
  },
  'no-such-instance': {
    state: 'UNKNOWN',
    when: '--role names an instance that is not configured, or one without VIPs whose role is unknown',
    reads: ['keepalived.conf'],
  },
  'sync-daemon-missing': {
    state: 'WARNING',
    when: 'lvs_sync_daemon is configured, but the IPVS sync daemon does not run in the expected role, or has another interface or ID',
    reads: ['udp sockets', 'ip address', 'keepalived.conf'],
  },
  'child-respawning': {
    state: 'WARNING',
    when: 'keepalived restarted one of its processes within the time of --since',
    reads: ['processes', 'journal', 'log file'],
  },
  'config-unreadable': {
    state: 'UNKNOWN',
    when: 'the check cannot read keepalived.conf',
    reads: ['keepalived.conf'],
  },
  'nothing-configured': {
    state: 'UNKNOWN',
    when: 'keepalived.conf contains neither an instance nor a virtual server',
    reads: ['keepalived.conf'],
  },
  'config-elsewhere': {
    state: 'WARNING',
    when: 'keepalived runs with another file than the one that the check reads',
    reads: ['keepalived.conf', 'processes'],
  },
  'config-not-loaded': {
    state: 'WARNING',
    when: 'keepalived.conf or an included file was changed, but keepalived has not loaded it within --loaded-within',
    reads: ['keepalived.conf', 'processes', 'journal', 'log file', 'systemctl show'],
  },
  'real-server-restless': {
    state: 'WARNING',
    when: 'a real server was removed from the table at least four times within the time of --since, and came back in between',
    reads: ['journal', 'log file'],
  },
  'nodest-blackhole': {
    state: 'WARNING',
    when: 'real servers come and go, and their clients hang because net.ipv4.vs.expire_nodest_conn is 0',
    reads: ['sysctls', 'journal', 'log file'],
  },
  'quiescent-template': {
    state: 'WARNING',
    when: 'a virtual server uses persistence and inhibit_on_failure, but net.ipv4.vs.expire_quiescent_template is 0: clients stay on a failed real server',
    reads: ['keepalived.conf', 'sysctls'],
  },
  'conntrack-full': {
    state: 'range',
    when: 'the connection tracking table of the kernel is nearly full',
    reads: ['sysctls'],
  },
  'log-errors': {
    state: 'range',
    when: 'the log contains errors of keepalived or the kernel: events within the time of --since, and faults that last, however old they are',
    reads: ['journal', 'log file', 'kernel log'],
  },
  flapping: {
    state: 'range',
    when: 'an instance changes its role again and again within the time of --since',
    reads: ['journal', 'log file'],
  },
  'log-unreadable': {
    state: 'UNKNOWN',
    when: 'the check cannot read the log or a part of it (--no-log ignores the log)',
    reads: ['journal', 'log file', 'kernel log'],
  },
  'log-silent': {
    state: 'UNKNOWN',
    when: 'nobody writes the log any more: its disk is full or read-only, or the syslog daemon is not running',
    reads: ['journal', 'log file', 'processes', 'systemctl show'],
  },
  'host-down': {
    state: 'CRITICAL',
    when: 'with -H: the host answers neither ping nor the TCP port',
    reads: ['ping', 'connections'],
  },
  'host-silent': {
    state: 'CRITICAL',
    when: 'with -H: the host answers ARP, but neither ping nor the TCP port',
    reads: ['ping', 'connections', 'arping'],
  },
  'no-ping-reply': {
    state: 'WARNING',
    when: 'with -H: the host answers on the TCP port but not ping',
    reads: ['ping', 'connections'],
  },
  'port-closed': {
    state: 'WARNING',
    when: 'with -H: the host answers ping but not on the TCP port',
    reads: ['ping', 'connections'],
  },
  'cannot-ask': {
    state: 'UNKNOWN',
    when: 'with -H: the name has no address, or this host has no route or cannot run ping',
    reads: ['ping', 'connections'],
  },
} as const satisfies Rules

export type DirectorRule = keyof typeof directorRules
