import { startService, stopService, write } from '../cluster.ts'
import { copyToMonitor, edit, reload, restore } from '../edits.ts'
import type { Script } from '../fault.ts'
import { addressOf, type DirectorName, directors, type HostName, hosts, vips } from '../network.ts'
import type { Unlisted } from './unlisted.ts'

type Change = Pick<Unlisted, 'cause' | 'fix'>

function change(on: Script['on'], cause: string, fix: string): Change {
  return { cause: [{ on, run: cause }], fix: [{ on, run: fix }] }
}

/** Several changes. They are undone in the opposite order. */
function all(...changes: readonly Change[]): Change {
  return { cause: changes.flatMap(each => each.cause), fix: [...changes].reverse().flatMap(each => each.fix) }
}

function rule(on: HostName, program: string, text: string): Change {
  return change(on, `${program} -I ${text}`, `${program} -D ${text}`)
}

function setting(on: HostName, key: string, value: number): Change {
  return change(
    on,
    `sysctl -n ${key} >/run/old.${key}\nsysctl -qw ${key}=${value}`,
    `sysctl -qw ${key}=$(cat /run/old.${key})\nrm /run/old.${key}`,
  )
}

function configured(names: readonly DirectorName[], script: string): Change {
  return {
    cause: [...names.flatMap(on => [edit(on, script), reload(on)]), copyToMonitor],
    fix: [...names.flatMap(on => restore(on)), copyToMonitor],
  }
}

/** Runs a script after the cause, and again after the fix. */
function followedBy({ cause, fix }: Change, on: HostName, run: string): Change {
  return { cause: [...cause, { on, run }], fix: [...fix, { on, run }] }
}

const restart = `${stopService}${startService()}`

/** Restarts the service with code that is loaded before it. */
function release(on: HostName, code: string): Change {
  return change(
    on,
    `${write('/run/release.cjs', `${code}\n`)}export NODE_OPTIONS=--require=/run/release.cjs\n${restart}`,
    `${restart}rm /run/release.cjs`,
  )
}

function background(on: HostName, code: string): Change {
  return change(
    on,
    `${write('/run/job.cjs', `${code}\n`)}/lab/node /run/job.cjs >/dev/null 2>&1 &\necho $! >/run/job.pid`,
    `kill $(cat /run/job.pid) || true
while [ -d /proc/$(cat /run/job.pid) ]; do sleep 0.1; done
rm /run/job.pid /run/job.cjs`,
  )
}

/** An interface that leads nowhere. */
function deadEnd(on: HostName, device: string, address: string): Change {
  return change(
    on,
    `ip link add ${device} type bridge\nip address add ${address} dev ${device}\nip link set ${device} up`,
    `ip link del ${device}`,
  )
}

function pinned(on: HostName, address: string, mac: string): Change {
  return change(
    on,
    `ip neigh replace ${address} lladdr ${mac} dev eth0 nud permanent`,
    `ip neigh del ${address} dev eth0`,
  )
}

const oldMac = '00:00:5e:00:53:77'
const filter = /firewall|packet filter|ip6?tables|netfilter|filter rule/i
const staticNeighbour =
  /(permanent|static|pinned|wrong|stale|old)\b.*\b(neighbou?r|ARP|NDP|MAC)\b|(neighbou?r|ARP) (entry|cache)/i

