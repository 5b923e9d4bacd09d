import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** script_user was copied from another cluster, or its user was deleted: keepalived disables the health check. */
export const scenario: LvsScenario = {
  title: 'the user of script_user does not exist: no script runs, and nothing is tracked',
  topology: lvs(),
  cause: [
    edit(
      'd1',
      [
        's/script_user root/script_user watcher/',
        '/^vrrp_sync_group /i\\vrrp_script watch_shop {\\n    script "/usr/bin/true"\\n    interval 1\\n}',
        '/^vrrp_instance VI_WEB {/a\\    track_script {\\n        watch_shop\\n    }',
      ].join('\n'),
    ),
    reload('d1'),
  ],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'script-user-missing',
    on: 'd1',
    alarms: [
      {
        by: 'config d1',
        rule: 'script-user-missing',
        state: 'CRITICAL',
        names: ['watcher', '/usr/bin/true'],
        advice: 'useradd --system',
        within: 3,
      },
      {
        by: 'director d1',
        rule: 'log-errors',
        state: 'WARNING',
        names: ['watcher'],
        within: 8,
      },
    ],
    quiet: near.configuration,
  },
  repair: restore('d1'),
}
