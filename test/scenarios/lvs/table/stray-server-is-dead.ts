import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const entry = '-t 192.0.2.10:8080 -r 192.0.2.29:8080'

/** Persistence binds one client to the dead server. All other clients and the test requests are served. */
export const scenario: LvsScenario = {
  title: 'a real server that is only in the IPVS table is switched off, and keeps a persistent client',
  source: { modelled: 'https://github.com/aledbf/kube-keepalived-vip/issues/117' },
  topology: lvs(),
  cause: [
    { d1: `ipvsadm -a ${entry} -g -w 1000` },
    {
      x: `(while :; do curl -s -m 2 http://192.0.2.10:8080/ || :; sleep 1; done) >/dev/null 2>&1 &
echo $! >/run/client.pid; sleep 2`,
    },
    { d1: `ipvsadm -e ${entry} -g -w 1; sleep 5` },
  ],
  expect: {
    state: 'CRITICAL',
    rule: 'real-server-stray',
    on: 'd1',
    says: [/192\.0\.2\.29 does not answer its clients/],
    alarms: [
      {
        by: 'director d1',
        rule: 'clients-unanswered',
        state: 'CRITICAL',
        names: ['192.0.2.10:8080', '192.0.2.29'],
      },
      { by: 'drift d1', rule: 'real-server-stray', state: 'WARNING', names: ['192.0.2.29:8080'] },
    ],
    quiet: near.table,
  },
  repair: [{ x: 'kill $(cat /run/client.pid)' }, { d1: `ipvsadm -d ${entry} || :` }],
}
