import { ifTheyReachIt } from '../clients.ts'
import type { Fault } from '../fault.ts'
import { inBothTables } from '../sightings.ts'

export const fault: Fault = {
  title: 'the cable of a real server is unplugged',
  kind: 'real server',
  cause: [{ on: 'lab', run: 'ip link set outer-r1 down' }],
  seen: [
    { by: 'host r1', rule: 'no-reply', state: 'CRITICAL', names: ['192.0.2.21'], within: 3 },
    {
      by: 'real server r1',
      rule: 'link-down',
      state: 'CRITICAL',
      names: ['eth0', '192.0.2.21'],
      within: 3,
    },
    ...inBothTables({
      rule: 'real-server-missing',
      state: 'WARNING',
      names: [/192\.0\.2\.21|2001:db8::21/],
      within: 14,
    }),
    {
      by: 'web IPv4',
      rule: 'realserver-failed',
      state: 'WARNING',
      names: ['1 of 4 real servers', '192.0.2.21:80'],
      within: 14,
      // Until the directors have removed it.
      before: ['vip-failed'],
    },
  ],
  maySpeak: ifTheyReachIt('no-answer', 'unreachable'),
  fix: [{ on: 'lab', run: 'ip link set outer-r1 up' }],
}
