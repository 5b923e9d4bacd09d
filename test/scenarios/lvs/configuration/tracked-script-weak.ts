import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** The priority of the MASTER only falls from 150 to 140, so the BACKUP with priority 100 does not take over. */
export const scenario: LvsScenario = {
  title: 'a tracked script fails on the active director, but its weight is too small for a failover',
  topology: lvs(),
  cause: [
    edit(
      'd1',
      [
        '/^vrrp_sync_group /i\\vrrp_script watch_shop {\\n    script "/usr/bin/false"\\n    interval 1\\n    weight -10\\n}',
        '/^vrrp_sync_group /a\\    sync_group_tracking_weight\\n    track_script {\\n        watch_shop\\n    }',
      ].join('\n'),
    ),
    reload('d1'),
  ],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'no-takeover',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'no-takeover',
        state: 'CRITICAL',
        names: ['watch_shop', '192.0.2.10'],
        within: 20,
        before: ['script-failed'],
      },
    ],
    quiet: near.configuration,
  },
  repair: restore('d1'),
}
