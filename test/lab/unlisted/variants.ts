import { startService, stopService } from '../cluster.ts'
import { edit, openPort, refusePort, reload, restore } from '../edits.ts'
import type { Step } from '../fault.ts'
import { type DirectorName, directors, type HostName } from '../network.ts'
import type { Unlisted } from './unlisted.ts'

interface Change {
  readonly cause: readonly Step[]
  readonly fix: readonly Step[]
}

const v4 = ['iptables']
const v6 = ['ip6tables']
const dual = [...v4, ...v6]
const web = ['r1', 'r2', 'r3', 'r4'] as const
const filter = 'firewall|filter|ip6?tables'

function change(hosts: readonly (HostName | 'lab')[], cause: string, fix: string): Change {
  return { cause: hosts.map(on => ({ on, run: cause })), fix: hosts.map(on => ({ on, run: fix })) }
}

/** Adds rules and chains, and removes them in the opposite order. */
function rules(hosts: readonly HostName[], programs: readonly string[], ...lines: string[]): Change {
  const added = programs.flatMap(program => lines.map(line => `${program} -w ${line}`))
  const removed = added.map(line =>
    line
      .replace(/ -[AI] /, ' -D ')
      .replace(' -N ', ' -X ')
      .replace(/( -P \w+) DROP/, '$1 ACCEPT'),
  )
  return change(hosts, added.join('\n'), removed.reverse().join('\n'))
}

function configured(hosts: readonly DirectorName[], script: string): Change {
  return { cause: hosts.flatMap(on => [edit(on, script), reload(on)]), fix: hosts.flatMap(on => restore(on)) }
}

/** A sed script for one virtual server. */
function inService(key: string, script: string): string {
  return `/^virtual_server ${key} {/,/^}/{${script}}`
}

function tuned(hosts: readonly HostName[], ...settings: string[]): Change {
  const keys = settings.map(each => each.split('=')[0]).join(' ')
  return change(
    hosts,
    `sysctl ${keys} >/run/sysctl.before\nsysctl -qw ${settings.join(' ')}`,
    'sysctl -qp /run/sysctl.before\nrm /run/sysctl.before',
  )
}

function closed(hosts: readonly HostName[], port: number): Change {
  return { cause: refusePort(hosts, port), fix: openPort(hosts, port) }
}

function together(...changes: Change[]): Change {
  return { cause: changes.flatMap(each => each.cause), fix: [...changes].reverse().flatMap(each => each.fix) }
}

function words(...patterns: string[]): RegExp {
  return new RegExp(patterns.join('|'), 'i')
}

