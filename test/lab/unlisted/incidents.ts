import { makeIdentity } from '../../support/certificate.ts'
import { certificate, siteName } from '../certificates.ts'
import { startService, stopService } from '../cluster.ts'
import { edit, reload, restore } from '../edits.ts'
import type { Script, Step } from '../fault.ts'
import { type DirectorName, directors, hosts } from '../network.ts'
import { install } from '../tls.ts'
import type { Unlisted } from './unlisted.ts'

type Where = readonly Script['on'][]
type Change = { readonly cause: readonly Step[]; readonly fix: readonly Step[] }

const steps = (where: Where, run: string): Step[] => where.map(on => ({ on, run }))
const change = (where: Where, cause: string, fix: string): Change => ({
  cause: steps(where, cause),
  fix: steps(where, fix),
})
const all = (...changes: Change[]): Change => ({
  cause: changes.flatMap(each => each.cause),
  fix: changes.flatMap(each => each.fix),
})
const rule = (where: Where, text: string, program = 'iptables') =>
  change(where, `${program} -w -A ${text}`, `${program} -w -D ${text}`)
const setting = (where: Where, key: string, value: string) =>
  change(
    where,
    `sysctl -n ${key} >/run/was.${key}\nsysctl -qw ${key}='${value}'`,
    `sysctl -qw ${key}="$(cat /run/was.${key})"\nrm /run/was.${key}`,
  )
const config = (where: readonly DirectorName[], script: string): Change => ({
  cause: where.flatMap(on => [edit(on, script), reload(on)]),
  fix: where.flatMap(on => restore(on)),
})
const forget = (where: Where, address: string) =>
  change(where, `ip neigh flush to ${address}`, `ip neigh flush to ${address}`)
const background = (where: Where, command: string) =>
  change(
    where,
    `${command} >/dev/null 2>&1 &\necho $! >/run/incident.pid`,
    'kill $(cat /run/incident.pid) || true\nrm /run/incident.pid',
  )
const identity = (where: readonly ('r1' | 'r2')[], pem: string): Change => ({
  cause: [...steps(where, 'cp -p /run/tls.pem /run/tls.was'), ...install(pem, where)],
  fix: steps(where, 'mv /run/tls.was /run/tls.pem\nkill -HUP $(cat /run/service.pid)'),
})
const switchDrops = (port: string, direction: string, filter: string) =>
  change(
    ['lab'],
    `modprobe -a sch_ingress cls_u32 act_gact\ntc qdisc add dev ${port} clsact\ntc filter add dev ${port} ${direction} ${filter} action drop`,
    `tc qdisc del dev ${port} clsact`,
  )
const isolate = (port: string) =>
  change(['lab'], `bridge link set dev ${port} isolated on`, `bridge link set dev ${port} isolated off`)
/** Restarts the service with some code loaded before it. */
const release = (where: Where, code: string) =>
  change(
    where,
    `cat >/run/release.cjs <<'END'
const http = require('node:http'), https = require('node:https')
const pages = handle => {
  const make = http.createServer
  http.createServer = next => make((q, r) => (q.url === '/health' ? next(q, r) : handle(q, r, next)))
};
${code};
require('node:module').syncBuiltinESMExports()
END
${stopService}export NODE_OPTIONS='--require /run/release.cjs'\n${startService()}`,
    `${stopService}rm /run/release.cjs\n${startService()}`,
  )

const staging = makeIdentity({ name: 'Staging CA', isAuthority: true, from: -30, until: 365 })
const staged = makeIdentity({ name: siteName, names: [siteName], from: -1, until: 89, issuer: staging })
const firewall = /firewall|packet filter|netfilter|ip6?tables|filtered/i

