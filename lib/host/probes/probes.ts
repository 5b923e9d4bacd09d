import type { Deadline, Gap } from '@lvs/plugin'
import type { DiskSpace } from '#files/disk-space.ts'
import type { FileEnd } from '#files/file-end.ts'
import type { FileFacts } from '#files/file-facts.ts'
import type { FirewallSnapshot } from '#firewall/probe/snapshot.ts'
import type { KeepalivedVersionSource } from '#keepalived/probe/version.ts'
import type { ConfigFilesCache } from '#keepalived-conf/probe/config-files.ts'
import type { ConfigFileOrigin } from '#keepalived-conf/probe/copied-include.ts'
import type { ConfigFiles } from '#keepalived-conf/sources.ts'
import type { AttachedNetwork } from '#network/probe/attached-networks.ts'
import type { HaproxyStatsEndpoint } from '#requests/haproxy-statistics.ts'
import type { HttpReply } from '#requests/http/http.ts'
import type { HttpRequest } from '#requests/http/request.ts'
import type { PingReply, PingRequest } from '#requests/ping/ping.ts'
import type { TcpReply, TcpRequest } from '#requests/tcp.ts'
import type { UdpRequest } from '#requests/udp.ts'
import type { UdpExchangeReply, UdpExchangeRequest } from '#requests/udp-exchange.ts'
import type { StateDirectory } from '#state/state-directory.ts'
import type { Failure, Outcome } from './outcome.ts'
import type { CommandOutcome } from './programs/command.ts'
import type { ThisHost } from './this-host.ts'

