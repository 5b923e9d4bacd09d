import { isNewer } from '../../../../lib/host/keepalived-conf/version.ts'
import { nobodyAnswers, nobodyHolds } from '../../../lab/topologies/lvs/failover.ts'
import { addressOf, directors } from '../../../lab/topologies/lvs/network.ts'
import { startStranger, stopStranger } from '../../../lab/topologies/lvs/stranger.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const rejected = {
  rule: 'log-errors',
  state: 'CRITICAL',
  names: ['VI_WEB', 'virtual_router_id'],
  within: 12,
  advice: 'tcpdump -nn -v -c 20 -i eth0 ip proto 112',
} as const

const taken = {
  rule: 'vrid-taken',
  state: 'CRITICAL',
  names: [addressOf('x'), 'VRID 51', 'VI_WEB'],
  // The other director may take the VIPs within ten seconds.
  within: 25,
  advice: 'use a free virtual_router_id',
} as const

/**
 * Until 2.3.2 each cluster rejects the adverts of the other and keeps its role: only the log shows it. Later versions accept
 * them, so the cluster with the lower priority gives up all its VIPs.
 */
export const scenario = (version: string): LvsScenario => {
  const isRejected = isNewer('2.3.3', version)
  return {
    title: 'another cluster in the network uses the same virtual_router_id',
    topology: lvs(),
    cause: [startStranger({ version: 3, priority: 200 })],
    expect: {
      state: 'CRITICAL',
      rule: 'log-errors',
      on: 'd1',
      alarms: isRejected
        ? directors.map(name => ({ by: `director ${name}`, ...rejected }))
        : [...directors.map(name => ({ by: `director ${name}`, ...taken })), nobodyHolds, ...nobodyAnswers],
      quiet: near.director,
    },
    repair: [stopStranger],
  }
}
