import type {
  ConflictFacts,
  HostFacts,
  InstanceFacts,
  VipFacts,
} from '../../../lib/checks/vip-conflict/facts.ts'
import type { ArpRound } from '../../../lib/host/network/arp/round.ts'
import { success } from '../../../lib/host/probes/outcome.ts'

/** The LAN of the scenarios, as the monitoring host sees it: two directors, a real server, and a host that nobody knows. */

export const vip = '192.0.2.10'
const macOf = (number: number) => `00:00:5e:00:53:0${number}`
export const [lvs1, lvs2, web1, stranger] = [macOf(1), macOf(2), macOf(3), macOf(4)]

const host = (role: HostFacts['role'], name: string, mac: string, address: string): HostFacts => ({
  role,
  name,
  address,
  macs: [mac],
  isThisHost: false,
})
export const hosts = [
  host('director', 'lvs1', lvs1, '192.0.2.1'),
  host('director', 'lvs2', lvs2, '192.0.2.2'),
  host('realserver', 'web1', web1, '192.0.2.21'),
]
/** The same, and lvs1 is where the check runs. */
export const hostsOnLvs1 = hosts.map(each => ({ ...each, isThisHost: each.name === 'lvs1' }))

export const onEth0 = {
  interface: 'eth0',
  running: true,
  held: false,
  onLoopback: false,
  dadFailed: false,
}

/** Three requests, each answered by all of these. */
export const answeredBy = (...macs: readonly string[]): ArpRound => ({
  sent: 3,
  replies: 3 * macs.length,
  answers: [0, 1, 2].flatMap(() => macs.map(mac => ({ mac }))),
})

/** Three requests, each answered once: by these, in this order. */
export const answeredInTurn = (...macs: readonly string[]): ArpRound => ({
  sent: 3,
  replies: macs.length,
  answers: macs.map(mac => ({ mac })),
})

/** This host's neighbour entry of the VIP. */
export const entryOf = (mac: string, state = 'STALE') => ({ address: vip, device: 'eth0', mac, state })

/** What the check has gathered: of the VIP, and what differs from this LAN otherwise. */
export function factsOf(about: Partial<VipFacts>, others: Partial<ConflictFacts> = {}): ConflictFacts {
  return {
    vips: [{ vip, family: 4, place: success(onEth0), ...about }],
    hosts,
    ownMacs: ['00:00:5e:00:53:05'],
    otherAddresses: [],
    instances: [],
    otherClusters: [],
    ...others,
  }
}

/** An instance of keepalived.conf. */
export function instanceOf(about: Partial<InstanceFacts> = {}): InstanceFacts {
  return {
    name: 'VI_1',
    interface: 'eth0',
    family: 4,
    vrid: 51,
    interval: 1,
    unicast: false,
    group: undefined,
    vips: [vip],
    excluded: [],
    ...about,
  }
}
