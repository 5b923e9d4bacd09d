import { restartKeepalived } from '../changes.ts'
import { edit, restore } from '../edits.ts'
import type { Fault } from '../fault.ts'
import { bracesLogged } from '../sightings.ts'

/** The children of keepalived count braces to skip global_defs, and reach the end of the file: keepalived runs but does nothing. */
export const fault: Fault = {
  title: 'the closing brace of global_defs is missing, and keepalived is started',
  kind: 'configuration',
  cause: [edit('d1', '/lvs_sync_daemon/{n;d}'), { on: 'd1', run: restartKeepalived }],
  seen: [
    {
      by: 'config d1',
      rule: 'missing-brace',
      state: 'CRITICAL',
      names: ['global_defs', 'line 2'],
      advice: 'line 10',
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
