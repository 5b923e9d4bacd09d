import { copyToMonitor, edit, reload, restore } from '../edits.ts'
import type { Fault } from '../fault.ts'

/** It has an effect after the next failover. */
export const fault: Fault = {
  title: 'only one director has a new weight in its configuration',
  kind: 'configuration',
  cause: [edit('d2', '1,/weight 3/s/weight 3/weight 30/'), reload('d2'), copyToMonitor],
  seen: [
    {
      by: 'pair',
      rule: 'pair-setting',
      state: 'WARNING',
      names: ['192.0.2.21:8080', 'TCP 192.0.2.10:8080', 'weight 3', '30'],
      within: 3,
    },
  ],
  reader: { byHand: 'fix' },
  fix: [...restore('d2'), copyToMonitor],
}
