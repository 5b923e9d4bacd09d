import { setTimeout as sleep } from 'node:timers/promises'
import { hosts } from '../../../support/lan.ts'
import { addressOf, directors, trackProcess } from '../configs.ts'
import type { Scene } from '../scene.ts'
import { allowVrrp, allowWeb, loadZone, passMinutes } from '../surroundings.ts'
import {
  nothingListens,
  packetFilter,
  saysFiltered,
  saysNoKeepalived,
  saysNotListening,
  saysSplitBrain,
  saysUntracked,
} from '../words.ts'

export const scenes: readonly Scene[] = [
  {
    name: 'proxy-dead-on-both',
    title: 'a broken haproxy.cfg was deployed to both directors, and HAProxy did not start again',
    design: { proxy: 'haproxy' },
    async play(pair) {
      for (const director of ['d2', 'd1'] as const) {
        pair.editProxy(director, 'default_backend web', 'default_backend www')
        await pair.service(director, 'stop')
        await pair.hosts[director].shell('! systemctl start haproxy')
        await pair.untilLogged(director, /Changing effective priority/)
      }
      await pair.untilHeldBy(['d1'])
      await pair.untilAnswer(pair.vip, 80, /refused/)
    },
    cause: { host: 'd1', words: [nothingListens] },
    untrue: [saysFiltered(), saysSplitBrain, saysUntracked, saysNoKeepalived],
  },
  {
    name: 'https-listener-lost',
    title: 'nginx on d1 was reloaded without its line for port 443',
    design: { proxy: 'nginx' },
    async play(pair) {
      pair.editProxy('d1', 'listen *:443 ssl;', '')
      await pair.service('d1', 'reload')
      await pair.untilAnswer(pair.vip, 443, /refused/)
      await pair.untilAnswer(pair.vip, 80, /^HTTP OK/)
    },
    cause: { host: 'd1', words: [nothingListens, /\b443\b/] },
    untrue: [
      saysFiltered(),
      saysSplitBrain,
      saysNotListening('d2'),
      /nginx\S* (on d1 )?(is not running|is dead)/,
      /nothing listens on ports? 80\b/,
    ],
  },
  {
    name: 'proxy-frozen',
    title: 'HAProxy on d1 hangs: its process and its sockets exist, but it accepts nothing',
    design: { proxy: 'haproxy' },
    async play(pair) {
      await pair.hosts.d1.shell('kill -STOP $(pidof haproxy)')
      await pair.untilAnswer(pair.vip, 80, /timeout/)
      await pair.untilHeldBy(['d1'])
    },
    cause: {
      host: 'd1',
      words: [
        /haproxy|program|process|service|socket/i,
        /not accept|accepts no|frozen|stopped|hangs|suspended|stuck|queue|backlog|(does not|never) (answer|respond)/i,
      ],
    },
    untrue: [saysFiltered(), saysSplitBrain, saysNotListening('d1'), saysNotListening('d2')],
  },
  {
    name: 'standby-default-page',
    title: 'the site is not enabled in nginx on d2, which answers 200 with its welcome page',
    design: { proxy: 'nginx' },
    prepare: async pair => pair.editProxy('d2', 'proxy_pass http://web;', 'return 200 "Welcome to nginx!";'),
    play: pair => pair.untilAnswer(addressOf('d2'), 80, /200 OK - string .* not found/),
    cause: {
      host: 'd2',
      words: [/Welcome to the shop|expected (text|string)|(wrong|another|different) (page|content)/i],
    },
    untrue: [saysFiltered(), saysSplitBrain, saysNotListening('d2'), /^shop is CRITICAL/],
  },
  {
    name: 'standby-cannot-bind',
    title: 'ip_nonlocal_bind was not permanent on d2, so HAProxy could not bind the VIP after a boot',
    design: { proxy: 'haproxy', bindsVip: true },
    async play(pair) {
      await pair.service('d2', 'stop')
      await pair.hosts.d2.shell(`sysctl -qw net.ipv4.ip_nonlocal_bind=0; sed -i /ip_nonlocal_bind/d /etc/sysctl.conf
        systemctl start haproxy || true
        until journalctl -u haproxy | grep 'Cannot assign requested address'; do sleep 0.2; done`)
      await pair.untilLogged('d2', /Changing effective priority/)
    },
    cause: { host: 'd2', words: [new RegExp(`nonlocal_bind|${nothingListens.source}`, 'i')] },
    untrue: [saysFiltered(), saysSplitBrain, saysNotListening('d1'), saysUntracked, /^shop is CRITICAL/],
  },
  {
    name: 'nothing-tracks',
    title: 'HAProxy on d1 has crashed, and the VIP stays, because the instance lacks track_script',
    design: { proxy: 'haproxy', edit: config => config.replace(/ {2}track_script \{[^}]*\}\n/, '') },
    async play(pair) {
      await pair.killProxy('d1')
      await sleep(4000)
      await pair.untilHeldBy(['d1'])
      await pair.untilAnswer(pair.vip, 80, /refused/)
    },
    cause: {
      host: 'd1',
      words: [
        nothingListens,
        /nothing tracks|not track|no \w+ tracks|untracked|track_script|not used|unused/i,
      ],
    },
    untrue: [
      saysFiltered(),
      saysSplitBrain,
      saysNotListening('d2'),
      /chk_haproxy (still )?(succeeds|has failed|fails)/,
    ],
  },
  {
    name: 'weight-too-small',
    title: 'HAProxy on d1 has crashed, but the script takes only 20 from a lead of 50',
    design: { proxy: 'haproxy', script: trackProcess('haproxy', -20) },
    async play(pair) {
      await pair.killProxy('d1')
      await pair.untilLogged('d1', /effective priority from 150 to 130/)
      // After 9 s, script-failed becomes no-takeover.
      await sleep(9000)
      await pair.untilHeldBy(['d1'])
      await pair.untilAnswer(pair.vip, 80, /refused/)
    },
    cause: { host: 'd1', words: [/haproxy|listen/i, /weight|priority.*\b130\b/i] },
    untrue: [
      saysFiltered(),
      saysSplitBrain,
      saysNotListening('d2'),
      saysUntracked,
      /chk_haproxy (still )?succeeds/,
      /nopreempt/,
    ],
  },
  {
    name: 'no-sync-group',
    title:
      'd1 has lost its link to the back ends: the inner VIP has moved, but without a sync group the outer one stays',
    design: {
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
    async prepare(pair) {
      for (const name of ['d1', 'd2', 'r1'] as const) {
        await pair.hosts[name].shell(`sysctl -qw net.ipv4.conf.all.arp_ignore=1
          ip link add eth1 link eth0 type macvlan mode bridge
          ip address add ${hosts[name][4].replace('192.0.2', '198.51.100')}/24 dev eth1
          ip link set eth1 up`)
      }
      for (const director of directors) pair.editProxy(director, hosts.r1[4], '198.51.100.21')
    },
    async play(pair) {
      await pair.untilHeldBy(['d1'], '198.51.100.1')
      await pair.hosts.d1.shell('ip link set eth1 down')
      await pair.untilHeldBy(['d2'], '198.51.100.1')
      await pair.untilAnswer(pair.vip, 80, / 503 /)
      await pair.untilHeldBy(['d1'])
    },
    cause: { host: 'd1', words: [/eth1/, /sync.group/i] },
    reader: { remains: ['own-network'], cannotPlay: 'a reboot' },
    untrue: [saysFiltered(), saysSplitBrain, saysNotListening('d1'), saysNotListening('d2')],
  },
  {
    name: 'forgotten-maintenance-file',
    title: 'a track file put d2 into FAULT for maintenance two hours ago, and nobody has reset it',
    design: {
      proxy: 'nginx',
      instance: () => 'track_file {\n    maintenance weight 0\n  }',
      edit: config =>
        config.replace(
          'vrrp_instance',
          'track_file maintenance {\n  file /etc/keepalived/maintenance\n}\n$&',
        ),
    },
    prepare: pair =>
      Promise.all(directors.map(each => pair.hosts[each].shell('echo 0 >/etc/keepalived/maintenance'))),
    async play(pair) {
      await pair.runUntilLogged('d2', 'echo 1 >/etc/keepalived/maintenance', /Entering FAULT STATE/)
      await passMinutes(pair, 120)
    },
    cause: { host: 'd2', words: [/maintenance/, /file/i] },
    untrue: [
      saysFiltered(),
      saysSplitBrain,
      saysNotListening('d2'),
      saysNoKeepalived,
      /chk_nginx (has failed|fails)/,
    ],
  },
  {
    name: 'vmac-not-in-filter',
    title:
      'new rules on d1 allow the web ports on eth0, but clients arrive on the interface of the virtual MAC',
    design: { proxy: 'nginx', instance: () => 'use_vmac' },
    async play(pair) {
      await loadZone(pair, 'd1', `iifname "eth0" ${allowWeb}`, allowVrrp)
      await pair.untilAnswer(pair.vip, 80, /timeout|No route to host/)
      await pair.untilServed(addressOf('d1'))
      await pair.untilHeldBy(['d1'])
    },
    cause: { host: 'd1', words: [packetFilter, /\b(80|443)\b|vrrp\.51/] },
    untrue: [saysFiltered('d2'), saysSplitBrain, saysNotListening('d1'), /rp_filter/],
  },
]
