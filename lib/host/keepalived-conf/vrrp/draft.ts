/** Drafts of the VRRP blocks: the mutable objects that collect their settings while keepalived.conf is parsed. */

import type { LineMark } from '#data/mark.ts'
import type { BlockDraft, Written } from '../keyword.ts'
import type { NamedInterface, Script } from '../model.ts'
import { nameOf } from '../report.ts'
import type { Statement, Word } from '../tree.ts'

/** A block that names interfaces in its routes, rules, addresses and lists. */
export interface NamingDraft extends BlockDraft {
  /** All blocks share this list. */
  readonly interfaces: NamedInterface[]
}

/** Collects everything that the VRRP process reads, block by block. */
export interface VrrpProcessDraft extends NamingDraft {
  readonly instances: InstanceDraft[]
  readonly groups: GroupDraft[]
  readonly scripts: TrackScript[]
  /** Names that are defined so far and may be tracked, with their default weights. */
  readonly trackable: Readonly<Record<Exclude<TrackKind, 'interface'>, Map<string, Weight>>>
  /** The names of vmac interfaces, each with the instance that uses it. */
  readonly vmacNames: Map<string, string>
  readonly trackGroups: Set<string>
  /** The interface of the IPVS sync daemon. */
  syncDaemon: string | undefined
  /** Interfaces that are in a garp_group. */
  readonly garp: Set<string>
}

/** A vrrp_script, and the place of its name. */
interface TrackScript {
  readonly name: string
  readonly mark: LineMark
  readonly script: Script
  readonly interval: number
  readonly fall: number
  readonly rise: number
}

/** How the failure of something changes the priority of an instance. 0 means that the instance enters FAULT state. */
export interface Weight {
  readonly weight: number
  /** True if success has this effect instead of failure. */
  readonly isReversed: boolean
  /** The path of a tracked file. */
  readonly path?: string
  /** The name of a tracked process, if that is one plain word. */
  readonly looksFor?: string
  /** Where the weight is written. Absent if the weight is a default. */
  readonly weightMark?: LineMark
  /** terminate_delay and fork_delay of a tracked process. */
  readonly downDelay?: number
  readonly upDelay?: number
}

/** Something that an instance or a sync group tracks. */
export interface TrackedEntry extends Weight {
  readonly name: string
  readonly mark: LineMark
}
export type TrackKind = 'script' | 'interface' | 'file' | 'process' | 'bfd'

/** The common part of instances and sync groups: they track things and run scripts when their state changes. */
export interface StateDraft extends NamingDraft {
  readonly world: VrrpProcessDraft
  readonly name: string
  readonly mark: LineMark
  readonly tracks: Readonly<Record<TrackKind, TrackedEntry[]>>
  /** The entries of its lists, such as `interface eth0` or `peer 192.0.2.3`. Searching the lists would need quadratic time. */
  readonly listed: Set<string>
  readonly scripts: Script[]
}

export interface GroupDraft extends StateDraft {
  members?: readonly Word[]
  /** The group block, if it is empty: messages point to its end. */
  end?: Statement
  /** sync_group_tracking_weight: weights have an effect in this group. */
  weighted?: Written<boolean>
}

/** An address line that keepalived uses. */
export interface AddressLine {
  readonly family: 4 | 6
  readonly address: string
  readonly prefix: number
  readonly device: Written<string> | undefined
  readonly label: string | undefined
  /** True if keepalived puts the address on a separate vmac interface. */
  readonly vmac: boolean
  /**
   * True if keepalived tells the kernel not to use the address as a source address.
   * This is the default for an IPv6 address with /128.
   */
  readonly deprecated: boolean
  readonly mark: LineMark
}

/** A key line of an auth_hmac block. It contains secrets. */
export interface KeyLine {
  readonly id: number | undefined
  readonly mark: LineMark
  /** Why keepalived refuses it. */
  readonly problem?: string
  /** All words after the keyword. */
  readonly secrets: readonly string[]
  /** The key itself. Undefined if the key is in a file. */
  readonly bytes?: string
  readonly file?: string
}

export interface HmacDraft extends BlockDraft {
  readonly mark: LineMark
  readonly keys: KeyLine[]
  activeKey?: Written<number>
  mode?: Written<string>
  antiReplay?: Written<string>
}

/** An instance while it is read: only what is written, without derived settings. */
export interface InstanceDraft extends StateDraft {
  readonly statement: Statement
  family?: 4 | 6
  version?: Written<2 | 3>
  interface?: Written<string> | undefined
  state?: Written<'MASTER' | 'BACKUP'>
  routerId?: Written<number>
  priority?: Written<number>
  advertInterval?: Written<number>
  authType?: Written<string>
  authPass?: Written<string>
  hmac?: HmacDraft
  nopreempt?: Written<boolean>
  preemptDelay?: Written<number>
  /** owner_ignore_adverts, which needs priority 255. */
  ignoresAdverts?: Written<boolean>
  /** timer_expired_backup, which needs nopreempt. */
  expiredTimer?: Statement
  strict?: Written<boolean>
  accept?: Written<boolean>
  source?: (Written<string> & { readonly family: 4 | 6 }) | undefined
  /** The first keyword that asks for unicast. */
  unicast?: Written<string>
  faultWithoutPeers?: Written<boolean>
  unicastTtl?: Written<number>
  readonly peers: Written<string>[]
  multicastGroup?: Written<string> | undefined
  vmac?: Written<boolean> | undefined
  ipvlan?: Written<boolean> | undefined
  ipvlanAddress?: Written<string>
  vmacName?: string | undefined
  vmacAddress?: LineMark
  /** use_vmac_addr: VIPs on other interfaces get a vmac too. */
  vmacForAll?: Written<boolean>
  transmitBase?: Written<boolean>
  promoteSecondaries?: Written<boolean>
  vrf?: Written<string>
  /** Keywords for which strict mode allows only one value, with their configured values. */
  readonly strictly: Map<string, Written<number>>
  /** no_virtual_ipaddress: the instance needs no VIP. */
  withoutVips?: Written<boolean>
  readonly vips: AddressLine[]
  readonly excluded: AddressLine[]
}

/** Creates the draft of a vrrp_instance or vrrp_sync_group; returns undefined if it has no name. */
export function newStateDraft(
  world: VrrpProcessDraft,
  { words: [head, name] }: Statement,
): StateDraft | undefined {
  if (name === undefined) return undefined
  return {
    owner: nameOf(name.text),
    taken: new Map(),
    report: world.report,
    interfaces: world.interfaces,
    world,
    name: name.text,
    mark: head.mark,
    listed: new Set(),
    tracks: { script: [], interface: [], file: [], process: [], bfd: [] },
    scripts: [],
  }
}

export function noteInterfaces(
  { owner, interfaces }: NamingDraft,
  { keyword }: Statement,
  words: readonly Word[],
): void {
  for (const { text, mark } of words) interfaces.push({ name: text, by: owner || keyword, mark })
}
