/** Harmless situations in less usual pairs, and work that goes on while `status` runs. */

import { setTimeout as sleep } from 'node:timers/promises'
import type { Scenarios } from '../../lab/runner/scenario.ts'
import { addressOf, directors, trackProcess, useUnicast, vip } from '../../lab/topologies/pair/configs.ts'
import type { Pair } from '../../lab/topologies/pair/pair.ts'
import { expectRouteTo, routedVip, startCloud } from '../../lab/topologies/pair/surroundings.ts'
import { proxyPair } from '../../lab/topologies/pair/topology.ts'
import { saysFiltered, saysSplitBrain } from '../../lab/topologies/pair/words.ts'

const untrue = [saysFiltered(), saysSplitBrain]
const onBoth = (pair: Pair, line: string) => Promise.all(directors.map(each => pair.hosts[each].shell(line)))

export const scenarios: Scenarios<Pair> = {
  'redirected-ports': {
    title: 'HAProxy listens on high ports, and the firewall redirects the ports of the VIP there',
    topology: proxyPair(
      { proxy: 'haproxy' },
      {
        prepare: async pair => {
          for (const director of directors) pair.editProxy(director, /\*:(80|443)/g, '*:10$1')
          await onBoth(
            pair,
            `for port in 80 443; do iptables -t nat -A PREROUTING -d ${vip} -p tcp --dport $port -j REDIRECT --to-ports 10$port; done`,
          )
        },
      },
    ),
    clients: pair => pair.untilAnswer(addressOf('d2'), 80, /refused/),
    expect: { state: 'OK', never: untrue },
  },
  'site-only-on-vip': {
    title: 'nginx has one socket for all addresses, but serves the shop only on the VIP, and 404 elsewhere',
    topology: proxyPair(
      { proxy: 'nginx', bindsVip: true },
      {
        prepare: async pair => {
          for (const director of directors)
            pair.editProxy(
              director,
              'access_log off;',
              '$&\n  server { listen 80 default_server; return 404; }',
            )
        },
      },
    ),
    clients: pair => pair.untilAnswer(addressOf('d2'), 80, / 404 /),
    expect: { state: 'OK', never: untrue },
  },
  'dual-stack-socket': {
    title: 'HAProxy has one IPv6 socket for both families, and the script has a positive weight',
    topology: proxyPair(
      { proxy: 'haproxy', script: trackProcess('haproxy', 60) },
      {
        prepare: async pair => {
          for (const director of directors) pair.editProxy(director, /\*:(80|443)/g, ':::$1 v4v6')
        },
      },
    ),
    clients: pair => pair.untilServed(addressOf('d2')),
    expect: { state: 'OK', never: untrue },
  },
  'notify-of-sync-group': {
    title: 'one notify script of a sync group starts and stops nginx; the agents run without root',
    topology: proxyPair(
      {
        proxy: 'nginx',
        isStartedByNotify: true,
        site: 'set-up-at-failover: true\n',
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
      {
        prepare: async pair => {
          for (const director of directors)
            pair.writeScript(
              director,
              'notify.sh',
              'if [ "$3" = MASTER ]; then systemctl start nginx; else systemctl stop nginx; fi',
            )
        },
      },
    ),
    clients: pair => pair.untilAnswer(addressOf('d2'), 80, /refused/),
    expect: { state: 'OK', never: untrue },
  },
  'active-active': {
    title: 'each director is MASTER of one VIP, behind rules in the form of ufw',
    topology: proxyPair(
      {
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
      {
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
      },
    ),
    cause: pair => pair.untilHeldBy(['d2'], '192.0.2.11'),
    clients: pair => pair.untilServed('192.0.2.11'),
    expect: { state: 'OK', never: untrue },
  },
  'floating-address': {
    title: 'a script moves an address that only the site file names; the last failover has just ended',
    topology: proxyPair(
      {
        proxy: 'nginx',
        vip: routedVip,
        instance: director => `${useUnicast(director)}\n  notify /etc/keepalived/move-address.sh`,
        edit: config => config.replace(routedVip, vip),
        site: `vips:\n  ${routedVip}: { floating: true }\n`,
      },
      {
        prepare: async pair => {
          await startCloud(pair)
          const move = `[ "$3" = MASTER ] || exec ip address del ${routedVip}/32 dev eth0
ip address replace ${routedVip}/32 dev eth0
exec /etc/keepalived/assign-vip.sh`
          for (const director of directors) pair.writeScript(director, 'move-address.sh', move)
        },
      },
    ),
    cause: async pair => {
      await pair.service('d1', 'stop')
      await pair.untilHeldBy(['d2'])
      await pair.service('d1', 'start')
      await pair.untilHeldBy(['d1'])
    },
    clients: async pair => {
      await pair.untilServed()
      await expectRouteTo(pair, 'd1')
    },
    expect: { state: 'OK', never: untrue },
  },
  'failback-meanwhile': {
    title: 'd1 takes the VIP back while status runs, and notify scripts move HAProxy',
    topology: proxyPair({ proxy: 'haproxy', isStartedByNotify: true, site: 'set-up-at-failover: true\n' }),
    cause: async pair => {
      await pair.stopKeepalived('d1')
      await pair.untilHeldBy(['d2'])
      await pair.untilServed()
      await pair.startKeepalived('d1')
    },
    expect: { state: 'OK', never: untrue },
  },
  'standby-restart-meanwhile': {
    title: 'nginx on the standby is restarted while status runs',
    topology: proxyPair({ proxy: 'nginx', script: false }),
    meanwhile: async pair => {
      await sleep(500)
      await pair.service('d2', 'restart')
    },
    clients: pair => pair.untilServed(addressOf('d2')),
    expect: { state: 'OK', never: untrue },
  },
  'vmac-on-strict-host': {
    title: 'rp_filter was 1 before keepalived made its virtual MAC, and keepalived has adjusted it',
    topology: proxyPair(
      { proxy: 'haproxy', instance: () => 'use_vmac\n  vmac_xmit_base' },
      {
        prepare: pair =>
          onBoth(
            pair,
            'sysctl -qw net.ipv4.conf.all.rp_filter=1 net.ipv4.conf.default.rp_filter=1 net.ipv4.conf.eth0.rp_filter=1',
          ),
      },
    ),
    cause: pair => pair.untilHeldBy(['d1']),
    expect: { state: 'OK', never: untrue },
  },
  'planned-proxy-work': {
    title: 'only HAProxy is stopped on d1, which is in maintenance',
    topology: proxyPair(
      { proxy: 'haproxy' },
      {
        argv: ['--planned', 'd1'],
      },
    ),
    cause: async pair => {
      await pair.service('d1', 'stop')
      await pair.untilHeldBy(['d2'])
    },
    clients: pair => pair.untilServed(),
    expect: { state: 'OK', never: untrue },
  },
}
