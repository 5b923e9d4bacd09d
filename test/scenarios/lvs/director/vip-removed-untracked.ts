import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { conflictOf, near, pingOf } from '../../../lab/topologies/lvs/watches.ts'

const add = 'ip addr add 192.0.2.11/24 dev eth0'

/** With no_track, keepalived does not notice it, like all versions before 2.0: the VIP stays missing. */
export const scenario: LvsScenario = {
  title: 'a VIP with no_track is removed from the active director by hand',
  topology: lvs({
    watch: { 'conflict of the VIP': conflictOf(vips.mark), 'ping of the VIP': pingOf(vips.mark) },
  }),
  cause: [
    edit('d1', 's,192.0.2.11/24,& no_track,'),
    reload('d1'),
    { d1: 'ip address del 192.0.2.11/24 dev eth0' },
  ],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'vip-partly-bound',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'vip-partly-bound',
        state: 'CRITICAL',
        names: ['VI_WEB', '1 of', '192.0.2.11'],
        within: 4,
        advice: 'systemctl restart keepalived',
      },
      {
        by: 'conflict of the VIP',
        rule: 'vip-unanswered',
        state: 'CRITICAL',
        names: ['192.0.2.11'],
        within: 12,
      },
      {
        by: 'ping of the VIP',
        rule: 'no-reply',
        or: ['unreachable'],
        state: 'CRITICAL',
        names: ['192.0.2.11'],
        within: 12,
      },
      {
        by: 'by mark',
        rule: 'unreachable',
        or: ['no-answer'],
        state: 'CRITICAL',
        names: ['192.0.2.11:8088'],
        within: 15,
      },
    ],
    quiet: near.director,
  },
  repair: [...restore('d1'), { d1: `ip -o address show | grep -qF ' 192.0.2.11/' || ${add}` }],
}
