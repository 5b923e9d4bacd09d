/** What the checks read without any permission. A test reads each source as nobody. */
export const openSources = {
  connections: 'its own connections, with TCP and TLS',
  'keepalived -t': 'keepalived -t, with --keepalived-test only',
  'ip_vs table': '/proc/net/ip_vs',
  'ip_vs connections': '/proc/net/ip_vs_conn_sync, ip_vs_stats_percpu',
  routes: '/proc/net/route, ipv6_route, fib_triestat',
  'journald settings':
    'journald.conf with its drop-in files, /proc/cmdline, and the links in /run/systemd/units with readlink',
  'raw sockets': '/proc/net/raw, raw6',
  'udp sockets': '/proc/net/udp, udp6',
  'systemctl show': 'systemctl show, for keepalived and for a service that a failed script tracks',
  accounts: '/etc/passwd and /etc/group; getent for other accounts',
  interfaces: '/proc/self/net/dev',
  'ip address': 'ip -j -d address show',
  'ip fou': 'ip -j fou show, on a real server behind a tunnel',
  'ip route': 'ip -j route show table local type local, ip -j route show default, for each family',
  'ip route get':
    'ip -j route get, for a VIP, or for a real server that may be behind a router or unreachable',
  clients: 'ss -Hton state syn-recv, ip tcp_metrics show',
  'link speed': '/sys/class/net/*/duplex, speed, mtu and statistics; tc qdisc show, tc class show',
  counters: '/proc/net/snmp, netstat, snmp6 and stat/nf_conntrack',
  'ip neighbour': 'ip -j neigh show',
  sysctls: '/proc/sys/net',
  sockets:
    'ss -Hlntu, or else netstat -lntuW, or else /proc/net/tcp, udp, tcp6 and udp6; /proc/net/sctp/eps; ss -Htn state established, or /proc/net/tcp and tcp6',
  units:
    'if a port has a problem: ss -Hlntp, systemctl show, and the files in /etc of services that do not run',
  proxy: 'the processes of HAProxy and nginx, their configuration, and the age of the files that it names',
  'proxy test': 'haproxy -c or nginx -t, if a file is newer than the proxy',
  load: '/proc/loadavg, /sys/devices/system/cpu/online',
  'filter signs':
    '/proc/modules, ip -j route show table all type local; only if a real server seems to lack a VIP, a port or its ARP settings',
} as const
