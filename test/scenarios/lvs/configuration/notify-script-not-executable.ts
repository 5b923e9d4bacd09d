import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const script = '/etc/keepalived/on-master'

export const scenario: LvsScenario = {
  title: 'a notify script is not executable',
  topology: lvs(),
  cause: [
    { d1: `printf '#!/bin/sh\\n' >${script}\nchmod 644 ${script}` },
    edit('d1', `/vrrp_instance VI_WEB {/a\\    notify_master "${script}"`),
    reload('d1'),
  ],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'script-not-executable',
    on: 'd1',
    alarms: [
      {
        by: 'config d1',
        rule: 'script-not-executable',
        state: 'CRITICAL',
        names: [script, '0644'],
        advice: `chmod a+x ${script}`,
        within: 3,
      },
      {
        by: 'director d1',
        rule: 'log-errors',
        state: 'WARNING',
        names: [script],
        within: 5,
      },
    ],
    quiet: near.configuration,
  },
  repair: [...restore('d1'), { d1: `rm ${script}` }],
}
