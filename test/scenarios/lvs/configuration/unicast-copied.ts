import { isNewer } from '../../../../lib/host/keepalived-conf/version.ts'
import type { Alarm } from '../../../lab/runner/scenario.ts'
import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { addressOf } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** Until 2.3.2 the instance cannot open its socket. Later versions open it, but no advert arrives there. */
const inFault: Alarm = {
  by: 'director d2',
  rule: 'instance-fault',
  state: 'CRITICAL',
  names: ['VI_WEB', 'FAULT'],
  // The check ignores messages in the log for their first ten seconds.
  within: 25,
}

/** The file was copied from the other director: it has that director's address as the source, and its own address as the peer. */
export const scenario = (version: string): LvsScenario => ({
  title: 'the standby director has unicast_src_ip and unicast_peer of the active one',
  topology: lvs(),
  cause: [
    edit(
      'd2',
      `/^vrrp_instance VI_WEB {/a\\    unicast_src_ip ${addressOf('d1')}\\n    unicast_peer {\\n        ${addressOf('d2')}\\n    }`,
    ),
    reload('d2'),
  ],
  expect: {
    state: 'CRITICAL',
    rule: 'unicast-source-elsewhere',
    on: 'd2',
    besides: ['pair-unicast'],
    alarms: [
      {
        by: 'config d2',
        rule: 'unicast-source-elsewhere',
        state: 'CRITICAL',
        names: ['VI_WEB', addressOf('d1')],
        advice: 'unicast_src_ip',
        within: 3,
      },
      ...(isNewer('2.3.3', version) ? [inFault] : []),
    ],
    quiet: near.configuration,
  },
  reader: { byHand: 'repair' },
  repair: restore('d2'),
})
