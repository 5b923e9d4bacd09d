import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** keepalived accepts them, but scripts that read the file may not: advice, and a WARNING for those who want one. */
export const scenario: LvsScenario = {
  title: 'an editor saves keepalived.conf with Windows line endings (CR LF)',
  topology: lvs({
    watch: { 'strict d1': { on: 'd1', check: 'check_keepalived_config', argv: ['--strict'] } },
  }),
  cause: [edit('d1', 's/$/\\r/'), reload('d1')],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'crlf',
    on: 'd1',
    alarms: [
      {
        by: 'strict d1',
        rule: 'crlf',
        state: 'WARNING',
        names: ['/etc/keepalived/keepalived.conf', 'CR LF'],
        advice: "sed -i 's/\\r$//' /etc/keepalived/keepalived.conf",
        within: 3,
      },
    ],
    quiet: near.configuration,
  },
  repair: [{ d1: "sed -i 's/\\r$//' /etc/keepalived/keepalived.conf" }, ...restore('d1')],
}
