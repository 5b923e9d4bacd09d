const MB = 1_000_000

/** Limits of inputs that several files need. docs/reference/limits.md states all limits, and a test compares the values. */
export const limits = {
  /** Bytes of the routes of one family. A router of the Internet has more, but few of them concern this host. */
  routes: 5 * MB,
  /** The firewall rules that the simulation of one packet may evaluate. Chains that call each other often would take too long. */
  metRules: 100_000,
  /** Services whose packets the check follows. A short line of keepalived.conf may contain thousands of addresses. */
  followedServices: 2_000,
  /** The log of keepalived: the lines per call of journalctl, the number of calls, and the bytes at the end of its files. */
  journalLines: 2_000,
  journalCalls: 10,
  logFiles: 16 * 2 ** 20,
  /** Bytes and files of the configuration of HAProxy or nginx. */
  proxyConfig: 4 * MB,
  proxyFiles: 2_000,
  /** Bytes of the statistics of HAProxy. A server has about 400. */
  statistics: 4 * MB,
  /** Bytes at the end of the log file of a proxy. */
  proxyLog: 256 * 1024,
  /** Bytes at the end of its access log, if the requests look suspicious, or if nginx is very busy. */
  requestLog: 1_536 * 1024,
  /** Backends of one proxy, and those of them to which a check connects itself. */
  backEnds: 2_000,
  askedBackEnds: 100,
  websites: 2_000,
  /** Routing choices of one HAProxy frontend. A rule may have one for each backend and each alternative of its condition. */
  choices: 20_000,
} as const

/** The maximum number of bytes that a check reads of the output of a program. */
export const outputLimits = {
  /** A rule has 300 to 450 bytes. */
  nft: 32 * MB,
  /** A rule has 80 to 200 bytes. */
  iptables: 16 * MB,
  /** An interface has 800 to 1,500 bytes. */
  network: 16 * MB,
  other: MB,
} as const

/**
 * Returns the maximum output size for a command.
 * @param command the program with its arguments, also behind sudo
 */
export function findOutputLimit(command: string): number {
  const direct = command.replace(/^sudo .*\/(?=\S+)/, '')
  if (direct.startsWith('nft ')) return outputLimits.nft
  if (/^ip6?tables\S*-save$/.test(direct)) return outputLimits.iptables
  return /^(?:ip (?:-\w )*-j|tc) /.test(direct) ? outputLimits.network : outputLimits.other
}
