import { restartKeepalived } from '../../../lab/topologies/lvs/changes.ts'
import { vipsMayMove } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const addAddress: string = 'ip address add 2001:db8::2/64 dev eth0 nodad'

export const scenario: LvsScenario = {
  title: 'IPv6 is switched off on the active director',
  topology: lvs(),
  cause: { d1: 'sysctl -qw net.ipv6.conf.eth0.disable_ipv6=1' },
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'interface-without-ipv6',
    on: 'd1',
    alarms: [
      { by: 'director d1', rule: 'interface-without-ipv6', state: 'CRITICAL', names: ['eth0'], within: 20 },
    ],
    quiet: near.director,
    mayAlarm: {
      ...vipsMayMove,
      'drift d1': [
        'real-server-missing',
        'real-server-inhibited',
        'sorry-server-active',
        'quorum-lost',
        'no-real-server',
      ],
    },
  },
  reader: { byHand: { d1: addAddress } },
  repair: {
    d1: `sysctl -qw net.ipv6.conf.eth0.disable_ipv6=0
${addAddress}
${restartKeepalived}`,
  },
}
