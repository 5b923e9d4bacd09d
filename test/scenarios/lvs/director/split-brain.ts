import { roleOfSecond, servicesMayFail, takenOver } from '../../../lab/topologies/lvs/failover.ts'
import { directors } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const programs = ['iptables', 'ip6tables'] as const
const filter = (how: string) =>
  directors.map(on => ({
    [on]: programs.map(program => `${program} ${how} INPUT -p vrrp -j DROP\n`).join(''),
  }))

/** Each director looks fine on its own. Only a check from outside finds the problem. */
export const scenario: LvsScenario = {
  title: 'a firewall drops VRRP between the directors, and both are MASTER',
  topology: lvs({ watch: roleOfSecond }),
  cause: filter('-I'),
  expect: {
    state: 'CRITICAL',
    rule: 'split-brain',
    alarms: [
      {
        by: 'conflict',
        rule: 'split-brain',
        state: 'CRITICAL',
        names: ['d1', 'd2'],
        within: 12,
        advice: 'protocol 112',
      },
      { ...takenOver, advice: 'check_vip_conflict' },
    ],
    quiet: near.director,
    mayAlarm: servicesMayFail,
  },
  repair: filter('-D'),
}
