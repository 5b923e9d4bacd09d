import { startService, stopService } from '../cluster.ts'
import type { Fault } from '../fault.ts'
import { outerVips, prefixed } from '../network.ts'
import { inBothTables } from '../sightings.ts'

const rip = /192\.0\.2\.21|2001:db8::21/
/** The directors have removed it, and send no clients to it any more. */
const untilRemoved = `until [ "$(ipvsadm -Ln | awk '$2 ~ /192.0.2.21:|2001:db8::21\\]/ && $4 > 0' | wc -l)" = 0 ]; do sleep 0.2; done`

/** Clients notice nothing, so the checks that act like clients must not report anything either. */
export const fault: Fault = {
  title:
    'a real server is removed in the right order: first its service is stopped, then its VIPs are removed',
  kind: 'real server',
  cause: [
    { on: 'r1', run: stopService },
    { on: 'd1', run: untilRemoved },
    { on: 'd2', run: untilRemoved },
    { on: 'r1', run: outerVips.map(vip => `ip address del ${prefixed(vip)} dev lo`).join('\n') },
  ],
  seen: [
    {
      by: 'real server r1',
      rule: 'drained',
      state: 'WARNING',
      names: ['192.0.2.10'],
      within: 3,
    },
    ...inBothTables({ rule: 'real-server-missing', state: 'WARNING', names: [rip], within: 3 }),
    {
      by: 'web IPv4',
      rule: 'realserver-failed',
      state: 'WARNING',
      names: ['192.0.2.21:80'],
      within: 3,
    },
    { by: 'host r1', rule: 'refused', state: 'CRITICAL', names: ['192.0.2.21:80'], within: 3 },
  ],
  reader: {
    skips: /If this is planned/,
    byHand: [{ on: 'r1', run: startService() }],
    undo: [{ on: 'r1', run: outerVips.map(vip => `ip address replace ${prefixed(vip)} dev lo`).join('\n') }],
  },
  fix: [
    { on: 'r1', run: outerVips.map(vip => `ip address add ${prefixed(vip)} dev lo`).join('\n') },
    { on: 'r1', run: startService() },
  ],
}
