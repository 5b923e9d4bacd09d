import { inBothTables } from '../../../lab/topologies/lvs/alarms.ts'
import { aQuarterOf8 } from '../../../lab/topologies/lvs/clients.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near, watchWeb6 } from '../../../lab/topologies/lvs/watches.ts'

/** HTTP_GET notices it, but TCP_CHECK does not: the kernel still accepts connections for the service. */
export const scenario: LvsScenario = {
  title: 'the service of a real server accepts all requests but never answers, and a TCP_CHECK still passes',
  topology: lvs({ watch: { 'web IPv6 and its real servers': watchWeb6 } }),
  cause: [{ r3: 'echo hang+health >/run/mode' }],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'vip-failed',
    alarms: [
      {
        by: 'web IPv6 and its real servers',
        rule: 'vip-failed',
        state: 'CRITICAL',
        names: [aQuarterOf8, '7 s', '1 of 4 real servers', '[2001:db8::23]:80'],
        within: 12,
      },
      ...inBothTables({
        rule: 'real-server-missing',
        state: 'WARNING',
        names: ['192.0.2.10:80 TCP', '192.0.2.23:80'],
        // The check also tries whether the page answers after connect_timeout.
        within: 16,
      }),
      {
        by: 'web IPv4',
        rule: 'realserver-failed',
        state: 'WARNING',
        names: ['192.0.2.23:80', '7 s'],
        within: 14,
        // Until the directors have removed it.
        before: ['vip-failed'],
      },
    ],
    quiet: near.service,
    // Without an exact share: two watches use this VIP, and the scheduler counts the connections of both.
    mayAlarm: { 'web IPv6': ['connections-failed'] },
  },
  repair: [{ r3: 'echo well >/run/mode' }],
}
