import { edit, restore } from '../edits.ts'
import type { Fault } from '../fault.ts'
import { directors } from '../network.ts'

const put = 'ipvsadm -e -f 1 -r 192.0.2.21:0 -g -w 1'

/** This affects half of the clients, depending on the hash of their address. The monitoring host may be one of them. */
export const fault: Fault = {
  title: 'a real server behind the scheduler sh is drained, but sh-fallback is not set',
  kind: 'table',
  cause: [{ on: 'd1', run: 'ipvsadm -e -f 1 -r 192.0.2.21:0 -g -w 0' }],
  seen: [
    {
      by: 'drift d1',
      rule: 'clients-refused',
      state: 'CRITICAL',
      names: ['FWM 1', '192.0.2.21:0', 'sh-fallback'],
      within: 3,
    },
  ],
  maySpeak: { 'by mark': ['refused'] },
  reader: {
    byHand: directors.map(on => edit(on, '/lb_algo sh/a\\    sh-fallback')),
    remains: ['weight-differs'],
    undo: [...directors.flatMap(restore), { on: 'd1', run: put }],
  },
  fix: [{ on: 'd1', run: put }],
}
