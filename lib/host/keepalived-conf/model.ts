/** The types of the parsed keepalived.conf. A `mark` is a position in a file: its name, line and column. */

import type { Protocol } from '#addresses/service.ts'
import type { LineMark } from '#data/mark.ts'
import type { Timeouts } from '#ipvs/parse/limits.ts'
import type { Tunnel } from '#ipvs/tunnel.ts'
import type { ElectionSettings } from './election-settings.ts'

/**
 * The configuration in keepalived.conf, with keepalived's defaults and corrections. Only data, no functions.
 * It contains secrets. Code that may get the configuration of another host takes a DescribedModel.
 */
export interface Model {
  readonly global: GlobalModel
  readonly instances: readonly VrrpInstance[]
  /** keepalived finds no instance, but a mistake may hide them: a lost brace, or an include that it cannot read. */
  readonly mayHideInstances?: true
  readonly syncGroups: readonly SyncGroup[]
  /** The virtual servers that keepalived creates. Diagnostics report refused, empty and duplicate ones. */
  readonly virtualServers: readonly VirtualServer[]
  /** The programs that keepalived runs. */
  readonly scripts: readonly Script[]
  /**
   * Interfaces that must exist when keepalived reads its configuration. Each place that names one has its own entry.
   */
  readonly interfaces: readonly NamedInterface[]
}

/** A value, and the position where it is written. Without a mark, it is keepalived's default. */
export interface Sourced<T> {
  readonly value: T
  readonly mark?: LineMark
}

/** The global settings of keepalived.conf, with their defaults. */
export interface GlobalModel {
  /** The version of keepalived that reads the configuration. */
  readonly version: string
  /** undefined: keepalived uses the host name. */
  readonly routerId: Sourced<string> | undefined
  readonly vrrpStrict: boolean
  /** Default VRRP version of all instances. */
  readonly vrrpVersion: 2 | 3
  readonly scriptSecurity: boolean
  /** script_user; undefined if it is not set. */
  readonly scriptUser?: Account
  readonly syncDaemon: Sourced<SyncDaemon> | undefined
  /** lvs_timeouts, in seconds. keepalived leaves the others as the kernel has them. */
  readonly timeouts?: Partial<Timeouts>
  /** If set, nftables gives virtual servers firewall marks, starting with this number. */
  readonly nftablesIpvsStart: number | undefined
  readonly netNamespace: string | undefined
  /** The keyword `instance`: it is part of the names of the pid files, and of the tag in the log. */
  readonly instance?: string
  /** Seconds in which no instance becomes MASTER: vrrp_startup_delay, and vrrp_delay_after_boot, which counts from the boot. */
  readonly delays?: { readonly startup?: number; readonly afterBoot?: number }
  /** Interfaces may appear later: keepalived waits for them. */
  readonly dynamicInterfaces: boolean
  readonly ipvsNamespace: string | undefined
  /** The multicast groups for instances that set none. Absent: 224.0.0.18 and ff02::12. */
  readonly multicastGroups?: { readonly 4?: string; readonly 6?: string }
  /** The prefix for names of vmac interfaces. Absent: `vrrp`. */
  readonly vmacPrefix?: string
}

/** The line lvs_sync_daemon. */
export interface SyncDaemon {
  readonly interface: string
  /** The instance whose role decides whether the master or the backup daemon runs. */
  readonly instance: string | undefined
  readonly id: number | undefined
  /** The multicast group and port to which the daemon sends connections. Absent: 224.0.0.81 and 8848. */
  readonly group?: string
  readonly port?: number
  /** The maximum length and the TTL of its packets. Absent: the kernel chooses. */
  readonly maxlen?: number
  readonly ttl?: number
}

export interface ConfiguredVip {
  readonly family: 4 | 6
  /** Canonical text. */
  readonly address: string
  readonly prefix: number
  /** The interface that gets the address. */
  readonly device: string | undefined
  readonly label: string | undefined
  /** The VIP is in virtual_ipaddress_excluded: keepalived binds it, but adverts do not contain it. */
  readonly excluded: boolean
  readonly mark: LineMark
}

