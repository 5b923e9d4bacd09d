import { copyToMonitor, edit, reload, restore } from '../edits.ts'
import type { Fault } from '../fault.ts'

/** With VRRP version 3 the BACKUP uses the interval of the MASTER, and logs it. */
export const fault: Fault = {
  title: 'advert_int differs between the directors',
  kind: 'configuration',
  cause: [edit('d2', 's/advert_int 1/advert_int 2/'), reload('d2'), copyToMonitor],
  seen: [
    {
      by: 'pair',
      rule: 'pair-advert-interval-v3',
      state: 'WARNING',
      names: ['advert_int 1', '2'],
      within: 3,
    },
    {
      by: 'director d2',
      rule: 'log-errors',
      state: 'WARNING',
      names: ['advert_int', '1000 ms', '2000 ms'],
      within: 8,
    },
  ],
  reader: { byHand: 'fix' },
  fix: [...restore('d2'), copyToMonitor],
}
