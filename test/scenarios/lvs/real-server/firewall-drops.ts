import { inBothTables } from '../../../lab/topologies/lvs/alarms.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { filterOfR1, near } from '../../../lab/topologies/lvs/watches.ts'

const refusal = 'INPUT -p tcp --dport 80 -j DROP'

/** The health checks notice it, so clients do not. */
export const scenario: LvsScenario = {
  title: 'the firewall of a real server drops packets to port 80',
  topology: lvs({ watch: { 'real server r1 as root': filterOfR1 } }),
  cause: [{ r1: `iptables -I ${refusal}\nip6tables -I ${refusal}` }],
  clients: 'are served',
  expect: {
    // The agent of the real server knows why its port does not answer.
    state: 'CRITICAL',
    rule: 'firewall-refuses',
    on: 'r1',
    alarms: [
      {
        by: 'host r1',
        rule: 'no-answer',
        state: 'CRITICAL',
        names: ['192.0.2.21:80', '6 s'],
        within: 3,
      },
      {
        by: 'real server r1 as root',
        rule: 'firewall-refuses',
        state: 'CRITICAL',
        names: ['192.0.2.10', '--dport 80 -j DROP'],
        advice: 'iptables -D INPUT -p tcp -m tcp --dport 80 -j DROP',
        within: 3,
      },
      ...inBothTables({
        rule: 'real-server-missing',
        state: 'WARNING',
        names: [/192\.0\.2\.21:80|\[2001:db8::21\]:80/],
        within: 12,
      }),
      {
        by: 'web IPv4',
        rule: 'realserver-failed',
        state: 'WARNING',
        names: ['192.0.2.21:80', '7 s'],
        within: 12,
        // Until the directors have removed it.
        before: ['vip-failed'],
      },
    ],
    quiet: near.realServer,
  },
  repair: [{ r1: `iptables -D ${refusal}\nip6tables -D ${refusal}` }],
}
