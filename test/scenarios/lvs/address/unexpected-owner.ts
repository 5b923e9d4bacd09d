import { moveBack, moveToSecond } from '../../../lab/topologies/lvs/move.ts'
import { hosts, vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** The service works, so only a check with --owner reports it. */
export const scenario: LvsScenario = {
  title: 'the standby director gets a higher priority than the active one: the VIPs move to it',
  topology: lvs({
    watch: {
      owner: {
        on: 'm',
        check: 'check_vip_conflict',
        argv: [
          ...['-H', vips.web, '-H', vips.web6, '--owner', 'd1'],
          ...['--director', `d1=${hosts.d1.mac}`, '--director', `d2=${hosts.d2.mac}`],
        ],
      },
    },
  }),
  cause: moveToSecond,
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'unexpected-owner',
    alarms: [
      {
        by: 'owner',
        rule: 'unexpected-owner',
        state: 'WARNING',
        names: [/192\.0\.2\.10|2001:db8::10/, 'd2', 'd1'],
        within: 10,
      },
    ],
    quiet: near.address,
  },
  repair: moveBack,
}
