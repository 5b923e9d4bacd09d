/** Faults that the authors of the rules knew. */

import { writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Scenarios } from '../../lab/runner/scenario.ts'
import {
  addressOf,
  certificateFile,
  directors,
  makeCertificate,
  useUnicast,
  vip,
} from '../../lab/topologies/pair/configs.ts'
import type { Pair } from '../../lab/topologies/pair/pair.ts'
import {
  allowVrrp,
  allowWeb,
  expectRouteTo,
  loadZone,
  passMinutes,
  routedVip,
  startCloud,
} from '../../lab/topologies/pair/surroundings.ts'
import { proxyPair } from '../../lab/topologies/pair/topology.ts'
import {
  adverts,
  anyName,
  nothingListens,
  packetFilter,
  saysFiltered,
  saysNoKeepalived,
  saysNotListening,
  saysSplitBrain,
  saysUntracked,
} from '../../lab/topologies/pair/words.ts'

export const scenarios: Scenarios<Pair> = {
  'listens-on-own-address': {
    title: "HAProxy on d1 binds the director's own address, and not the VIP",
    topology: proxyPair({ proxy: 'haproxy' }),
    cause: async pair => {
      pair.editProxy('d1', 'bind *', `bind ${addressOf('d1')}`)
      await pair.service('d1', 'restart')
    },
    clients: async pair => {
      await pair.untilServed(addressOf('d1'))
      await pair.untilHeldBy(['d1'])
      await pair.untilAnswer(pair.vip, 80, /refused/)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'service-not-on-vip',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [
        /listen|b[io]u?nd/i,
        /192\.0\.2\.2\b|own address|(another|other|different) address|not on (the VIP|192\.0\.2\.10)/i,
      ],
      never: [
        saysFiltered(),
        saysSplitBrain,
        saysNotListening('d2'),
        /haproxy\S* (on d1 )?(is not running|is dead)/i,
      ],
    },
    reader: {
      byHand: async pair => {
        pair.editProxy('d1', `bind ${addressOf('d1')}`, 'bind *')
        await pair.service('d1', 'restart')
      },
    },
  },
  'firewall-reload-closes-port': {
    title: 'a reload of firewalld on d1 removed the rule for port 443, which was not permanent',
    topology: proxyPair(
      { proxy: 'nginx' },
      {
        prepare: pair => Promise.all(directors.map(each => loadZone(pair, each, allowWeb, allowVrrp))),
      },
    ),
    cause: pair => loadZone(pair, 'd1', 'tcp dport 80 ct state { new, untracked } accept', allowVrrp),
    clients: async pair => {
      await pair.untilAnswer(pair.vip, 443, /No route to host|timeout/)
      await pair.untilAnswer(pair.vip, 80, /^HTTP OK/)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'firewall',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [packetFilter, /\b443\b/],
      never: [saysFiltered('d2'), saysSplitBrain, saysNotListening('d1'), saysNotListening('d2')],
    },
  },
  'answers-cannot-leave': {
    title: 'a rule against spoofing on d1 lets only packets with its own address leave',
    topology: proxyPair({ proxy: 'haproxy' }),
    cause: pair => pair.hosts.d1.shell(`iptables -A OUTPUT -o eth0 ! -s ${addressOf('d1')} -j DROP`),
    clients: async pair => {
      await pair.untilAnswer(pair.vip, 80, /timeout/)
      await pair.untilServed(addressOf('d1'))
      await pair.untilHeldBy(['d1'])
    },
    expect: {
      state: 'CRITICAL',
      rule: 'firewall-refuses',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [packetFilter, /answers|repl(y|ies)|OUTPUT|leav|outgoing/],
      never: [
        saysFiltered('d2'),
        saysSplitBrain,
        saysNotListening('d1'),
        /(drops|blocks|stops) (its |the )?(VRRP|adverts)/i,
      ],
    },
  },
  'master-answers-503': {
    title:
      'haproxy.cfg on d1 still has the old ports of the backends, so d1 answers 503 although d2 could serve',
    topology: proxyPair({ proxy: 'haproxy' }),
    cause: async pair => {
      pair.editProxy('d1', ':808', ':908')
      await pair.service('d1', 'reload')
      await pair.hosts.d1.shell('while [ "$(pgrep -cx haproxy)" -gt 2 ]; do sleep 0.1; done')
    },
    clients: async pair => {
      await pair.untilAnswer(pair.vip, 80, / 503 /)
      await pair.untilServed(addressOf('d2'))
    },
    expect: {
      state: 'CRITICAL',
      rule: 'no-back-end',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [/\b503\b|no backend|cannot use backends/],
      never: [
        saysFiltered(),
        saysSplitBrain,
        saysNotListening('d1'),
        /\bd2 (also )?answers (with )?(HTTP )?503/,
      ],
    },
    reader: {
      byHand: async pair => {
        pair.editProxy('d1', ':908', ':808')
        await pair.service('d1', 'reload')
      },
    },
  },
  'standby-proxy-dead': {
    title: 'nginx is not enabled on d2, so it has not run since the last boot; nothing tracks it',
    topology: proxyPair({ proxy: 'nginx', script: false }),
    cause: async pair => {
      await pair.hosts.d2.shell('systemctl disable -q nginx')
      await pair.reboot('d2')
      await pair.untilLogged('d2', /Entering BACKUP STATE/)
    },
    clients: async pair => {
      await pair.untilAnswer(addressOf('d2'), 80, /refused/)
      await pair.untilServed()
    },
    expect: {
      state: 'WARNING',
      rule: 'standby-unready',
      on: 'd2',
      firstLine: anyName('d2'),
      says: [nothingListens],
      never: [saysFiltered(), saysSplitBrain, saysNotListening('d1'), /^shop is CRITICAL/],
    },
  },
  'standby-certificate-expired': {
    title: 'the certificate was renewed only on d1, and that of d2 has expired',
    topology: proxyPair(
      { proxy: 'haproxy' },
      {
        prepare: async pair => writeFileSync(pair.hosts.d2.path(certificateFile), makeCertificate(-3)),
      },
    ),
    clients: pair => pair.untilAnswer(addressOf('d2'), 443, /expired/, '-C', '1'),
    expect: {
      state: 'WARNING',
      rule: 'standby-failed',
      on: 'd2',
      firstLine: anyName('d2'),
      says: [/certificate/i, /expired/i],
      never: [
        saysFiltered(),
        saysSplitBrain,
        saysNotListening('d2'),
        /certificate (of|on) d1 (has )?expired/,
        /^shop is CRITICAL/,
      ],
    },
  },
  'standby-not-allowed-by-back-ends': {
    title: 'the firewall of the backends does not know d2, so nginx there answers 502',
    topology: proxyPair({ proxy: 'nginx' }),
    cause: pair =>
      pair.hosts.r1.shell(
        `iptables -A INPUT -p tcp ! -s ${addressOf('d1')} -j REJECT --reject-with tcp-reset`,
      ),
    clients: async pair => {
      await pair.untilAnswer(addressOf('d2'), 80, / 502 /)
      await pair.untilServed()
    },
    expect: {
      state: 'WARNING',
      rule: 'no-back-end',
      on: 'd2',
      firstLine: anyName('d2'),
      says: [/\b502\b|no backend/],
      never: [saysFiltered(), saysSplitBrain, saysNotListening('d2'), /^shop is CRITICAL/],
    },
  },
  'standby-ports-closed': {
    title: 'd2 was installed again, and its zone of firewalld allows VRRP, but not the web ports',
    topology: proxyPair(
      { proxy: 'haproxy' },
      {
        prepare: async pair => {
          await loadZone(pair, 'd1', allowWeb, allowVrrp)
          await loadZone(pair, 'd2', allowVrrp)
        },
      },
    ),
    clients: pair => pair.untilAnswer(addressOf('d2'), 80, /No route to host|timeout/),
    expect: {
      state: 'WARNING',
      rule: 'standby-unready',
      on: 'd2',
      firstLine: anyName('d2'),
      says: [packetFilter, /\b(80|443)\b/],
      never: [saysFiltered('d1'), saysSplitBrain, saysNotListening('d2'), /^shop is CRITICAL/],
    },
  },
  'script-always-succeeds': {
    title: 'nginx on d1 has crashed, but the script finds its own grep in the list of processes',
    topology: proxyPair(
      { proxy: 'nginx', script: 'script /etc/keepalived/check_nginx.sh\n  interval 2\n  weight -60' },
      {
        prepare: async pair => {
          for (const director of directors)
            pair.writeScript(director, 'check_nginx.sh', 'ps ax | grep nginx >/dev/null')
        },
      },
    ),
    cause: async pair => {
      await pair.killProxy('d1')
      await pair.hosts.d1.shell('/etc/keepalived/check_nginx.sh')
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
        /chk_nginx|check_nginx|script/,
        /succe|passes|not (notice|detect|fail|see)|blind|reports? (OK|no)/i,
      ],
      never: [
        saysFiltered(),
        saysSplitBrain,
        saysNotListening('d2'),
        /nothing tracks/,
        /chk_nginx (has failed|fails)/,
        /too small/,
      ],
    },
  },
  'nopreempt-ignores-weight': {
    title: 'nginx on d1 has crashed and its priority has fallen, but d2 has nopreempt',
    topology: proxyPair({ proxy: 'nginx', instance: () => 'nopreempt' }),
    cause: async pair => {
      await pair.killProxy('d1')
      await pair.untilLogged('d1', /effective priority from 150 to 90/)
      // After 9 s, script-failed becomes no-takeover. Root and the restricted agent must both ask later.
      await sleep(9000)
      await pair.untilHeldBy(['d1'])
    },
    clients: pair => pair.untilAnswer(pair.vip, 80, /refused/),
    expect: {
      state: 'CRITICAL',
      rule: 'no-takeover',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [/nginx|listen/i, /preempt/],
      never: [
        saysFiltered(),
        saysSplitBrain,
        saysNotListening('d2'),
        saysUntracked,
        /chk_nginx (still )?succeeds/,
        /too small/,
      ],
    },
  },
  'notify-did-not-start-proxy': {
    title:
      'after a failover, notify_master could not start nginx on d2, because its certificate is missing there',
    topology: proxyPair({
      proxy: 'nginx',
      isStartedByNotify: true,
      site: 'set-up-at-failover: true\n',
      instance: () => 'nopreempt',
    }),
    cause: async pair => {
      await pair.hosts.d2.shell(`rm ${certificateFile}`)
      await pair.stopKeepalived('d1')
      await pair.untilHeldBy(['d2'])
      await pair.startKeepalived('d1')
      await sleep(4000)
      await pair.untilHeldBy(['d2'])
    },
    clients: pair => pair.untilAnswer(pair.vip, 80, /refused/),
    expect: {
      state: 'CRITICAL',
      rule: 'service-down',
      on: 'd2',
      firstLine: anyName('d2'),
      says: [/notify/i, /nginx|listen/i],
      never: [saysFiltered(), saysSplitBrain, saysNoKeepalived],
    },
  },
  'default-zone-blocks-adverts': {
    title: 'firewalld was started on d2 with the web ports, but without VRRP, so both are MASTER',
    topology: proxyPair({ proxy: 'nginx' }),
    cause: async pair => {
      await loadZone(pair, 'd2', allowWeb)
      await pair.untilHeldBy(['d1', 'd2'])
    },
    expect: {
      state: 'CRITICAL',
      rule: 'firewall',
      on: 'd2',
      firstLine: anyName('d2'),
      says: [packetFilter, adverts],
      never: [saysFiltered('d1'), saysNotListening('d1'), saysNotListening('d2'), saysNoKeepalived],
    },
  },
  'unicast-adverts-cannot-leave': {
    title: 'a new egress filter on d1 allows only TCP, UDP and ICMP, so its unicast adverts do not leave',
    topology: proxyPair({ proxy: 'haproxy', instance: useUnicast }),
    cause: async pair => {
      await pair.hosts.d1.shell(`for protocol in tcp udp icmp; do iptables -A OUTPUT -p $protocol -j ACCEPT; done
        iptables -P OUTPUT DROP`)
      await pair.untilHeldBy(['d1', 'd2'])
    },
    expect: {
      state: 'CRITICAL',
      rule: 'firewall',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [packetFilter, adverts],
      never: [saysFiltered('d2'), saysNotListening('d1'), saysNotListening('d2'), saysNoKeepalived],
    },
  },
  'master-would-not-hear-adverts': {
    title:
      'all is well, but the rule for VRRP on d1 has the old address of d2, so the next failover splits the pair',
    topology: proxyPair(
      { proxy: 'haproxy' },
      {
        prepare: async pair => {
          await loadZone(pair, 'd1', allowWeb, `ip saddr 192.0.2.4 ${allowVrrp}`)
          await loadZone(pair, 'd2', allowWeb, `ip saddr ${addressOf('d1')} ${allowVrrp}`)
        },
      },
    ),
    cause: async pair => {
      await pair.service('d1', 'stop')
      await pair.untilHeldBy(['d1', 'd2'])
      await pair.service('d1', 'start')
      await pair.untilHeldBy(['d1'])
      await pair.hosts.m.shell('ip neighbour flush all')
      await pair.untilServed()
      await passMinutes(pair, 180)
    },
    expect: {
      state: 'WARNING',
      rule: 'firewall',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [packetFilter, adverts],
      never: [
        saysFiltered('d2'),
        saysNotListening('d1'),
        /d1 and d2 (both answer|are both MASTER)/,
        /^shop is CRITICAL/,
      ],
    },
    // With the false uptime, the new workers would seem older than the reload.
    reader: { cannotPlay: 'a reload' },
  },
  'script-comes-and-goes': {
    title: 'the script on d1 timed out three times, and each time the VIP moved; at the moment all is well',
    topology: proxyPair(
      {
        proxy: 'haproxy',
        script: 'script /etc/keepalived/check_haproxy.sh\n  interval 2\n  timeout 2\n  weight -60',
      },
      {
        prepare: async pair => {
          for (const director of directors)
            pair.writeScript(director, 'check_haproxy.sh', '[ ! -e /run/slow ] || sleep 5\npgrep -x haproxy')
        },
      },
    ),
    cause: async pair => {
      for (let round = 0; round < 3; round++) {
        await pair.runUntilLogged('d1', 'touch /run/slow', /timed_out/)
        await pair.untilHeldBy(['d2'])
        await pair.hosts.d1.shell('rm /run/slow')
        await pair.untilHeldBy(['d1'])
      }
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'WARNING',
      rule: 'flapping',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [/ch(ec)?k_haproxy/, /time[ds]?.?out|too (long|slow)|longer than|fail/i],
      never: [
        saysFiltered(),
        saysNotListening('d1'),
        saysNotListening('d2'),
        /chk_haproxy (on|of) d2 (has )?(failed|timed)/,
      ],
    },
  },
  'link-comes-and-goes': {
    title: 'the link of d1 went down three times, and each time the VIP moved; at the moment all is well',
    topology: proxyPair({ proxy: 'nginx' }),
    cause: async pair => {
      for (let round = 0; round < 3; round++) {
        await pair.hosts.d1.shell('ip link set eth0 down')
        await pair.untilHeldBy(['d2'])
        await pair.hosts.d1.shell('ip link set eth0 up')
        await pair.untilHeldBy(['d1'])
      }
    },
    clients: pair => pair.untilServed(),
    expect: {
      state: 'WARNING',
      rule: 'flapping',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [/eth0|link|interface/i, /down|lost|carrier/i],
      never: [
        saysFiltered(),
        saysNotListening('d1'),
        /chk_nginx (has )?failed/,
        /eth0 (of|on) d2 (went|was|is) down/,
        /eth0 (of d1 |on d1 )?is down/,
      ],
    },
  },
  'no-master-for-long': {
    title:
      'a release removed the page that the script asks for, and both directors have been in FAULT for 40 minutes',
    topology: proxyPair({
      proxy: 'haproxy',
      script: 'script "/usr/bin/busybox wget -q -O /dev/null http://127.0.0.1/health"\n  interval 2',
    }),
    cause: async pair => {
      await pair.hosts.r1.shell('rm /var/www/html/health')
      for (const director of directors) await pair.untilLogged(director, /Entering FAULT STATE/)
      await pair.untilHeldBy([])
      await pair.untilServed(addressOf('d1'))
      await passMinutes(pair, 40)
    },
    expect: {
      state: 'CRITICAL',
      rule: 'no-takeover',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [/chk_haproxy|wget/, /fail|exit/i],
      never: [
        saysFiltered(),
        saysSplitBrain,
        saysNotListening('d1'),
        saysNoKeepalived,
        /haproxy (on d\d )?is not running/,
      ],
    },
  },
  'route-not-moved': {
    title: 'the token of d2 for the cloud has expired: after a failover, the routed VIP still leads to d1',
    topology: proxyPair(
      {
        proxy: 'haproxy',
        vip: routedVip,
        instance: director =>
          `${useUnicast(director)}\n  nopreempt\n  notify_master /etc/keepalived/assign-vip.sh`,
        script: 'script "/usr/bin/pgrep -x haproxy"\n  interval 2',
      },
      {
        prepare: startCloud,
      },
    ),
    cause: async pair => {
      await pair.hosts.d2.shell('echo expired >/etc/keepalived/token')
      await pair.stopKeepalived('d1')
      await pair.untilHeldBy(['d2'])
      await pair.startKeepalived('d1')
    },
    clients: async pair => {
      await pair.untilAnswer(pair.vip, 80, /timeout/)
      await expectRouteTo(pair, 'd1')
    },
    expect: {
      state: 'CRITICAL',
      rule: 'vip-not-routed',
      on: 'd2',
      firstLine: anyName('d2'),
      says: [/notify|assign-vip|rout(e|ed|es|ing)\b.*\b(d1|d2)\b/i],
      never: [saysFiltered(), saysSplitBrain, saysNotListening('d2'), saysNoKeepalived],
    },
  },
  'floating-address-not-moved': {
    title:
      'a script moves an address that is in no keepalived.conf, but on d1 it names an interface that does not exist',
    topology: proxyPair(
      {
        proxy: 'nginx',
        vip: routedVip,
        instance: director => `${useUnicast(director)}\n  notify /etc/keepalived/move-address.sh`,
        edit: config => config.replace(routedVip, vip),
        site: `vips:\n  ${routedVip}: { floating: true, instance: VI_WEB, bound: master }\n`,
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
      await pair.untilServed()
      await pair.hosts.d1.shell(
        "sed -i 's/dev eth0/dev ens3/' /etc/keepalived/move-address.sh; echo expired >/etc/keepalived/token",
      )
      await pair.service('d1', 'start')
      await pair.untilHeldBy([])
    },
    clients: pair => pair.untilAnswer(pair.vip, 80, /timeout/),
    expect: {
      state: 'CRITICAL',
      rule: 'floating-misplaced',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [/notify|move-address|script/i, /203\.0\.113\.10/],
      never: [
        saysFiltered(),
        saysSplitBrain,
        saysNotListening('d1'),
        saysNoKeepalived,
        /no director is MASTER/i,
      ],
    },
  },
  'vmac-strict-rp-filter': {
    title: 'a hardening run set rp_filter to 1 on d1, so the kernel drops what arrives on the virtual MAC',
    topology: proxyPair({ proxy: 'haproxy', instance: () => 'use_vmac\n  vmac_xmit_base' }),
    cause: pair =>
      pair.hosts.d1.shell('sysctl -qw net.ipv4.conf.all.rp_filter=1 net.ipv4.conf.vrrp/51.rp_filter=1'),
    clients: async pair => {
      await pair.untilAnswer(pair.vip, 80, /timeout|No route to host/)
      await pair.untilServed(addressOf('d1'))
      await pair.untilHeldBy(['d1'])
    },
    expect: {
      state: 'CRITICAL',
      rule: 'vmac-setting',
      on: 'd1',
      firstLine: anyName('d1'),
      says: [/rp_filter|reverse.path/i],
      never: [saysFiltered(), saysSplitBrain, saysNotListening('d1'), saysNoKeepalived],
    },
  },
}
