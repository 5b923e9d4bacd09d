import type { ForwardedService } from '../../../lib/checks/lvs-realserver/facts.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { type Edit, expectOnly, filterWith, known, replace, scene, setArp, vip } from './edit-facts.ts'

const rip = '10.99.0.21'
const chain = 'iptables -t nat PREROUTING'

const editTarget =
  (about: Partial<ForwardedService>): Edit =>
  ({ expected }) => {
    for (const each of known(expected).targets) Object.assign(each, about)
  }

const listenAt =
  (port: number, address = '0.0.0.0'): Edit =>
  ({ sockets }) => {
    known(sockets).sockets = [{ protocol: 'TCP', family: 4, address, port }]
  }

const withoutVip = (...edits: readonly Edit[]) => scene('dr-vip-gone', expectOnly(vip), ...edits)
const to8080: Edit = editTarget({ redirect: { chain, address: rip, port: 8080 } })

export const redirectScenarios: Scenarios = {
  'REDIRECT takes the VIP to another port': {
    facts: withoutVip(to8080, listenAt(8080)),
    state: 'OK',
    names: [vip, chain, 'port 8080'],
  },
  'REDIRECT leads to a service that has stopped': {
    facts: withoutVip(to8080, listenAt(80)),
    state: 'CRITICAL',
    rules: ['service-down'],
    names: ['port 8080', rip],
  },
  'REDIRECT leads to a service that listens only on the loopback': {
    facts: withoutVip(to8080, listenAt(8080, '127.0.0.1')),
    state: 'CRITICAL',
    rules: ['service-not-on-vip'],
    names: ['127.0.0.1', rip],
  },
  'the firewall blocks the port behind REDIRECT': {
    facts: withoutVip(to8080, listenAt(8080), filterWith('-p tcp -m tcp --dport 8080 -j DROP')),
    state: 'CRITICAL',
    rules: ['firewall-refuses'],
    names: ['port 8080', rip],
  },
  'the firewall blocks the port before REDIRECT, which no packet has there': {
    facts: withoutVip(to8080, listenAt(8080), filterWith('-p tcp -m tcp --dport 80 -j DROP')),
    state: 'OK',
  },
  'REDIRECT takes only one of two ports': {
    facts: withoutVip(to8080, listenAt(8080), ({ expected }) => {
      known(expected).targets.push({ method: 'DR', vip, rip, service: { protocol: 'TCP', port: 443 } })
    }),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: ['no rule redirects port 443'],
    hints: ['REDIRECT, restore that rule'],
  },
  'REDIRECT to the port of the health check is lost': {
    facts: withoutVip(editTarget({ checkPort: 8080 }), listenAt(8080)),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: ['health checks pass'],
    hints: ['REDIRECT, restore that rule'],
  },
  'the VIP and its port are missing on a host without the ARP settings': {
    facts: withoutVip(listenAt(8080), setArp('eth0', [0, 0], [0, 0])),
    state: 'WARNING',
    rules: ['drained'],
    hints: ['Restore its REDIRECT rule if it had one'],
  },
  'the user has declared a REDIRECT that the check may not read': {
    facts: withoutVip(editTarget({ redirect: {} })),
    state: 'OK',
    names: ['according to --assume-rule'],
  },
  'the VIP is missing, and the kernel may have a REDIRECT': {
    facts: withoutVip(
      replace({ redirectDoubt: { vips: [vip], otherPorts: {} } }),
      setArp('eth0', [0, 0], [0, 0]),
    ),
    state: 'UNKNOWN',
    rules: ['vip-not-bound'],
    names: ['unless'],
    hints: ['--firewall', '--assume-rule redirect ', `ip address add ${vip}/32 dev lo`],
  },
  'the VIP and its port are missing, and an unread rule may lead to 8080': {
    facts: withoutVip(listenAt(8080), replace({ redirectDoubt: { vips: [vip], otherPorts: { 80: 8080 } } })),
    state: 'UNKNOWN',
    rules: ['vip-not-bound'],
    hints: ['--assume-rule redirect:80:8080'],
  },
  'the VIP is missing from a standby whose keepalived manages it': {
    facts: withoutVip(replace({ managed: { vips: [vip], isCertain: true } })),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    hints: [`Leave ${vip} to keepalived`],
  },
  'the kernel may have a REDIRECT, but it drops the packets': {
    facts: withoutVip(replace({ redirectDoubt: { dropped: 7, otherPorts: {} } })),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: ['7 packets'],
  },
  'the port is closed, and an unread rule may lead to 8080': {
    facts: scene(
      'dr-well',
      expectOnly(vip),
      listenAt(8080),
      replace({ redirectDoubt: { otherPorts: { 80: 8080 } } }),
    ),
    state: 'UNKNOWN',
    rules: ['service-down'],
    names: ['unless', '8080'],
    hints: ['--firewall'],
  },
}
