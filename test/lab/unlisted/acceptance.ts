import { makeIdentity } from '../../support/certificate.ts'
import { certificate, siteName } from '../certificates.ts'
import { startService, stopService, write } from '../cluster.ts'
import { edit, reload, restore } from '../edits.ts'
import type { Script, Step } from '../fault.ts'
import { configFile, directors, type HostName, hosts } from '../network.ts'
import { install } from '../tls.ts'
import type { Unlisted } from './unlisted.ts'

type Change = { cause: Step[]; fix: Step[] }

const change = (on: Script['on'], cause: string, fix: string): Change => ({
  cause: [{ on, run: cause }],
  fix: [{ on, run: fix }],
})
const all = (...changes: Change[]): Change => ({
  cause: changes.flatMap(each => each.cause),
  fix: changes.flatMap(each => each.fix),
})
const rule = (on: HostName, text: string, program = 'iptables') =>
  change(on, `${program} -I ${text}`, `${program} -D ${text}`)
const qdisc = (on: Script['on'], device: string, text: string) =>
  change(on, `tc qdisc add dev ${device} root ${text}`, `tc qdisc del dev ${device} root`)
const sysctl = (on: HostName, key: string, value: string) =>
  change(
    on,
    `sysctl -n ${key} >/run/old.${key}\nsysctl -qw '${key}=${value}'`,
    `sysctl -qw "${key}=$(cat /run/old.${key})"\nrm /run/old.${key}`,
  )
const onBoth = (script: string): Change => ({
  cause: directors.flatMap(on => [edit(on, script), reload(on)]),
  fix: directors.flatMap(on => restore(on)),
})
const flushAfter = (...names: HostName[]): Change => ({
  cause: [],
  fix: names.map(on => ({ on, run: 'ip -4 neigh flush all\nip -6 neigh flush all' })),
})
const identity = (on: 'r1' | 'r2', pem: string): Change => ({
  cause: [{ on, run: 'cp -p /run/tls.pem /run/tls.old' }, ...install(pem, [on])],
  fix: [{ on, run: 'mv /run/tls.old /run/tls.pem\nkill -HUP $(cat /run/service.pid)' }],
})
/** Restarts the service with a release that changes all answers but the health page. */
const release = (on: HostName, code: string) => {
  const patch = `const { prototype } = require('node:http').ServerResponse
const { end } = prototype
prototype.end = function (body) {
  if (this.req.url !== '/health') { ${code} }
  return end.call(this, body)
}
`
  return change(
    on,
    `${write('/run/release.cjs', patch)}${stopService}export NODE_OPTIONS='--require /run/release.cjs'\n${startService()}`,
    `${stopService}rm /run/release.cjs\n${startService()}`,
  )
}

const otherAuthority = makeIdentity({ name: 'Staging CA', isAuthority: true, from: -30, until: 365 })
const staging = makeIdentity({
  name: siteName,
  names: [siteName],
  from: -1,
  until: 89,
  issuer: otherAuthority,
})

