/**
 * Drafts of virtual servers, real servers and health checks: the mutable objects that collect their settings while
 * keepalived.conf is parsed.
 */

import type { Protocol } from '#addresses/service.ts'
import type { LineMark } from '#data/mark.ts'
import type { Tunnel } from '#ipvs/tunnel.ts'
import type { AccountDefaults } from '../global/account.ts'
import type { BlockDraft, Written } from '../keyword.ts'
import type { CheckerUrl, Method, Script } from '../model.ts'
import type { Statement } from '../tree.ts'

/** A line of a virtual_server_group. */
export type GroupEntry =
  | {
      readonly kind: 'address'
      readonly family: 4 | 6
      readonly first: bigint
      readonly last: bigint
      readonly port: number
      /** As written. */
      readonly name: string
      readonly mark: LineMark
    }
  | {
      readonly kind: 'fwmark'
      /** undefined: the family of the virtual server. */
      readonly family: 4 | 6 | undefined
      readonly fwmark: number
      readonly name: string
      readonly mark: LineMark
    }

export interface Group {
  readonly name: string
  readonly mark: LineMark
  /** Addresses before firewall marks: keepalived processes them in this order. */
  readonly entries: readonly GroupEntry[]
  readonly has4: boolean
  readonly has6: boolean
}

/** Collects everything that the checker process reads, block by block. */
export interface CheckerProcessDraft extends BlockDraft {
  /** They apply to a MISC_CHECK without a user of its own. */
  readonly accountDefaults: AccountDefaults
  readonly virtualServers: VirtualServerDraft[]
  readonly groups: Map<string, Group>
  /** Groups that keepalived removes at the end of their block. */
  readonly removed: Map<string, LineMark>
  /** The names of track_file blocks above that have a file. */
  readonly files: Set<string>
  /** The names of bfd_instance blocks above that report to the checkers. */
  readonly bfds: Set<string>
  /** The checks that keepalived has queued so far. Each value is true if the check connects to a server. */
  readonly queue: boolean[]
}

/**
 * How often and how long keepalived checks something, in seconds, and the host name of its requests. A checker overrides its
 * real server, which overrides the virtual server.
 */
export interface TimingDraft extends BlockDraft {
  timeout?: Written<number> | undefined
  delayLoop?: Written<number>
  retry?: Written<number>
  delayBeforeRetry?: Written<number>
  warmup?: Written<number>
  virtualHost?: Written<string> | undefined
}

/** The traffic that a virtual server balances: an address and a port, a firewall mark, or a virtual_server_group. */
export type VirtualServerSelector =
  | { readonly kind: 'address'; readonly address: string; readonly family: 4 | 6; readonly port: number }
  | { readonly kind: 'fwmark'; readonly fwmark: number }
  | { readonly kind: 'group'; readonly group: string }

/** A virtual server as its block describes it, before keepalived completes all of them. */
export interface VirtualServerDraft extends TimingDraft {
  readonly world: CheckerProcessDraft
  readonly name: string
  readonly mark: LineMark
  readonly statement: Statement
  readonly front: VirtualServerSelector
  /** The group that it names; set after all blocks are read. */
  group?: Group | undefined
  readonly scripts: Script[]
  family?: 4 | 6 | undefined
  /** The place that decided the family of a firewall mark or group. */
  familyMark?: LineMark
  protocol?: Written<Protocol>
  scheduler?: Written<string>
  onePacket?: Written<boolean>
  /** The bits of IPVS's three scheduler flags. */
  readonly flags: Set<1 | 2 | 3>
  method?: Method | undefined
  /** True if a line names a method that keepalived does not know. That line has its own diagnostic. */
  hasUnknownMethod?: true
  tunnel?: Tunnel
  persistence?: Written<number>
  /** How many bits of the client's address count. */
  granularity?: number
  engine?: Written<string>
  quorum?: Written<number>
  hysteresis?: Written<number>
  weight?: Written<number>
  alpha?: Written<boolean>
  inhibit?: Written<boolean>
  haSuspend?: Written<boolean>
  sorry?: SorryDraft | undefined
  readonly realServers: RealServerDraft[]
}

/** A server behind a virtual server. */
export interface ServerDraft {
  /** As written: `192.0.2.21 80`. */
  readonly name: string
  readonly mark: LineMark
  readonly family: 4 | 6
  readonly address: string
  /** As written; 0 if it is missing. */
  readonly port: number
  method?: Method | undefined
  tunnel?: Tunnel
}

export interface SorryDraft extends ServerDraft {
  inhibit: boolean
}

/** A real server with only its own settings. It inherits the others. */
export interface RealServerDraft extends ServerDraft, TimingDraft {
  readonly world: CheckerProcessDraft
  readonly scripts: Script[]
  notifiesDown?: true
  weight?: Written<number>
  inhibit?: Written<boolean>
  alpha?: Written<boolean>
  upper?: Written<number>
  lower?: Written<number>
  readonly checkers: CheckerDraft[]
  /** The number of check blocks, including those that keepalived drops. */
  checkBlocks: number
  /** The BFD instances that its checks follow. */
  readonly bound: Set<string>
}

/** The properties that differ between kinds of checks. */
export interface CheckerKind {
  /** True if the check connects to a server, by default to the real server. */
  readonly connects: boolean
  /** True if keepalived runs the check at intervals. */
  readonly timed: boolean
  readonly retry: number
  /** In seconds; undefined means the time of delay_loop. */
  readonly delayBeforeRetry: number | undefined
}

/** A url block of HTTP_GET or SSL_GET, with only its own host name and status codes. */
export type PageDraft = Omit<CheckerUrl, 'tlsName'>

/** A checker while its block is read. It inherits the settings that it does not have. */
export interface CheckerDraft extends TimingDraft {
  readonly type: string
  readonly kind: CheckerKind
  readonly mark: LineMark
  /** The real server that contains it, without inherited settings. */
  readonly server: RealServerDraft
  family?: 4 | 6 | undefined
  address?: string | undefined
  port: Written<number>
  bindFamily?: 4 | 6 | undefined
  bindAddress?: string | undefined
  bindPort?: Written<number>
  bindInterface?: string
  fwmark?: Written<number>
  alpha?: Written<boolean>
  /** The program, page, name or file that it checks. */
  subject?: string
  script?: Script | undefined
  /** The complete url blocks. */
  readonly pages: PageDraft[]
  protocol?: Written<string>
  sni?: Written<boolean>
  sniName?: Written<string>
  helo?: Written<string>
  dnsType?: string
  /** Hexadecimal digits. */
  payload?: string
  /** Hexadecimal digits, and `x` for any; empty for any reply. */
  reply?: string
  /** True if the check changes the weight of the real server. */
  dynamic?: Written<boolean>
  minimum?: Written<number>
  maximum?: Written<number>
  /** The hosts of an SMTP_CHECK. Each one is a separate check. */
  readonly hosts: CheckerDraft[]
}

/** Sets the family, unless an earlier line has decided it. */
export function setFamily(draft: VirtualServerDraft, family: 4 | 6, mark: LineMark): void {
  if (draft.family !== undefined) return
  draft.family = family
  draft.familyMark = mark
}
