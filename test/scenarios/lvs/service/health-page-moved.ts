import { inBothTables } from '../../../lab/topologies/lvs/alarms.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const everywhere = ['r1', 'r2', 'r3', 'r4'] as const

/** The service is well. Only what keepalived asks has changed, and it removes all real servers at once. */
export const scenario: LvsScenario = {
  title: 'a new release has moved the page of the health check: all real servers answer it with 404',
  topology: lvs(),
  cause: everywhere.map(on => ({ [on]: 'echo 404 >/run/mode' })),
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'no-real-server',
    on: 'd1',
    alarms: [
      ...inBothTables({
        rule: 'no-real-server',
        state: 'CRITICAL',
        names: ['192.0.2.10:80 TCP', '/health answers 404 on all 4 real servers, expected 200'],
        within: 15,
        advice: 'curl -gi http://192.0.2.21:80/health',
        before: ['no-real-server'],
      }),
      { by: 'web IPv4', rule: 'vip-failed', state: 'CRITICAL', names: ['192.0.2.10:80'], within: 15 },
      {
        by: 'persistent',
        rule: 'connections-failed',
        state: 'CRITICAL',
        names: ['192.0.2.10:8080'],
        within: 15,
      },
    ],
    quiet: near.service,
  },
  repair: everywhere.map(on => ({ [on]: 'echo well >/run/mode' })),
}
