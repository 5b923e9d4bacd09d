import { startService, stopService } from '../cluster.ts'
import type { Fault } from '../fault.ts'
import { vips } from '../network.ts'
import { inBothTables } from '../sightings.ts'

/** The directors have noticed that the service is running again. */
const settled = 'sleep 5'

export const fault: Fault = {
  title: 'the service of a real server listens only on IPv4',
  kind: 'real server',
  cause: [
    { on: 'r1', run: `${stopService}${startService('0.0.0.0')}` },
    { on: 'd1', run: settled },
  ],
  seen: [
    {
      by: 'real server r1',
      rule: 'service-not-on-vip',
      state: 'CRITICAL',
      names: ['IPv4', vips.web6],
      within: 3,
    },
    ...inBothTables({
      rule: 'real-server-missing',
      state: 'WARNING',
      names: ['2001:db8::21'],
      within: 12,
    }),
  ],
  reader: { byHand: 'fix' },
  fix: [{ on: 'r1', run: `${stopService}${startService()}` }],
}
