import { perform } from '../../../lab/runner/work.ts'
import { type Change, load } from '../../../lab/topologies/lvs/changes.ts'
import { clearLogs, settle } from '../../../lab/topologies/lvs/cluster.ts'
import { authentication } from '../../../lab/topologies/lvs/difference.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { watchNames } from '../../../lab/topologies/lvs/watches.ts'

/** Both IPv4 instances get a password. Those of IPv6 have none, so the sync group keeps its VIPs. */
const withPassword =
  (password: string): Change =>
  config =>
    config.replaceAll(/^vrrp_instance VI_\w*[A-Z] \{$/gm, line =>
      [line, ...authentication(password).map(each => `    ${each}`)].join('\n'),
    )

/** Each director rejects the adverts of the other until both have the new password. */
export const scenario: LvsScenario = {
  title: 'auth_pass is renewed on the standby director, and ten seconds later on the active one',
  topology: lvs(),
  prepare: async cluster => {
    await perform(cluster, [load('d1', withPassword('winter')), load('d2', withPassword('winter'))])
    await settle(cluster)
  },
  cause: async (cluster, during) => {
    await perform(cluster, [load('d2', withPassword('summer'))])
    await during.wait(10)
    await perform(cluster, [load('d1', withPassword('summer'))])
    await during.wait(20)
    await settle(cluster)
  },
  clients: 'are served',
  expect: {
    state: 'OK',
    besides: ['pair-authentication'],
    quiet: watchNames,
    transients: [
      {
        by: ['director d2'],
        rule: 'log-errors',
        state: 'CRITICAL',
        atMost: 25,
        why: 'it rejects the adverts of the active director until both have the same password, and the check waits whether it does so again',
      },
    ],
  },
  repair: async cluster => {
    await perform(cluster, [load('d1'), load('d2')])
    await settle(cluster)
    await perform(cluster, clearLogs)
  },
}
