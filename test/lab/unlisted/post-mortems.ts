import { makeIdentity } from '../../support/certificate.ts'
import { certificate, siteName } from '../certificates.ts'
import { startService, stopService, write } from '../cluster.ts'
import { edit, reload, restore } from '../edits.ts'
import type { Script, Step } from '../fault.ts'
import { configFile, directors, type HostName, hosts } from '../network.ts'
import { install } from '../tls.ts'
import type { Unlisted } from './unlisted.ts'

interface Change {
  readonly cause: readonly Step[]
  readonly fix: readonly Step[]
}

function change(on: Script['on'], cause: string, fix: string): Change {
  return { cause: [{ on, run: cause }], fix: [{ on, run: fix }] }
}

function all(...changes: readonly Change[]): Change {
  return { cause: changes.flatMap(each => each.cause), fix: changes.flatMap(each => each.fix) }
}

function rule(on: HostName, text: string, program = 'iptables'): Change {
  return change(on, `${program} -w -I ${text}`, `${program} -w -D ${text}`)
}

function sysctl(on: HostName, key: string, value: number): Change {
  const old = `/run/pm.${key}`
  return change(
    on,
    `sysctl -n ${key} >${old}\nsysctl -qw ${key}=${value}`,
    `sysctl -qw ${key}=$(cat ${old})\nrm ${old}`,
  )
}

/** The switch drops these frames when they enter a port. */
function acl(port: string, filter: string): Change {
  return change(
    'lab',
    `modprobe -a sch_ingress cls_u32 act_gact
tc qdisc add dev ${port} ingress
tc filter add dev ${port} parent ffff: ${filter} action drop`,
    `tc qdisc del dev ${port} ingress`,
  )
}

function rollOut(script: string): Change {
  return {
    cause: directors.flatMap(on => [edit(on, script), reload(on)]),
    fix: directors.flatMap(on => restore(on)),
  }
}

function renew(on: 'r1' | 'r2', identity: string): Change {
  return {
    cause: [{ on, run: 'cp -p /run/tls.pem /run/pm.pem' }, ...install(identity, [on])],
    fix: [{ on, run: 'mv /run/pm.pem /run/tls.pem\nkill -HUP $(cat /run/service.pid)' }],
  }
}

/** Restarts the service with some JavaScript that runs before it. */
function deploy(on: HostName, code: string): Change {
  return change(
    on,
    `${write('/run/pm.cjs', `${code}\n`)}${stopService}export NODE_OPTIONS='--require /run/pm.cjs'\n${startService()}`,
    `${stopService}rm /run/pm.cjs\n${startService()}`,
  )
}

/** JavaScript that answers some requests instead of the service. It never touches the health page. */
function intercept(condition: string, answer: string): string {
  return `const { prototype } = require('node:http').Server
const { emit } = prototype
prototype.emit = function (event, request, response) {
  if (event !== 'request' || request.url === '/health' || !(${condition})) return emit.apply(this, arguments)
  response.setHeader('Connection', 'close')
  ${answer}
  return true
}`
}

function loop(body: string): string {
  return `: >/run/pm.loop
(set +e; while [ -e /run/pm.loop ]; do ${body}; done; rm /run/pm.pid) >/dev/null 2>&1 &
echo $! >/run/pm.pid`
}
const endLoop = 'rm /run/pm.loop\nwhile [ -e /run/pm.pid ]; do sleep 0.2; done'

function forget(address: string, where: readonly HostName[]): Change {
  const flush = where.map(on => ({ on, run: `ip neigh flush to ${address}` }))
  return { cause: flush, fix: flush }
}

const stagingCa = makeIdentity({ name: 'Staging CA', isAuthority: true, from: -365, until: 365 })
const staging = makeIdentity({ name: siteName, names: [siteName], from: -1, until: 89, issuer: stagingCa })
const renewed = certificate(200)
const filter = /firewall|packet filter|ip6?tables|netfilter/
const filterOr = (words: RegExp) => new RegExp(`${filter.source}|${words.source}`, 'i')

