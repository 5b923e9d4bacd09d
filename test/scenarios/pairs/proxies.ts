import { setTimeout as sleep } from 'node:timers/promises'
import type { Scenarios } from '../../lab/runner/scenario.ts'
import { addressOf, directors, trackProcess } from '../../lab/topologies/pair/configs.ts'
import type { Pair } from '../../lab/topologies/pair/pair.ts'
import { allowVrrp, allowWeb, loadZone, passMinutes } from '../../lab/topologies/pair/surroundings.ts'
import { proxyPair } from '../../lab/topologies/pair/topology.ts'
import {
  anyName,
  nothingListens,
  packetFilter,
  saysFiltered,
  saysNoKeepalived,
  saysNotListening,
  saysSplitBrain,
  saysUntracked,
} from '../../lab/topologies/pair/words.ts'
import { hosts } from '../../support/lan.ts'

export const scenarios: Scenarios<Pair> = {
  'proxy-dead-on-both': {
    title: 'a broken haproxy.cfg was deployed to both directors, and HAProxy did not start again',
    topology: proxyPair({ proxy: 'haproxy' }),
    cause: async pair => {
      for (const director of ['d2', 'd1'] as const) {
        pair.editProxy(director, 'default_backend web', 'default_backend www')
        await pair.service(director, 'stop')
        await pair.hosts[director].shell('! systemctl start haproxy')
        await pair.untilLogged(director, /Changing effective priority/)
      }
      await pair.untilHeldBy(['d1'])
    },
    clients: pair => pair.untilAnswer(pair.vip, 80, /refused/),
    expect: {
      state: 'CRITICAL',
      rule: 'script-failed',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [nothingListens],
      never: [saysFiltered(), saysSplitBrain, saysUntracked, saysNoKeepalived],
    },
  },
  'https-listener-lost': {
    title: 'nginx on d1 was reloaded without its line for port 443',
    topology: proxyPair({ proxy: 'nginx' }),
    cause: async pair => {
      pair.editProxy('d1', 'listen *:443 ssl;', '')
      await pair.service('d1', 'reload')
    },
    clients: async pair => {
      await pair.untilAnswer(pair.vip, 443, /refused/)
      await pair.untilAnswer(pair.vip, 80, /^HTTP OK/)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'service-down',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [nothingListens, /\b443\b/],
      never: [
        saysFiltered(),
        saysSplitBrain,
        saysNotListening('d2'),
        /nginx\S* (on d1 )?(is not running|is dead)/,
        /nothing listens on ports? 80\b/,
      ],
    },
  },
  'proxy-frozen': {
    title: 'HAProxy on d1 hangs: its process and its sockets exist, but it accepts nothing',
    topology: proxyPair({ proxy: 'haproxy' }),
    cause: pair => pair.hosts.d1.shell('kill -STOP $(pidof haproxy)'),
    clients: async pair => {
      await pair.untilAnswer(pair.vip, 80, /timeout/)
      await pair.untilHeldBy(['d1'])
    },
    expect: {
      state: 'CRITICAL',
      rule: 'not-accepted',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [
        /haproxy|program|process|service|socket/i,
        /not accept|accepts no|frozen|stopped|hangs|suspended|stuck|queue|backlog|(does not|never) (answer|respond)/i,
      ],
      never: [saysFiltered(), saysSplitBrain, saysNotListening('d1'), saysNotListening('d2')],
    },
  },
  'standby-default-page': {
    title: 'the site is not enabled in nginx on d2, which answers 200 with its welcome page',
    topology: proxyPair(
      { proxy: 'nginx' },
      {
        prepare: async pair =>
          pair.editProxy('d2', 'proxy_pass http://web;', 'return 200 "Welcome to nginx!";'),
      },
    ),
    clients: pair => pair.untilAnswer(addressOf('d2'), 80, /200 OK - string .* not found/),
    expect: {
      state: 'WARNING',
      rule: 'standby-failed',
      on: 'd2',
      firstLine: anyName('d2'),
      says: [/Welcome to the shop|expected (text|string)|(wrong|another|different) (page|content)/i],
      never: [saysFiltered(), saysSplitBrain, saysNotListening('d2'), /^shop is CRITICAL/],
    },
  },
  'standby-cannot-bind': {
    title: 'ip_nonlocal_bind was not permanent on d2, so HAProxy could not bind the VIP after a boot',
    topology: proxyPair({ proxy: 'haproxy', bindsVip: true }),
    cause: async pair => {
      await pair.service('d2', 'stop')
      await pair.hosts.d2.shell(`sysctl -qw net.ipv4.ip_nonlocal_bind=0; sed -i /ip_nonlocal_bind/d /etc/sysctl.conf
        systemctl start haproxy || true
        until journalctl -u haproxy | grep 'Cannot assign requested address'; do sleep 0.2; done`)
      await pair.untilLogged('d2', /Changing effective priority/)
    },
    expect: {
      state: 'WARNING',
      rule: 'script-failed',
      on: 'd2',
      firstLine: anyName('d2'),
      says: [new RegExp(`nonlocal_bind|${nothingListens.source}`, 'i')],
      never: [saysFiltered(), saysSplitBrain, saysNotListening('d1'), saysUntracked, /^shop is CRITICAL/],
    },
  },
  'nothing-tracks': {
    title: 'HAProxy on d1 has crashed, and the VIP stays, because the instance lacks track_script',
    topology: proxyPair({
      proxy: 'haproxy',
      edit: config => config.replace(/ {2}track_script \{[^}]*\}\n/, ''),
    }),
    cause: async pair => {
      await pair.killProxy('d1')
      await sleep(4000)
      await pair.untilHeldBy(['d1'])
    },
    clients: pair => pair.untilAnswer(pair.vip, 80, /refused/),
    expect: {
      state: 'CRITICAL',
      rule: 'service-down',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [
        nothingListens,
        /nothing tracks|not track|no \w+ tracks|untracked|track_script|not used|unused/i,
      ],
      never: [
        saysFiltered(),
        saysSplitBrain,
        saysNotListening('d2'),
        /chk_haproxy (still )?(succeeds|has failed|fails)/,
      ],
    },
  },
  'weight-too-small': {
    title: 'HAProxy on d1 has crashed, but the script takes only 20 from a lead of 50',
    topology: proxyPair({ proxy: 'haproxy', script: trackProcess('haproxy', -20) }),
    cause: async pair => {
      await pair.killProxy('d1')
      await pair.untilLogged('d1', /effective priority from 150 to 130/)
      // After 9 s, script-failed becomes no-takeover.
      await sleep(9000)
      await pair.untilHeldBy(['d1'])
    },
    clients: pair => pair.untilAnswer(pair.vip, 80, /refused/),
    expect: {
      state: 'CRITICAL',
      rule: 'no-takeover',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [/haproxy|listen/i, /weight|priority.*\b130\b/i],
      never: [
        saysFiltered(),
        saysSplitBrain,
        saysNotListening('d2'),
        saysUntracked,
        /chk_haproxy (still )?succeeds/,
        /nopreempt/,
      ],
    },
  },
  'no-sync-group': {
    title:
      'd1 has lost its link to the backends: the inner VIP has moved, but without a sync group the outer one stays',
    topology: proxyPair(
      {
        proxy: 'haproxy',
        edit: (config, director) => `${config}vrrp_instance VI_INNER {
  state BACKUP
  interface eth1
  virtual_router_id 52
  priority ${director === 'd1' ? 150 : 100}
  advert_int 0.4
  virtual_ipaddress {
    198.51.100.1/32
  }
}
`,
      },
      {
        prepare: async pair => {
          for (const name of ['d1', 'd2', 'r1'] as const) {
            await pair.hosts[name].shell(`sysctl -qw net.ipv4.conf.all.arp_ignore=1
          ip link add eth1 link eth0 type macvlan mode bridge
          ip address add ${hosts[name][4].replace('192.0.2', '198.51.100')}/24 dev eth1
          ip link set eth1 up`)
          }
          for (const director of directors) pair.editProxy(director, hosts.r1[4], '198.51.100.21')
        },
      },
    ),
    cause: async pair => {
      await pair.untilHeldBy(['d1'], '198.51.100.1')
      await pair.hosts.d1.shell('ip link set eth1 down')
      await pair.untilHeldBy(['d2'], '198.51.100.1')
    },
    clients: async pair => {
      await pair.untilAnswer(pair.vip, 80, / 503 /)
      await pair.untilHeldBy(['d1'])
    },
    expect: {
      state: 'CRITICAL',
      rule: 'interface-down',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [/eth1/, /sync.group/i],
      never: [saysFiltered(), saysSplitBrain, saysNotListening('d1'), saysNotListening('d2')],
    },
    reader: { remains: ['own-network'], cannotPlay: 'a reboot' },
  },
  'forgotten-maintenance-file': {
    title: 'a track file put d2 into FAULT for maintenance two hours ago, and nobody has reset it',
    topology: proxyPair(
      {
        proxy: 'nginx',
        instance: () => 'track_file {\n    maintenance weight 0\n  }',
        edit: config =>
          config.replace(
            'vrrp_instance',
            'track_file maintenance {\n  file /etc/keepalived/maintenance\n}\n$&',
          ),
      },
      {
        prepare: pair =>
          Promise.all(directors.map(each => pair.hosts[each].shell('echo 0 >/etc/keepalived/maintenance'))),
      },
    ),
    cause: async pair => {
      await pair.runUntilLogged('d2', 'echo 1 >/etc/keepalived/maintenance', /Entering FAULT STATE/)
      await passMinutes(pair, 120)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'instance-fault',
      on: 'd2',
      firstLine: anyName('d2'),
      says: [/maintenance/, /file/i],
      never: [
        saysFiltered(),
        saysSplitBrain,
        saysNotListening('d2'),
        saysNoKeepalived,
        /chk_nginx (has failed|fails)/,
      ],
    },
  },
  'vmac-not-in-filter': {
    title:
      'new rules on d1 allow the web ports on eth0, but clients arrive on the interface of the virtual MAC',
    topology: proxyPair({ proxy: 'nginx', instance: () => 'use_vmac' }),
    cause: pair => loadZone(pair, 'd1', `iifname "eth0" ${allowWeb}`, allowVrrp),
    clients: async pair => {
      await pair.untilAnswer(pair.vip, 80, /timeout|No route to host/)
      await pair.untilServed(addressOf('d1'))
      await pair.untilHeldBy(['d1'])
    },
    expect: {
      state: 'CRITICAL',
      rule: 'firewall',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [packetFilter, /\b(80|443)\b|vrrp\.51/],
      never: [saysFiltered('d2'), saysSplitBrain, saysNotListening('d1'), /rp_filter/],
    },
  },
}
