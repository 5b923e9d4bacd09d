import { edit, reload, restore } from '../edits.ts'
import type { Fault } from '../fault.ts'
import { bracesLogged } from '../sightings.ts'

/** The next real server is lost, but none of the others is down: a check that counts failed servers reports nothing. */
export const fault: Fault = {
  title: 'the closing brace of a real_server is missing, and keepalived reloads',
  kind: 'configuration',
  cause: [edit('d1', '/real_server 192.0.2.21 80 /,/real_server 192.0.2.22 80 /{/^    }/d}'), reload('d1')],
  seen: [
    {
      by: 'config d1',
      rule: 'missing-brace',
      state: 'CRITICAL',
      names: ['real_server 192.0.2.21 80', 'line 73', 'real_server 192.0.2.22 80', 'line 83'],
      advice: 'line 83',
      within: 3,
    },
    bracesLogged,
    {
      by: 'drift d1',
      rule: 'config-error',
      state: 'UNKNOWN',
      names: ['real_server 192.0.2.22 80'],
      within: 5,
    },
  ],
  reader: { byHand: 'fix' },
  fix: restore('d1'),
}
