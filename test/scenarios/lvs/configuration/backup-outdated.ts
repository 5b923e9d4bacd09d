import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** A restored backup would bring back the old settings. */
export const scenario: LvsScenario = {
  title: 'keepalived.conf is changed and loaded, but its backup is not updated',
  topology: lvs({
    watch: {
      'backup of d1': { on: 'd1', check: 'check_keepalived_config', argv: ['--backup', '/run/lvs/d1.conf'] },
    },
  }),
  cause: [edit('d1', 's/persistence_timeout 60/persistence_timeout 120/'), reload('d1')],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'backup-differs',
    on: 'd1',
    besides: ['pair-setting'],
    alarms: [
      {
        by: 'backup of d1',
        rule: 'backup-differs',
        state: 'WARNING',
        names: ['/run/lvs/d1.conf', 'line 159'],
        advice: 'diff /run/lvs/d1.conf /etc/keepalived/keepalived.conf',
        within: 3,
      },
    ],
    quiet: near.configuration,
  },
  repair: restore('d1'),
}