export const hops: readonly Unlisted[] = [
  // Director: address held
  {
    title: 'a template mistypes the second VIP in virtual_ipaddress of both directors',
    names:
      /192\.0\.2\.111|virtual_ipaddress|(no director|nobody|no host|no vrrp.instance).*192\.0\.2\.11\b|192\.0\.2\.11\b.*(not held|no director|no vrrp.instance|missing)/i,
    ...followedBy(
      configured(directors, 's|192.0.2.11/24|192.0.2.111/24|'),
      'm',
      `ip neigh flush to ${vips.mark}`,
    ),
    seconds: 6,
  },
  {
    title:
      'a route clean-up on the active director deletes the local route of the VIP, and the address stays',
    names: /local route|table local|local (routing )?table|not (routed as )?local/i,
    ...change(
      'd1',
      `ip route del local ${vips.web} dev eth0 table local`,
      `ip route replace local ${vips.web} dev eth0 table local proto kernel scope host src ${addressOf('d1')}`,
    ),
  },
  // Director: arriving interface
  {
    title: 'a hardening guide sets arp_ignore to 8 on the outer interface of the active director',
    names: /arp_ignore|(not|nobody|no host|never) answers? (to )?ARP|no ARP (answer|repl)/i,
    ...followedBy(setting('d1', 'net.ipv4.conf.eth0.arp_ignore', 8), 'm', 'ip -4 neigh flush dev eth0'),
  },
  {
    title:
      'port isolation on the switch separates the standby director from the clients, but not from its peer',
    names: /isolat|switch|VLAN|layer.2/i,
    ...followedBy(
      change(
        'lab',
        'bridge link set dev outer-d2 isolated on\nbridge link set dev outer-m isolated on',
        'bridge link set dev outer-d2 isolated off\nbridge link set dev outer-m isolated off',
      ),
      'm',
      'ip neigh flush dev eth0',
    ),
  },
  // Director: packet filter
  {
    title:
      'a rule against SYN floods on the active director allows two HTTPS connections per hour, not per second',
    names: /hashlimit|rate.limit|firewall|packet filter|iptables/i,
    ...rule(
      'd1',
      'iptables -t raw',
      'PREROUTING -p tcp --syn --dport 443 -m hashlimit --hashlimit-name https --hashlimit-mode srcip --hashlimit-above 2/hour --hashlimit-burst 1 -j DROP',
    ),
  },
  {
    title:
      'new outbound firewall rules on the active director drop the IPIP packets for the tunnel real servers',
    names: filter,
    ...rule('d1', 'iptables', 'OUTPUT -p 4 -j DROP'),
  },
  // Director: connection tracking
  {
    title:
      'the active director drops forwarded INVALID packets, and without vs.conntrack all NAT replies are INVALID',
    names: /conntrack|connection tracking|\bINVALID\b|firewall|packet filter|iptables/i,
    ...rule('d1', 'iptables', 'FORWARD -m conntrack --ctstate INVALID -j DROP'),
  },
  {
    title: 'the DNAT rule of a removed container on the active director takes port 8080 before IPVS sees it',
    names: /DNAT|nat (table|rule)|-t nat|172\.17\.0\.2|iptables|packet filter|firewall/i,
    ...rule(
      'd1',
      'iptables -t nat',
      'PREROUTING -p tcp --dport 8080 -m addrtype --dst-type LOCAL -j DNAT --to-destination 172.17.0.2:80',
    ),
  },
  // Director: IPVS entry
  {
    title: 'a load test leaves an upper threshold of one connection on the only NAT real server',
    names: /threshold|connection limit/i,
    cause: [
      { on: 'd1', run: `ipvsadm -e -t ${vips.web}:8081 -r ${addressOf('n1')}:80 -m -w 1 -x 1` },
      {
        on: 'm',
        run: `for each in 1 2; do curl -s -m 2 -o /dev/null http://${vips.web}:8081/ || true; done`,
      },
    ],
    fix: [{ on: 'd1', run: `ipvsadm -e -t ${vips.web}:8081 -r ${addressOf('n1')}:80 -m -w 1 -x 0` }],
  },
  {
    title:
      'a copied block gives lb_kind NAT to a service whose real servers answer clients directly, on both directors',
    names: /lb_kind|\bNAT\b|masq|forwarding method/i,
    ...configured(directors, `/^virtual_server ${vips.web} 8080 /,/^}/s/lb_kind DR/lb_kind NAT/`),
    seconds: 6,
  },
  // Director: health check
  {
    title: 'a copied connect_ip makes the health check of r4 test r3, and then the service of r4 stops',
    names: /connect_ip|check.*(another|other|wrong|different) (address|host|server|real server)/i,
    ...all(
      configured(
        directors,
        `/real_server ${addressOf('r4')} 80 /,/^    }/s/HTTP_GET {/&\\n            connect_ip ${addressOf('r3')}/`,
      ),
      change('r4', stopService, startService()),
    ),
    seconds: 8,
  },
  {
    title: 'the health checks of the standby director expect the digest of an older health page',
    names: /digest|MD5|checksum/i,
    ...configured(['d2'], 's/status_code 200/&\\n                digest 9b3a0c85a887a256d6939da88aabd8cd/'),
    seconds: 10,
  },
  // Director: route to the real server
  {
    title: 'a container bridge on the active director overlaps the inner network and takes the route to n1',
    names: /docker0|overlap|\broutes?\b(?! to host)/i,
    ...deadEnd('d1', 'docker0', '198.51.100.62/26'),
    seconds: 8,
  },
  {
    title: 'a network restart leaves the standby director without its IPv6 route to the inner network',
    names: /\broutes?\b(?! to host)|network is unreachable/i,
    ...change(
      'd2',
      'ip -6 route del 2001:db8:1::/64 dev eth1',
      'ip -6 route replace 2001:db8:1::/64 dev eth1 proto kernel metric 256',
    ),
    seconds: 8,
  },
  // Director: neighbour entry
  {
    title: 'the active director has a permanent ARP entry with the MAC of the replaced network card of n1',
    names: staticNeighbour,
    ...change(
      'd1',
      `ip neigh replace ${addressOf('n1')} lladdr ${oldMac} dev eth1 nud permanent`,
      `ip neigh del ${addressOf('n1')} dev eth1`,
    ),
    seconds: 8,
  },
  {
    title: 'the active director drops all ICMPv6 from the inner network, so neighbour discovery fails there',
    names: /ICMPv6|neighbou?r|\bNDP\b|ip6tables|firewall|packet filter/i,
    ...followedBy(
      rule('d1', 'ip6tables', 'INPUT -i eth1 -p ipv6-icmp -j DROP'),
      'd1',
      'ip -6 neigh flush dev eth1',
    ),
    seconds: 8,
  },
  // Director: MTU
  {
    title:
      'a forgotten route to r1 has MTU 576, and the active director sends no ICMP errors: large requests hang',
    names: /\bMTU\b|fragment/i,
    ...all(
      rule('d1', 'iptables', 'OUTPUT -p icmp --icmp-type destination-unreachable -j DROP'),
      change(
        'd1',
        `ip route add ${addressOf('r1')}/32 dev eth0 mtu lock 576`,
        `ip route del ${addressOf('r1')}/32 dev eth0`,
      ),
    ),
  },
  {
    title: 'a cloud image sets MTU 1400 on the outer interface of the standby director',
    names: /\bMTU\b/i,
    ...change('d2', 'ip link set eth0 mtu 1400', 'ip link set eth0 mtu 1500'),
  },
  // Real server: arriving interface
  {
    title: 'a bad cable loses three of ten packets on their way to r2',
    names: /packet loss|los(es|t|ing)\b.*packets|packets.*lost|cable|netem|retransmi/i,
    ...change('lab', 'tc qdisc add dev outer-r2 root netem loss 30%', 'tc qdisc del dev outer-r2 root'),
    seconds: 10,
  },
  {
    title: 'a network script sets the IPv6 tunnel device of r2 to carry only IPv4',
    names: /ip6tnl0|ipip6|ip6ip6|tunnel (mode|device|interface)|decapsul|unpack/i,
    ...change('r2', 'ip -6 tunnel change ip6tnl0 mode ipip6', 'ip -6 tunnel change ip6tnl0 mode ip6ip6'),
  },
  // Real server: rp_filter
  {
    title: 'r3 gets strict rp_filter and a management network that overlaps the addresses of the clients',
    names: /rp_filter|reverse.path|martian|mgmt0/i,
    ...all(setting('r3', 'net.ipv4.conf.eth0.rp_filter', 1), deadEnd('r3', 'mgmt0', '192.0.2.97/28')),
  },
  {
    title: 'the IPv6 reverse path rule of firewalld on r1 drops what comes out of the tunnel',
    names: /rp_?filter|reverse.path|ip6tables|firewall|packet filter/i,
    ...rule('r1', 'ip6tables -t raw', 'PREROUTING ! -p ipv6-icmp -m rpfilter --invert -j DROP'),
  },
  // Real server: packet filter
  {
    title: 'fail2ban on r4 bans the address from which the clients come',
    names: filter,
    ...rule('r4', 'iptables', `INPUT -s ${addressOf('m')} -p tcp -m multiport --dports 80,443 -j REJECT`),
  },
  {
    title: 'the firewall of n1 allows port 80 only from the inner network, as if the directors were proxies',
    names: filter,
    ...rule('n1', 'iptables', 'INPUT -i eth0 ! -s 198.51.100.0/24 -p tcp --dport 80 -j DROP'),
  },
  // Real server: VIP local
  {
    title: 'r2 comes back with a typing error in the second VIP on lo',
    names:
      /192\.0\.2\.111|(VIP|192\.0\.2\.11\b).*(missing|not (on|local|configured)|no interface)|(lacks|not have|not hold|without).*(VIP|192\.0\.2\.11\b)/i,
    ...change(
      'r2',
      `ip address del ${vips.mark}/32 dev lo\nip address add 192.0.2.111/32 dev lo`,
      `ip address del 192.0.2.111/32 dev lo\nip address add ${vips.mark}/32 dev lo`,
    ),
  },
  {
    title: 'the IPv6 VIP of r4 moves to an interface of its own, which nobody brings up',
    names:
      /vip0|tentative|interface.*down|(VIP|2001:db8::10\b).*(missing|not (on|local|configured)|no interface)|(lacks|not have|not hold).*(VIP|2001:db8::10\b)/i,
    ...change(
      'r4',
      `ip link add vip0 type bridge\nip address del ${vips.web6}/128 dev lo\nip address add ${vips.web6}/128 dev vip0`,
      `ip link del vip0\nip address add ${vips.web6}/128 dev lo nodad`,
    ),
  },
  // Real server: socket
  {
    title: 'a package upgrade on n1 restores the default file, and the service listens only on 127.0.0.1',
    names: /127\.0\.0\.1|loopback|localhost|listens? only|bound to/i,
    ...change('n1', `${stopService}${startService('127.0.0.1')}`, restart),
    seconds: 8,
  },
  {
    title: 'the service of n1 has used up its file descriptors, and closes every connection that it gets',
    names: /descriptor|open files|nofile|EMFILE|ulimit/i,
    ...change(
      'n1',
      `pid=$(cat /run/service.pid)
free=0
while [ -L /proc/$pid/fd/$free ]; do free=$((free + 1)); done
prlimit --pid $pid --nofile=$free:`,
      `if [ -d /proc/$(cat /run/service.pid) ]; then\n${stopService}fi\n${startService()}`,
    ),
    seconds: 5,
  },
  // Real server: accept queue
  {
    title: 'the worker for port 80 on n1 is deadlocked, and its short accept queue overflows',
    names: /accept queue|listen queue|backlog|ListenOverflows|not accept\b|Recv-Q/i,
    ...all(
      release(
        'n1',
        `const { prototype } = require('node:net').Server
const { listen } = prototype
prototype.listen = function (port, ...rest) { return listen.call(this, port === 80 ? 9080 : port, ...rest) }`,
      ),
      background(
        'n1',
        `require('node:net').createServer().listen({ port: 80, host: '::', backlog: 4 }, () =>
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0))`,
      ),
    ),
    seconds: 14,
  },
  {
    title:
      'half-open connections of a scanner fill the tiny backlog of r4, where a tuning guide turned SYN cookies off',
    names: /syn.?cookies|SYN.(flood|queue|RECV)|half.open|backlog|somaxconn|(accept|listen) queue/i,
    ...all(
      followedBy(setting('r4', 'net.core.somaxconn', 8), 'r4', restart),
      setting('r4', 'net.ipv4.tcp_syncookies', 0),
      rule('x', 'iptables', `INPUT -s ${addressOf('r4')} -p tcp --sport 80 -j DROP`),
      background(
        'x',
        `setInterval(() => {
  const socket = require('node:net').connect(80, '${addressOf('r4')}').on('error', () => {})
  setTimeout(() => socket.destroy(), 4000)
}, 250)`,
      ),
    ),
    seconds: 12,
  },
  // Real server: route back
  {
    title: 'a policy rule on r3 sends all replies from the VIP to a router that was switched off',
    names:
      /ip rule|policy|table 100|192\.0\.2\.254|route back|return (route|path)|route.*(client|repl)|gateway/i,
    ...change(
      'r3',
      `ip route add default via 192.0.2.254 table 100\nip rule add from ${vips.web} table 100 priority 100`,
      'ip rule del priority 100\nip route flush table 100\nip neigh flush to 192.0.2.254',
    ),
  },
  {
    title: 'r1 has a permanent IPv6 neighbour entry with an old MAC for the next hop to the clients',
    names: staticNeighbour,
    ...pinned('r1', addressOf('m', 6), oldMac),
  },
  // Real server: NAT gateway
  {
    title: 'against ARP spoofing n1 pins its gateway to the MAC of d1, so it cannot follow a failover',
    names: staticNeighbour,
    ...pinned('n1', vips.gateway, hosts.d1.innerMac),
  },
  {
    title: 'the gateway of n1 stops forwarding on its inner interface alone, while ip_forward stays 1',
    names: /eth1.*forward|forward.*eth1|forwarding (is )?(off|disabled|0)/i,
    ...setting('d1', 'net.ipv4.conf.eth1.forwarding', 0),
  },
  // Real server: the service
  {
    title: 'a deployment on r2 loses the ssl keyword, and port 443 speaks plain HTTP',
    names: /plain|(not?|without) (speak )?(TLS|SSL)|wrong.version.number|(TLS|SSL) handshake/i,
    ...release(
      'r2',
      `require('node:https').createServer = (_, answer) => require('node:http').createServer(answer)
require('node:module').syncBuiltinESMExports()`,
    ),
    seconds: 8,
  },
  {
    title: 'a release on r3 cuts off every page after its first line, but not the health page',
    names:
      /truncat|cut (off|short)|incomplete|content-length|partial|premature|(closed|ended).*(before|early|middle)/i,
    ...release(
      'r3',
      `const { prototype } = require('node:http').ServerResponse
const { end } = prototype
prototype.end = function (...rest) {
  if (this.req.url !== '/health' && !this.headersSent) this.setHeader('Content-Length', 8192)
  return end.apply(this, rest)
}`,
    ),
    seconds: 8,
  },
  // Harmless
  {
    title: 'the active director and r1 block a scanner that is not a client',
    names: undefined,
    ...all(
      rule('d1', 'iptables', `INPUT -s ${addressOf('x')} -j DROP`),
      rule('r1', 'iptables', `INPUT -s ${addressOf('x')} -j DROP`),
      change('x', `curl -s -m 2 -o /dev/null http://${vips.web}/ || true`, 'ip neigh flush dev eth0'),
    ),
  },
  {
    title: 'n1, which has one interface and no tunnel, gets strict rp_filter',
    names: undefined,
    ...setting('n1', 'net.ipv4.conf.all.rp_filter', 1),
  },
  {
    title: 'both directors get a permanent ARP entry for r2 with its right MAC',
    names: undefined,
    ...all(...directors.map(on => pinned(on, addressOf('r2'), hosts.r2.mac))),
  },
  {
    title: 'the active director gets a container bridge with a small MTU in a network that nobody else uses',
    names: undefined,
    ...change(
      'd1',
      'ip link add docker0 mtu 1400 type bridge\nip address add 172.17.0.1/16 dev docker0\nip link set docker0 up',
      'ip link del docker0',
    ),
  },
  {
    title: 'r3 routes replies from the VIP through a table of their own, which has the right route',
    names: undefined,
    ...change(
      'r3',
      `ip route add 192.0.2.0/24 dev eth0 table 101\nip rule add from ${vips.web} table 101 priority 101`,
      'ip rule del priority 101\nip route flush table 101',
    ),
  },
]
