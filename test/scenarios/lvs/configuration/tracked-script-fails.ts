import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { roleOfSecond, takenOver, vipsMayMove } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const expectsMaster = 'role d1'

/** Without a weight, the failure puts all instances of the sync group into FAULT state. */
export const scenario: LvsScenario = {
  title: 'a tracked script fails on the active director, and the standby director takes over',
  topology: lvs({
    watch: {
      ...roleOfSecond,
      [expectsMaster]: { on: 'd1', check: 'check_lvs_director', argv: ['--role', 'master'] },
    },
  }),
  cause: [
    edit(
      'd1',
      [
        '/^vrrp_sync_group /i\\vrrp_script watch_shop {\\n    script "/usr/bin/false"\\n    interval 1\\n}',
        '/^vrrp_sync_group /a\\    track_script {\\n        watch_shop\\n    }',
      ].join('\n'),
    ),
    reload('d1'),
  ],
  expect: {
    state: 'WARNING',
    rule: 'script-failed',
    on: 'd1',
    alarms: [
      {
        by: expectsMaster,
        rule: 'script-failed',
        state: 'WARNING',
        names: ['FAULT state', 'watch_shop fails'],
        within: 20,
        // Until the standby director has taken over.
        before: ['script-failed', 'no-takeover'],
      },
      takenOver,
    ],
    quiet: near.configuration,
    mayAlarm: { ...vipsMayMove, 'director d1': ['script-failed', 'no-takeover'] },
  },
  repair: restore('d1'),
}
