import { certificate } from '../certificates.ts'
import { server } from '../cluster.ts'
import { install } from '../tls.ts'
import type { Unlisted } from './unlisted.ts'

export const realServer: readonly Unlisted[] = [
  {
    title: 'a release moved the health page: all answer 404',
    names: /\/health answers 404/,
    cause: [
      { on: 'r1', run: 'echo 404 >/run/mode' },
      { on: 'r2', run: 'echo 404 >/run/mode' },
      { on: 'r3', run: 'echo 404 >/run/mode' },
      { on: 'r4', run: 'echo 404 >/run/mode' },
    ],
    fix: [
      { on: 'r1', run: 'echo well >/run/mode' },
      { on: 'r2', run: 'echo well >/run/mode' },
      { on: 'r3', run: 'echo well >/run/mode' },
      { on: 'r4', run: 'echo well >/run/mode' },
    ],
  },
  {
    title: 'IPv6 is switched off on a real server',
    names: /IPv6 is disabled/,
    cause: [
      {
        on: 'r1',
        run: 'sysctl -qw net.ipv6.conf.all.disable_ipv6=1 net.ipv6.conf.lo.disable_ipv6=1 net.ipv6.conf.eth0.disable_ipv6=1',
      },
    ],
    fix: [
      {
        on: 'r1',
        run: 'sysctl -qw net.ipv6.conf.all.disable_ipv6=0 net.ipv6.conf.lo.disable_ipv6=0 net.ipv6.conf.eth0.disable_ipv6=0\nip address add 2001:db8::21/64 dev eth0 nodad\nip address add 2001:db8::10/128 dev lo nodad\nip address add 2001:db8::11/128 dev lo nodad',
      },
    ],
  },
  {
    title: 'a service dies and comes back every 9 s',
    names: /comes? and go/,
    cause: [
      {
        on: 'r1',
        run: `(while :; do kill $(cat /run/service.pid); sleep 1.5; rm -f /run/serves; ${server} >/dev/null 2>&1 & echo $! >/run/service.pid; sleep 7.5; done) >/dev/null 2>&1 &\necho $! >/run/loop.pid`,
      },
    ],
    fix: [
      {
        on: 'r1',
        run: `kill $(cat /run/loop.pid)\nkill $(cat /run/service.pid) || true\nsleep 1\necho well >/run/mode\nrm -f /run/serves\n${server} >/var/log/service.log 2>&1 &\necho $! >/run/service.pid\nuntil [ -e /run/serves ]; do sleep 0.1; done`,
      },
    ],
    seconds: 45,
  },
  {
    title: 'fail2ban on a real server banned the monitoring host',
    names: /blackhole route/,
    cause: [{ on: 'r2', run: 'ip route add blackhole 192.0.2.100/32' }],
    fix: [{ on: 'r2', run: 'ip route del blackhole 192.0.2.100/32' }],
  },
  {
    title: 'policy routing sends answers of the VIP to a dead gateway',
    names: /answers to .* leave/,
    cause: [
      {
        on: 'r2',
        run: 'ip route add default via 192.0.2.254 dev eth0 table 100\nip rule add from 192.0.2.10 table 100',
      },
    ],
    fix: [{ on: 'r2', run: 'ip rule del from 192.0.2.10 table 100\nip route flush table 100' }],
  },
  {
    title: 'lo is down on a real server',
    names: /lo is down/,
    cause: [{ on: 'r2', run: 'ip link set lo down' }],
    fix: [
      {
        on: 'r2',
        run: 'ip link set lo up\nip address add 2001:db8::10/128 dev lo nodad || true\nip address add 2001:db8::11/128 dev lo nodad || true',
      },
    ],
  },
  {
    title: 'the VIP is on lo with /24',
    names: /\/24|prefix/,
    cause: [{ on: 'r2', run: 'ip address del 192.0.2.10/32 dev lo\nip address add 192.0.2.10/24 dev lo' }],
    fix: [{ on: 'r2', run: 'ip address del 192.0.2.10/24 dev lo\nip address add 192.0.2.10/32 dev lo' }],
  },
  {
    title: 'the service has no free file descriptor',
    names: /file descriptor|open files/,
    cause: [{ on: 'r2', run: 'prlimit --pid $(cat /run/service.pid) --nofile=10:4096' }],
    fix: [{ on: 'r2', run: 'prlimit --pid $(cat /run/service.pid) --nofile=1024:4096' }],
  },
  {
    title: 'one of two real servers still has the expired certificate',
    names: /1 of 2 certificates expired/,
    cause: [...install(certificate(-3), ['r2'])],
    fix: [...install(certificate(90), ['r2'])],
  },
  {
    title: 'a cloned machine has the address of a real server',
    names: /two|another host/,
    cause: [
      {
        on: 'x',
        run: 'ip address add 192.0.2.22/24 dev eth0\narping -A -c 3 -I eth0 192.0.2.22 || busybox arping -A -c 3 -I eth0 192.0.2.22 || true',
      },
    ],
    fix: [
      { on: 'x', run: 'ip address del 192.0.2.22/24 dev eth0' },
      { on: 'd1', run: 'ip neigh flush dev eth0' },
      { on: 'd2', run: 'ip neigh flush dev eth0' },
    ],
  },
  {
    title: 'a cloned machine has the MAC address of a real server',
    names: /another host/,
    cause: [
      {
        on: 'x',
        run: 'ip link set eth0 address 00:00:5e:00:53:12\nping -i 0.3 -w 600 192.0.2.100 >/dev/null 2>&1 &\necho $! >/run/noise.pid',
      },
    ],
    fix: [{ on: 'x', run: 'kill $(cat /run/noise.pid)\nip link set eth0 address 00:00:5e:00:53:99' }],
  },
  {
    title: 'a real server has strict rp_filter and a route to the clients through another interface',
    names: /rp_filter|leave by/,
    cause: [
      {
        on: 'r2',
        run: 'ip link add dummy9 type dummy 2>/dev/null || ip link add dummy9 type veth\nip link set dummy9 up\nip route add 192.0.2.100/32 dev dummy9\nsysctl -qw net.ipv4.conf.all.rp_filter=1 net.ipv4.conf.eth0.rp_filter=1',
      },
    ],
    fix: [
      {
        on: 'r2',
        run: 'ip link del dummy9\nsysctl -qw net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.eth0.rp_filter=0',
      },
    ],
  },
  {
    title: 'after an upgrade the health page redirects to HTTPS',
    names: /\/health answers 301/,
    cause: [
      { on: 'r1', run: 'echo 301 >/run/mode' },
      { on: 'r2', run: 'echo 301 >/run/mode' },
      { on: 'r3', run: 'echo 301 >/run/mode' },
      { on: 'r4', run: 'echo 301 >/run/mode' },
    ],
    fix: [
      { on: 'r1', run: 'echo well >/run/mode' },
      { on: 'r2', run: 'echo well >/run/mode' },
      { on: 'r3', run: 'echo well >/run/mode' },
      { on: 'r4', run: 'echo well >/run/mode' },
    ],
  },
  {
    title: 'a bad cable of a real server loses 30 % of the packets',
    names: /lose/,
    cause: [{ on: 'r2', run: 'tc qdisc add dev eth0 root netem loss 30%' }],
    fix: [{ on: 'r2', run: 'tc qdisc del dev eth0 root' }],
  },
  {
    title: 'a network card negotiated 10 kbit/s',
    names: /limited/,
    cause: [{ on: 'r2', run: 'tc qdisc add dev eth0 root tbf rate 8kbit burst 1600 latency 400ms' }],
    fix: [{ on: 'r2', run: 'tc qdisc del dev eth0 root' }],
  },
  {
    title: 'the MTU of a real server is 900, the switch drops nothing smaller',
    names: /MTU of 900/,
    cause: [{ on: 'r2', run: 'ip link set eth0 mtu 900' }],
    fix: [
      { on: 'r2', run: 'ip link set eth0 mtu 1500\nip address add 2001:db8::22/64 dev eth0 nodad || true' },
    ],
  },
  {
    title: 'a more specific route of the NAT server leads answers to the other director',
    names: /leave through 198\.51\.100\.3/,
    cause: [{ on: 'n1', run: 'ip route add 192.0.2.0/24 via 198.51.100.3' }],
    fix: [{ on: 'n1', run: 'ip route del 192.0.2.0/24 via 198.51.100.3' }],
  },
  {
    title: "the NAT server has an address in the clients' network: answers bypass the director",
    names: /leave/,
    cause: [
      {
        on: 'lab',
        run: 'ip link add name outer-n1 type veth peer name eth1 netns $(cat /lab/n1.pid)\nip link set dev outer-n1 master outer up',
      },
      { on: 'n1', run: 'ip address add 192.0.2.31/24 dev eth1\nip link set eth1 up' },
    ],
    fix: [{ on: 'lab', run: 'ip link del outer-n1' }],
  },
  {
    title: 'the monitoring host sends packets for the VIP to a wrong gateway',
    names: /this monitoring host sends/,
    cause: [{ on: 'm', run: 'ip route add 192.0.2.10/32 via 192.0.2.66' }],
    fix: [{ on: 'm', run: 'ip route del 192.0.2.10/32 via 192.0.2.66' }],
  },
  {
    title: "the monitoring host's own filter drops packets to the VIP",
    names: /this monitoring host/,
    cause: [{ on: 'm', run: 'iptables -I OUTPUT -d 192.0.2.10 -p tcp -j DROP' }],
    fix: [{ on: 'm', run: 'iptables -F OUTPUT' }],
  },
  {
    title: 'a real server without monitoring of its own loses its VIP',
    names: /no answer from real server 192\.0\.2\.23/,
    cause: [{ on: 'r3', run: 'ip address del 192.0.2.10/32 dev lo' }],
    fix: [{ on: 'r3', run: 'ip address add 192.0.2.10/32 dev lo' }],
  },
  {
    title: 'a real server routes answers to the clients through a host that does not forward',
    names: /leave through 192\.0\.2\.66/,
    cause: [{ on: 'r2', run: 'ip route add 192.0.2.100/32 via 192.0.2.66' }],
    fix: [{ on: 'r2', run: 'ip route del 192.0.2.100/32 via 192.0.2.66' }],
  },
  {
    title: 'the NAT server has banned the client',
    names: /blackhole|no answer from 198/,
    cause: [{ on: 'n1', run: 'ip route add blackhole 192.0.2.100/32' }],
    fix: [{ on: 'n1', run: 'ip route del blackhole 192.0.2.100/32' }],
  },
  {
    title: 'after an upgrade the health page needs a host name: 400',
    names: /\/health answers 400/,
    cause: [
      { on: 'r1', run: 'echo 400 >/run/mode' },
      { on: 'r2', run: 'echo 400 >/run/mode' },
      { on: 'r3', run: 'echo 400 >/run/mode' },
      { on: 'r4', run: 'echo 400 >/run/mode' },
    ],
    fix: [
      { on: 'r1', run: 'echo well >/run/mode' },
      { on: 'r2', run: 'echo well >/run/mode' },
      { on: 'r3', run: 'echo well >/run/mode' },
      { on: 'r4', run: 'echo well >/run/mode' },
    ],
  },
  {
    title: 'one real server denies the health page',
    names: /\/health answers 403/,
    cause: [{ on: 'r3', run: 'echo 403 >/run/mode' }],
    fix: [{ on: 'r3', run: 'echo well >/run/mode' }],
  },
  {
    title: 'a cloned machine has the address of the active director',
    names: /another host/,
    cause: [
      {
        on: 'x',
        run: 'ip address add 192.0.2.2/24 dev eth0\nbusybox arping -U -c 3 -I eth0 192.0.2.2 || true',
      },
    ],
    fix: [{ on: 'x', run: 'ip address del 192.0.2.2/24 dev eth0' }],
  },
  {
    title: 'a real server loses only its IPv6 VIP',
    names: /VIP 2001:db8::10 is missing/,
    cause: [{ on: 'r2', run: 'ip address del 2001:db8::10/128 dev lo' }],
    fix: [{ on: 'r2', run: 'ip address add 2001:db8::10/128 dev lo nodad' }],
  },
  {
    title: 'the cable of a real server is in the wrong switch',
    names: /no host answers ARP/,
    cause: [{ on: 'lab', run: 'ip link set outer-r2 master inner' }],
    fix: [{ on: 'lab', run: 'ip link set outer-r2 master outer' }],
  },
  {
    title: 'DHCP gave a real server another address',
    names: /no host answers ARP/,
    cause: [
      { on: 'r2', run: 'ip address del 192.0.2.22/24 dev eth0\nip address add 192.0.2.122/24 dev eth0' },
    ],
    fix: [{ on: 'r2', run: 'ip address del 192.0.2.122/24 dev eth0\nip address add 192.0.2.22/24 dev eth0' }],
  },
  {
    title: 'the service of one real server hangs after the handshake, /health works',
    names: /192\.0\.2\.23:80 \(no answer/,
    cause: [{ on: 'r3', run: 'echo hang >/run/mode' }],
    fix: [{ on: 'r3', run: 'echo well >/run/mode' }],
  },
  {
    title: 'a real server has a permanent wrong neighbour entry for the client',
    names: /entered by hand|no answer from real server 192\.0\.2\.22/,
    cause: [
      { on: 'r2', run: 'ip neigh replace 192.0.2.100 lladdr 00:00:5e:00:53:77 dev eth0 nud permanent' },
    ],
    fix: [{ on: 'r2', run: 'ip neigh del 192.0.2.100 dev eth0' }],
  },
]
