import { servicesMayFail } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const address = '2001:db8::22/64 dev eth0'

const removed: readonly string[] = [
  'real-server-missing',
  'real-server-inhibited',
  'sorry-server-active',
  'quorum-lost',
  'no-real-server',
]

export const scenario: LvsScenario = {
  title: 'a clone had the IPv6 address of a real server for some seconds, so this one refuses to use it',
  topology: lvs(),
  cause: [
    { x: `ip address add ${address} nodad` },
    {
      r2: `sysctl -qw net.ipv6.conf.eth0.accept_dad=1
ip address del ${address}
ip address add ${address}
until ip -6 address show dev eth0 | grep -q dadfailed; do sleep 0.2; done`,
    },
    { x: `ip address del ${address}` },
  ],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'address-twice',
    on: 'r2',
    alarms: [
      { by: 'real server r2', rule: 'address-twice', state: 'CRITICAL', names: ['2001:db8::22'], within: 5 },
    ],
    quiet: near.realServer,
    mayAlarm: {
      ...servicesMayFail,
      'drift d1': removed,
      'drift d2': removed,
    },
  },
  repair: {
    r2: `ip address del ${address}
sysctl -qw net.ipv6.conf.eth0.accept_dad=0
ip address add ${address} nodad`,
  },
  knownMiss: 'the state is WARNING; the cause is unknown',
}
