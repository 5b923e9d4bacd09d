import { aQuarterOf8 } from '../../../lab/topologies/lvs/clients.ts'
import type { Step } from '../../../lab/topologies/lvs/cluster.ts'
import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { addressOf, directors } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const far = '203.0.113.24'
const [router, server] = [addressOf('x'), addressOf('r4')]

/** The unknown host x becomes a router, and the fourth real server moves into the network behind it. */
const behindRouter: readonly Step[] = [
  { r4: `ip address add ${far}/32 dev lo` },
  {
    x: `echo 1 >/proc/sys/net/ipv4/ip_forward
echo 0 >/proc/sys/net/ipv4/conf/all/send_redirects
echo 0 >/proc/sys/net/ipv4/conf/eth0/send_redirects
ip route add ${far}/32 via ${server}`,
  },
  ...directors.map(on => ({ [on]: `ip route add ${far}/32 via ${router}` })),
]

/** Its health check still passes: it can be routed. */
export const scenario: LvsScenario = {
  title: 'a real server for direct routing is moved behind a router',
  topology: lvs(),
  cause: [
    ...behindRouter,
    ...directors.flatMap(on => [edit(on, `s/real_server ${server} 80 /real_server ${far} 80 /`), reload(on)]),
  ],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'real-server-off-link',
    on: 'd1',
    // Neither the site file nor the routes of the monitoring host know the new address.
    besides: ['site-outdated', 'own-network'],
    alarms: [
      ...directors.map(
        name =>
          ({
            by: `director ${name}`,
            rule: 'real-server-off-link',
            state: 'CRITICAL',
            names: [far, '192.0.2.10 80', router],
            advice: `ip route get ${far}`,
            within: 5,
          }) as const,
      ),
      {
        by: 'web IPv4',
        rule: 'vip-failed',
        or: ['connections-failed'],
        state: 'CRITICAL',
        names: [aQuarterOf8],
        within: 12,
      },
    ],
    quiet: near.configuration,
  },
  repair: [
    ...directors.flatMap(restore),
    ...directors.map(on => ({ [on]: `ip route del ${far}/32` })),
    {
      x: `ip route del ${far}/32
echo 0 >/proc/sys/net/ipv4/ip_forward
echo 1 >/proc/sys/net/ipv4/conf/all/send_redirects
echo 1 >/proc/sys/net/ipv4/conf/eth0/send_redirects`,
    },
    { r4: `ip address del ${far}/32 dev lo` },
  ],
}
