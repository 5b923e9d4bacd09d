import { silent } from '../../../lab/topologies/lvs/alarms.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'the syslog daemon of the active director is killed, and nobody writes the log',
  topology: lvs(),
  cause: [{ d1: 'kill -9 $(pidof syslogd)' }],
  clients: 'are served',
  expect: {
    state: 'UNKNOWN',
    rule: 'log-silent',
    on: 'd1',
    alarms: [silent],
    quiet: near.director,
  },
  repair: [{ d1: 'pidof syslogd || syslogd -O /var/log/messages' }],
}
