import { copyToMonitor, edit, reload, restore } from '../edits.ts'
import type { Fault } from '../fault.ts'
import { watches } from '../watches.ts'

/** Nobody has chosen the MASTER: advice, and a WARNING for those who want one. */
export const fault: Fault = {
  title: 'both directors have the same priority',
  kind: 'configuration',
  watch: { 'strict pair': { ...watches.pair, argv: [...watches.pair.argv, '--strict'] } },
  cause: [edit('d2', 's/priority 100/priority 150/'), reload('d2'), copyToMonitor],
  seen: [
    {
      by: 'strict pair',
      rule: 'pair-priority',
      state: 'WARNING',
      names: ['priority 150'],
      within: 3,
    },
  ],
  reader: { byHand: 'fix' },
  fix: [...restore('d2'), copyToMonitor],
}
