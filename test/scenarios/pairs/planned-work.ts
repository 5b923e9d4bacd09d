/** Situations in which `status` must be OK. */

import { setTimeout as sleep } from 'node:timers/promises'
import type { Scenarios } from '../../lab/runner/scenario.ts'
import { addressOf, directors, useUnicast } from '../../lab/topologies/pair/configs.ts'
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
import { saysFiltered, saysNotListening, saysSplitBrain } from '../../lab/topologies/pair/words.ts'

const neverTrue = [saysFiltered(), saysSplitBrain]
const whileBothListen = [...neverTrue, saysNotListening('d1'), saysNotListening('d2')]

export const scenarios: Scenarios<Pair> = {
  'failover-and-back': {
    title: 'HAProxy on d1 was stopped for an upgrade: the VIP moved to d2, and has just returned',
    topology: proxyPair({ proxy: 'haproxy' }),
    cause: async pair => {
      await pair.service('d1', 'stop')
      await pair.untilHeldBy(['d2'])
      await pair.service('d1', 'start')
      await pair.untilHeldBy(['d1'])
    },
    clients: pair => pair.untilServed(),
    expect: { state: 'OK', never: whileBothListen },
  },
  reloads: {
    title: 'a deployment reloads keepalived and nginx on both directors while status runs',
    topology: proxyPair({ proxy: 'nginx' }),
    meanwhile: async pair => {
      await sleep(500)
      for (const director of directors) {
        await pair.reloadKeepalived(director)
        await pair.service(director, 'reload')
      }
    },
    clients: pair => pair.untilServed(addressOf('d2')),
    expect: { state: 'OK', never: whileBothListen },
  },
  restarts: {
    title: 'keepalived and HAProxy were restarted on d1, and nopreempt leaves the VIP on d2',
    topology: proxyPair({
      proxy: 'haproxy',
      script: 'script "/usr/bin/pgrep -x haproxy"\n  interval 2',
      instance: () => 'nopreempt',
    }),
    cause: async pair => {
      await pair.stopKeepalived('d1')
      await pair.untilHeldBy(['d2'])
      await pair.service('d1', 'restart')
      await pair.startKeepalived('d1')
    },
    clients: async pair => {
      await pair.untilServed(addressOf('d1'))
      await pair.untilServed()
      await pair.untilHeldBy(['d2'])
    },
    expect: { state: 'OK', never: whileBothListen },
  },
  'started-by-notify': {
    title:
      'notify_master starts HAProxy, so it does not run on the standby; the last failover was an hour ago',
    topology: proxyPair({ proxy: 'haproxy', isStartedByNotify: true }),
    // Nothing is declared. The agents run before and after each failover, so they see the script start HAProxy.
    cause: async pair => {
      const { stdout } = await pair.runStatus([])
      if (!/WARNING/.test(stdout) || !stdout.includes('set-up-at-failover: true')) throw new Error(stdout)
      await pair.stopKeepalived('d1')
      await pair.untilHeldBy(['d2'])
      await pair.untilServed()
      await pair.runStatus([])
      await pair.startKeepalived('d1')
      await pair.untilHeldBy(['d1'])
      await pair.untilServed()
      await pair.untilAnswer(addressOf('d2'), 80, /refused/)
      await passMinutes(pair, 60)
    },
    expect: { state: 'OK', never: [...neverTrue, saysNotListening('d1')] },
  },
  'nonlocal-bind': {
    title: 'nginx listens only on the VIP, on the standby with ip_nonlocal_bind',
    topology: proxyPair({ proxy: 'nginx', bindsVip: true }),
    cause: pair => pair.hosts.d2.shell(`ss -Hltn | grep ${pair.vip}:443`),
    clients: pair => pair.untilAnswer(addressOf('d2'), 80, /refused/),
    expect: { state: 'OK', never: whileBothListen },
  },
  'unicast-behind-iptables': {
    title:
      'unicast adverts, and iptables allows only what is needed: VRRP from the peer, the web ports on the VIP',
    topology: proxyPair(
      { proxy: 'haproxy', instance: useUnicast },
      {
        prepare: async pair => {
          for (const director of directors) {
            const peer = addressOf(director === 'd1' ? 'd2' : 'd1')
            await pair.hosts[director].shell(`iptables -A INPUT -i lo -j ACCEPT
          iptables -A INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT
          iptables -A INPUT -p icmp -j ACCEPT
          iptables -A INPUT -p tcp --dport 22 -j ACCEPT
          iptables -A INPUT -p 112 -s ${peer} -j ACCEPT
          iptables -A INPUT -p tcp -d ${pair.vip} -m multiport --dports 80,443 -j ACCEPT
          iptables -P INPUT DROP`)
          }
        },
      },
    ),
    clients: async pair => {
      await pair.untilAnswer(addressOf('d2'), 80, /timeout/)
      await pair.untilHeldBy(['d1'])
    },
    expect: { state: 'OK', never: whileBothListen },
  },
  'vmac-behind-firewalld': {
    title: 'a virtual MAC, and a zone of firewalld that allows VRRP and the web ports',
    topology: proxyPair(
      { proxy: 'nginx', instance: () => 'use_vmac' },
      {
        prepare: pair => Promise.all(directors.map(each => loadZone(pair, each, allowWeb, allowVrrp))),
      },
    ),
    cause: async pair => {
      await pair.hosts.d1.shell(`ip address show dev vrrp.51 | grep ${pair.vip}`)
      await sleep(2000)
      await pair.untilHeldBy(['d1'])
    },
    expect: { state: 'OK', never: whileBothListen },
  },
  'routed-vip': {
    title:
      'a cloud routes the VIP, a /32 outside the network, to the director whose notify_master has asked for it',
    topology: proxyPair(
      {
        proxy: 'haproxy',
        vip: routedVip,
        instance: director => `${useUnicast(director)}\n  notify_master /etc/keepalived/assign-vip.sh`,
      },
      {
        prepare: startCloud,
      },
    ),
    cause: pair => expectRouteTo(pair, 'd1'),
    expect: { state: 'OK', never: whileBothListen },
  },
  'planned-work': {
    title: 'keepalived and nginx are stopped on d1, which is in maintenance',
    topology: proxyPair(
      { proxy: 'nginx' },
      {
        argv: ['--planned', 'd1'],
      },
    ),
    cause: async pair => {
      await pair.stopKeepalived('d1')
      await pair.service('d1', 'stop')
      await pair.untilHeldBy(['d2'])
    },
    clients: pair => pair.untilServed(),
    expect: { state: 'OK', never: [...neverTrue, saysNotListening('d2')] },
  },
  'generated-file': {
    title:
      'a tool wrote the same keepalived.conf for both, with equal priorities; the agents run without root',
    topology: proxyPair(
      {
        proxy: 'haproxy',
        instance: () => 'nopreempt',
        script: 'script "/usr/bin/pgrep -x haproxy"\n  interval 2',
        edit: config =>
          `# Generated by Ansible: do not edit.\n${config.replace('priority 150', 'priority 100')}`,
        isUnprivileged: true,
      },
      {
        prepare: pair => Promise.all(directors.map(each => loadZone(pair, each, allowWeb, allowVrrp))),
      },
    ),
    clients: pair => pair.untilServed(addressOf('d2')),
    expect: { state: 'OK', never: whileBothListen },
  },
}
