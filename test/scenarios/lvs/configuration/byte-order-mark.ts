import { bracesLogged } from '../../../lab/topologies/lvs/alarms.ts'
import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** Without the first comment the mark is part of the word global_defs: this block has no effect any more. */
export const scenario: LvsScenario = {
  title: 'an editor adds a byte order mark to keepalived.conf',
  topology: lvs(),
  cause: [
    edit('d1', '1d'),
    {
      d1: `printf '\\357\\273\\277' >/run/marked
cat /etc/keepalived/keepalived.conf >>/run/marked
cat /run/marked >/etc/keepalived/keepalived.conf`,
    },
    reload('d1'),
  ],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'byte-order-mark',
    on: 'd1',
    alarms: [
      {
        by: 'config d1',
        rule: 'byte-order-mark',
        state: 'CRITICAL',
        names: ['byte order mark', 'global_defs'],
        within: 3,
      },
      bracesLogged,
      { by: 'drift d1', rule: 'config-error', state: 'UNKNOWN', names: ['byte order mark'], within: 5 },
      {
        by: 'director d2',
        rule: 'log-errors',
        state: 'CRITICAL',
        names: ['version 2', 'version 3'],
        within: 8,
      },
    ],
    quiet: near.configuration,
  },
  repair: restore('d1'),
}
