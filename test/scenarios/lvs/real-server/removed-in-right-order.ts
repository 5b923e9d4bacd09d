import { inBothTables } from '../../../lab/topologies/lvs/alarms.ts'
import { startService, stopService } from '../../../lab/topologies/lvs/cluster.ts'
import { outerVips, prefixed } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const rip = /192\.0\.2\.21|2001:db8::21/
/** The directors have removed it, and send no clients to it any more. */
const untilRemoved = `until [ "$(ipvsadm -Ln | awk '$2 ~ /192.0.2.21:|2001:db8::21\\]/ && $4 > 0' | wc -l)" = 0 ]; do sleep 0.2; done`

/** Clients notice nothing, so the checks that act like clients must not report anything either. */
export const scenario: LvsScenario = {
  title:
    'a real server is removed in the right order: first its service is stopped, then its VIPs are removed',
  topology: lvs(),
  cause: [
    { r1: stopService },
    { d1: untilRemoved },
    { d2: untilRemoved },
    { r1: outerVips.map(vip => `ip address del ${prefixed(vip)} dev lo`).join('\n') },
  ],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'drained',
    on: 'r1',
    alarms: [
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
    quiet: near.realServer,
  },
  reader: {
    skips: /If this is planned/,
    byHand: [{ r1: startService() }],
    undo: [{ r1: outerVips.map(vip => `ip address replace ${prefixed(vip)} dev lo`).join('\n') }],
  },
  repair: [
    { r1: outerVips.map(vip => `ip address add ${prefixed(vip)} dev lo`).join('\n') },
    { r1: startService() },
  ],
}
