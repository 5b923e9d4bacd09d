import { copyToMonitor, edit, reload, restore } from '../edits.ts'
import type { Fault } from '../fault.ts'

/** No harm yet. But if only one instance fails over, for example because of a cable, the gateway stays on the other director. */
export const fault: Fault = {
  title: 'an instance is missing from the sync group on one director',
  kind: 'configuration',
  cause: [edit('d2', '/^ *VI_GATEWAY$/d'), reload('d2'), copyToMonitor],
  seen: [
    {
      by: 'pair',
      rule: 'pair-sync-group',
      state: 'WARNING',
      names: ['VI_GATEWAY', 'VI_GATEWAY6', 'VI_WEB', 'VI_WEB6'],
      advice: 'vrrp_sync_group',
      within: 3,
    },
  ],
  reader: { byHand: 'fix' },
  fix: [...restore('d2'), copyToMonitor],
}
