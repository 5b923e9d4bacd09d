import { isNewer } from '../../../../lib/host/keepalived-conf/version.ts'
import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const script = '/etc/keepalived/watch-shop'

/** A Windows editor saved it: no system has a program `/bin/sh\r`. */
export const scenario = (version: string): LvsScenario => ({
  title: 'a tracked script has Windows line endings: it never starts and never fails',
  topology: lvs(),
  cause: [
    { d1: `printf '#!/bin/sh\\r\\nexit 1\\r\\n' >${script}\nchmod 755 ${script}` },
    edit(
      'd1',
      [
        `/^vrrp_sync_group /i\\vrrp_script watch_shop {\\n    script "${script}"\\n    interval 1\\n}`,
        '/^vrrp_instance VI_WEB {/a\\    track_script {\\n        watch_shop\\n    }',
      ].join('\n'),
    ),
    reload('d1'),
  ],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'script-interpreter',
    on: 'd1',
    alarms: [
      {
        by: 'config d1',
        rule: 'script-interpreter',
        state: 'CRITICAL',
        names: [script],
        within: 3,
      },
      {
        by: 'director d1',
        rule: 'log-errors',
        state: 'CRITICAL',
        // keepalived 2.1 does not even try to start a script of an instance in a sync group.
        names: isNewer('2.2.0', version)
          ? ['watch_shop', 'does not run']
          : [script, 'No such file or directory'],
        within: 8,
      },
    ],
    quiet: near.configuration,
  },
  // The script reports a failure as soon as it can run.
  reader: { remains: ['script-failed'] },
  repair: [...restore('d1'), { d1: `rm ${script}` }],
})