/** A vrrp_instance, with its defaults. */
export interface VrrpInstance {
  readonly name: string
  readonly mark: LineMark
  readonly interface: Sourced<string> | undefined
  readonly state: Sourced<'MASTER' | 'BACKUP'>
  readonly routerId: Sourced<number> | undefined
  readonly priority: Sourced<number>
  /** Seconds between adverts. */
  readonly advertInterval: Sourced<number>
  readonly version: Sourced<2 | 3>
  readonly authentication:
    | { readonly type: 'PASS' | 'AH'; readonly password: string; readonly mark: LineMark }
    | undefined
  /** auth_hmac: the instance signs its adverts, and verifies those of others. Absent: keepalived does not use it. */
  readonly hmac?: Hmac
  /** All words that may be keys of auth_hmac, or parts of them. No output may contain them. */
  readonly hmacSecrets?: readonly string[]
  readonly nopreempt: LineMark | undefined
  readonly strict: boolean
  /** Why the instance drops packets to its VIPs; undefined if it accepts them. */
  readonly drops: Sourced<'no_accept' | 'strict mode'> | undefined
  readonly unicastSource: Sourced<string> | undefined
  /** Canonical addresses. */
  readonly unicastPeers: readonly Sourced<string>[]
  readonly multicastGroup: string | undefined
  readonly useVmac: boolean
  /** The multicast adverts of the instance have the virtual MAC address of VRRP: use_vmac without vmac_xmit_base. */
  readonly sendsFromVmac?: true
  /** The interface that keepalived creates for the instance; undefined if it creates none. */
  readonly ownInterface?: string
  readonly vips: readonly ConfiguredVip[]
  readonly trackScripts: readonly TrackedScript[]
  readonly trackInterfaces: readonly TrackedInterface[]
  /** The settings that decide its elections. Absent if it has too many trackers for the simulation. */
  readonly candidate?: ElectionSettings
}

export interface TrackedInterface extends Sourced<string> {
  /** Without weight, an instance is in FAULT state while the interface is down. */
  readonly causesFault: boolean
}

/** An auth_hmac block that keepalived uses. It contains secrets. */
export interface Hmac {
  readonly mark: LineMark
  readonly keys: readonly HmacKey[]
  /** The id of the key that signs. */
  readonly activeKey: number
  /** `enforce` signs, and only accepts signed adverts. `permissive` signs, `receive-only` does not: both also accept unsigned adverts. */
  readonly mode: 'enforce' | 'permissive' | 'receive-only'
  /** The protection against replayed adverts. `time` needs clocks that agree. */
  readonly antiReplay: 'time' | 'monotonic'
}

/** A key that authenticates adverts. */
export interface HmacKey {
  readonly id: number
  readonly mark: LineMark
  /** The key, to compare it with that of another director. undefined if it is in a file of its own. */
  readonly bytes: string | undefined
  /** The path of the file with the key. */
  readonly file?: string
}

/** The name of a vrrp_script. */
export interface TrackedScript extends Sourced<string> {
  /** With `reverse`, a failure of the script counts as a success. */
  readonly isReversed: boolean
}

/** A vrrp_sync_group, whose instances change their role together. */
export interface SyncGroup {
  readonly name: string
  readonly mark: LineMark
  readonly members: readonly Sourced<string>[]
  /** The scripts that the group tracks. Their failure concerns all members. */
  readonly trackScripts: readonly TrackedScript[]
  readonly trackInterfaces: readonly TrackedInterface[]
}

/** A program that keepalived runs: a notify script, a vrrp_script, a MISC_CHECK. */
export interface Script {
  /** The keyword that names the program: `notify_master`, `misc_path`, `script`. */
  readonly keyword: string
  /** The name of the vrrp_script. */
  readonly name?: string
  /** The program and its arguments, as keepalived splits them. */
  readonly words: readonly string[]
  /** For a vrrp_script: the seconds after which keepalived ends it. */
  readonly timeout?: number
  /** The account that runs the program; undefined means script_user. */
  readonly account?: Account
  readonly mark: LineMark
}

/** A user and a group by name: keepalived does not accept numbers. */
export interface Account {
  readonly user: string
  readonly group?: string
  readonly mark?: LineMark
}

/** An interface, and the instance or keyword that names it: `VI_1`, `static_routes`. */
export interface NamedInterface {
  readonly name: string
  readonly by: string
  readonly mark: LineMark
}

/** How IPVS forwards packets to a real server: the lb_kind. */
export type Method = 'DR' | 'NAT' | 'TUN'

/** The other sources of a virtual server: a file for ipvsadm-restore, or only the table of the kernel. */
export type Origin = 'rules file' | 'table'

/** A virtual_server block: one service, or one for each entry of its group. */
export interface VirtualServer {
  /** As written: `192.0.2.10 80`, `fwmark 5`, `group WEB`. */
  readonly name: string
  readonly mark: LineMark
  /** Absent for a virtual server of keepalived.conf. */
  readonly origin?: Origin
  /** An address or a mark has one target. A group has one for each entry, and a range stays one target. */
  readonly targets: readonly VirtualServerTarget[]
  readonly protocol: Protocol
  readonly scheduler: string
  /** Scheduler flags with the names that IPVS uses: `sh-port`, `sh-fallback`, `mh-port`, `mh-fallback`, `flag-1`… */
  readonly flags: readonly string[]
  readonly method: Method
  readonly onePacket: boolean
  readonly persistence:
    | { readonly timeout: number; readonly granularity: number; readonly engine?: string }
    | undefined
  readonly quorum: number
  readonly hysteresis: number
  /** The virtual servers exist only while their VIP is bound on this host. */
  readonly haSuspend: boolean
  /** The virtualhost of the block itself, not that of a real server or a health check. */
  readonly virtualHost?: string
  readonly alpha: boolean
  readonly sorryServer:
    | {
        readonly family: 4 | 6
        readonly address: string
        /** The port in the kernel; undefined as in RealServer. */
        readonly port: number | undefined
        readonly method: Method
        readonly tunnel?: Tunnel
        readonly inhibit: boolean
        readonly mark: LineMark
      }
    | undefined
  readonly realServers: readonly RealServer[]
}

