import { edit, reload, restore } from '../edits.ts'
import type { Fault } from '../fault.ts'

/** keepalived falls back to another scheduler, and the kernel has the same one: only the file shows the mistake. */
export const fault: Fault = {
  title: 'lb_algo is misspelled, and keepalived uses another scheduler',
  kind: 'configuration',
  cause: [edit('d1', 's/lb_algo wrr/lb_allgo wrr/'), reload('d1')],
  seen: [
    {
      by: 'config d1',
      rule: 'unknown-keyword',
      state: 'WARNING',
      names: ['lb_allgo', '192.0.2.10 8000'],
      advice: 'lb_algo',
      within: 3,
    },
    {
      by: 'director d1',
      rule: 'log-errors',
      state: 'WARNING',
      names: ["Unknown keyword 'lb_allgo'"],
      within: 5,
    },
  ],
  reader: { byHand: 'fix' },
  fix: restore('d1'),
}
