import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'the health checks of the standby were copied from the active director, with its source address',
  topology: lvs(),
  cause: [edit('d2', 's/HTTP_GET {/&\\n            bindto 192.0.2.2/'), reload('d2')],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'bind-address-missing',
    on: 'd2',
    alarms: [
      { by: 'config d2', rule: 'bind-address-missing', state: 'CRITICAL', names: ['192.0.2.2'], within: 5 },
    ],
    quiet: near.configuration,
    mayAlarm: {
      'director d2': ['log-errors'],
      'drift d2': [
        'real-server-missing',
        'real-server-inhibited',
        'sorry-server-active',
        'quorum-lost',
        'no-real-server',
      ],
    },
  },
  reader: { byHand: 'repair' },
  repair: restore('d2'),
}