/** An address or a firewall mark that IPVS balances. The kernel has one service for each address of a range. */
export type VirtualServerTarget =
  | {
      readonly kind: 'address'
      readonly family: 4 | 6
      readonly first: string
      readonly last: string
      readonly port: number
      readonly mark: LineMark
    }
  | { readonly kind: 'fwmark'; readonly family: 4 | 6; readonly fwmark: number; readonly mark: LineMark }

/** A real_server or a sorry_server, with the values that it inherits from its virtual server. */
export interface RealServer {
  readonly family: 4 | 6
  /** Canonical text. */
  readonly address: string
  /** The port in the kernel. undefined: each target uses its own port (a group with DR or TUN). */
  readonly port: number | undefined
  readonly method: Method
  /** Absent for IPIP, and without TUN. */
  readonly tunnel?: Tunnel
  readonly weight: number
  /**
   * The weight may correctly differ from the configured one: misc_dynamic, FILE_CHECK, track_file or a BFD weight
   * changes it.
   */
  readonly dynamicWeight: boolean
  /** The highest weight that the scripts with misc_dynamic can set. Absent if a FILE_CHECK can set any weight. */
  readonly weightLimit?: number
  readonly inhibitOnFailure: boolean
  /** The real server has a script in notify_down. */
  readonly notifiesDown?: true
  /** uthreshold and lthreshold; 0 if they are not set. */
  readonly upper: number
  readonly lower: number
  readonly checkers: readonly Checker[]
  readonly mark: LineMark
}

/**
 * A health checker, with the settings that it inherits from its real server and virtual server. Times are in seconds.
 */
export interface Checker {
  /** `TCP_CHECK`, `HTTP_GET`, `SSL_GET`, `SMTP_CHECK`, `DNS_CHECK`, `MISC_CHECK`, `BFD_CHECK`, `UDP_CHECK`, `PING_CHECK`, `FILE_CHECK`. */
  readonly type: string
  readonly mark: LineMark
  readonly address: string | undefined
  readonly port: number | undefined
  readonly timeout: number | undefined
  readonly delayLoop: number | undefined
  readonly retry: number | undefined
  readonly delayBeforeRetry: number | undefined
  readonly warmup: number | undefined
  readonly alpha: boolean
  /** What the checker uses or requests: a program, HTTP path or DNS name, or a tracked file or BFD instance. */
  readonly subject: string | undefined
  /** The host name in the request of HTTP_GET and SSL_GET. */
  readonly virtualHost?: string
  /** What the checker sends and expects. Absent if it only connects, or sends nothing. It may contain secrets. */
  readonly question?: HealthCheckRequest
  /** Where the connections of the checker come from. Absent: the kernel chooses. */
  readonly source?: CheckerSource
}

export interface CheckerSource {
  readonly address?: string
  readonly port?: number
  readonly interface?: string
  readonly fwmark?: number
}

/** What a health check sends, and which response it expects. */
export type HealthCheckRequest =
  | {
      readonly kind: 'http'
      readonly protocol: '1.0' | '1.0c' | '1.1'
      readonly pages: readonly CheckerUrl[]
    }
  | { readonly kind: 'smtp'; readonly helo: string }
  | { readonly kind: 'dns'; readonly type: string; readonly name: string }
  | {
      readonly kind: 'udp'
      /** Hexadecimal; undefined: keepalived chooses. */
      readonly payload: string | undefined
      /** undefined: no reply is needed, only an ICMP error is a failure. */
      readonly reply: { readonly bytes: string; readonly min: number; readonly max: number } | undefined
    }
  | {
      readonly kind: 'script'
      readonly words: readonly string[]
      readonly account?: Account
      /** Exit codes from 2 to 255 set the weight. */
      readonly dynamic: boolean
    }

/** A url block of HTTP_GET or SSL_GET. */
export interface CheckerUrl {
  readonly path: string
  /** The Host header. undefined: the address and port of the real server. */
  readonly host: string | undefined
  /** The server name for TLS. undefined: the check sends none. */
  readonly tlsName?: string
  /** Ranges of accepted status codes. */
  readonly status: readonly (readonly [first: number, last: number])[]
  /** The MD5 of the body, in lower case. */
  readonly digest?: string
  /** The page also has a regular expression for the response. */
  readonly hasRegex?: true
}
