import { perform } from '../../../lab/runner/work.ts'
import { copy, load, remove } from '../../../lab/topologies/lvs/changes.ts'
import { settle, startService, stopService } from '../../../lab/topologies/lvs/cluster.ts'
import { outerVips, prefixed } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { copiesDiffer, isMissing, untilRemoved } from '../../../lab/topologies/lvs/transients.ts'
import { watchNames } from '../../../lab/topologies/lvs/watches.ts'

const onLo = (verb: 'add' | 'del') =>
  outerVips.map(vip => `ip address ${verb} ${prefixed(vip)} dev lo\n`).join('')
const without = remove('r2')

/** First the service, then the VIPs, then the configuration of each director. Then everything is added again. */
export const scenario: LvsScenario = {
  title: 'a real server is removed in the right order, first its service and then its VIPs, and added again',
  topology: lvs(),
  cause: async (cluster, during) => {
    await perform(cluster, [{ r2: stopService }])
    await during.wait(5)
    await perform(cluster, [{ r2: onLo('del') }])
    await during.round()
    await perform(cluster, [load('d1', without)])
    await during.wait(3)
    await perform(cluster, [load('d2', without), copy('m', without)])
    await during.round()

    await perform(cluster, [{ r2: onLo('add') + startService() }])
    await during.wait(5)
    await perform(cluster, [load('d1')])
    await during.wait(3)
    await perform(cluster, [load('d2'), copy('m')])
    await settle(cluster)
  },
  clients: 'are served',
  expect: {
    state: 'OK',
    // The site file still names the real server.
    besides: ['site-outdated'],
    quiet: watchNames,
    transients: [
      ...untilRemoved,
      ...copiesDiffer,
      ...isMissing(
        60,
        'its service was stopped as planned, but the configuration still contains it, or is just being loaded again',
      ),
      {
        by: ['real server r2'],
        rule: 'drained',
        state: 'WARNING',
        atMost: 150,
        why: 'it was removed as planned, in the right order. With --state drained=ok the check reports nothing',
      },
      {
        by: ['real server r2'],
        rule: 'service-down',
        state: 'CRITICAL',
        atMost: 12,
        why: 'the service stops first and starts last, while the VIPs are still on the real server',
      },
      {
        by: ['web IPv4'],
        rule: 'realserver-failed',
        state: 'WARNING',
        atMost: 60,
        why: 'the check connects to it directly until the copy of the configuration no longer contains it',
      },
    ],
  },
}
