import { edit, reload, restore } from '../edits.ts'
import type { Fault } from '../fault.ts'
import { bracesLogged } from '../sightings.ts'

/**
 * keepalived uses the next closing brace instead, so only the next block is lost: here the sync group. Clients notice
 * nothing, but at its next start keepalived loses everything.
 */
export const fault: Fault = {
  title: 'the closing brace of global_defs is missing, and keepalived reloads',
  kind: 'configuration',
  cause: [edit('d1', '/lvs_sync_daemon/{n;d}'), reload('d1')],
  seen: [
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
  reader: { byHand: 'fix' },
  fix: restore('d1'),
}
