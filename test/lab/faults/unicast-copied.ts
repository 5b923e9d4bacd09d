import { isNewer } from '../../../lib/parsers/keepalived/version.ts'
import { edit, reload, restore } from '../edits.ts'
import type { FaultByVersion, Seen } from '../fault.ts'
import { addressOf } from '../network.ts'

/** Until 2.3.2 the instance cannot open its socket. Later versions open it, but no advert arrives there. */
const inFault: Seen = {
  by: 'director d2',
  rule: 'instance-fault',
  state: 'CRITICAL',
  names: ['VI_WEB', 'FAULT'],
  // The check ignores messages in the log for their first ten seconds.
  within: 25,
}

/** The file was copied from the other director: it has that director's address as the source, and its own address as the peer. */
export const fault: FaultByVersion = version => ({
  title: 'the standby director has unicast_src_ip and unicast_peer of the active one',
  kind: 'configuration',
  cause: [
    edit(
      'd2',
      `/^vrrp_instance VI_WEB {/a\\    unicast_src_ip ${addressOf('d1')}\\n    unicast_peer {\\n        ${addressOf('d2')}\\n    }`,
    ),
    reload('d2'),
  ],
  seen: [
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
  besides: ['pair-unicast'],
  reader: { byHand: 'fix' },
  fix: restore('d2'),
})
