import { edit, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** Until the file is loaded, keepalived continues with the old configuration, and check_lvs_director judges that one. */
export const scenario: LvsScenario = {
  title: 'the interface of an instance is misspelled, but the file is not loaded yet',
  topology: lvs(),
  cause: [
    // Only an earlier run shows what keepalived has loaded.
    async ({ hosts }) => void (await hosts.d1.agent.check('check_lvs_director', ['--no-ping'])),
    edit('d1', '/^vrrp_instance VI_WEB {/,/^}/s/interface eth0$/interface eht0/'),
  ],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'interface-missing',
    on: 'd1',
    alarms: [
      {
        by: 'config d1',
        rule: 'interface-missing',
        state: 'CRITICAL',
        names: ['eht0', 'VI_WEB'],
        advice: 'eth0',
        within: 3,
      },
    ],
    quiet: near.configuration,
  },
  reader: { byHand: 'repair' },
  repair: restore('d1'),
}
