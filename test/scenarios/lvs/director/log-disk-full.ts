import { silent } from '../../../lab/topologies/lvs/alarms.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** keepalived and the syslog daemon do not notice it: all new messages are lost. */
export const scenario: LvsScenario = {
  title: 'the disk with the log of the active director is full',
  topology: lvs(),
  cause: [{ d1: 'mount -o remount,size=1m /var/log\ncat /dev/zero >/var/log/core 2>/dev/null || true' }],
  clients: 'are served',
  expect: {
    state: 'UNKNOWN',
    rule: 'log-silent',
    on: 'd1',
    alarms: [silent],
    quiet: near.director,
  },
  repair: [{ d1: 'rm /var/log/core\nmount -o remount,size=50% /var/log' }],
}
