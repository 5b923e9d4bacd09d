import { servicesMayFail } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near, watches } from '../../../lab/topologies/lvs/watches.ts'

const rule =
  'PREROUTING -p tcp --dport 8080 -m addrtype --dst-type LOCAL -j DNAT --to-destination 172.17.0.2:80'

export const scenario: LvsScenario = {
  title: 'the DNAT rule of a removed container takes port 8080 before IPVS sees it',
  topology: lvs({ watch: { 'director d1 as root': { ...watches['director d1'], root: true } } }),
  cause: { d1: `iptables -t nat -I ${rule}` },
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'firewall-refuses',
    on: 'd1',
    alarms: [
      {
        by: 'director d1 as root',
        rule: 'firewall-refuses',
        state: 'CRITICAL',
        names: ['192.0.2.10:8080', '172.17.0.2'],
        within: 10,
      },
    ],
    quiet: near.service,
    mayAlarm: { persistent: servicesMayFail.persistent },
  },
  repair: { d1: `iptables -t nat -D ${rule}` },
}
