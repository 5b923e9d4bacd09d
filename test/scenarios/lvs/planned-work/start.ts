import { stopKeepalived } from '../../../lab/topologies/lvs/changes.ts'
import {
  isMaster,
  settle,
  startKeepalived,
  startService,
  stopService,
  waitForDirector,
} from '../../../lab/topologies/lvs/cluster.ts'
import { servicesByVip } from '../../../lab/topologies/lvs/failover.ts'
import { directors } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { type WatchName, watchNames } from '../../../lab/topologies/lvs/watches.ts'

const servers = ['r1', 'r2', 'r3', 'r4', 'n1'] as const

const notStarted: readonly (readonly [readonly WatchName[], readonly string[]])[] = [
  [
    ['real server r1', 'real server r2', 'real server n1'],
    ['service-down', 'gateway', 'addresses-unreadable', 'settings-unreadable'],
  ],
  [
    ['director d1', 'director d2'],
    ['keepalived-not-running', 'child-missing', 'table-empty', 'addresses-unreadable'],
  ],
  [['drift d1', 'drift d2'], ['virtual-server-missing']],
  [['ping'], ['no-reply', 'unreachable', 'loss', 'slow', 'ping-hung']],
  [['conflict'], ['vip-unanswered', 'hand-over', 'cannot-ask']],
  [
    [...servicesByVip, 'host r1'],
    ['no-answer', 'unreachable', 'refused', 'broken-off', 'connections-failed', 'vip-failed', 'slow'],
  ],
]

export const scenario: LvsScenario = {
  title: 'the whole cluster starts: first the services, then keepalived on both directors',
  topology: lvs({ beginsBroken: true }),
  prepare: async ({ hosts: on }) => {
    await Promise.all([
      ...directors.map(name => on[name].shell(stopKeepalived)),
      ...servers.map(name => on[name].shell(stopService)),
    ])
  },
  cause: async (cluster, during) => {
    const { hosts: on } = cluster
    // The services first: the health checks start at once, and remove services that do not listen yet.
    for (const name of servers) {
      // The watches must also see the cluster without its services.
      await during.wait(2)
      await on[name].shell(startService())
    }
    // If both start at once on a busy processor, keepalived may split its sync group. The alarms about that are right.
    await on.d1.shell(startKeepalived)
    await waitForDirector(cluster.guest, 'd1', isMaster)
    await on.d2.shell(startKeepalived)
    await settle(cluster)
  },
  clients: 'are served',
  expect: {
    state: 'OK',
    quiet: watchNames,
    transients: notStarted.flatMap(([by, rules]) =>
      rules.flatMap(rule =>
        (['WARNING', 'CRITICAL', 'UNKNOWN'] as const).map(state => ({
          by,
          rule,
          state,
          why: 'it has not started yet: the services start one after the other, and VRRP waits four seconds before it takes the VIPs',
        })),
      ),
    ),
  },
}