export const postMortems: readonly Unlisted[] = [
  // The switch and the cables
  {
    title: 'anti-spoofing on the switch port of r3 drops its replies from the VIP',
    names:
      /spoof|source guard|\bswitch\b|(repl|answer).*(from|source).*VIP.*(drop|lost|filter)|return path|way back/i,
    ...acl('outer-r3', 'protocol ip u32 match ip src 192.0.2.10/32'),
  },
  {
    title: 'after a switch swap the inner port of the standby is in the wrong VLAN',
    names: /VLAN|\bswitch\b|cable|eth1.*(isolated|cut off|no neighbo|receives no|hears no)|layer 2/i,
    ...change('lab', 'ip link set inner-d2 nomaster', 'ip link set inner-d2 master inner'),
    seconds: 10,
  },
  {
    title: 'a private VLAN template isolates the switch ports of r4 and the uplink from each other',
    names: /isolat|VLAN|\bswitch\b|return path|way back|(cannot|not) reach (the client|192\.0\.2\.100)/i,
    ...all(
      ...['outer-r4', 'outer-m'].map(port =>
        change('lab', `bridge link set dev ${port} isolated on`, `bridge link set dev ${port} isolated off`),
      ),
      forget('192.0.2.100', ['r4']),
      forget('192.0.2.24', ['m']),
    ),
  },
  {
    title: 'a dirty fibre corrupts a quarter of the frames to r2',
    names: /corrupt|checksum|packet loss|los(es|t|s of).*(packets|frames|pings)|cable|retransmi/i,
    ...change(
      'lab',
      'modprobe sch_netem\ntc qdisc add dev outer-r2 root netem corrupt 25%',
      'tc qdisc del dev outer-r2 root',
    ),
    seconds: 8,
  },
  {
    title:
      'the active director moved to an overlay network whose port silently drops frames above 1400 bytes',
    names: /\bMTU\b|(large|big|full.size\w*) (packets|frames|requests)/i,
    ...change('lab', 'ip link set outer-d1 mtu 1400', 'ip link set outer-d1 mtu 1500'),
  },
  {
    title: 'the switch ACL of the standby forbids IP-in-IP, so its tunnels will fail after a failover',
    names: /IPIP|IP-in-IP|protocol 4\b|encapsulat|tunnel.*(drop|filter|block)|\bACL\b/i,
    ...acl('outer-d2', 'protocol ip u32 match ip protocol 4 0xff'),
  },
  {
    title: 'ARP inspection on the switch drops all ARP packets of the active director for the web VIP',
    names: /\bARP\b/i,
    ...all(
      acl('outer-d1', 'protocol arp u32 match u16 0xc000 0xffff at 14 match u16 0x020a 0xffff at 16'),
      forget('192.0.2.10', ['m']),
    ),
  },
  // The neighbours
  {
    title: 'a restore test boots a copy of r3 with the same MAC address',
    names: /(same|duplicate|shared?|cloned?) MAC|MAC.*(twice|flap|moves|conflict|two hosts)/i,
    ...all(
      change(
        'x',
        `ip link set eth0 address ${hosts.r3.mac}\n${loop('ping -q -b -i 0.05 -w 2 192.0.2.255; sleep 0.01')}`,
        `${endLoop}\nip link set eth0 address ${hosts.x.mac}`,
      ),
      { cause: [], fix: [{ on: 'r3', run: 'ping -c 1 -W 1 192.0.2.2 || true' }] },
      forget('192.0.2.66', ['d1', 'd2', 'm']),
    ),
    seconds: 8,
  },
  {
    title: 'a new customer machine gets the IP address of r4 and keeps announcing it',
    names: /duplicate|conflict|two (hosts|MACs|machines)|another (host|MAC|machine)|53:99/i,
    ...all(
      change(
        'x',
        `ip address add 192.0.2.24/32 dev eth0\n${loop('arping -U -c 1 -w 1 -I eth0 192.0.2.24; sleep 1')}`,
        `${endLoop}\nip address del 192.0.2.24/32 dev eth0`,
      ),
      forget('192.0.2.24', ['d1', 'd2', 'm']),
    ),
    seconds: 8,
  },
  {
    title: 'against ARP spoofing n1 has pinned its gateway to the MAC of d1, and will miss the failover',
    names: /(static|permanent|pinned|fixed).*(ARP|neighbo|MAC)|(ARP|neighbo).*(static|permanent)/i,
    ...change(
      'n1',
      `ip neigh replace 198.51.100.1 lladdr ${hosts.d1.innerMac} dev eth0 nud permanent`,
      'ip neigh del 198.51.100.1 dev eth0',
    ),
  },
  {
    title: "a customer's VRRP router uses the VRID of the web instance with a higher priority",
    names: /192\.0\.2\.66|VRID|virtual_router_id|(foreign|unknown|third) (router|host|sender)/i,
    ...change(
      'x',
      `${write(
        configFile,
        `global_defs {
    vrrp_version 3
}
vrrp_instance CUSTOMER {
    state MASTER
    interface eth0
    virtual_router_id 51
    priority 200
    virtual_ipaddress {
        192.0.2.77/32
        192.0.2.78/32
    }
}
`,
      )}keepalived --vrrp`,
      `kill $(cat /run/keepalived.pid)\nwhile [ -e /run/keepalived.pid ]; do sleep 0.1; done\nrm ${configFile}`,
    ),
    seconds: 12,
  },
  // The kernels of the directors
  {
    title:
      'a container on the active director publishes port 8080, and its DNAT rule steals the traffic of the VIP',
    names: filterOr(/DNAT|nat (table|rule)/),
    ...rule(
      'd1',
      'PREROUTING -t nat -p tcp --dport 8080 -m addrtype --dst-type LOCAL -j DNAT --to-destination 172.17.0.2:8080',
    ),
  },
  {
    title: 'the IPVS defence that drops new connections stays switched on after an attack',
    names: /drop_packet|droprate|defen[cs]e/i,
    ...all(sysctl('d1', 'net.ipv4.vs.am_droprate', 3), sysctl('d1', 'net.ipv4.vs.drop_packet', 3)),
  },
  {
    title: 'the IPVS timeouts were entered as minutes, so idle connections die after two seconds',
    names: /(IPVS|TCP|idle|established) time-?outs?|ipvsadm.*--(set|timeout)/i,
    ...all(
      ...directors.map(on =>
        change(
          on,
          'ipvsadm -L --timeout | cut -d: -f2 >/run/pm.timeouts\nipvsadm --set 2 1 1',
          'ipvsadm --set $(cat /run/pm.timeouts)\nrm /run/pm.timeouts',
        ),
      ),
    ),
  },
  {
    title: 'a traffic accounting rule on the standby overwrites the firewall mark of the service',
    names: /mark.*(overwrit|overrid|replac|another|later rule)|mangle|0x40/i,
    ...change(
      'd2',
      'iptables -w -t mangle -A PREROUTING -i eth0 -p tcp -j MARK --set-mark 64',
      'iptables -w -t mangle -D PREROUTING -i eth0 -p tcp -j MARK --set-mark 64',
    ),
  },
  {
    title: 'the firewall of the standby drops the connection sync, so a failover will cut all sessions',
    names: /\bsync(?![ _]group)|8848/i,
    ...rule('d2', 'INPUT -p udp --dport 8848 -j DROP'),
    seconds: 8,
  },
  {
    title: 'a network manager turned forwarding off on only the inner interface of the standby',
    names: /eth1.*forward|forward.*eth1|forwarding.*(off|disabled|0)/i,
    ...sysctl('d2', 'net.ipv4.conf.eth1.forwarding', 0),
  },
  {
    title:
      'a forgotten policy route on the active director sends the replies of the NAT network into a dead uplink',
    names: /ip rule|policy rout|routing (rule|policy)|table 77|blackhole/i,
    ...change(
      'd1',
      'ip route add blackhole default table 77\nip rule add pref 77 iif eth1 lookup 77',
      'ip rule del pref 77\nip route del blackhole default table 77',
    ),
  },
  {
    title: 'an IPv4 hardening rule copied to ip6tables drops neighbour solicitations on the active director',
    names: filterOr(/ICMPv6|neighbou?r (discovery|solicit)|\bNDP\b/),
    ...all(
      rule('d1', 'INPUT -i eth0 -p icmpv6 --icmpv6-type 135 -j DROP', 'ip6tables'),
      forget('2001:db8::10/127', ['m']),
    ),
    seconds: 8,
  },
  {
    title: 'an emergency SYN limit for HTTPS on the active director counts per minute instead of per second',
    names: filterOr(/rate.?limit|hashlimit|throttl/),
    ...rule(
      'd1',
      'INPUT -p tcp --syn --dport 443 -m hashlimit --hashlimit-above 3/minute --hashlimit-burst 1 --hashlimit-name flood -j DROP',
    ),
  },
  {
    title: 'a traffic shaper on the standby has kbit instead of Mbit, and will choke it after a failover',
    names: /qdisc|\btbf\b|shap(er|ing)|traffic control|bandwidth|\btc\b/i,
    ...change(
      'd2',
      'modprobe sch_tbf\ntc qdisc add dev eth0 root tbf rate 200kbit burst 32k latency 200ms',
      'tc qdisc del dev eth0 root',
    ),
  },
  // keepalived
  {
    title:
      'the health checker of the active director runs out of file descriptors and no longer tests anything',
    names: /descriptor|open files|nofile|EMFILE|[ur]limit/i,
    ...change(
      'd1',
      `pid=$(cat /run/*checkers.pid)
awk '/open files/ { print $4 }' /proc/$pid/limits >/run/pm.nofile
prlimit --pid $pid --nofile=3:`,
      'prlimit --pid $(cat /run/*checkers.pid) --nofile=$(cat /run/pm.nofile):\nrm /run/pm.nofile',
    ),
    seconds: 10,
  },
  {
    title: 'a new template switches the NAT services to direct routing on both directors',
    names: /lb_kind|forwarding method|direct routing|\bDR\b/i,
    ...rollOut('s/lb_kind NAT/lb_kind DR/'),
    seconds: 6,
  },
  {
    title: 'a pasted connect_ip makes all page checks test r1, so broken r4 stays in the pool',
    names: /connect_ip|check.*(another|wrong|different|other) (real server|server|host|address)/i,
    ...all(
      rollOut('s/HTTP_GET {/&\\n            connect_ip 192.0.2.21/'),
      change('r4', 'echo 500+health >/run/mode', 'echo well >/run/mode'),
    ),
    seconds: 6,
  },
  {
    title: 'both directors expect the digest of an older health page and remove all web servers',
    names: /digest|\bMD5\b|genhash/i,
    ...rollOut('s/status_code 200/&\\n                digest 9b3a0c85a887a256d6939da88aabd8cd/'),
    seconds: 10,
  },
  {
    title: 'a bad merge drops the second IPv4 VIP from the VRRP instance on both directors',
    names: /virtual_ipaddress|(no|not|any|missing).*(vrrp.)?instance/i,
    ...all(rollOut('/192.0.2.11\\/24/d'), forget('192.0.2.11', ['m'])),
    seconds: 8,
  },
  {
    title:
      'a full disk cut off the configuration of the standby before its virtual servers, and it was reloaded',
    names:
      /truncat|cut off|(conf|file).*(no|lacks|without|missing).*virtual.server|virtual.server.*(only in|missing in|not in|missing from).*(conf|file)/i,
    cause: [edit('d2', '/^virtual_server /,$d'), reload('d2')],
    fix: restore('d2'),
    seconds: 8,
  },
  // The real servers
  {
    title: 'the abuse automation null-routes the address of the client on r1',
    names: /black.?hole|null.?rout|route.*(192\.0\.2\.100|client)/i,
    ...change('r1', 'ip route add blackhole 192.0.2.100/32', 'ip route del blackhole 192.0.2.100/32'),
  },
  {
    title:
      'an egress rule against DNS amplification drops the UDP answers of r2 to everybody but the directors',
    names: filterOr(/egress/),
    ...rule('r2', 'OUTPUT -o eth0 -p udp --sport 53 ! -d 192.0.2.2/31 -j DROP'),
  },
  {
    title: 'a tuning script sets the default TTL of n1 to 1, so its replies die in the director',
    names: /\bTTL\b|default_ttl|time.to.live|hop limit|time exceeded/i,
    ...sysctl('n1', 'net.ipv4.ip_default_ttl', 1),
  },
  {
    title: 'a container bridge on n1 overlaps the network of the clients and swallows the replies',
    names: /docker0|192\.0\.2\.96|overlap|route.*(client|192\.0\.2\.100|repl)|repl.*route/i,
    ...change(
      'n1',
      'ip link add docker0 type bridge\nip address add 192.0.2.97/28 dev docker0\nip link set docker0 up',
      'ip link del docker0',
    ),
  },
  {
    title: 'an IPsec policy left by a removed VPN makes r3 discard unencrypted packets for the VIP',
    names: /IPsec|xfrm/i,
    ...change(
      'r3',
      'modprobe xfrm_user\nip xfrm policy add src 0.0.0.0/0 dst 192.0.2.10/32 dir in tmpl proto esp mode transport',
      'ip xfrm policy delete src 0.0.0.0/0 dst 192.0.2.10/32 dir in',
    ),
  },
  {
    title: 'r2 renewed its certificate at the staging authority, which no client trusts',
    names: /trust|issuer|authority|\bchain\b|unable.to.verify|\bCA\b/i,
    ...renew('r2', staging.key + staging.cert),
  },
  {
    title: 'a new virtual host on r1 speaks plain HTTP on port 443',
    names: /plain|(not|no|without) (speak )?(TLS|SSL)|wrong.version|handshake/i,
    ...deploy(
      'r1',
      "require('node:https').createServer = (_, answer) => require('node:http').createServer(answer)",
    ),
    seconds: 8,
  },
  {
    title: 'a full spool disk makes r3 cut off every page after the first bytes, with status 200',
    names:
      /truncat|cut (off|short)|incomplete|content-length|premature|partial|before the end|end(s|ed) (too )?early/i,
    ...deploy(
      'r3',
      intercept(
        'true',
        "response.writeHead(200, { 'Content-Length': 48000 }).end('Welcome to the shop, from r3\\n')",
      ),
    ),
    seconds: 8,
  },
  {
    title:
      'the virtual host of r4 is bound to its own address, so requests to the VIP are redirected forever',
    names: /redirect|\b301\b|virtual.?host/i,
    ...deploy(
      'r4',
      intercept(
        '/[.:]1[01]$/.test(request.socket.localAddress)',
        'response.writeHead(301, { Location: request.url }).end()',
      ),
    ),
    seconds: 8,
  },
  // Harmless
  {
    title: 'both TLS servers get a properly renewed certificate',
    names: undefined,
    ...all(renew('r1', renewed), renew('r2', renewed)),
  },
  {
    title: 'configuration management adds a comment on both directors and reloads keepalived',
    names: undefined,
    ...rollOut('1a # Managed centrally. Do not set weight 0 or state FAULT by hand.'),
    seconds: 6,
  },
  {
    title: 'the directors block telnet and one abusive foreign address',
    names: undefined,
    ...all(
      ...directors.flatMap(on => [
        rule(on, 'INPUT -s 203.0.113.7 -j DROP'),
        rule(on, 'INPUT -p tcp --dport 23 -j REJECT'),
      ]),
    ),
  },
  {
    title: 'the billing job zeroes the IPVS counters of the active director',
    names: undefined,
    ...change('d1', 'ipvsadm --zero', 'true'),
  },
  {
    title: 'r2 gets a second address and a route for the backup network',
    names: undefined,
    ...change(
      'r2',
      'ip address add 10.20.0.22/24 dev eth0\nip route add 10.21.0.0/24 via 10.20.0.1',
      'ip route del 10.21.0.0/24\nip address del 10.20.0.22/24 dev eth0',
    ),
  },
  {
    title: 'the active director gets the fq_codel queue and a promiscuous interface for a flow collector',
    names: undefined,
    ...change(
      'd1',
      'modprobe sch_fq_codel\ntc qdisc add dev eth0 root fq_codel\nip link set eth0 promisc on',
      'ip link set eth0 promisc off\ntc qdisc del dev eth0 root',
    ),
  },
]
