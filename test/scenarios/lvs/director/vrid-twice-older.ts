import type { Alarm } from '../../../lab/runner/scenario.ts'
import { directors } from '../../../lab/topologies/lvs/network.ts'
import { startStranger, stopStranger } from '../../../lab/topologies/lvs/stranger.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** keepalived rejects its adverts because of their version, before it compares the VIPs. */
export const scenario: LvsScenario = {
  title: 'another cluster with VRRP version 2 uses the same virtual_router_id',
  topology: lvs(),
  cause: [startStranger({ version: 2, priority: 50 })],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'log-errors',
    on: 'd1',
    alarms: directors.map(
      (name): Alarm => ({
        by: `director ${name}`,
        rule: 'log-errors',
        state: 'CRITICAL',
        names: ['VI_WEB', 'version 2', 'version 3'],
        within: 12,
        advice: 'tcpdump -nn -v -c 20 -i eth0',
      }),
    ),
    quiet: near.director,
  },
  repair: [stopStranger],
}
