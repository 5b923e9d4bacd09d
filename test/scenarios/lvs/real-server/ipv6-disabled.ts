import { inBothTables } from '../../../lab/topologies/lvs/alarms.ts'
import { addressOf, vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const set = (value: 0 | 1) =>
  `sysctl -qw ${['all', 'lo', 'eth0'].map(name => `net.ipv6.conf.${name}.disable_ipv6=${value}`).join(' ')}`
const rip = addressOf('r1', 6)
const addAddresses = `ip address add ${rip}/64 dev eth0 nodad
ip address add ${vips.web6}/128 dev lo nodad
ip address add ${vips.mark6}/128 dev lo nodad`

/** The kernel removes all IPv6 addresses, so nothing on this host shows any more that it has IPv6 services. */
export const scenario: LvsScenario = {
  title: 'IPv6 is disabled on a real server',
  topology: lvs(),
  cause: [{ r1: set(1) }],
  expect: {
    state: 'CRITICAL',
    rule: 'ipv6-off',
    on: 'r1',
    alarms: [
      {
        by: 'real server r1',
        rule: 'ipv6-off',
        state: 'CRITICAL',
        names: ['lo and eth0', vips.web6, vips.mark6],
        advice: 'sysctl -w net.ipv6.conf.all.disable_ipv6=0',
        within: 3,
      },
      ...inBothTables({ rule: 'real-server-missing', state: 'WARNING', names: [rip], within: 14 }),
    ],
    quiet: near.realServer,
    // Until the directors have removed it.
    mayAlarm: { 'web IPv6': ['connections-failed'] },
  },
  reader: { byHand: [{ r1: addAddresses }] },
  repair: [{ r1: `${set(0)}\n${addAddresses}` }],
}
