import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** The administrator was interrupted. The log must go back further: otherwise a reload could be missing from it. */
export const scenario: LvsScenario = {
  title: 'keepalived.conf is changed, but not loaded',
  topology: lvs({
    watch: {
      'director d1, in a hurry': {
        on: 'd1',
        check: 'check_lvs_director',
        argv: ['--loaded-within', '5s'],
      },
    },
  }),
  cause: [reload('d1'), { d1: 'sleep 3' }, edit('d1', 's/persistence_timeout 60/persistence_timeout 120/')],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'config-not-loaded',
    on: 'd1',
    besides: ['pair-setting'],
    alarms: [
      {
        by: 'director d1, in a hurry',
        rule: 'config-not-loaded',
        state: 'WARNING',
        names: ['/etc/keepalived/keepalived.conf'],
        advice: 'systemctl reload keepalived',
        within: 12,
      },
      {
        by: 'drift d1',
        rule: 'config-not-loaded',
        state: 'WARNING',
        names: ['/etc/keepalived/keepalived.conf', '192.0.2.10:8080 TCP'],
        advice: 'systemctl reload keepalived',
        within: 3,
      },
    ],
    quiet: near.configuration,
  },
  repair: restore('d1'),
}
