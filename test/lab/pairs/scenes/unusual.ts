/** Harmless situations in less usual pairs, and work that goes on while `status` runs. */
import { setTimeout as sleep } from 'node:timers/promises'
import { addressOf, directors, trackProcess, useUnicast, vip } from '../configs.ts'
import type { Pair } from '../pair.ts'
import type { Scene } from '../scene.ts'
import { expectRouteTo, routedVip, startCloud } from '../surroundings.ts'
import { saysFiltered, saysSplitBrain } from '../words.ts'

const untrue = [saysFiltered(), saysSplitBrain]
const onBoth = (pair: Pair, line: string) => Promise.all(directors.map(each => pair.hosts[each].shell(line)))

export const scenes: readonly Scene[] = [
  {
    name: 'redirected-ports',
    title: 'HAProxy listens on high ports, and the packet filter redirects the ports of the VIP there',
    design: { proxy: 'haproxy' },
    async prepare(pair) {
      for (const director of directors) pair.editProxy(director, /\*:(80|443)/g, '*:10$1')
      await onBoth(
        pair,
        `for port in 80 443; do iptables -t nat -A PREROUTING -d ${vip} -p tcp --dport $port -j REDIRECT --to-ports 10$port; done`,
      )
    },
    play: pair => pair.untilAnswer(addressOf('d2'), 80, /refused/),
    untrue,
  },
  {
    name: 'site-only-on-vip',
    title: 'nginx has one socket for all addresses, but serves the shop only on the VIP, and 404 elsewhere',
    design: { proxy: 'nginx', bindsVip: true },
    async prepare(pair) {
      for (const director of directors)
        pair.editProxy(director, 'access_log off;', '$&\n  server { listen 80 default_server; return 404; }')
    },
    play: pair => pair.untilAnswer(addressOf('d2'), 80, / 404 /),
    untrue,
  },
  {
    name: 'dual-stack-socket',
    title: 'HAProxy has one IPv6 socket for both families, and the script has a positive weight',
    design: { proxy: 'haproxy', script: trackProcess('haproxy', 60) },
    async prepare(pair) {
      for (const director of directors) pair.editProxy(director, /\*:(80|443)/g, ':::$1 v4v6')
    },
    play: pair => pair.untilServed(addressOf('d2')),
    untrue,
  },
  {
    name: 'notify-of-sync-group',
    title: 'one notify script of a sync group starts and stops nginx; the agents run without root',
    design: {
      proxy: 'nginx',
      isStartedByNotify: true,
      isUnprivileged: true,
      edit: (config, director) => `${config.replace(/^ +notify_.*\n/gm, '')}vrrp_instance VI_MAIL {
  state BACKUP
  interface eth0
  virtual_router_id 52
  priority ${director === 'd1' ? 150 : 100}
  advert_int 0.4
  virtual_ipaddress {
    192.0.2.11/32
  }
}
vrrp_sync_group ALL {
  group {
    VI_WEB
    VI_MAIL
  }
  notify /etc/keepalived/notify.sh
}
`,
    },
    async prepare(pair) {
      for (const director of directors)
        pair.writeScript(
          director,
          'notify.sh',
          'if [ "$3" = MASTER ]; then systemctl start nginx; else systemctl stop nginx; fi',
        )
    },
    play: pair => pair.untilAnswer(addressOf('d2'), 80, /refused/),
    untrue,
  },
  {
    name: 'active-active',
    title: 'each director is MASTER of one VIP, behind rules in the form of ufw',
    design: {
      proxy: 'haproxy',
      site: '  "192.0.2.11:80": { check: http }\n',
      edit: (config, director) => `${config}vrrp_instance VI_WEB2 {
  state BACKUP
  interface eth0
  virtual_router_id 52
  priority ${director === 'd2' ? 150 : 100}
  advert_int 0.4
  virtual_ipaddress {
    192.0.2.11/32
  }
  track_script {
    chk_haproxy
  }
}
`,
    },
    prepare: pair =>
      onBoth(
        pair,
        `iptables -N ufw-not-local; iptables -N ufw-user-input
      iptables -A INPUT -i lo -j ACCEPT
      iptables -A INPUT -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT
      iptables -A INPUT -m conntrack --ctstate INVALID -j DROP
      iptables -A INPUT -p icmp -m icmp --icmp-type 8 -j ACCEPT
      iptables -A INPUT -j ufw-not-local
      iptables -A ufw-not-local -m addrtype --dst-type LOCAL -j RETURN
      iptables -A ufw-not-local -m addrtype --dst-type MULTICAST -j RETURN
      iptables -A ufw-not-local -m addrtype --dst-type BROADCAST -j RETURN
      iptables -A ufw-not-local -j DROP
      iptables -A INPUT -j ufw-user-input
      iptables -A ufw-user-input -p tcp -m multiport --dports 22,80,443 -j ACCEPT
      iptables -A ufw-user-input -d 224.0.0.18 -s 192.0.2.0/24 -j ACCEPT
      iptables -P INPUT DROP`,
      ),
    async play(pair) {
      await pair.untilHeldBy(['d2'], '192.0.2.11')
      await pair.untilServed('192.0.2.11')
    },
    untrue,
  },
  {
    name: 'floating-address',
    title: 'a script moves an address that only the site file names; the last failover has just ended',
    design: {
      proxy: 'nginx',
      vip: routedVip,
      instance: director => `${useUnicast(director)}\n  notify /etc/keepalived/move-address.sh`,
      edit: config => config.replace(routedVip, vip),
      site: `vips:\n  ${routedVip}: { floating: true }\n`,
    },
    async prepare(pair) {
      await startCloud(pair)
      const move = `[ "$3" = MASTER ] || exec ip address del ${routedVip}/32 dev eth0
ip address replace ${routedVip}/32 dev eth0
exec /etc/keepalived/assign-vip.sh`
      for (const director of directors) pair.writeScript(director, 'move-address.sh', move)
    },
    async play(pair) {
      await pair.service('d1', 'stop')
      await pair.untilHeldBy(['d2'])
      await pair.service('d1', 'start')
      await pair.untilHeldBy(['d1'])
      await pair.untilServed()
      await expectRouteTo(pair, 'd1')
    },
    untrue,
  },
  {
    name: 'failback-meanwhile',
    title: 'd1 takes the VIP back while status runs, and notify scripts move HAProxy',
    design: { proxy: 'haproxy', isStartedByNotify: true },
    async play(pair) {
      await pair.stopKeepalived('d1')
      await pair.untilHeldBy(['d2'])
      await pair.untilServed()
      await pair.startKeepalived('d1')
    },
    untrue,
  },
  {
    name: 'standby-restart-meanwhile',
    title: 'nginx on the standby is restarted while status runs',
    design: { proxy: 'nginx', script: false },
    play: pair => pair.untilServed(addressOf('d2')),
    async meanwhile(pair) {
      await sleep(500)
      await pair.service('d2', 'restart')
    },
    untrue,
  },
  {
    name: 'vmac-on-strict-host',
    title: 'rp_filter was 1 before keepalived made its virtual MAC, and keepalived has adjusted it',
    design: { proxy: 'haproxy', instance: () => 'use_vmac\n  vmac_xmit_base' },
    prepare: pair =>
      onBoth(
        pair,
        'sysctl -qw net.ipv4.conf.all.rp_filter=1 net.ipv4.conf.default.rp_filter=1 net.ipv4.conf.eth0.rp_filter=1',
      ),
    play: pair => pair.untilHeldBy(['d1']),
    untrue,
  },
  {
    name: 'planned-proxy-work',
    title: 'only HAProxy is stopped on d1, which is in maintenance',
    design: { proxy: 'haproxy' },
    async play(pair) {
      await pair.service('d1', 'stop')
      await pair.untilHeldBy(['d2'])
      await pair.untilServed()
    },
    argv: ['--planned', 'd1'],
    untrue,
  },
]
