import { startService, stopService } from '../cluster.ts'
import type { Fault } from '../fault.ts'
import { inBothTables } from '../sightings.ts'

/** IPv4 or IPv6: either can be reported first. */
const rip = /192\.0\.2\.21|2001:db8::21/

/** The health checks of keepalived remove it in time: clients notice nothing, so no other check may report it. */
export const fault: Fault = {
  title: 'the service of a real server is stopped',
  kind: 'real server',
  cause: [{ on: 'r1', run: stopService }],
  seen: [
    { by: 'real server r1', rule: 'service-down', state: 'CRITICAL', names: ['80'], within: 3 },
    ...inBothTables({ rule: 'real-server-missing', state: 'WARNING', names: [rip], within: 12 }),
    {
      by: 'web IPv4',
      rule: 'realserver-failed',
      state: 'WARNING',
      names: ['192.0.2.21:80'],
      within: 12,
      before: ['connections-failed', 'vip-failed'],
    },
    { by: 'host r1', rule: 'refused', state: 'CRITICAL', names: ['192.0.2.21'], within: 3 },
  ],
  reader: { byHand: 'fix' },
  fix: [{ on: 'r1', run: startService() }],
}
