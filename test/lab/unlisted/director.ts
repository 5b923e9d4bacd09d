import type { Unlisted } from './unlisted.ts'

export const director: readonly Unlisted[] = [
  {
    title: 'a new route sends one real server to the wrong interface',
    names: /leave through eth1/,
    cause: [{ on: 'd1', run: 'ip route add 192.0.2.22/32 dev eth1' }],
    fix: [{ on: 'd1', run: 'ip route del 192.0.2.22/32 dev eth1' }],
  },
  {
    title: 'a ban tool adds a blackhole route for a real server',
    names: /type blackhole/,
    cause: [{ on: 'd1', run: 'ip route add blackhole 192.0.2.22/32' }],
    fix: [{ on: 'd1', run: 'ip route del blackhole 192.0.2.22/32' }],
  },
  {
    title: 'a real server got a new network card, the director has its old MAC as a permanent entry',
    names: /permanent neighbour/,
    cause: [{ on: 'd1', run: 'ip neigh replace 192.0.2.22 lladdr 00:00:5e:00:53:77 dev eth0 nud permanent' }],
    fix: [{ on: 'd1', run: 'ip neigh del 192.0.2.22 dev eth0' }],
  },
  {
    title: 'a wrong DHCP option sets the MTU to 576: IPv6 disappears from the interface',
    names: /MTU is 576/,
    cause: [{ on: 'd1', run: 'ip link set eth0 mtu 576' }],
    fix: [
      {
        on: 'd1',
        run: 'ip link set eth0 mtu 1500\nip address add 2001:db8::2/64 dev eth0 nodad\nkill $(cat /run/keepalived.pid)\nsleep 3\nkeepalived --log-detail',
      },
    ],
  },
  {
    title: 'IPv6 is switched off on the active director',
    names: /IPv6 is switched off/,
    cause: [{ on: 'd1', run: 'sysctl -qw net.ipv6.conf.eth0.disable_ipv6=1' }],
    fix: [
      {
        on: 'd1',
        run: 'sysctl -qw net.ipv6.conf.eth0.disable_ipv6=0\nip address add 2001:db8::2/64 dev eth0 nodad\nkill $(cat /run/keepalived.pid)\nsleep 3\nkeepalived --log-detail',
      },
    ],
  },
  {
    title: 'forwarding is off for one interface only',
    names: /does not forward packets/,
    cause: [{ on: 'd1', run: 'sysctl -qw net.ipv4.conf.eth1.forwarding=0 net.ipv4.conf.eth0.forwarding=0' }],
    fix: [{ on: 'd1', run: 'sysctl -qw net.ipv4.conf.eth1.forwarding=1 net.ipv4.conf.eth0.forwarding=1' }],
  },
  {
    title: 'a bad cable loses 30 % of the packets',
    names: /loses|packets to .* get lost/,
    cause: [
      { on: 'd1', run: 'modprobe sch_netem 2>/dev/null || true\ntc qdisc add dev eth0 root netem loss 30%' },
    ],
    fix: [{ on: 'd1', run: 'tc qdisc del dev eth0 root' }],
  },
  {
    title: 'the local port range is two ports wide: health checks cannot connect',
    names: /use only 2 ports/,
    cause: [{ on: 'd1', run: 'sysctl -qw net.ipv4.ip_local_port_range="32768 32769"' }],
    fix: [{ on: 'd1', run: 'sysctl -qw net.ipv4.ip_local_port_range="32768 60999"' }],
  },
  {
    title: 'a tuning guide switches on drop_packet=3 of IPVS',
    names: /net\.ipv4\.vs\.drop_packet/,
    cause: [{ on: 'd1', run: 'sysctl -qw net.ipv4.vs.am_droprate=2 net.ipv4.vs.drop_packet=3' }],
    fix: [{ on: 'd1', run: 'sysctl -qw net.ipv4.vs.drop_packet=0' }],
  },
  {
    title: "strict rp_filter, and the clients' network is routed elsewhere",
    names: /rp_filter/,
    cause: [
      {
        on: 'd1',
        run: 'ip route add 192.0.2.100/32 dev eth1\nsysctl -qw net.ipv4.conf.all.rp_filter=1 net.ipv4.conf.eth0.rp_filter=1',
      },
    ],
    fix: [
      {
        on: 'd1',
        run: 'ip route del 192.0.2.100/32 dev eth1\nsysctl -qw net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.eth0.rp_filter=0',
      },
    ],
  },
  {
    title: 'the checkers process has no free file descriptor',
    names: /open files|file descriptor|cannot open sockets/,
    cause: [
      { on: 'd1', run: 'for p in $(busybox pidof keepalived); do prlimit --pid $p --nofile=8:8; done' },
    ],
    fix: [{ on: 'd1', run: 'kill $(cat /run/keepalived.pid)\nsleep 3\nkeepalived --log-detail' }],
  },
  {
    title: 'ipvsadm --set 1 1 1: connections are forgotten after a second',
    names: /timeout/,
    cause: [{ on: 'd1', run: 'ipvsadm --set 1 1 1' }],
    fix: [{ on: 'd1', run: 'ipvsadm --set 900 120 300' }],
  },
  {
    title: 'a policy routing rule sends one real server to an unreachable route',
    names: /type unreachable/,
    cause: [
      { on: 'd1', run: 'ip route add unreachable default table 200\nip rule add to 192.0.2.23 table 200' },
    ],
    fix: [{ on: 'd1', run: 'ip rule del to 192.0.2.23 table 200\nip route flush table 200' }],
  },
  {
    title: 'ARP is switched off on the interface of the director',
    names: /ARP is switched off/,
    cause: [{ on: 'd1', run: 'ip link set eth0 arp off\nip neigh flush dev eth0 || true' }],
    fix: [{ on: 'd1', run: 'ip link set eth0 arp on' }],
    seconds: 20,
  },
  {
    title: 'the standby director cannot reach the NAT server',
    names: /type blackhole/,
    cause: [{ on: 'd2', run: 'ip route add blackhole 198.51.100.31/32' }],
    fix: [{ on: 'd2', run: 'ip route del blackhole 198.51.100.31/32' }],
  },
  {
    title: 'the director loses its IPv6 route to the real servers',
    names: /no route to/,
    cause: [{ on: 'd1', run: 'ip -6 route del 2001:db8::/64 dev eth0' }],
    fix: [{ on: 'd1', run: 'ip -6 route add 2001:db8::/64 dev eth0' }],
  },
]