export const variants: readonly Unlisted[] = [
  {
    title:
      'the firewall of the reinstalled standby allows VRRP, sync and monitoring, but no port of the services',
    names: words(filter),
    ...rules(
      ['d2'],
      v4,
      '-A INPUT -i lo -j ACCEPT',
      '-A INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT',
      '-A INPUT -p icmp -j ACCEPT',
      '-A INPUT -p 112 -j ACCEPT',
      '-A INPUT -p udp --dport 8848 -j ACCEPT',
      '-A INPUT -p tcp -m multiport --dports 22,5666 -j ACCEPT',
      '-A INPUT -j REJECT --reject-with icmp-host-prohibited',
    ),
  },
  {
    title: 'only the IPv4 rules were saved on the standby, and its IPv6 mark rule is gone after a boot',
    names: /mangle|rule.*mark|mark.*rule|sets? .*mark/i,
    ...change(
      ['d2'],
      'ip6tables -t mangle -D PREROUTING -d 2001:db8::11 -p tcp --dport 8088 -j MARK --set-mark 2',
      'ip6tables -t mangle -A PREROUTING -d 2001:db8::11 -p tcp --dport 8088 -j MARK --set-mark 2',
    ),
  },
  {
    title: 'the stock rules of the distribution reject all forwarded packets on the standby',
    names: words(filter, 'FORWARD chain', 'chain FORWARD'),
    ...rules(['d2'], dual, '-A FORWARD -j REJECT'),
  },
  {
    title: 'the firewall of the active director opens port 53 for TCP only',
    names: words(filter),
    ...rules(
      ['d1'],
      v4,
      '-N services',
      '-A services -p icmp -j ACCEPT',
      '-A services -p tcp -m multiport --dports 53,80,443,5666,8000:8088 -j ACCEPT',
      '-A services -j DROP',
      '-A INPUT -d 192.0.2.10/31 -j services',
    ),
  },
  {
    title:
      'd1 forwards only established connections from the inner network, but IPVS does not track its NAT connections',
    names: words(filter, 'conntrack', 'FORWARD chain', 'chain FORWARD'),
    ...rules(
      ['d1'],
      v4,
      '-A FORWARD -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT',
      '-A FORWARD -i eth0 -o eth1 -j ACCEPT',
      '-A FORWARD -j DROP',
    ),
  },
  {
    title: 'the mark rule of d1 names the network card as it was called before the upgrade',
    names: /mangle|rule.*mark|mark.*rule|sets? .*mark|ens192/i,
    ...change(
      ['d1'],
      'iptables -t mangle -R PREROUTING 1 -i ens192 -d 192.0.2.11 -p tcp --dport 8088 -j MARK --set-mark 1',
      'iptables -t mangle -R PREROUTING 1 -d 192.0.2.11 -p tcp --dport 8088 -j MARK --set-mark 1',
    ),
  },
  {
    title: 'the IPv6 egress filter of the standby knows TCP, UDP, ICMP and VRRP, but not the tunnels',
    names: words(filter),
    ...rules(
      ['d2'],
      v6,
      ...['tcp', 'udp', 'ipv6-icmp', '112'].map(each => `-A OUTPUT -p ${each} -j ACCEPT`),
      '-P OUTPUT DROP',
    ),
  },
  {
    title: 'the rule that opens port 8081 for IPv6 on d1 was appended behind the final reject',
    names: words(filter),
    ...rules(
      ['d1'],
      v6,
      '-N public',
      '-A public -p tcp -m multiport --dports 22,80,443,5666,8082,8088 -j ACCEPT',
      '-A public -j REJECT --reject-with icmp6-adm-prohibited',
      '-A public -p tcp --dport 8081 -j ACCEPT',
      '-A INPUT -i eth0 -p tcp --syn -j public',
    ),
  },
  {
    title: 'a forgotten DNAT rule on the standby still sends HTTPS to the old site',
    names: words(filter, 'DNAT', 'nat (rule|table)', 'rewrit'),
    ...rules(
      ['d2'],
      v4,
      '-t nat -A PREROUTING -d 192.0.2.10 -p tcp --dport 443 -j DNAT --to-destination 192.0.2.66',
    ),
  },
  {
    title: 'the inner address of the standby has no IPv6 network route, as with a prefix of 128',
    names: /\brout(e|es|ing)\b|prefix|network is unreachable/i,
    ...change(
      ['d2'],
      'ip -6 route del 2001:db8:1::/64 dev eth1',
      'ip -6 route add 2001:db8:1::/64 dev eth1 proto kernel metric 256',
    ),
    seconds: 8,
  },
  {
    title: 'the standby booted without IPv6 forwarding, which was only ever set by hand',
    names: /forwarding/i,
    ...tuned(['d2'], 'net.ipv6.conf.all.forwarding=0'),
  },
  {
    title: 'the standby kept a null route for the network of the clients after an attack',
    names: /blackhole|\brout(e|es|ing)\b/i,
    ...change(['d2'], 'ip route add blackhole 192.0.2.96/28', 'ip route del blackhole 192.0.2.96/28'),
  },
  {
    title:
      'the application moved to port 8080, and both directors expect direct routing to translate port 8000',
    names:
      /(translat|rewrit|chang|map|differ|another).*port|port.*(differ|translat|ignor)|8000.*8080|8080.*8000|refus|reject/i,
    ...together(
      configured(
        directors,
        inService(
          '192.0.2.10 8000',
          '/real_server/s/ 8000 / 8080 /;s/TCP_CHECK {/&\\n            connect_port 8080/',
        ),
      ),
      closed(['r1', 'r2'], 8000),
    ),
    seconds: 6,
  },
  {
    title: 'the health checks of HTTPS were commented out for a test, and later r2 closes that port',
    names: /(no|without( a)?) (health )?check|unchecked|not checked|(r2|192\.0\.2\.22).*(refus|reject)/i,
    ...together(
      configured(directors, inService('group SECURE', '/TCP_CHECK/,/}/s/^/#/')),
      closed(['r2'], 443),
    ),
    seconds: 6,
  },
  {
    title: 'a template for a larger site gives the standby a quorum that its four servers can never reach',
    names: /quorum/i,
    ...configured(['d2'], 's/quorum 2/quorum 5/'),
    seconds: 6,
  },
  {
    title: 'the virtual server of the tunnel service has a mistyped address on both directors',
    names: /192\.0\.2\.19\b|no virtual server|not a VIP/i,
    ...configured(directors, 's/^virtual_server 192.0.2.10 8082/virtual_server 192.0.2.19 8082/'),
    seconds: 5,
  },
  {
    title: 'the firewall mark was renumbered in both configurations, but not in the packet filters',
    names: /mangle|rule.*mark|mark.*rule|sets? .*mark/i,
    ...configured(directors, 's/^virtual_server fwmark 1 /virtual_server fwmark 10 /'),
    seconds: 5,
  },
  {
    title: 'the standby never got the persistence of the shop, so a failover will scatter the sessions',
    names: /persisten/i,
    ...configured(['d2'], '/persistence_timeout/d'),
    seconds: 4,
  },
  {
    title: 'the IPv6 web service lost its lb_kind line on both directors, and falls back to NAT',
    names: /\bNAT\b|masq|lb_kind|forwarding method/i,
    ...configured(directors, inService('2001:db8::10 80', '/lb_kind/d')),
    seconds: 5,
  },
  {
    title: 'the NAT service points to port 443 of n1 on both directors, while clients speak plain HTTP',
    names: /\b443\b|TLS|HTTPS/i,
    ...configured(directors, 's/real_server 198.51.100.31 80 /real_server 198.51.100.31 443 /'),
    seconds: 5,
  },
  {
    title: 'n1 is added to the tunnel service on both directors, but has neither tunnel nor VIP',
    names: /tunl0|(n1|198\.51\.100\.31).*(tunnel|IPIP|VIP)|(tunnel|IPIP|VIP).*(n1|198\.51\.100\.31)/i,
    ...configured(
      directors,
      inService(
        '192.0.2.10 8082',
        's/^}/    real_server 198.51.100.31 8082 {\\n        TCP_CHECK {\\n            connect_timeout 1\\n        }\\n    }\\n}/',
      ),
    ),
    seconds: 6,
  },
  {
    title: 'the health checks of the standby still use the port that the mark service had last year',
    names: /8089|connect_port|check.*(differ|port)/i,
    ...configured(['d2'], 's/connect_port 8088/connect_port 8089/'),
    seconds: 10,
  },
  {
    title: 'the IPv6 reverse path rule of firewalld on r1 drops what comes out of the tunnel',
    names: words(filter, 'reverse.path'),
    ...rules(
      ['r1'],
      v6,
      '-t raw -A PREROUTING -p ipv6-icmp -j ACCEPT',
      '-t raw -A PREROUTING -m rpfilter --invert -j DROP',
    ),
  },
  {
    title: 'the IPv6 firewall of r3 opens the web ports for its own address only, not for the VIP',
    names: words(filter),
    ...rules(
      ['r3'],
      v6,
      '-A INPUT -i lo -j ACCEPT',
      '-A INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT',
      '-A INPUT -p ipv6-icmp -j ACCEPT',
      '-A INPUT -d 2001:db8::23 -p tcp -m multiport --dports 22,80,443,5666,8000:8088 -j ACCEPT',
      '-P INPUT DROP',
    ),
  },
  {
    title: 'the firewall of r2 trusts eth0, but the tunnel device is in no zone',
    names: words(filter),
    ...rules(
      ['r2'],
      v4,
      '-A INPUT -i lo -j ACCEPT',
      '-A INPUT -i eth0 -j ACCEPT',
      '-A INPUT -j REJECT --reject-with icmp-host-prohibited',
    ),
  },
  {
    title: 'fail2ban on n1 takes the health checks of the standby for an attack',
    names: words(filter, 'f2b', '\\bban'),
    ...rules(
      ['n1'],
      v4,
      '-N f2b-http',
      '-A f2b-http -s 198.51.100.3 -j REJECT',
      '-A f2b-http -j RETURN',
      '-A INPUT -p tcp -m multiport --dports 80,443 -j f2b-http',
    ),
    seconds: 8,
  },
  {
    title: 'the IPv6 VIP of the mark service was never made permanent on r2, and is gone after a boot',
    names:
      /\blo\b|loopback|(lacks|missing|not have|without).*(VIP|2001:db8::11)|(VIP|2001:db8::11).*(missing|not on|not configured)/i,
    ...change(
      ['r2'],
      'ip address del 2001:db8::11/128 dev lo',
      'ip address add 2001:db8::11/128 dev lo nodad',
    ),
  },
  {
    title: 'the IPv6 gateway of n1 is the own address of the standby',
    names: /gateway|default route|2001:db8:1::3\b/i,
    ...change(
      ['n1'],
      'ip -6 route replace default via 2001:db8:1::3',
      'ip -6 route replace default via 2001:db8:1::1',
    ),
  },
  {
    title: 'a package upgrade on n1 brings back the default configuration, which listens on localhost only',
    names: /listen|127\.0\.0\.1|localhost|bound/i,
    ...change(['n1'], `${stopService}${startService('127.0.0.1')}`, `${stopService}${startService()}`),
    seconds: 8,
  },
  {
    title: 'a VPN client on n1 overrides the default route with two halves that lead into its device',
    names: /gateway|\brout(e|es|ing)\b|vpn0/i,
    ...together(
      change(['lab'], 'modprobe dummy numdummies=0', 'true'),
      change(
        ['n1'],
        `ip link add vpn0 type dummy
ip address add 203.0.113.6/30 dev vpn0
ip link set vpn0 up
ip route add 0.0.0.0/1 via 203.0.113.5
ip route add 128.0.0.0/1 via 203.0.113.5`,
        'ip link del vpn0',
      ),
    ),
  },
  {
    title: 'the ARP settings of r2 were made for lo instead of all, and it takes the VIP',
    names: /\bARP\b|arp_ignore|arp_announce/i,
    ...together(
      change(['m'], 'true', 'ip -4 neigh flush dev eth0'),
      tuned(
        ['r2'],
        'net.ipv4.conf.lo.arp_ignore=1',
        'net.ipv4.conf.lo.arp_announce=2',
        'net.ipv4.conf.all.arp_ignore=0',
        'net.ipv4.conf.all.arp_announce=0',
      ),
      change(
        ['r2'],
        'ip neigh flush to 192.0.2.100\nping -c 1 -W 1 -I 192.0.2.10 192.0.2.100 || true',
        'true',
      ),
    ),
  },
  {
    title: 'a null route against a crawler on r4 is too wide and covers the IPv6 clients',
    names: /blackhole|\brout(e|es|ing)\b/i,
    ...change(
      ['r4'],
      'ip -6 route add blackhole 2001:db8::100/120',
      'ip -6 route del blackhole 2001:db8::100/120',
    ),
  },
  {
    title: 'the reinstalled n1 shows the default page of its web server, and passes the TCP check',
    names: /It works|(wrong|another|other|default|unexpected) (page|text)|content|not contain|Welcome/i,
    ...change(['n1'], 'echo wrong >/run/mode', 'echo well >/run/mode'),
  },
  {
    title:
      'both servers of port 8000 are closed for maintenance, and the sorry server was never opened for that port',
    names: /sorry/i,
    ...closed(['r3', 'r1', 'r2'], 8000),
    seconds: 8,
  },

  {
    title: 'the directors limit each client to 500 new connections a second and 2000 open ones',
    names: undefined,
    ...rules(
      directors,
      dual,
      '-A INPUT -p tcp --syn -m hashlimit --hashlimit-name syn --hashlimit-mode srcip --hashlimit-above 500/second --hashlimit-burst 1000 -j DROP',
      '-A INPUT -p tcp --syn -m connlimit --connlimit-above 2000 -j REJECT --reject-with tcp-reset',
    ),
  },
  {
    title:
      'directors and real servers answer at most 50 pings a second, and drop timestamp requests and redirects',
    names: undefined,
    ...together(
      rules(
        [...directors, 'r1', 'n1'],
        v4,
        '-A INPUT -p icmp --icmp-type echo-request -m limit --limit 50/second --limit-burst 100 -j ACCEPT',
        ...['echo-request', 'timestamp-request', 'redirect'].map(
          each => `-A INPUT -p icmp --icmp-type ${each} -j DROP`,
        ),
      ),
      rules(
        [...directors, 'r1', 'n1'],
        v6,
        '-A INPUT -p ipv6-icmp --icmpv6-type echo-request -m limit --limit 50/second --limit-burst 100 -j ACCEPT',
        '-A INPUT -p ipv6-icmp --icmpv6-type echo-request -j DROP',
      ),
    ),
  },
  {
    title:
      'the directors accept VRRP and sync only from each other, and SSH and NRPE only from an allow list',
    names: undefined,
    ...rules(
      directors,
      v4,
      '-N peers',
      '-A peers -s 192.0.2.2/31 -j RETURN',
      '-A peers -m iprange --src-range 198.51.100.2-198.51.100.3 -j RETURN',
      '-A peers -j DROP',
      '-A INPUT -p 112 -j peers',
      '-A INPUT -p udp --dport 8848 -j peers',
      '-A INPUT ! -i lo ! -s 192.0.2.100 -p tcp -m multiport --dports 22,5666 -j peers',
    ),
  },
  {
    title:
      'the real servers take tunnel packets only from the addresses of the directors, and drop impossible TCP flags',
    names: undefined,
    ...rules(
      ['r1', 'r2'],
      v4,
      '-A INPUT -p 4 -s 192.0.2.0/28 -j ACCEPT',
      '-A INPUT -p 4 -j DROP',
      ...['ALL NONE', 'SYN,FIN SYN,FIN', 'SYN,RST SYN,RST'].map(
        each => `-A INPUT -p tcp --tcp-flags ${each} -j DROP`,
      ),
    ),
  },
  {
    title: 'a shaper holds backups to 2 Mbit/s and leaves a gigabit for everything else',
    names: undefined,
    ...change(
      ['d1', 'r1'],
      `tc qdisc add dev eth0 root handle 1: htb default 10
tc class add dev eth0 parent 1: classid 1:10 htb rate 1gbit burst 1m cburst 1m quantum 60000
tc class add dev eth0 parent 1: classid 1:20 htb rate 2mbit
tc filter add dev eth0 parent 1: protocol ip u32 match ip protocol 6 0xff match ip dport 873 0xffff flowid 1:20`,
      'tc qdisc del dev eth0 root',
    ),
  },
  {
    title:
      'policy routing sends the replies of n1 to the floating gateway, its main table to a management router',
    names: undefined,
    ...change(
      ['n1'],
      `ip route add 198.51.100.0/24 dev eth0 table 100
ip route add default via 198.51.100.1 table 100
ip rule add from 198.51.100.31 lookup 100 priority 100
ip route replace default via 198.51.100.254`,
      'ip route replace default via 198.51.100.1\nip rule del priority 100\nip route flush table 100',
    ),
  },
  {
    title: 'the whole inner network gets jumbo frames',
    names: undefined,
    ...together(
      change(
        ['lab'],
        'for each in d1 d2 n1; do ip link set dev inner-$each mtu 9000; done',
        'for each in d1 d2 n1; do ip link set dev inner-$each mtu 1500; done',
      ),
      change(directors, 'ip link set eth1 mtu 9000', 'ip link set eth1 mtu 1500'),
      change(['n1'], 'ip link set eth0 mtu 9000', 'ip link set eth0 mtu 1500'),
    ),
  },
  {
    title:
      'the real servers clamp the MSS of the tunnel service, and the directors mark VRRP and backups for QoS',
    names: undefined,
    ...together(
      rules(
        ['r1', 'r2'],
        dual,
        '-t mangle -A OUTPUT -p tcp --sport 8082 --tcp-flags SYN,RST SYN -j TCPMSS --set-mss 1380',
      ),
      rules(
        directors,
        dual,
        '-t mangle -A OUTPUT -p 112 -j DSCP --set-dscp-class CS6',
        '-t mangle -A PREROUTING -p tcp --dport 873 -j MARK --set-mark 32',
      ),
    ),
  },
  {
    title:
      'the real servers keep their ARP settings on eth0 instead of all, and null-route unused private networks',
    names: undefined,
    ...together(
      change(
        web,
        `sysctl -qw net.ipv4.conf.eth0.arp_ignore=1 net.ipv4.conf.eth0.arp_announce=2
sysctl -qw net.ipv4.conf.all.arp_ignore=0 net.ipv4.conf.all.arp_announce=0`,
        `sysctl -qw net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2
sysctl -qw net.ipv4.conf.eth0.arp_ignore=0 net.ipv4.conf.eth0.arp_announce=0`,
      ),
      change(
        web,
        'ip route add blackhole 10.0.0.0/8\nip -6 route add unreachable fc00::/7',
        'ip route del blackhole 10.0.0.0/8\nip -6 route del unreachable fc00::/7',
      ),
    ),
  },
  {
    title:
      'the directors close FORWARD except between their two networks, and masquerade the package downloads of n1',
    names: undefined,
    ...together(
      rules(
        directors,
        dual,
        '-A FORWARD -i eth1 -o eth0 -j ACCEPT',
        '-A FORWARD -i eth0 -o eth1 -j ACCEPT',
        '-P FORWARD DROP',
      ),
      rules(
        directors,
        v4,
        '-t nat -A POSTROUTING -s 198.51.100.0/24 -o eth0 -p tcp --dport 3128 -j MASQUERADE',
      ),
    ),
  },
]
