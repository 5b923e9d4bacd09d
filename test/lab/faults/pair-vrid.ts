import { copyToMonitor, edit, reload, restore } from '../edits.ts'
import type { Fault } from '../fault.ts'

/** A sync group moves as a whole: the instances that still receive adverts prevent a second MASTER. */
export const fault: Fault = {
  title: 'virtual_router_id of an instance differs between the directors',
  kind: 'configuration',
  cause: [edit('d2', 's/virtual_router_id 51/virtual_router_id 61/'), reload('d2'), copyToMonitor],
  seen: [
    {
      by: 'pair',
      rule: 'pair-vrid',
      state: 'CRITICAL',
      names: ['VI_WEB', 'virtual_router_id 51', '61'],
      within: 3,
    },
  ],
  reader: { byHand: 'fix' },
  fix: [...restore('d2'), copyToMonitor],
}
