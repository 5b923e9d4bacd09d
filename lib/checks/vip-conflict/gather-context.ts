import type { Arping, Interface, Neighbour } from '@lvs/host/network'
import type { Outcome, Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { InstanceFacts } from './facts.ts'
import type { ConflictOptions } from './options.ts'

/** The options, probes and host facts that all ARP and neighbour discovery requests need. */
export interface RequestContext {
  readonly options: ConflictOptions
  readonly probes: Probes
  readonly deadline: Deadline
  readonly instances: readonly InstanceFacts[]
  readonly interfaces: Outcome<readonly Interface[]>
  /** This host's neighbour table before the first request. */
  readonly neighbours: readonly Neighbour[]
  /** By VIP: the interface on which a host responds for it, although the route of this host leads elsewhere. */
  readonly links?: ReadonlyMap<string, string>
  /** Undefined if all VIPs are IPv6. */
  readonly arping?: Outcome<Arping>
}
