import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const file = '/etc/keepalived/keepalived.conf'
/** The hosts of the lab have no setfacl. */
const hint = `chgrp $(id -g nobody) ${file} && chmod g+r ${file}`

/** keepalived runs as root and can read the file. For the checks it is unknown: neither OK nor an outage. */
export const scenario: LvsScenario = {
  title: 'the user of the agent may not read keepalived.conf any more',
  topology: lvs(),
  cause: [{ d1: 'chmod 600 /etc/keepalived/keepalived.conf' }],
  clients: 'are served',
  expect: {
    state: 'UNKNOWN',
    rule: 'config-unreadable',
    on: 'd1',
    alarms: (['config d1', 'drift d1', 'director d1'] as const).map(by => ({
      by,
      rule: 'config-unreadable',
      state: 'UNKNOWN',
      names: ['/etc/keepalived/keepalived.conf'],
      advice: hint,
      within: 3,
    })),
    quiet: near.configuration,
  },
  repair: [{ d1: 'chmod 644 /etc/keepalived/keepalived.conf' }],
}
