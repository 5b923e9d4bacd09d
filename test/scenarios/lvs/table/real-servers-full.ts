import { servicesMayFail } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near, watches } from '../../../lab/topologies/lvs/watches.ts'

const limit = (words: string): string =>
  `for server in 192.0.2.21 192.0.2.22; do ipvsadm -e -t 192.0.2.10:8000 -r $server:8000 -g -w 1 ${words}; done`

export const scenario: LvsScenario = {
  title: 'the connection limit of a load test has stayed in the IPVS table',
  topology: lvs({ watch: { 'director d1 as root': { ...watches['director d1'], root: true } } }),
  cause: [
    { d1: limit('-x 1') },
    { m: 'for i in 1 2 3; do curl -s -m 2 -o /dev/null http://192.0.2.10:8000/ || true; done' },
  ],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'real-servers-full',
    on: 'd1',
    besides: ['threshold-differs'],
    alarms: [
      {
        by: 'director d1 as root',
        rule: 'real-servers-full',
        state: 'CRITICAL',
        names: ['192.0.2.10:8000'],
        within: 10,
      },
    ],
    quiet: near.table,
    mayAlarm: servicesMayFail,
  },
  repair: { d1: limit('-x 0 -y 0') },
}
