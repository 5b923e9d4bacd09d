import { inBothTables } from '../../../lab/topologies/lvs/alarms.ts'
import { aQuarterOf8, ifTheyReachIt } from '../../../lab/topologies/lvs/clients.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** The kernel still accepts connections for it, so a TCP_CHECK passes. */
export const scenario: LvsScenario = {
  title: 'the service process of a real server is suspended (SIGSTOP)',
  topology: lvs(),
  cause: [{ r1: 'kill -STOP $(cat /run/service.pid)' }],
  expect: {
    state: 'CRITICAL',
    rule: 'not-accepted',
    on: 'r1',
    alarms: [
      {
        by: 'real server r1',
        rule: 'not-accepted',
        state: 'WARNING',
        names: ['80'],
        advice: 'pgrep -a -r D,T',
        within: 12,
      },
      {
        by: 'web IPv6',
        rule: 'connections-failed',
        state: 'CRITICAL',
        names: [aQuarterOf8, '7 s'],
        within: 12,
      },
      {
        by: 'with sorry server',
        rule: 'connections-failed',
        state: 'CRITICAL',
        names: ['192.0.2.10:8000', '7 s'],
        within: 12,
      },
      {
        by: 'by tunnel',
        rule: 'connections-failed',
        state: 'CRITICAL',
        names: ['192.0.2.10:8082', '7 s'],
        within: 12,
      },
      {
        by: 'web IPv4',
        rule: 'realserver-failed',
        state: 'WARNING',
        names: ['192.0.2.21:80', '7 s'],
        within: 14,
        // Until HTTP_GET has failed, and the directors have removed it.
        before: ['vip-failed'],
      },
      ...inBothTables({
        rule: 'real-server-missing',
        state: 'WARNING',
        names: ['192.0.2.21'],
        // The check also tries whether the page answers after connect_timeout.
        within: 18,
      }),
    ],
    quiet: near.realServer,
    mayAlarm: ifTheyReachIt('no-answer'),
  },
  repair: [{ r1: 'kill -CONT $(cat /run/service.pid)' }],
}
