import { copyToMonitor, edit, reload, restore } from '../edits.ts'
import type { Fault } from '../fault.ts'
import { watches } from '../watches.ts'

/** Mails and SNMP traps of both directors look the same: advice, and a WARNING for those who want one. */
export const fault: Fault = {
  title: 'both directors have the same router_id',
  kind: 'configuration',
  watch: { 'strict pair': { ...watches.pair, argv: [...watches.pair.argv, '--strict'] } },
  cause: [edit('d2', 's/router_id d2/router_id d1/'), reload('d2'), copyToMonitor],
  seen: [
    {
      by: 'strict pair',
      rule: 'pair-host-name',
      state: 'WARNING',
      names: ['router_id', 'd1'],
      within: 3,
    },
  ],
  reader: { byHand: 'fix' },
  fix: [...restore('d2'), copyToMonitor],
}
