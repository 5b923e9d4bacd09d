import { aQuarterOf8 } from '../../../lab/topologies/lvs/clients.ts'
import { vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { filterOfR1, near } from '../../../lab/topologies/lvs/watches.ts'

const refusal = `INPUT -d ${vips.web} -p tcp --dport 80 -j DROP`

/** The health checks still pass: they use the own address of the real server. */
export const scenario: LvsScenario = {
  title: 'the firewall of a real server drops packets to port 80 of the VIP',
  topology: lvs({ watch: { 'real server r1 as root': filterOfR1 } }),
  cause: [{ r1: `iptables -I ${refusal}` }],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'firewall-refuses',
    on: 'r1',
    consequence: { rule: 'vip-failed' },
    alarms: [
      {
        by: 'web IPv4',
        rule: 'vip-failed',
        state: 'CRITICAL',
        names: [aQuarterOf8, 'all 4 real servers'],
        advice: `check_lvs_realserver --firewall --vip ${vips.web}`,
        within: 3,
      },
      {
        by: 'real server r1 as root',
        rule: 'firewall-refuses',
        state: 'CRITICAL',
        names: ['port 80', `-d ${vips.web}/32`],
        advice: 'iptables -D INPUT -d 192.0.2.10/32 -p tcp -m tcp --dport 80 -j DROP',
        within: 3,
      },
    ],
    quiet: near.realServer,
  },
  repair: [{ r1: `iptables -D ${refusal}` }],
}
