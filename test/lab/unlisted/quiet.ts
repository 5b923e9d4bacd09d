import { startService } from '../cluster.ts'
import type { Unlisted } from './unlisted.ts'

export const quiet: readonly Unlisted[] = [
  {
    title: 'a complete firewall on director and real server',
    names: undefined,
    cause: [
      {
        on: 'd1',
        run: 'iptables -A INPUT -i lo -j ACCEPT\niptables -A INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT\niptables -A INPUT -p icmp -j ACCEPT\niptables -A INPUT -p vrrp -j ACCEPT\niptables -A INPUT -p udp -j ACCEPT\niptables -A INPUT -p tcp -m multiport --dports 22,53,80,443,5666,8000,8080,8081,8082,8088 -j ACCEPT\niptables -P INPUT DROP',
      },
      {
        on: 'r1',
        run: 'iptables -A INPUT -i lo -j ACCEPT\niptables -A INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT\niptables -A INPUT -p icmp -j ACCEPT\niptables -A INPUT -p 4 -j ACCEPT\niptables -A INPUT -p udp -j ACCEPT\niptables -A INPUT -p tcp -m multiport --dports 22,80,443,8000,8080,8082,8088 -j ACCEPT\niptables -P INPUT DROP',
      },
    ],
    fix: [
      { on: 'd1', run: 'iptables -P INPUT ACCEPT; iptables -F INPUT' },
      { on: 'r1', run: 'iptables -P INPUT ACCEPT; iptables -F INPUT' },
    ],
  },
  {
    title: 'strangers are banned everywhere',
    names: undefined,
    cause: [
      { on: 'd1', run: 'ip route add blackhole 203.0.113.7/32\niptables -I INPUT -s 203.0.113.8 -j DROP' },
      {
        on: 'r1',
        run: 'ip route add blackhole 203.0.113.7/32\niptables -I INPUT -s 203.0.113.8 -j DROP\nsysctl -qw net.ipv4.icmp_echo_ignore_broadcasts=1',
      },
    ],
    fix: [
      { on: 'd1', run: 'ip route del blackhole 203.0.113.7/32\niptables -F INPUT' },
      { on: 'r1', run: 'ip route del blackhole 203.0.113.7/32\niptables -F INPUT' },
    ],
  },
  {
    title: 'somebody scans the VIP and never answers SYN-ACK',
    names: undefined,
    cause: [
      {
        on: 'x',
        run: 'iptables -I INPUT -p tcp -j DROP\niptables -I OUTPUT -p tcp --tcp-flags RST RST -j DROP\nfor p in 80 8080 8082 443 8000; do for i in 1 2 3; do busybox nc -w 1 192.0.2.10 $p </dev/null & done; done; sleep 2',
      },
    ],
    fix: [{ on: 'x', run: 'iptables -F' }],
  },
  {
    title: 'NOTRACK for the VIP, and the filter accepts only tracked connections',
    names: /drops packets of clients/,
    cause: [
      {
        on: 'd1',
        run: 'iptables -t raw -A PREROUTING -d 192.0.2.10 -j CT --notrack\niptables -A INPUT -p tcp -d 192.0.2.10 -m conntrack --ctstate NEW,ESTABLISHED -j ACCEPT\niptables -A INPUT -p tcp -d 192.0.2.10 -j DROP',
      },
    ],
    fix: [{ on: 'd1', run: 'iptables -t raw -F PREROUTING\niptables -F INPUT' }],
  },
  {
    title: 'one restart of a service',
    names: undefined,
    cause: [
      {
        on: 'r1',
        run: `kill $(cat /run/service.pid); sleep 1; ${startService()}sleep 2`,
      },
    ],
    fix: [{ on: 'r1', run: 'true' }],
    seconds: 15,
  },
]
