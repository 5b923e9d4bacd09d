import type { Unlisted } from './unlisted.ts'

export const network: readonly Unlisted[] = [
  {
    title:
      'Policy routing for a second uplink sends the replies of r1 from the VIP to a gateway that does not exist',
    names: /answers to .* (?:leave through|get lost)/,
    cause: [
      {
        on: 'r1',
        run: 'ip route add default via 192.0.2.1 dev eth0 table 100\nip rule add from 192.0.2.10 lookup 100 priority 100',
      },
    ],
    fix: [{ on: 'r1', run: 'ip rule del from 192.0.2.10 lookup 100 priority 100\nip route flush table 100' }],
    seconds: 15,
  },
  {
    title: 'A container network on r2 overlaps the network of the clients',
    names: /br-shop/,
    cause: [
      {
        on: 'r2',
        run: 'ip link add br-shop type bridge\nip address add 192.0.2.97/28 dev br-shop\nip link set br-shop up',
      },
    ],
    fix: [{ on: 'r2', run: 'ip link del br-shop' }],
    seconds: 15,
  },
  {
    title: 'r1 was reinstalled with the wrong netmask',
    names: /no IPv4 default route|no route/,
    cause: [
      {
        on: 'r1',
        run: 'ip address add 192.0.2.21/27 dev eth0\nip address del 192.0.2.21/24 dev eth0',
      },
    ],
    fix: [
      {
        on: 'r1',
        run: 'ip address add 192.0.2.21/24 dev eth0\nip address del 192.0.2.21/27 dev eth0',
      },
    ],
    seconds: 15,
  },
  {
    title: 'n1 got a second network card in the network of the clients, and its replies bypass the director',
    names: /leave through eth1/,
    cause: [
      {
        on: 'lab',
        run: 'read -r pid </lab/n1.pid\nip link add name outer-n1 type veth peer name eth1 address 00:00:5e:00:53:31 netns $pid\nip link set dev outer-n1 master outer up',
      },
      { on: 'n1', run: 'ip address add 192.0.2.31/24 dev eth1\nip link set eth1 up' },
    ],
    fix: [{ on: 'lab', run: 'ip link del outer-n1' }],
    seconds: 15,
  },
  {
    title: 'n1 uses the own address of d1 as its gateway, so the NAT service will not survive a failover',
    names: /198\.51\.100\.2/,
    cause: [{ on: 'n1', run: 'ip route replace default via 198.51.100.2' }],
    fix: [{ on: 'n1', run: 'ip route replace default via 198.51.100.1' }],
    seconds: 10,
  },
  {
    title: 'The network team turned on port isolation: r1 and the clients are both on protected switch ports',
    names: /does not answer ARP/,
    cause: [
      {
        on: 'lab',
        run: 'bridge link set dev outer-r1 isolated on\nbridge link set dev outer-m isolated on',
      },
    ],
    fix: [
      {
        on: 'lab',
        run: 'bridge link set dev outer-r1 isolated off\nbridge link set dev outer-m isolated off',
      },
    ],
    seconds: 30,
  },
  {
    title: 'An egress rule against forged source addresses on d1 drops the packets that IPVS forwards',
    names: /iptables OUTPUT/,
    cause: [{ on: 'd1', run: 'iptables -A OUTPUT -o eth0 ! -s 192.0.2.2 -j DROP' }],
    fix: [{ on: 'd1', run: 'iptables -D OUTPUT -o eth0 ! -s 192.0.2.2 -j DROP' }],
    seconds: 15,
  },
  {
    title: 'Hardening blocks outgoing ICMP errors on d1, and large uploads through the tunnels hang',
    names: /ICMP errors/,
    cause: [{ on: 'd1', run: 'iptables -A OUTPUT -p icmp --icmp-type destination-unreachable -j DROP' }],
    fix: [{ on: 'd1', run: 'iptables -D OUTPUT -p icmp --icmp-type destination-unreachable -j DROP' }],
    seconds: 10,
  },
  {
    title: 'The new firewall of d2 allows VRRP but not the synchronisation of connections',
    names: /sync daemon receives/,
    cause: [{ on: 'd2', run: 'iptables -A INPUT -p udp --dport 8848 -j DROP' }],
    fix: [{ on: 'd2', run: 'iptables -D INPUT -p udp --dport 8848 -j DROP' }],
    seconds: 15,
  },
  {
    title:
      'r2 blocks all ICMPv6, and after their neighbour entries were gone the directors no longer find it',
    names: /neighbour discovery/,
    cause: [
      { on: 'r2', run: 'ip6tables -A INPUT -p icmpv6 -j DROP' },
      { on: 'd1', run: 'ip -6 neigh del 2001:db8::22 dev eth0 || true' },
      { on: 'd2', run: 'ip -6 neigh del 2001:db8::22 dev eth0 || true' },
    ],
    fix: [{ on: 'r2', run: 'ip6tables -D INPUT -p icmpv6 -j DROP' }],
    seconds: 25,
  },
  {
    title: 'A stateful firewall rule on d1 turned on connection tracking, and its table is full',
    names: /connection tracking/,
    cause: [
      {
        on: 'lab',
        run: 'modprobe nf_conntrack\ncat /proc/sys/net/netfilter/nf_conntrack_max >/run/conntrack-max\necho 16 >/proc/sys/net/netfilter/nf_conntrack_max',
      },
      { on: 'd1', run: 'iptables -I INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT' },
    ],
    fix: [
      {
        on: 'lab',
        run: 'cat /run/conntrack-max >/proc/sys/net/netfilter/nf_conntrack_max\nrm /run/conntrack-max',
      },
      { on: 'd1', run: 'iptables -D INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT' },
    ],
    seconds: 20,
  },
  {
    title: 'A rule for traffic shaping on d1 overwrites the firewall mark of a service',
    names: /replaces mark 1/,
    cause: [{ on: 'd1', run: 'iptables -t mangle -A PREROUTING -i eth0 -p tcp -j MARK --set-mark 100' }],
    fix: [{ on: 'd1', run: 'iptables -t mangle -D PREROUTING -i eth0 -p tcp -j MARK --set-mark 100' }],
    seconds: 10,
  },
  {
    title: 'Forwarding is off for the inner interface of d1 only, although ip_forward is 1',
    names: /eth1 does not forward/,
    cause: [{ on: 'd1', run: 'sysctl -qw net.ipv4.conf.eth1.forwarding=0' }],
    fix: [{ on: 'd1', run: 'sysctl -qw net.ipv4.conf.eth1.forwarding=1' }],
    seconds: 10,
  },
  {
    title: 'The port scan blocker of d1 has banned the address behind which the clients are',
    names: /answers ARP, but neither/,
    cause: [
      {
        on: 'd1',
        run: 'iptables -I INPUT -m recent --name portscan --rcheck --seconds 86400 -j DROP\necho +192.0.2.100 >/proc/net/xt_recent/portscan',
      },
    ],
    fix: [
      {
        on: 'd1',
        run: 'iptables -D INPUT -m recent --name portscan --rcheck --seconds 86400 -j DROP',
      },
    ],
    seconds: 10,
  },
  {
    title: 'Somebody followed an old LVS guide and turned off ARP on the whole network card of r2',
    names: /ARP is switched off/,
    cause: [{ on: 'r2', run: 'ip link set dev eth0 arp off' }],
    fix: [{ on: 'r2', run: 'ip link set dev eth0 arp on' }],
    seconds: 20,
  },
  {
    title: 'A damaged cable loses a third of the packets to r2',
    names: /get lost/,
    cause: [{ on: 'lab', run: 'tc qdisc add dev outer-r2 root netem loss 30%' }],
    fix: [{ on: 'lab', run: 'tc qdisc del dev outer-r2 root' }],
    seconds: 30,
  },
  {
    title: 'Docker was installed on r2, with its own bridge, masquerading and a closed FORWARD chain',
    names: undefined,
    cause: [
      {
        on: 'r2',
        run: `cat /proc/sys/net/ipv4/ip_forward >/run/ip_forward.before
sysctl -qw net.ipv4.ip_forward=1
ip link add docker0 type bridge
ip address add 172.17.0.1/16 dev docker0
ip link set docker0 up
iptables -t nat -A POSTROUTING -s 172.17.0.0/16 ! -o docker0 -j MASQUERADE
iptables -N DOCKER
iptables -A FORWARD -o docker0 -j DOCKER
iptables -P FORWARD DROP`,
      },
    ],
    fix: [
      {
        on: 'r2',
        run: `iptables -P FORWARD ACCEPT
iptables -D FORWARD -o docker0 -j DOCKER
iptables -X DOCKER
iptables -t nat -D POSTROUTING -s 172.17.0.0/16 ! -o docker0 -j MASQUERADE
rmmod iptable_nat || true
ip link del docker0
cat /run/ip_forward.before >/proc/sys/net/ipv4/ip_forward
rm /run/ip_forward.before`,
      },
    ],
    seconds: 20,
  },
  {
    title: 'd2 got a firewall that drops everything except what the cluster needs',
    names: undefined,
    cause: [
      {
        on: 'd2',
        run: `iptables -N GUARD
iptables -A GUARD -i lo -j ACCEPT
iptables -A GUARD -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT
iptables -A GUARD -p icmp -j ACCEPT
iptables -A GUARD -p 112 -j ACCEPT
iptables -A GUARD -p 2 -j ACCEPT
iptables -A GUARD -p udp -m multiport --dports 53,8848 -j ACCEPT
iptables -A GUARD -p tcp -m multiport --dports 22,80,443,5666,8000,8080,8081,8082,8088 -j ACCEPT
iptables -A GUARD -j DROP
iptables -A INPUT -j GUARD`,
      },
    ],
    fix: [{ on: 'd2', run: 'iptables -D INPUT -j GUARD\niptables -F GUARD\niptables -X GUARD' }],
    seconds: 20,
  },
]
