import { restartKeepalived } from '../../../lab/topologies/lvs/changes.ts'
import { settle } from '../../../lab/topologies/lvs/cluster.ts'
import { servicesByVip } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { statesOfLoss } from '../../../lab/topologies/lvs/transients.ts'
import { watchNames } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title:
    'keepalived is restarted on the standby director, then on the active one: its VIPs move away and back',
  topology: lvs(),
  cause: async (cluster, during) => {
    for (const name of ['d2', 'd1'] as const) {
      await cluster.hosts[name].shell(restartKeepalived)
      await settle(cluster)
      await during.wait(5)
    }
  },
  clients: 'are served',
  expect: {
    state: 'OK',
    quiet: watchNames,
    transients: [
      ...(['keepalived-not-running', 'child-missing'] as const).map(rule => ({
        by: ['director d1', 'director d2'] as const,
        rule,
        state: 'CRITICAL' as const,
        atMost: 5,
        why: 'keepalived is not running between its stop and its start',
      })),
      {
        by: ['drift d1', 'drift d2'],
        rule: 'virtual-server-missing',
        state: 'CRITICAL',
        atMost: 5,
        why: 'keepalived removes its IPVS table when it stops, and writes it again when it starts',
      },
      {
        by: ['conflict'],
        rule: 'hand-over',
        state: 'UNKNOWN',
        atMost: 5,
        why: 'the VIPs move away and back within five seconds, and each of the two rounds of requests meets a move',
      },
      {
        by: ['conflict'],
        rule: 'stale-neighbour',
        state: 'WARNING',
        atMost: 5,
        why: 'the VIPs moved after the check had read the neighbour table, and before its first request',
      },
      ...statesOfLoss.flatMap(state =>
        (['vip-failed', 'connections-failed', 'broken-off', 'refused', 'no-answer'] as const).map(rule => ({
          by: servicesByVip,
          rule,
          state,
          atMost: 5,
          why: 'a request is lost while the VIPs move: the other director does not know its connection yet',
        })),
      ),
      ...statesOfLoss.flatMap(state =>
        (['loss', 'no-reply'] as const).map(rule => ({
          by: ['ping'] as const,
          rule,
          state,
          atMost: 5,
          why: 'no director has the VIPs for up to a second, and the five packets of a ping take no longer',
        })),
      ),
    ],
  },
}