export const acceptance: readonly Unlisted[] = [
  {
    title: 'the inner switch port of the standby is left out of its VLAN after a switch replacement',
    names:
      /vlan|switch|cable|layer.?2|(eth1|inner network).*(cut off|isolated|no neighbou?r|no advert|nothing|unreachable)|(nothing|no advert|no host|no neighbou?r).*eth1/i,
    ...all(
      change('lab', 'ip link set inner-d2 nomaster', 'ip link set inner-d2 master inner'),
      flushAfter('d2', 'n1'),
    ),
    seconds: 10,
  },
  {
    title: 'a damaged cable loses a quarter of the frames to the active director',
    names:
      /\bloss|lossy|(loses|lost|losing).*(packet|frame|ping)|(packet|frame|ping)s?.*lost|cable|retransmi/i,
    ...qdisc('lab', 'outer-d1', 'netem loss 25%'),
    seconds: 10,
  },
  {
    title: 'a congested link delays every packet to r2 by 400 ms, just within the health check timeout',
    names:
      /latency|round.?trip|\brtt\b|congest|(network|link|packet|path).*(delay|slow)|slow (network|link|path)/i,
    ...qdisc('lab', 'outer-r2', 'netem delay 400ms'),
    seconds: 8,
  },
  {
    title: 'a clone of r3 boots with the same IP address and without the service',
    names:
      /duplicate|conflict|same (ip|address)|(two|2|several|another|other) (hosts?|macs?|machines?)|00:00:5e:00:53:99/i,
    ...all(
      change(
        'x',
        `ip address add 192.0.2.23/24 dev eth0
(while :; do busybox arping -U -c 1 -w 1 -I eth0 192.0.2.23 || :; sleep 1; done) >/dev/null 2>&1 &
echo $! >/run/clone.pid`,
        'kill $(cat /run/clone.pid)\nrm /run/clone.pid\nip address del 192.0.2.23/24 dev eth0\nsleep 2',
      ),
      flushAfter('d1', 'd2', 'm', 'r1', 'r2', 'r4'),
    ),
    seconds: 10,
  },
  {
    title: 'the hypervisor of r4 turns on anti-spoofing and drops its answers from the VIP',
    names:
      /spoof|source guard|port security|return path|way back|(answers|replies).*(dropped|lost|filtered|not (reach|arrive))/i,
    ...change(
      'lab',
      `modprobe -a sch_ingress cls_u32 act_gact
tc qdisc add dev outer-r4 ingress
tc filter add dev outer-r4 parent ffff: protocol ip u32 match ip src 192.0.2.10/31 action drop`,
      'tc qdisc del dev outer-r4 ingress',
    ),
  },
  {
    title: 'the switch port of r1 has too small an MTU, so handshakes pass and large packets vanish',
    names: /\bmtu\b|(large|big|full.size)\w* (packet|frame)|packet size/i,
    ...change('lab', 'ip link set outer-r1 mtu 576', 'ip link set outer-r1 mtu 1500'),
  },
  {
    title: 'port isolation on the switch separates the standby from the clients, but not from its peer',
    names: /isolat|vlan|switch|layer.?2|(d2|192\.0\.2\.3\b|standby).*(unreachable|not reachable|\barp\b)/i,
    ...all(
      ...['outer-d2', 'outer-m'].map(port =>
        change('lab', `bridge link set dev ${port} isolated on`, `bridge link set dev ${port} isolated off`),
      ),
      flushAfter('m', 'd2'),
    ),
  },
  {
    title: 'a network restart on r2 brings back the first VIP on lo, but not the second',
    names:
      /192\.0\.2\.11.*(\blo\b|loopback|missing|not configured)|(lacks|missing|not have|not hold).*(vip|192\.0\.2\.11)|vip.*(missing|not on)/i,
    ...change('r2', 'ip address del 192.0.2.11/32 dev lo', 'ip address add 192.0.2.11/32 dev lo'),
  },
  {
    title: 'a firewall reload on r1 forgets to allow IP-in-IP',
    names:
      /(firewall|filter|iptables|drop|block).*(ipip|ip-in-ip|ipencap|proto\w* 4|tunnel)|(ipip|ip-in-ip|tunnel).*(firewall|filter|drop|block)/i,
    ...rule('r1', 'INPUT -p 4 -j DROP'),
  },
  {
    title: 'a hardening guide blocks all ICMPv6 on the active director, including neighbour discovery',
    names: /icmpv6|ipv6-icmp|neighbou?r (discovery|solicit)|\bndp\b|ip6tables/i,
    ...all(
      rule('d1', 'INPUT -p ipv6-icmp -j DROP', 'ip6tables'),
      ...(['d1', 'm', 'n1'] as const).map(on => change(on, 'ip -6 neigh flush all', 'ip -6 neigh flush all')),
      flushAfter('r1', 'r2', 'r3', 'r4'),
    ),
    seconds: 10,
  },
  {
    title: 'the reinstalled standby has an old firewall that does not open HTTPS',
    names: /firewall|packet filter|iptables|filtered|prohibited/i,
    ...rule('d2', 'INPUT -i eth0 -p tcp --dport 443 -j REJECT --reject-with icmp-host-prohibited'),
  },
  {
    title: 'a leftover container port mapping on the active director captures port 8080 before IPVS',
    names: /dnat|nat (rule|table)|prerouting|port (mapping|forward)|iptables|before.*ipvs/i,
    ...rule(
      'd1',
      'PREROUTING -p tcp --dport 8080 -m addrtype --dst-type LOCAL -j DNAT --to-destination 172.17.0.2:8080',
      'iptables -t nat',
    ),
  },
  {
    title: 'fail2ban on r2 bans the address from which the clients come',
    names: /\bban(ned|s)?\b|fail2ban|firewall|packet filter|iptables/i,
    ...rule('r2', 'INPUT -s 192.0.2.100 -p tcp -m multiport --dports 80,443 -j REJECT'),
  },
  {
    title: 'a SYN flood rule on the active director limits new connections far below normal traffic',
    names: /rate.?limit|hashlimit|throttl|firewall|packet filter|iptables/i,
    ...rule(
      'd1',
      'INPUT -d 192.0.2.10 -p tcp --syn -m hashlimit --hashlimit-name flood --hashlimit-mode srcip --hashlimit-above 20/minute --hashlimit-burst 3 -j DROP',
    ),
  },
  {
    title: 'a new egress firewall on the active director blocks DNS, and with it the UDP service',
    names: /firewall|packet filter|iptables|egress|not permitted/i,
    ...rule('d1', 'OUTPUT -o eth0 -p udp --dport 53 -j DROP'),
    seconds: 10,
  },
  {
    title: 'the firewall of the standby drops the connection sync, so a failover breaks all open connections',
    names:
      /8848|\bsync(?!.group).*(drop|block|filter|firewall|receiv|arriv)|not synchroni[sz]ed|(no|none|lacks|missing).*\bsync(?!.group)/i,
    ...rule('d2', 'INPUT -p udp --dport 8848 -j DROP'),
    seconds: 10,
  },
  {
    title: 'the service on r1 runs out of file descriptors, and closes every connection that it accepts',
    names: /descriptor|open files|nofile|emfile|ulimit/i,
    ...change(
      'r1',
      `pid=$(cat /run/service.pid)
free=0
while [ -L /proc/$pid/fd/$free ]; do free=$((free + 1)); done
prlimit --pid $pid --nofile=$free:`,
      `kill $(cat /run/service.pid) || :\nwhile [ -d /proc/$(cat /run/service.pid) ]; do sleep 0.1; done\n${startService()}`,
    ),
    seconds: 8,
  },
  {
    title: 'the certificate is renewed from a staging authority that clients do not trust',
    names: /trust|issuer|authority|\bchain\b|unable.to.verify|unknown ca/i,
    ...all(identity('r1', staging.key + staging.cert), identity('r2', staging.key + staging.cert)),
  },
  {
    title: 'after a deployment r2 speaks plain HTTP on port 443',
    names: /plain|clear.?text|(not|no|without) (speak )?(tls|ssl)|wrong.version.number/i,
    ...rule('r2', 'PREROUTING -p tcp --dport 443 -j REDIRECT --to-ports 80', 'iptables -t nat'),
  },
  {
    title: 'a release on r3 redirects every page to itself, while its health page is fine',
    names: /redirect|\b302\b/i,
    ...release('r3', "this.writeHead(302, { Location: this.req.url }); body = ''"),
    seconds: 8,
  },
  {
    title: 'r4 cuts off its pages before their announced length, like a proxy with a full buffer disk',
    names:
      /truncat|incomplete|cuts? (off|short)|content.length|partial|premature|(ends|closed).*(early|before|middle)/i,
    ...release('r4', "this.setHeader('Content-Length', 48000)"),
    seconds: 8,
  },
  {
    title: 'weight 0 for the only NAT server stays in both configurations after a maintenance',
    names: /weight (of |is |=)?(0|zero)|drained|quiesc/i,
    ...onBoth('/real_server 198.51.100.31 80 {/a weight 0'),
    seconds: 6,
  },
  {
    title: 'a connection limit from a test setup is rolled out for the HTTPS servers',
    names: /threshold|connection limit|limit of.*connection/i,
    ...onBoth('/real_server .* 443 {/a uthreshold 1'),
    seconds: 6,
  },
  {
    title: 'a template change sets NAT on both directors for a service whose servers answer directly',
    names: /\bnat\b|masq|lb_kind|forwarding method/i,
    ...onBoth('/^virtual_server 192.0.2.10 8000 /,/^}/s/lb_kind DR/lb_kind NAT/'),
    seconds: 6,
  },
  {
    title:
      'a failed deployment cuts off the configuration of the standby after two virtual servers, and reloads it',
    names:
      /truncat|cut off|(config|\.conf).*(differ|lacks|missing|incomplete)|virtual.servers?.*(missing|only (on|in))|(lacks|has no).*virtual.server/i,
    cause: [edit('d2', '/^virtual_server 192.0.2.10 8080 /,$d'), reload('d2')],
    fix: [...restore('d2')],
    seconds: 6,
  },
  {
    title: 'a static ARP entry on the active director still names the replaced network card of n1',
    names: /\barp\b|neighbou?r|\bmac\b|00:00:5e:00:53:77/i,
    ...change(
      'd1',
      'ip neigh replace 198.51.100.31 lladdr 00:00:5e:00:53:77 dev eth1 nud permanent',
      'ip neigh del 198.51.100.31 dev eth1',
    ),
    seconds: 10,
  },
  {
    title: 'a leftover VPN route on r3 sends its answers for the clients to a host that does not forward',
    names: /\broutes?\b|gateway|next.?hop|192\.0\.2\.66/i,
    ...change('r3', 'ip route add 192.0.2.96/28 via 192.0.2.66', 'ip route del 192.0.2.96/28 via 192.0.2.66'),
  },
  {
    title: 'a tuning script sets the IPVS timeouts to two seconds, so connections break after a short pause',
    names:
      /ipvs.*timeout|(tcp|idle|session|established) timeout|--set\b|timeouts? (of|for) (ipvs|established|idle)/i,
    ...change(
      'd1',
      "ipvsadm -L --timeout | sed 's/.*: *//' >/run/old.timeouts\nipvsadm --set 2 2 2",
      'ipvsadm --set $(cat /run/old.timeouts)\nrm /run/old.timeouts',
    ),
  },
  {
    title: 'the IPVS defence stays on after an attack, and drops every third new connection',
    names: /drop_packet|droprate|defen[cs]e/i,
    ...all(sysctl('d1', 'net.ipv4.vs.am_droprate', '3'), sysctl('d1', 'net.ipv4.vs.drop_packet', '3')),
    seconds: 4,
  },
  {
    title:
      'the network manager turns off forwarding on the inner interface of the standby, while ip_forward stays 1',
    names: /eth1.*forward|forward.*eth1|forwarding.*(off|disabled|\b0\b)/i,
    ...sysctl('d2', 'net.ipv4.conf.eth1.forwarding', '0'),
  },
  {
    title: 'a restored virtual machine runs with the MAC address of r4, and the switch sends it the frames',
    names: /(duplicate|same|shared|cloned) mac|mac.*(duplicate|conflict|twice|flap|two|also)/i,
    ...all(
      change(
        'x',
        `ip link set eth0 address ${hosts.r4.mac}\nping -q -i 0.1 192.0.2.2 >/dev/null 2>&1 &\necho $! >/run/clone.pid`,
        `kill $(cat /run/clone.pid) || :\nrm /run/clone.pid\nip link set eth0 address ${hosts.x.mac}`,
      ),
      flushAfter('d1', 'd2', 'm', 'r4'),
    ),
    seconds: 10,
  },

  {
    title: 'a valid renewed certificate is installed on r1, and r2 keeps its valid one',
    names: undefined,
    ...identity('r1', certificate(180)),
  },
  {
    title: 'a comment is added to both configurations, and keepalived is reloaded',
    names: undefined,
    ...onBoth(`1a # ${configFile} is managed by Ansible`),
    seconds: 8,
  },
  {
    title: 'both directors block a network of scanners in their firewalls',
    names: undefined,
    ...all(...directors.map(on => rule(on, 'INPUT -s 203.0.113.0/24 -j DROP'))),
  },
  {
    title: 'an operator zeroes the IPVS counters and flushes the neighbour cache of the active director',
    names: undefined,
    ...change('d1', 'ipvsadm -Z\nip neigh flush all', 'true'),
  },
  {
    title: 'r2 gets fq_codel, a larger listen backlog, and a second address for backups',
    names: undefined,
    ...all(
      qdisc('r2', 'eth0', 'fq_codel'),
      sysctl('r2', 'net.core.somaxconn', '8192'),
      change('r2', 'ip address add 192.0.2.122/24 dev eth0', 'ip address del 192.0.2.122/24 dev eth0'),
    ),
  },
]