export const incidents: readonly Unlisted[] = [
  {
    title: 'the inner switch port of the standby is put into another VLAN',
    names:
      /vlan|switch|cable|(eth1|inner|198\.51\.100\.0).*(cut off|isolated|unreachable|no neighbou?r)|(nothing|no host|nobody).*eth1/i,
    ...change(['lab'], 'ip link set inner-d2 nomaster', 'ip link set inner-d2 master inner'),
    seconds: 10,
  },
  {
    title:
      'port isolation on the switch separates one real server from the client, but not from the directors',
    names:
      /isolat|vlan|switch|return path|way back|(replies|answers).*(lost|not reach|not arrive)|cannot reach.*(client|192\.0\.2\.100)/i,
    ...all(isolate('outer-m'), isolate('outer-r3')),
  },
  {
    title: 'a damaged cable of a real server loses a third of the packets',
    names: /packet loss|los(es|t|s).*packets|packets.*lost|lossy|cable|retransmi/i,
    ...change(['lab'], 'tc qdisc add dev outer-r4 root netem loss 33%', 'tc qdisc del dev outer-r4 root'),
    seconds: 10,
  },
  {
    title: 'port security still binds the MAC of the NAT real server to its former switch port',
    names: /switch|\bfdb\b|\bMAC\b|layer 2|\bARP\b/i,
    ...change(
      ['lab'],
      `bridge fdb replace ${hosts.n1.mac} dev inner-d2 master static sticky`,
      `bridge fdb del ${hosts.n1.mac} dev inner-d2 master`,
    ),
    seconds: 10,
  },
  {
    title: 'a new access list on the switch drops IP-in-IP packets to one real server',
    names: /ipip|ip-in-ip|encapsul|protocol 4|access list|tunnel.*(drop|block|filter|lost|arrive)/i,
    ...switchDrops('outer-r2', 'egress', 'protocol ip u32 match ip protocol 4 0xff'),
  },
  {
    title: 'IP source guard on the switch drops what a real server sends from the VIP',
    names:
      /spoof|source (guard|address)|return path|way back|(replies|answers).*(lost|dropped|not reach|not arrive)/i,
    ...switchDrops('outer-r4', 'ingress', 'protocol ip u32 match ip src 192.0.2.10/31'),
  },
  {
    title: 'ARP inspection on the switch drops the ARP packets of the active director for the VIPs',
    names: /\bG?ARP\b/i,
    ...all(
      switchDrops(
        'outer-d1',
        'ingress',
        'protocol arp u32 match u16 0xc000 0xffff at 14 match u16 0x020a 0xfffe at 16',
      ),
      forget(['m'], '192.0.2.10/31'),
    ),
  },
  {
    title: 'the switch port of a real server has a small MTU, so large requests vanish',
    names: /\bP?MTU\b|(large|big|full.size) (packets|frames|requests)/i,
    ...all(change(['lab'], 'ip link set outer-r1 mtu 1280', 'ip link set outer-r1 mtu 1500')),
  },
  {
    title: 'a cloned machine starts with the MAC address of a real server',
    names: /(same|duplicate|shared?|clon\w+).*\bMAC\b|\bMAC\b.*(twice|two|flap|conflict|also)/i,
    ...all(
      background(['x'], 'ping -q -b -i 0.05 192.0.2.255'),
      change(['x'], `ip link set eth0 address ${hosts.r3.mac}`, `ip link set eth0 address ${hosts.x.mac}`),
      forget(['m', 'd1', 'd2'], '192.0.2.66'),
      { cause: [], fix: steps(['r3'], 'ping -c 1 -W 1 192.0.2.2 || true') },
    ),
    seconds: 10,
  },
  {
    title: 'a new machine is given the address of a real server and announces it',
    names: /duplicate|conflict|(two|2|another|other|different) (hosts?|MACs?|machines?)|53:99/i,
    ...all(
      change(['x'], 'ip address add 192.0.2.22/32 dev eth0', 'ip address del 192.0.2.22/32 dev eth0'),
      background(['x'], 'arping -U -I eth0 192.0.2.22'),
      { cause: [], fix: steps(['m', 'd1', 'd2', 'r1', 'r3', 'r4'], 'ip neigh flush to 192.0.2.22') },
    ),
    seconds: 10,
  },
  {
    title: 'the NAT real server has a static ARP entry that pins its gateway to the active director',
    names: /(static|permanent|pinned).*(ARP|neighbou?r|MAC)|(ARP|neighbou?r).*(static|permanent)/i,
    ...change(
      ['n1'],
      `ip neigh replace 198.51.100.1 lladdr ${hosts.d1.innerMac} dev eth0 nud permanent`,
      'ip neigh del 198.51.100.1 dev eth0',
    ),
  },
  {
    title: 'the standby has a static ARP entry with the replaced network card of the NAT real server',
    names: /permanent|static|(wrong|old|stale) MAC|(ARP|neighbou?r) entry/i,
    ...change(
      ['d2'],
      'ip neigh replace 198.51.100.31 lladdr 00:00:5e:00:53:77 dev eth1 nud permanent',
      'ip neigh del 198.51.100.31 dev eth1',
    ),
    seconds: 10,
  },
  {
    title: 'a forgotten redirect to a maintenance page takes HTTPS away from IPVS on the director',
    names: /DNAT|redirect|nat (rule|table)|iptables/i,
    ...rule(['d1'], 'PREROUTING -t nat -d 192.0.2.10 -p tcp --dport 443 -j REDIRECT --to-ports 8443'),
  },
  {
    title: 'a defence against floods stays switched on, and IPVS drops every second new connection',
    names: /drop_packet|droprate|defen[cs]e/i,
    ...all(setting(['d1'], 'net.ipv4.vs.am_droprate', '2'), setting(['d1'], 'net.ipv4.vs.drop_packet', '3')),
    seconds: 3,
  },
  {
    title: 'backup_only is set while an old boot script starts a backup sync daemon on the active director',
    names: /backup_only|backup (sync )?daemon/i,
    ...all(
      setting(['d1'], 'net.ipv4.vs.backup_only', '1'),
      change(
        ['d1'],
        'if ! ipvsadm -L --daemon | grep -q backup; then ipvsadm --start-daemon backup --mcast-interface eth0 --syncid 51; touch /run/started; fi',
        'if [ -e /run/started ]; then ipvsadm --stop-daemon backup; rm /run/started; fi',
      ),
    ),
  },
  {
    title:
      'the IPVS timeouts are set in minutes instead of seconds, so idle connections break after two seconds',
    names: /(ipvs|tcp|idle|lvs).?timeout|timeouts? (of|for) (ipvs|tcp|established)|ipvsadm --set/i,
    ...change(
      directors,
      'ipvsadm -L --timeout | cut -d: -f2 >/run/timeouts\nipvsadm --set 2 1 1',
      'ipvsadm --set $(cat /run/timeouts)\nrm /run/timeouts',
    ),
  },
  {
    title: 'a hardening guide makes the active director drop IPv6 neighbour solicitations',
    names: /neighbou?r (solicit|discovery)|\bNDP\b|icmpv6|ip6tables/i,
    ...all(
      rule(['d1'], 'INPUT -i eth0 -p icmpv6 --icmpv6-type neighbour-solicitation -j DROP', 'ip6tables'),
      forget(['m'], '2001:db8::10/127'),
    ),
  },
  {
    title: 'an intrusion blocker on a real server sets a blackhole route for the client',
    names: /blackhole|\broute\b/i,
    ...change(['r3'], 'ip route add blackhole 192.0.2.100/32', 'ip route del blackhole 192.0.2.100/32'),
  },
  {
    title: 'the firewall of the standby drops the connection sync messages',
    names: /8848|sync.*(drop|block|filter|arriv|receiv)|(not|no) .*\bsync/i,
    ...rule(['d2'], 'INPUT -p udp --dport 8848 -j DROP'),
    seconds: 8,
  },
  {
    title: 'the sync daemon of the standby is restarted by hand with the ID of another cluster',
    names: /sync.?id|sync.*\bid\b/i,
    ...change(
      ['d2'],
      'ipvsadm --stop-daemon backup\nipvsadm --start-daemon backup --mcast-interface eth0 --syncid 15',
      'ipvsadm --stop-daemon backup\nipvsadm --start-daemon backup --mcast-interface eth0 --syncid 51',
    ),
  },
  {
    title: 'a network manager switches forwarding off on the inner interface of the standby only',
    names: /eth1.*forward|forward.*(eth1|off|disabled)/i,
    ...setting(['d2'], 'net.ipv4.conf.eth1.forwarding', '0'),
  },
  {
    title: 'a new rule for traffic shaping overwrites the firewall mark on the director',
    names: /mangle|mark.*(overwrit|rule|0x20|not set)|(rule|no packet).*mark/i,
    ...rule(['d1'], 'PREROUTING -t mangle -i eth0 -p tcp -j MARK --set-mark 0x20'),
  },
  {
    title: 'a mark rule with too wide a match pulls the NAT service into the firewall mark service',
    names: /mangle|mark/i,
    ...rule(directors, 'PREROUTING -t mangle -d 192.0.2.10/31 -p tcp --dport 8081:8088 -j MARK --set-mark 1'),
  },
  {
    title: 'a leftover IPsec policy on a real server demands encryption for the replies from the VIP',
    names: /ipsec|xfrm/i,
    ...change(
      ['r4'],
      'modprobe xfrm_user\nip xfrm policy add src 192.0.2.10/32 dst 192.0.2.64/26 dir out tmpl proto esp mode transport',
      'ip xfrm policy del src 192.0.2.10/32 dst 192.0.2.64/26 dir out',
    ),
  },
  {
    title: 'a policy routing rule of a VPN sends forwarded NAT replies on the director into a dead table',
    names: /ip rule|policy rout|routing (rule|policy)|table 77|blackhole/i,
    ...change(
      ['d1'],
      'ip route add blackhole default table 77\nip rule add pref 77 iif eth1 lookup 77',
      'ip rule del pref 77\nip route flush table 77',
    ),
  },
  {
    title: 'a container bridge on the NAT real server takes a subnet that contains the client',
    names: /docker0|overlap|\broute\b/i,
    ...change(
      ['n1'],
      'ip link add docker0 type bridge\nip address add 192.0.2.97/28 dev docker0\nip link set docker0 up',
      'ip link del docker0',
    ),
  },
  {
    title: 'a rate limit against SYN floods on the director is given per minute instead of per second',
    names: /rate.?limit|hashlimit|firewall|packet filter|iptables/i,
    ...rule(
      ['d1'],
      'INPUT -d 192.0.2.10 -p tcp --syn -m hashlimit --hashlimit-above 10/minute --hashlimit-burst 2 --hashlimit-name flood -j DROP',
    ),
  },
  {
    title: 'the standby queues traffic for the VIPs to an intrusion prevention daemon that is not running',
    names: /queue|firewall|packet filter|iptables/i,
    ...rule(['d2'], 'INPUT -d 192.0.2.10/31 -j NFQUEUE --queue-num 3'),
  },
  {
    title: 'a rule against DNS amplification lets real servers send UDP answers to the directors only',
    names: firewall,
    ...rule(['r1', 'r2'], 'OUTPUT -o eth0 -p udp --sport 53 ! -d 192.0.2.2/31 -j DROP'),
  },
  {
    title: 'a latency experiment is left on the interface of a real server',
    names: /netem|qdisc|traffic control|\btc\b|latency|round.trip/i,
    ...change(['r3'], 'tc qdisc add dev eth0 root netem delay 400ms', 'tc qdisc del dev eth0 root'),
    seconds: 6,
  },
  {
    title: 'a traffic shaper on the NAT real server is set in kilobits instead of gigabits',
    names: /\btbf\b|qdisc|shap(er|ing)|traffic control|bandwidth|\btc\b/i,
    ...change(
      ['n1'],
      'tc qdisc add dev eth0 root tbf rate 4kbit burst 1600 limit 3000',
      'tc qdisc del dev eth0 root',
    ),
    seconds: 12,
  },
  {
    title: 'hardening sets the TTL of the NAT real server to 1, so its replies die at the director',
    names: /ttl|time.to.live|hop limit/i,
    ...setting(['n1'], 'net.ipv4.ip_default_ttl', '1'),
  },
  {
    title: 'the role for real servers is applied to the standby and puts the VIP on its loopback',
    names: /\blo\b|loopback/i,
    ...all(
      change(['d2'], 'ip address add 192.0.2.10/32 dev lo', 'ip address del 192.0.2.10/32 dev lo'),
      forget(['m'], '192.0.2.10'),
    ),
  },
  {
    title: 'a deployment mistypes the second VIP on the loopback of a real server',
    names:
      /192\.0\.2\.11\b.*(missing|not (on|configured|local|assigned))|(lacks|missing|not have|no address).*(VIP|192\.0\.2\.11\b)/i,
    ...change(
      ['r2'],
      'ip address del 192.0.2.11/32 dev lo\nip address add 192.0.2.111/32 dev lo',
      'ip address del 192.0.2.111/32 dev lo\nip address add 192.0.2.11/32 dev lo',
    ),
  },
  {
    title: 'a cleanup sets the IPv6 tunnel device of a real server to carry IPv4 only',
    names: /ip6tnl0|tunnel.*(mode|device)|ipip6|decapsul/i,
    ...change(
      ['r1'],
      `case "$(ip -6 tunnel show ip6tnl0)" in *any/ipv6*) echo any;; *) echo ip6ip6;; esac >/run/tunnel.mode\nip -6 tunnel change ip6tnl0 mode ipip6`,
      'ip -6 tunnel change ip6tnl0 mode $(cat /run/tunnel.mode)\nrm /run/tunnel.mode',
    ),
  },
  {
    title: 'a template changes the NAT services to direct routing on both directors',
    names: /lb_kind|direct routing|\bDR\b|forwarding method/i,
    ...config(directors, 's/lb_kind NAT/lb_kind DR/'),
    seconds: 6,
  },
  {
    title: 'both directors switch the tunnels to GUE before the real servers can unpack it',
    names: /\bgue\b|encapsul|tunnel type|6080/i,
    ...config(directors, 's/lb_kind TUN/lb_kind TUN type gue port 6080/'),
    seconds: 6,
  },
  {
    title: 'after a maintenance both configurations keep weight 0 for all servers of the persistent service',
    names: /weight (of |is )?(0|zero)|drained|quiesc/i,
    ...config(directors, 's/weight 3/weight 0/'),
    seconds: 6,
  },
  {
    title: 'the health checker of the standby runs out of file descriptors after a limit was lowered',
    names: /descriptor|open files|nofile|EMFILE|[ur]limit/i,
    ...all(
      change(
        ['d2'],
        `pid=$(cat /run/*checkers.pid)\nprlimit --pid $pid --nofile --output SOFT --noheadings --raw >/run/nofile\nprlimit --pid $pid --nofile=3:`,
        'prlimit --pid $(cat /run/*checkers.pid) --nofile=$(cat /run/nofile):\nrm /run/nofile',
      ),
    ),
    seconds: 10,
  },
  {
    title:
      'a tuning guide reserves all local ports of the active director, so its health checks cannot connect',
    names: /reserved_ports|port.range|(local|ephemeral|source) ports?|EADDRNOTAVAIL|assign requested/i,
    ...change(
      ['d1'],
      'echo 30000-65535 >/proc/sys/net/ipv4/ip_local_reserved_ports',
      'echo >/proc/sys/net/ipv4/ip_local_reserved_ports',
    ),
    seconds: 10,
  },
  {
    title: 'the service of a real server has no file descriptors left, while TCP checks still connect',
    names: /descriptor|open files|nofile|EMFILE|[ur]limit/i,
    ...change(
      ['n1'],
      `pid=$(cat /run/service.pid)
free=0
while [ -L /proc/$pid/fd/$free ]; do free=$((free + 1)); done
prlimit --pid $pid --nofile=$((free - 1)):`,
      `if [ -d /proc/$(cat /run/service.pid) ]; then\n${stopService}fi\n${startService()}`,
    ),
    seconds: 5,
  },
  {
    title: 'the certificate is renewed from the staging authority',
    names: /issuer|authority|untrusted|not trusted|chain|unable.to.verify|\bCA\b/i,
    ...identity(['r1', 'r2'], staged.key + staged.cert),
  },
  {
    title: 'a real server gets the TLS settings of an internal API and demands client certificates',
    names: /client cert|certificate.required|mutual|mtls/i,
    ...release(
      ['r2'],
      'const make = https.createServer\nhttps.createServer = (options, next) => make({ ...options, requestCert: true, rejectUnauthorized: true }, next)',
    ),
    seconds: 8,
  },
  {
    title: 'a release on one real server redirects every page to itself',
    names: /redirect|\b301\b/i,
    ...release(['r4'], "pages((q, r) => r.writeHead(301, { Location: q.url, Connection: 'close' }).end())"),
    seconds: 8,
  },
  {
    title: 'a real server cuts its pages off after the first line, like a proxy with a full buffer disk',
    names:
      /truncat|incomplete|content-length|cut (off|short)|premature|partial|before the end|\d+ of \d+ bytes/i,
    ...release(
      ['r3'],
      "pages((q, r) => r.writeHead(200, { 'Content-Length': 9000, Connection: 'close' }).end('Welcome to the shop, from r3\\n'))",
    ),
    seconds: 8,
  },
  {
    title: 'the certificate is renewed in time, on one real server first',
    names: undefined,
    ...identity(['r1'], certificate(180)),
  },
  {
    title: 'a comment is added to both configurations, and keepalived is reloaded',
    names: undefined,
    ...config(directors, '1a # reviewed for change 4711'),
    seconds: 8,
  },
  {
    title: 'the directors block one abusive host, which keeps trying',
    names: undefined,
    ...all(rule(directors, 'INPUT -s 192.0.2.66 -j DROP'), background(['x'], 'ping -q 192.0.2.10')),
    seconds: 3,
  },
  {
    title: 'an operator zeroes the IPVS counters and captures packets on the active director',
    names: undefined,
    ...all(change(['d1'], 'ipvsadm -Z', 'true'), background(['d1'], 'tcpdump -Z root -ni eth0 tcp port 22')),
  },
  {
    title: 'a tuning guide gives the directors fq_codel and a longer listen queue',
    names: undefined,
    ...all(
      change(directors, 'tc qdisc add dev eth0 root fq_codel', 'tc qdisc del dev eth0 root'),
      setting(directors, 'net.core.somaxconn', '8192'),
    ),
  },
  {
    title: 'a real server gets a container bridge with a subnet that nobody else uses',
    names: undefined,
    ...change(
      ['r2'],
      'ip link add docker0 type bridge\nip address add 203.0.113.1/24 dev docker0\nip link set docker0 up',
      'ip link del docker0',
    ),
  },
]
