import { bracesLogged } from '../../../lab/topologies/lvs/alarms.ts'
import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/**
 * keepalived uses the next closing brace instead, so only the next block is lost: here the sync group. Clients notice
 * nothing, but at its next start keepalived loses everything.
 */
export const scenario: LvsScenario = {
  title: 'the closing brace of global_defs is missing, and keepalived reloads',
  topology: lvs(),
  cause: [edit('d1', '/lvs_sync_daemon/{n;d}'), reload('d1')],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'missing-brace',
    on: 'd1',
    alarms: [
      {
        by: 'config d1',
        rule: 'missing-brace',
        state: 'CRITICAL',
        names: ['global_defs', 'line 2', 'vrrp_sync_group VG_SHOP', 'line 10'],
        advice: 'vrrp_sync_group VG_SHOP',
        within: 3,
      },
      bracesLogged,
      {
        by: 'drift d1',
        rule: 'config-error',
        state: 'UNKNOWN',
        names: [':2:1', 'global_defs'],
        within: 5,
      },
    ],
    quiet: near.configuration,
  },
  reader: { byHand: 'repair' },
  repair: restore('d1'),
}