/** All I/O that a check can do: network requests, commands and files. Tests replace it. */
export interface Probes {
  /** Runs the system's ping for one target. */
  ping(request: PingRequest, deadline: Deadline): Promise<Outcome<PingReply>>
  /** Opens a TCP connection, with TLS if requested, sends and receives. */
  tcp(request: TcpRequest, deadline: Deadline): Promise<Outcome<TcpReply>>
  /** Sends one UDP datagram as a health check does, and returns the first response. */
  udp(request: UdpRequest, deadline: Deadline): Promise<Outcome<Buffer>>
  /** Repeats a UDP datagram as a client does, and also sees responses from other addresses. */
  udpExchange(request: UdpExchangeRequest, deadline: Deadline): Promise<Outcome<UdpExchangeReply>>
  /** The addresses of a name, from the resolver of this host. */
  resolve(host: string, family: 4 | 6 | undefined, deadline: Deadline): Promise<Outcome<string[]>>
  /** Sends one HTTP request on a new connection. */
  http(request: HttpRequest, deadline: Deadline): Promise<Outcome<HttpReply>>
  command(program: string, argv: readonly string[], deadline: Deadline): Promise<CommandOutcome>
  /** Whether an earlier run has needed sudo for this command, and was allowed to use it. */
  hasUsedSudo?(argv: readonly string[]): Promise<boolean>
  /** Whether `lvs-checks permissions --no-door` has given this user our rules for sudo. */
  hasSudoRules?(): Promise<boolean>
  /** The path of a program that this user can run. */
  findProgram(program: string): Promise<Outcome<string>>
  /** The bytes of a regular file of at most `limit` bytes. `piece` is the number of bytes per read. */
  readFile(path: string, limit: number, piece?: number): Promise<Outcome<Buffer>>
  /** The first bytes of a regular file of any length, also in /proc. */
  readFileStart(path: string, bytes: number): Promise<Outcome<Buffer>>
  /** The last bytes of a regular file of any length. */
  readFileEnd(path: string, bytes: number, end?: number): Promise<Outcome<FileEnd>>
  /** The sorted names in a directory. More than `limit` names are a failure of kind `malformed`. */
  listDirectory(path: string, limit: number): Promise<Outcome<readonly string[]>>
  /**
   * keepalived.conf with its included files. `configId` is -i of keepalived: by default this host's name up to the first dot.
   * `reader` is the keepalived that reads them: by default the installed one.
   * `owner` is the host that the file belongs to: `this host` by default. `kept` is a cache that share.ts adds.
   */
  configFiles(
    path: string,
    configId: string | undefined,
    deadline: Deadline,
    reader?: KeepalivedVersionSource,
    owner?: ConfigFileOrigin,
    kept?: ConfigFilesCache,
  ): Promise<Outcome<ConfigFiles>>
  /** All sysctls of the network, with those of these interfaces. Half of them only matter with IPv6. */
  readSysctls?(links: readonly string[], usesIpv6: boolean): Promise<ReadonlyMap<string, string>>
  attachedNetworks?(): Promise<readonly AttachedNetwork[] | undefined>
  /** Type, permissions and age of a file. */
  describeFile(path: string): Promise<Outcome<FileFacts>>
  /** The free space of the file system of a file or directory. */
  describeSpace(path: string): Promise<Outcome<DiskSpace>>
  /** Whether a program reads from a local socket such as /dev/log. Sends nothing. */
  hasReader(path: string, deadline: Deadline): Promise<Outcome<boolean>>
  /** The statistics of HAProxy on this host, as CSV. */
  statistics(place: HaproxyStatsEndpoint, deadline: Deadline): Promise<Outcome<string>>
  /** Tests a regular expression, with a time limit of `ms` milliseconds. */
  match(pattern: RegExp, text: string, ms: number): Promise<Outcome<boolean>>
  /** The state directory. Use it through `openStored`. */
  readonly store: StateDirectory
  /** The state directories of the monitoring systems, for root to read. Their users can write anything there. */
  monitoringStateDirectories(): Promise<readonly StateDirectory[]>
  /** The distribution of this host, and the user of its agent. Only hints need it. */
  thisHost(): Promise<ThisHost>
  /** An environment variable of this process; `missing` if it is not set. */
  environment(name: string): Outcome<string>
  /** Only set in the privileged helper, where a check can read what root can (ADR 0008). */
  readonly helper?: {
    /**
     * Call it after reading a file that names other sources.
     * If a user other than root may change the file, the helper refuses the call.
     */
    demandRoot(path: string): void
    /** Whether the program of a process is set-user-ID, or may be. */
    isSetUserId(pid: number): Promise<boolean>
    /** Runs a quick ARP or neighbour probe three times in parallel, and returns the outputs. Empty if that fails. */
    runThrice(words: readonly string[], deadline: Deadline): Promise<string[]>
    /** Lets the helper's supervisor kill this process when the caller of a check with this -t has given up. */
    killAfter(seconds: number): void
  }
  /** Why a check runs without the privileged helper, although its user has one. `denied`: the helper is not meant for this call. */
  readonly whyNoHelper?: Failure
  /** Records that the privileged helper has withheld a source because it distrusts a file. The runtime adds this for each check. */
  noteDistrust?(problem: Failure): void
  /** Runs a line of the shell as root on another host, with the login of the administrator. Only `lvs-checks setup` adds this. */
  runAsAdmin?(address: string, line: string, deadline: Deadline): Promise<CommandOutcome>
  /**
   * Runs ssh like `command`, but on a connection that stays open. Only `serve` adds this.
   * The last word of `argv` is the remote command.
   * With `mayStay`, that command may keep running too, and gets an open stdin for that.
   */
  runKeptSsh?(argv: readonly string[], mayStay: boolean, deadline: Deadline): Promise<CommandOutcome>
  /** Lets checks that run together reuse one result of `read` for a moment. share.ts adds this. */
  share?<T>(name: string, read: () => Promise<T>): Promise<T>
  /**
   * True if the directors have shown that this host's neighbour entry for a VIP is wrong.
   * An ARP request would correct it only here, and so hide from the next run what routers still do.
   * The snapshot of a cluster adds this.
   */
  isKnownStale?(address: string): Promise<boolean>
  /** Records something that could not be checked. The runtime adds this for each check. Call it through gaps.ts. */
  noteGap?(gap: Gap): void
  /**
   * Records the firewall rules that a check has read.
   * An agent adds this for its settings, because the facts of a check only have some of the rules.
   */
  noteFirewall?(reading: Outcome<FirewallSnapshot>): void
}
