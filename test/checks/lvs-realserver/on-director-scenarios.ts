import type { OwnVip } from '../../../lib/checks/lvs-realserver/facts.ts'
import type { TakeoverEvidence } from '../../../lib/checks/shared/takeover/facts.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { type Edit, expectOnly, filterWith, known, listenOn, replace, scene, vip } from './edit-facts.ts'

const argv = ['--local-service', `${vip}:80`]

/** A director that serves port 80 of the VIP itself. */
export function director(role: OwnVip['role'], ...edits: readonly Edit[]) {
  const withoutRip: Edit = ({ expected }) => {
    for (const target of known(expected).targets) target.rip = undefined
  }
  const own = replace({ ownVips: [{ address: vip, role }] })
  return { argv, facts: scene('dr-well', expectOnly(vip), withoutRip, own, ...edits) }
}

const waiting: Edit = ({ sockets }) => {
  for (const socket of known(sockets).sockets.slice(0, 1)) socket.waiting = 3
}
const onPort53: Edit = ({ expected, sockets }) => {
  for (const target of known(expected).targets) target.service = { protocol: 'TCP', port: 53 }
  for (const socket of known(sockets).sockets) socket.port = 53
}
const seen = (seen: TakeoverEvidence['seen'], port = 80, by = 'notify_master /bin/start') =>
  replace({ takeover: { [`TCP ${vip}:${port}`]: { by, seen } } })
const blocked = filterWith('-p tcp -m tcp --dport 80 -j DROP')
/** rp_filter is strict, and the way back to a client leads through a router at another interface. */
const strictWith = (rises: Record<string, number>) =>
  replace({
    path: {
      beyond: [],
      rises,
      ways: [
        {
          client: '203.0.113.5',
          isKnown: true,
          served: vip,
          link: 'eth0',
          isNear: false,
          clients: 1,
          all: 1,
          answer: success({ type: 'unicast', device: 'eth1', gateway: '198.51.100.1', source: undefined }),
          nextHop: 'REACHABLE',
          rpFilter: { all: 1, own: 0 },
          arrival: failure('unreachable', "'RTNETLINK answers: Invalid argument'"),
        },
      ],
    },
  })

export const onDirectorScenarios: Scenarios = {
  'clients reach the VIP through another interface of the director': {
    ...director('holder', listenOn('0.0.0.0'), strictWith({})),
    state: 'OK',
  },
  'rp_filter of a director drops packets of clients': {
    ...director('holder', listenOn('0.0.0.0'), strictWith({ IPReversePathFilter: 2 })),
    state: 'CRITICAL',
    rules: ['rp-filter'],
    names: ['eth0', '203.0.113.5', 'eth1'],
  },
  'a director serves its VIP': { ...director('holder', listenOn('0.0.0.0')), state: 'OK', names: [vip] },
  'nothing listens on the director with the VIP': {
    ...director('holder', listenOn()),
    state: 'CRITICAL',
    rules: ['service-down'],
    names: [vip, '80'],
  },
  'the proxy of a standby cannot bind the VIP': {
    ...director('standby', listenOn(), ({ sockets }) => {
      known(sockets).absentVips = [{ program: 'HAProxy', ports: [80], vips: [vip] }]
    }),
    state: 'WARNING',
    rules: ['standby-unready'],
    names: ['HAProxy', vip],
    hints: ['ip_nonlocal_bind=1'],
  },
  'the program of a director does not accept connections': {
    ...director('holder', listenOn('0.0.0.0'), waiting),
    state: 'WARNING',
    rules: ['not-accepted'],
    names: ['3 connections'],
  },
  'connections wait for the web server behind the proxy': {
    ...director('holder', listenOn('127.0.0.1', vip), waiting),
    state: 'OK',
  },
  'the firewall of a director blocks its own service': {
    ...director('holder', listenOn('0.0.0.0'), blocked),
    state: 'CRITICAL',
    rules: ['firewall-refuses'],
    names: ['--dport 80 -j DROP'],
  },
  'the firewall of a director forwards the port to a container': {
    ...director(
      'holder',
      listenOn(),
      filterWith('-p tcp -m tcp --dport 80 -j DNAT --to-destination 198.51.100.2:80', 'PREROUTING', 'nat'),
    ),
    state: 'OK',
    names: ['forwarded'],
  },
  'a standby listens on the VIP that it does not have': {
    ...director('standby', listenOn(vip)),
    state: 'OK',
  },
  'a standby opens the port only for the VIP': {
    ...director(
      'standby',
      listenOn('0.0.0.0'),
      filterWith(`! -d ${vip}/32 -p tcp -m tcp --dport 80 -j DROP`),
    ),
    state: 'OK',
  },
  'nothing listens on a standby': {
    ...director('standby', listenOn()),
    state: 'WARNING',
    rules: ['standby-unready'],
    names: ['nothing listens', vip],
  },
  'a standby listens only on its own address': {
    ...director('standby', listenOn('10.99.0.21')),
    state: 'WARNING',
    rules: ['standby-unready'],
    names: ['10.99.0.21', vip],
  },
  'a name server on a standby has a socket for each address': {
    ...director(
      'standby',
      listenOn('127.0.0.1', '10.99.0.21'),
      onPort53,
      seen('never', 53, 'the name server'),
    ),
    state: 'WARNING',
    rules: ['takeover-unproven'],
    names: ['name server'],
  },
  'only the local resolver listens on a standby': {
    ...director('standby', listenOn('127.0.0.53'), onPort53),
    state: 'WARNING',
    rules: ['standby-unready'],
  },
  '--state excuses a rule on a standby too': {
    ...director('standby', listenOn()),
    argv: [...argv, '--state', 'service-down=ok'],
    state: 'OK',
  },
  'the firewall of a standby would block its service': {
    ...director('standby with a script', listenOn('0.0.0.0'), blocked),
    state: 'WARNING',
    rules: ['standby-unready'],
    names: ['--dport 80 -j DROP'],
  },
  'a notify script may start the service of a standby': {
    ...director('standby with a script', listenOn(), blocked, seen('never')),
    state: 'WARNING',
    rules: ['takeover-unproven'],
    names: ['/bin/start'],
    hints: ['--state takeover-unproven=ok'],
  },
  'a notify script has started the service at a failover': {
    ...director('standby with a script', listenOn(), seen('at a failover')),
    state: 'OK',
  },
  'a service that has run on the standby must run despite the declaration': {
    ...director('standby with a script', listenOn(), seen('on the standby')),
    argv: [...argv, '--state', 'takeover-unproven=ok'],
    state: 'WARNING',
    rules: ['standby-unready'],
  },
  'the service of a director may be in the network namespace of keepalived': {
    ...director('other namespace', listenOn(), replace({ ownNamespace: 'lb' })),
    state: 'UNKNOWN',
    rules: ['sockets-unreadable'],
    names: ['not tested', 'namespace'],
  },
  'a director without the VIP cannot read keepalived.conf': {
    ...director(
      'unknown',
      listenOn(),
      replace({ ownConfig: failure('denied', 'cannot read keepalived.conf: permission denied') }),
    ),
    state: 'UNKNOWN',
    rules: ['config-unreadable'],
    names: ['not tested', 'permission denied'],
  },
  'the sockets of a director are unreadable': {
    ...director('holder', replace({ sockets: failure('denied', 'cannot read /proc/net/tcp') })),
    state: 'UNKNOWN',
    rules: ['sockets-unreadable'],
  },
}
