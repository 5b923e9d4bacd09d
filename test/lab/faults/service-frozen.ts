import { aQuarterOf8, ifTheyReachIt } from '../clients.ts'
import type { Fault } from '../fault.ts'
import { inBothTables } from '../sightings.ts'

/** The kernel still accepts connections for it, so a TCP_CHECK passes. */
export const fault: Fault = {
  title: 'the service process of a real server is suspended (SIGSTOP)',
  kind: 'real server',
  cause: [{ on: 'r1', run: 'kill -STOP $(cat /run/service.pid)' }],
  seen: [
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
  maySpeak: ifTheyReachIt('no-answer'),
  fix: [{ on: 'r1', run: 'kill -CONT $(cat /run/service.pid)' }],
}
