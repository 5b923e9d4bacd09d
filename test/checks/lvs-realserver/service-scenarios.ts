import { failure } from '../../../lib/host/probes/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { connections, expectOnly, known, listenOn, replace, scene, vip, vip6 } from './edit-facts.ts'

const unreadable = failure('denied', 'cannot read /proc/net/tcp: permission denied')

export const serviceScenarios: Scenarios = {
  // Clients saw nothing of it.
  'the service is stopped': {
    facts: scene('dr-service-down'),
    state: 'CRITICAL',
    rules: ['service-down'],
    names: ['80', vip, vip6],
    hints: ['systemctl --failed'],
  },
  'the unit of the service has failed, because it could not listen on the VIP': {
    facts: scene('dr-service-down', ({ sockets }) => {
      const error = 'cannot bind socket (Cannot assign requested address) for [10.99.0.100:80]'
      known(sockets).units = [
        { unit: 'proxy.service', state: 'failed', error, isDisabled: true, ports: [80] },
      ]
    }),
    state: 'CRITICAL',
    rules: ['service-down'],
    hints: ['sysctl -w net.ipv4.ip_nonlocal_bind=1; ', 'systemctl enable --now proxy.service'],
  },
  ...Object.fromEntries(
    (
      [
        ['failed', 'failed 2 min ago', 'journalctl -n 30 -u proxy.service'],
        ['restarting', 'waits for its restart', 'systemctl reset-failed proxy.service'],
        ['stopped', 'was stopped 2 min ago', 'systemctl start proxy.service'],
        ['masked', 'is masked', 'systemctl unmask proxy.service'],
        ['disabled', 'is not enabled', 'systemctl enable --now proxy.service'],
        ['not started', 'is not running', 'systemctl start proxy.service'],
      ] as const
    ).map(([state, words, hint]) => [
      `the unit of the service: ${state}`,
      {
        facts: scene('dr-service-down', ({ sockets }) => {
          known(sockets).units = [
            { unit: 'other.service', state: 'failed', ports: [] },
            { unit: 'proxy.service', state, seconds: 125, ports: [80] },
          ]
        }),
        state: 'CRITICAL',
        rules: ['service-down'],
        names: ['proxy.service', words],
        hints: [hint],
      },
    ]),
  ),
  'a unit has failed, but nothing links it to the port': {
    facts: scene('dr-service-down', ({ sockets }) => {
      known(sockets).units = [{ unit: 'other.service', state: 'failed', ports: [] }]
    }),
    state: 'CRITICAL',
    rules: ['service-down'],
    hints: ['systemctl --failed'],
  },
  'the program of the service is suspended': {
    facts: scene('dr-well', ({ sockets }) => {
      const [socket] = known(sockets).sockets
      if (socket !== undefined) socket.waiting = 12
      known(sockets).programs = [{ port: 80, name: 'proxy', suspended: [71, 72] }]
    }),
    state: 'WARNING',
    rules: ['not-accepted'],
    names: ['proxy is suspended'],
    hints: ['kill -CONT 71 72'],
  },
  'the service listens on the address of the real server only': {
    facts: scene('dr-well', listenOn('10.99.0.21', '::'), connections({ [`${vip}:80`]: 'refuses' })),
    state: 'CRITICAL',
    rules: ['service-not-on-vip'],
    names: ['80', '10.99.0.21', 'IPv6', vip],
  },
  'the service listens on the loopback only': {
    facts: scene(
      'dr-well',
      expectOnly(vip),
      listenOn('127.0.0.1'),
      connections({ [`${vip}:80`]: 'refuses' }),
    ),
    state: 'CRITICAL',
    rules: ['service-not-on-vip'],
    names: ['80', '127.0.0.1', vip],
  },
  'the service listens on the VIP only': {
    facts: scene('dr-well', expectOnly(vip), listenOn(vip)),
    state: 'OK',
    names: ['80'],
  },
  'the health checks connect to the own address, where nothing listens': {
    facts: scene('dr-well', expectOnly(vip), listenOn(vip), facts => {
      facts.closed = [{ address: '10.99.0.21', port: 80 }]
      for (const target of known(facts.expected).targets) target.healthPorts = [80]
    }),
    state: 'CRITICAL',
    rules: ['health-port-closed'],
    names: ['10.99.0.21:80'],
  },
  'an IPv6 socket that may accept IPv4': {
    facts: scene('dr-well', listenOn('::')),
    state: 'OK',
    names: ['80'],
  },
  'no socket, but the firewall forwards the port': {
    facts: scene('dr-well', expectOnly(vip), listenOn(), connections({ [`${vip}:80`]: 'answers' })),
    state: 'OK',
    names: ['80'],
  },
  'nobody accepts connections': {
    facts: scene('dr-well', ({ sockets }) => {
      const [socket] = known(sockets).sockets
      if (socket !== undefined) socket.waiting = 12
    }),
    state: 'WARNING',
    rules: ['not-accepted'],
    names: ['12', '80', '2 s'],
    hints: ['ss -lntp sport = :80', 'pgrep -a -r D,T'],
  },
  'NAT: the service is stopped': {
    facts: scene('nat-well', ({ sockets }) => {
      known(sockets).sockets = []
    }),
    state: 'CRITICAL',
    rules: ['service-down'],
    names: ['8080'],
    hints: ['systemctl --failed'],
  },
  'NAT: the service listens on the loopback only': {
    facts: scene('nat-well', ({ sockets }) => {
      known(sockets).sockets = [{ protocol: 'TCP', family: 4, address: '127.0.0.1', port: 8080 }]
    }),
    state: 'CRITICAL',
    rules: ['service-not-on-vip'],
    names: ['8080', '127.0.0.1'],
  },
  'the sockets cannot be read': {
    facts: scene('dr-well', replace({ sockets: unreadable })),
    state: 'UNKNOWN',
    rules: ['sockets-unreadable'],
    names: ['/proc/net/tcp'],
  },
}
