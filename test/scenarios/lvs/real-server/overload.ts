import { vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** With the lowest priority, because the hosts of the lab share one processor and its load average. */
const busy = `for each in $(seq 60); do
    chrt -i 0 sh -c 'while :; do :; done' &
    echo $! >>/run/busy.pids
done`

export const scenario: LvsScenario = {
  title: 'sixty processes of a real server need the processor at the same time',
  topology: lvs({
    watch: {
      'load of r1': {
        on: 'r1',
        check: 'check_lvs_realserver',
        argv: ['--vip', vips.web, '-p', '80', '-w', '15', '-c', '15'],
      },
    },
    // The load average of one minute falls slowly.
    recovers: 90,
  }),
  cause: [{ r1: busy }],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'load',
    on: 'r1',
    alarms: [
      {
        by: 'load of r1',
        rule: 'load',
        state: 'CRITICAL',
        names: ['load', '1 min', '15'],
        within: 40,
      },
    ],
    quiet: near.realServer,
  },
  repair: [{ r1: 'kill $(cat /run/busy.pids)\nrm /run/busy.pids' }],
}
