import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'a notify script does not exist',
  topology: lvs(),
  cause: [
    edit('d1', '/vrrp_instance VI_WEB {/a\\    notify_master "/usr/local/bin/on-master"'),
    reload('d1'),
  ],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'script-missing',
    on: 'd1',
    alarms: [
      {
        by: 'config d1',
        rule: 'script-missing',
        state: 'CRITICAL',
        names: ['/usr/local/bin/on-master'],
        within: 3,
      },
      {
        by: 'director d1',
        rule: 'log-errors',
        state: 'WARNING',
        names: ['/usr/local/bin/on-master'],
        within: 5,
      },
    ],
    quiet: near.configuration,
  },
  repair: restore('d1'),
}
