import { server, startService } from '../../../lab/topologies/lvs/cluster.ts'
import { servicesMayFail } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'the service of a real server dies and comes back every nine seconds',
  topology: lvs(),
  cause: {
    r1: `(while :; do kill $(cat /run/service.pid); sleep 1.5; ${server} & echo $! >/run/service.pid; sleep 7.5; done) >/dev/null 2>&1 &
echo $! >/run/loop.pid`,
  },
  clients: 'are served',
  expect: {
    // It depends on the moment whether the service runs.
    state: ['WARNING', 'CRITICAL'],
    rule: ['real-server-restless', 'service-down'],
    alarms: [
      {
        by: 'director d1',
        rule: 'real-server-restless',
        state: 'WARNING',
        names: [/192\.0\.2\.21|2001:db8::21/],
        within: 90,
      },
    ],
    quiet: near.realServer,
    mayAlarm: {
      ...servicesMayFail,
      'drift d1': [
        'real-server-missing',
        'real-server-inhibited',
        'sorry-server-active',
        'quorum-lost',
        'no-real-server',
      ],
      'real server r1': ['service-down'],
      'host r1': ['refused'],
    },
  },
  repair: {
    r1: `kill $(cat /run/loop.pid)
kill $(cat /run/service.pid) || true
sleep 1
${startService()}`,
  },
}
