import type { AdvertSender, ArpRound, Neighbour } from '@lvs/host/network'
import type { Failure, Outcome } from '@lvs/host/probes'

/**
 * What the check has read and received.
 * It is plain JSON without passwords, so that the facts of an incident can become a test fixture.
 */
export interface ConflictFacts {
  /** Why the check probed no VIP at all. */
  readonly problem?: Failure
  readonly vips: readonly VipFacts[]
  /** VIPs outside the networks of this director for which no host on its link has responded. They are not in `vips`. */
  readonly routed?: readonly RoutedVip[]
  /** The names of the instances of --config, if none of them has a VIP. */
  readonly withoutVips?: readonly string[]
  /** On a director without VRRP: its VIPs that are not on an interface in their network. They are not in `vips`. */
  readonly withoutVrrp?: readonly string[]
  /** The directors, and the real servers that responded. */
  readonly hosts: readonly HostFacts[]
  /** --config is the file of this host, so it is a director. */
  readonly isDirector?: true
  /** The keepalived of this director does not run. */
  readonly isStopped?: true | undefined
  /** The MACs of this host. */
  readonly ownMacs: readonly string[]
  /** Other addresses of the MACs that responded, according to this host's neighbour table. */
  readonly otherAddresses: readonly Neighbour[]
  /** The VRRP instances of --config. */
  readonly instances: readonly InstanceFacts[]
  /** The VRRP instances of each --neighbour. */
  readonly otherClusters: readonly {
    readonly file: string
    readonly instances: Outcome<readonly InstanceFacts[]>
  }[]
  /** Why the check could not read --peer. */
  readonly peerProblem?: Failure
  /** The adverts that --listen received on each interface. */
  readonly adverts?: readonly AdvertFacts[]
}

export interface RoutedVip {
  readonly vip: string
  readonly held: boolean
  /** The interface on which the check has probed the VIP. Absent if it has sent no request. */
  readonly askedOn?: string
}

export interface VipFacts {
  readonly vip: string
  readonly family: 4 | 6
  readonly place: Outcome<VipPlace>
  /** This host's neighbour entry of the VIP before the check sent its first request. */
  readonly oldEntry?: Neighbour
  /** One round of requests, or two if the first was unclear: the last one counts. */
  readonly rounds?: readonly ArpRound[]
  /** Why the check could not send requests. */
  readonly problem?: Failure
  /** The fallback result: a ping made the kernel resolve the VIP. */
  readonly byKernel?: { readonly answered: boolean; readonly entry?: Neighbour }
  /** True if the program for the requests is missing because the setup could not install it. */
  readonly isExcused?: boolean
}

/** The interface through which the requests for a VIP leave this host, and the state of the VIP there. */
export interface VipPlace {
  readonly interface: string
  /** False if the interface is down. */
  readonly running: boolean
  /** This host holds the VIP, and responds for it. */
  readonly held: boolean
  /** The VIP is on a loopback or in a local route of this host, as on a real server. */
  readonly onLoopback: boolean
  /** The kernel found another host with the VIP (IPv6). */
  readonly dadFailed: boolean
}

export interface HostFacts {
  readonly role: 'director' | 'realserver'
  readonly name: string
  readonly address?: string
  /** Empty if its address did not respond. */
  readonly macs: readonly string[]
  readonly isThisHost: boolean
  /** It comes from --director or --realserver. A host name gives one entry for each of its addresses. */
  readonly isGiven?: true
  /** For a director whose address may be in another network than the VIPs: the interfaces that lead to it. */
  readonly seenOn?: readonly string[]
}

export interface InstanceFacts {
  readonly name: string
  readonly interface: string | undefined
  readonly family: 4 | 6
  readonly vrid: number
  /** Seconds between two adverts. */
  readonly interval: number
  readonly unicast: boolean
  /** The multicast address of its adverts. */
  readonly group: string | undefined
  /** The VIPs that its adverts contain. */
  readonly vips: readonly string[]
  /** Those of virtual_ipaddress_excluded. */
  readonly excluded: readonly string[]
  /** By VIP: the interface of each one that is neither on `interface` nor on its vmac. */
  readonly devices?: Readonly<Record<string, string>>
}

export function allVipsOf({ vips, excluded }: InstanceFacts): readonly string[] {
  return [...vips, ...excluded]
}

export function instanceOf(vip: string, instances: readonly InstanceFacts[]): InstanceFacts | undefined {
  return instances.find(instance => allVipsOf(instance).includes(vip))
}

/** The instances of --config with this virtual router. Instances in different networks may have the same VRID. */
export function instancesOf(
  router: Pick<InstanceFacts, 'vrid' | 'family'>,
  { instances }: ConflictFacts,
): InstanceFacts[] {
  return instances.filter(({ vrid, family }) => vrid === router.vrid && family === router.family)
}

export interface AdvertFacts {
  readonly interface: string
  readonly seconds: number
  readonly senders: Outcome<readonly AdvertSender[]>
}

/** True if two hosts responded with the same MAC, as two MASTERs of one virtual router do: each request got two responses. */
export function isAnsweredTwice({ answers, sent }: ArpRound, mac: string): boolean {
  if (sent === undefined || sent < 2) return false
  const own = answers.filter(answer => answer.mac === mac)
  if (own.some(({ request }) => request === undefined)) return own.length >= 2 * sent
  // At a failover the new MASTER sends several packets without a request. They all follow one request.
  const requests = Array.from({ length: sent }, (_, at) => at)
  return requests.every(at => own.filter(({ request }) => request === at).length >= 2)
}
