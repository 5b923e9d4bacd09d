import type { Unlisted } from './unlisted.ts'

export const packetFilter: readonly Unlisted[] = [
  {
    title: 'a hardening rule drops NEW packets that are not SYN',
    names: /drops all but the first packet/,
    cause: [{ on: 'd1', run: 'iptables -I INPUT -p tcp ! --syn -m conntrack --ctstate NEW -j DROP' }],
    fix: [{ on: 'd1', run: 'iptables -D INPUT -p tcp ! --syn -m conntrack --ctstate NEW -j DROP' }],
  },
  {
    title: 'Docker sets FORWARD to DROP',
    names: /drops answers of 198\.51\.100\.31/,
    cause: [{ on: 'd1', run: 'iptables -P FORWARD DROP' }],
    fix: [{ on: 'd1', run: 'iptables -P FORWARD ACCEPT' }],
  },
  {
    title: 'a firewall reload removes the rule of the fwmark',
    names: /no rule of the packet filter sets mark 1/,
    cause: [{ on: 'd1', run: 'iptables -t mangle -F PREROUTING' }],
    fix: [
      {
        on: 'd1',
        run: 'iptables -t mangle -A PREROUTING -d 192.0.2.11 -p tcp --dport 8088 -j MARK --set-mark 1',
      },
    ],
  },
  {
    title: 'the rule of the fwmark was changed to another port',
    names: /sets mark 1 for port 8089/,
    cause: [
      {
        on: 'd1',
        run: 'iptables -t mangle -F PREROUTING\niptables -t mangle -A PREROUTING -d 192.0.2.11 -p tcp --dport 8089 -j MARK --set-mark 1',
      },
    ],
    fix: [
      {
        on: 'd1',
        run: 'iptables -t mangle -F PREROUTING\niptables -t mangle -A PREROUTING -d 192.0.2.11 -p tcp --dport 8088 -j MARK --set-mark 1',
      },
    ],
  },
  {
    title: 'the firewall was reloaded, the new port 8082 is not in its list',
    names: /no rule of iptables INPUT allows/,
    cause: [
      {
        on: 'd1',
        run: 'iptables -A INPUT -i lo -j ACCEPT\niptables -A INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT\niptables -A INPUT -p icmp -j ACCEPT\niptables -A INPUT -p vrrp -j ACCEPT\niptables -A INPUT -p udp -j ACCEPT\niptables -A INPUT -p tcp -m multiport --dports 22,53,80,443,5666,8000,8080,8081,8088 -j ACCEPT\niptables -P INPUT DROP',
      },
    ],
    fix: [{ on: 'd1', run: 'iptables -P INPUT ACCEPT; iptables -F INPUT' }],
  },
  {
    title: 'a block list against an attack catches a VIP',
    names: /iptables -t raw PREROUTING/,
    cause: [{ on: 'd1', run: 'iptables -t raw -I PREROUTING -d 192.0.2.10 -p tcp --dport 443 -j DROP' }],
    fix: [{ on: 'd1', run: 'iptables -t raw -F PREROUTING' }],
  },
  {
    title: 'an IPv6 firewall drops all ICMPv6',
    names: /drops neighbour discovery/,
    cause: [{ on: 'd1', run: 'ip6tables -I INPUT -p icmpv6 -j DROP' }],
    fix: [{ on: 'd1', run: 'ip6tables -F INPUT' }],
    seconds: 40,
  },
  {
    title: 'an egress filter of the director drops packets to one real server',
    names: /drops packets to 192\.0\.2\.22/,
    cause: [{ on: 'd1', run: 'iptables -I OUTPUT -d 192.0.2.22 -j DROP' }],
    fix: [{ on: 'd1', run: 'iptables -F OUTPUT' }],
  },
  {
    title: 'a limit of new connections per second, far too low',
    names: /low limit/,
    cause: [
      {
        on: 'd1',
        run: 'iptables -A INPUT -p tcp --syn --dport 80 -m limit --limit 1/min --limit-burst 1 -j ACCEPT\niptables -A INPUT -p tcp --syn --dport 80 -j DROP',
      },
    ],
    fix: [{ on: 'd1', run: 'iptables -F INPUT' }],
  },
  {
    title: 'Docker masquerades, and vs.conntrack is on',
    names: /replaces the addresses of clients/,
    cause: [
      {
        on: 'd1',
        run: 'sysctl -qw net.ipv4.vs.conntrack=1\niptables -t nat -A POSTROUTING -o eth0 -j MASQUERADE',
      },
    ],
    fix: [{ on: 'd1', run: 'iptables -t nat -F POSTROUTING\nsysctl -qw net.ipv4.vs.conntrack=0' }],
  },
  {
    title: 'a local proxy catches port 80 with REDIRECT',
    names: /to port 3128, not to IPVS/,
    cause: [{ on: 'd1', run: 'iptables -t nat -A PREROUTING -p tcp --dport 80 -j REDIRECT --to-ports 3128' }],
    fix: [{ on: 'd1', run: 'iptables -t nat -F PREROUTING' }],
  },
  {
    title: 'the connection tracking table of the director is full',
    names: /connection tracking/,
    cause: [
      { on: 'lab', run: 'sysctl -qw net.netfilter.nf_conntrack_max=20' },
      {
        on: 'd1',
        run: "iptables -I INPUT -m conntrack --ctstate INVALID -j DROP\nbash -c 'for i in {1..60}; do echo >/dev/udp/192.0.2.66/$((1000+i)); done' || true",
      },
    ],
    fix: [
      { on: 'lab', run: 'sysctl -qw net.netfilter.nf_conntrack_max=8192' },
      { on: 'd1', run: 'iptables -F INPUT' },
    ],
  },
  {
    title: 'the connection tracking table of a real server is full, INVALID is dropped',
    names: /connection tracking/,
    cause: [
      { on: 'r1', run: 'iptables -I INPUT -m conntrack --ctstate INVALID -j DROP' },
      { on: 'lab', run: 'sysctl -qw net.netfilter.nf_conntrack_max=20' },
      { on: 'r1', run: "bash -c 'for i in {1..60}; do echo >/dev/udp/192.0.2.66/$((1000+i)); done' || true" },
    ],
    fix: [
      { on: 'lab', run: 'sysctl -qw net.netfilter.nf_conntrack_max=8192' },
      { on: 'r1', run: 'iptables -F INPUT' },
    ],
  },
  {
    title: 'the filters of the real servers do not know the standby, while clients use the other director',
    names: /other director reaches/,
    cause: [
      ...(['r1', 'r2', 'r3', 'r4'] as const).map(on => ({
        on,
        run: 'iptables -I INPUT -s 192.0.2.3 -j DROP',
      })),
      {
        on: 'm',
        run: '(while sleep 0.3; do busybox wget -qO- http://192.0.2.10/ || true; done) >/dev/null 2>&1 &\necho $! >/run/loop.pid',
      },
    ],
    fix: [
      { on: 'm', run: 'kill $(cat /run/loop.pid)' },
      ...(['r1', 'r2', 'r3', 'r4'] as const).map(on => ({ on, run: 'iptables -F INPUT' })),
    ],
  },
  {
    title: 'the filters of the real servers do not know the new standby director',
    names: /other director reaches|packet filter .*blocks this director/,
    cause: [
      { on: 'r1', run: 'iptables -I INPUT -s 192.0.2.3 -j DROP' },
      { on: 'r2', run: 'iptables -I INPUT -s 192.0.2.3 -j DROP' },
      { on: 'r3', run: 'iptables -I INPUT -s 192.0.2.3 -j DROP' },
      { on: 'r4', run: 'iptables -I INPUT -s 192.0.2.3 -j DROP' },
    ],
    fix: [
      { on: 'r1', run: 'iptables -F INPUT' },
      { on: 'r2', run: 'iptables -F INPUT' },
      { on: 'r3', run: 'iptables -F INPUT' },
      { on: 'r4', run: 'iptables -F INPUT' },
    ],
  },
  {
    title: 'the filters of the real servers do not know the active director',
    names: /blocks the director/,
    cause: [
      { on: 'r1', run: 'iptables -I INPUT -s 192.0.2.2 -j DROP' },
      { on: 'r2', run: 'iptables -I INPUT -s 192.0.2.2 -j DROP' },
      { on: 'r3', run: 'iptables -I INPUT -s 192.0.2.2 -j DROP' },
      { on: 'r4', run: 'iptables -I INPUT -s 192.0.2.2 -j DROP' },
    ],
    fix: [
      { on: 'r1', run: 'iptables -F INPUT' },
      { on: 'r2', run: 'iptables -F INPUT' },
      { on: 'r3', run: 'iptables -F INPUT' },
      { on: 'r4', run: 'iptables -F INPUT' },
    ],
  },
  {
    title: 'an egress filter on a real server drops answers with a foreign source address, the VIP',
    names: /packet filter .*drops|no answer from real server 192\.0\.2\.22/,
    cause: [{ on: 'r2', run: 'iptables -I OUTPUT ! -s 192.0.2.22 -o eth0 -p tcp -j DROP' }],
    fix: [{ on: 'r2', run: 'iptables -F OUTPUT' }],
  },
  {
    title: 'Docker on a real server takes port 80 to a dead container',
    names: /172\.17\.0\.2/,
    cause: [
      {
        on: 'r2',
        run: 'iptables -t nat -A PREROUTING -d 192.0.2.10 -p tcp --dport 80 -j DNAT --to-destination 172.17.0.2:80',
      },
    ],
    fix: [{ on: 'r2', run: 'iptables -t nat -F PREROUTING' }],
  },
  {
    title: 'the filter of the NAT server allows only the directors, but clients keep their address',
    names: /packet filter blocks/,
    cause: [
      { on: 'n1', run: 'iptables -A INPUT -s 198.51.100.0/24 -j ACCEPT\niptables -A INPUT -p tcp -j DROP' },
    ],
    fix: [{ on: 'n1', run: 'iptables -F INPUT' }],
  },
  {
    title: 'a QoS rule overwrites the firewall mark',
    names: /replaces mark 1/,
    cause: [{ on: 'd1', run: 'iptables -t mangle -A PREROUTING -j MARK --set-mark 0x100' }],
    fix: [{ on: 'd1', run: 'iptables -t mangle -D PREROUTING -j MARK --set-mark 0x100' }],
  },
  {
    title: 'a limit of connections per client rejects everybody',
    names: /connlimit/,
    cause: [
      {
        on: 'd1',
        run: 'iptables -I INPUT -p tcp --dport 8080 -m connlimit --connlimit-above 0 -j REJECT --reject-with tcp-reset',
      },
    ],
    fix: [{ on: 'd1', run: 'iptables -F INPUT' }],
  },
  {
    title: 'an egress filter of the director drops IPIP',
    names: /-p ipencap -j DROP/,
    cause: [{ on: 'd1', run: 'iptables -I OUTPUT -p 4 -j DROP' }],
    fix: [{ on: 'd1', run: 'iptables -F OUTPUT' }],
  },
  {
    title: 'the filter of a real server drops IPIP',
    names: /-p ipencap -j DROP/,
    cause: [{ on: 'r1', run: 'iptables -I INPUT -p 4 -j DROP' }],
    fix: [{ on: 'r1', run: 'iptables -F INPUT' }],
  },
  {
    title: 'the filter of a real server without monitoring drops packets to the VIP',
    names: /no answer from real server 192\.0\.2\.24/,
    cause: [{ on: 'r4', run: 'iptables -I INPUT -d 192.0.2.10 -j DROP' }],
    fix: [{ on: 'r4', run: 'iptables -F INPUT' }],
  },
  {
    title: 'a brute-force rule on a real server drops the second connection of a client',
    names: /recent/,
    cause: [
      {
        on: 'r2',
        run: 'iptables -A INPUT -p tcp --syn --dport 80 -m recent --name W --update --seconds 60 --hitcount 1 -j DROP\niptables -A INPUT -p tcp --syn --dport 80 -m recent --name W --set -j ACCEPT',
      },
    ],
    fix: [{ on: 'r2', run: 'iptables -F INPUT' }],
    seconds: 15,
  },
  {
    title: 'after an upgrade the service on a real server listens on 8443 instead of 443',
    names: /--dport 443/,
    cause: [{ on: 'r2', run: 'iptables -I INPUT -p tcp --dport 443 -j REJECT --reject-with tcp-reset' }],
    fix: [{ on: 'r2', run: 'iptables -F INPUT' }],
  },
  {
    title: 'the director allows only ESTABLISHED packets to leave',
    names: /no rule of iptables OUTPUT allows/,
    cause: [
      {
        on: 'd1',
        run: 'iptables -A OUTPUT -o lo -j ACCEPT\niptables -A OUTPUT -p vrrp -j ACCEPT\niptables -A OUTPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT\niptables -P OUTPUT DROP',
      },
    ],
    fix: [{ on: 'd1', run: 'iptables -P OUTPUT ACCEPT\niptables -F OUTPUT' }],
  },
  {
    title: 'docker on the director: FORWARD chain DROP for IPv6 only',
    names: /ip6tables FORWARD/,
    cause: [{ on: 'd1', run: 'ip6tables -P FORWARD DROP' }],
    fix: [{ on: 'd1', run: 'ip6tables -P FORWARD ACCEPT' }],
  },
]
