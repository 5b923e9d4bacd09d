import { restartKeepalived } from '../../../lab/topologies/lvs/changes.ts'
import { vipsMayMove } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const files = ['--pid', '--vrrp_pid', '--checkers_pid']
  .map((option, index) => `${option} /run/second-${index}.pid`)
  .join(' ')

/** With the same configuration but other pid files. When it starts, it removes the VIPs of the first one. */
export const scenario: LvsScenario = {
  title: 'keepalived is started twice on the active director',
  topology: lvs(),
  cause: [{ d1: `keepalived --log-detail ${files}` }],
  expect: {
    state: 'WARNING',
    rule: 'started-twice',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'started-twice',
        state: 'WARNING',
        names: ['keepalived runs twice'],
        advice: 'kill',
        // A restart may take ten seconds. Until then the check reports only what the second one does.
        before: ['log-errors'],
        within: 25,
      },
    ],
    quiet: near.director,
    mayAlarm: vipsMayMove,
  },
  repair: [
    { d1: `kill $(cat /run/second-0.pid)\nwhile [ -e /run/second-0.pid ]; do sleep 0.1; done` },
    // The second one has removed VIPs and virtual servers of the first one.
    { d1: restartKeepalived },
  ],
}
