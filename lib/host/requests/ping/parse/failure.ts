/** Explains why the system's ping failed, from its standard error. */

import { quoteWord } from '@lvs/plugin/text'
import { elsewhere, fix, type Hint, inspect, orElse, runCommand } from '#findings/action.ts'
export interface PingFailure {
  /** All kinds mean that this host could not send the pings. `unreachable`: it has no route. `missing`: it needs another ping. */
  readonly kind: 'unresolved' | 'denied' | 'unreachable' | 'malformed' | 'missing'
  /** What happened, without the subject. */
  readonly text: string
  /** The command that shows or fixes it. */
  readonly hint: Hint
}

interface Pattern {
  readonly shape: RegExp
  explain(found: RegExpExecArray, target: string): PingFailure
}

const readLimit = 2_000

/**
 * The known error messages of ping. The order matters: `socket:
 * Operation not permitted` is about this user, `sendmsg: …` about the firewall.
 */
const patterns: readonly Pattern[] = [
  {
    shape:
      /Name or service not known|Temporary failure in name resolution|Non-recoverable failure in name resolution|No address associated with hostname|Address family for hostname not supported|unknown host|bad address/,
    explain: ([words = ''], target) => ({
      kind: 'unresolved',
      text: `the name has no address (${words})`,
      hint: [inspect('Check the name', `getent hosts ${quoteWord(target)}`)],
    }),
  },
  {
    shape:
      /missing cap_net_raw|socket: Operation not permitted|socket: Permission denied|are you root\?|Lacking privilege/,
    explain: () => ({
      kind: 'denied',
      text: 'this user is not allowed to send pings',
      hint: [
        fix('Give this user access', 'setcap cap_net_raw+ep $(command -v ping)'),
        orElse(runCommand("sysctl -w net.ipv4.ping_group_range='0 2147483647'")),
      ],
    }),
  },
  {
    shape: /minimal interval (?:allowed )?for user (?:is|must be >=) (\d{1,9}) ?ms/,
    explain: ([, ms = '']) => ({
      kind: 'denied',
      text: `this user must wait at least ${ms} ms between two packets`,
      hint: [fix(`Use -i ${Number(ms) / 1000}`)],
    }),
  },
  {
    shape:
      /Do you want to ping broadcast|(?:connect|sendto|sendmsg|sending packet): (?:Operation not permitted|Permission denied)/,
    explain: (_, target) => ({
      kind: 'denied',
      text: 'this host does not send the packets (broadcast address, firewall or prohibit route)',
      hint: [elsewhere(inspect('Run on this host', `ip route get ${quoteWord(target)}; nft list ruleset`))],
    }),
  },
  {
    // For a blackhole route the kernel reports "Invalid argument". "sendmsg: No route to host" only repeats an ICMP error.
    shape:
      /(?:connect|sendto|sendmsg(?!: No route)|sending packet): (Network is unreachable|No route to host|Network is down|Invalid argument)/,
    explain: ([, words = ''], target) => ({
      kind: 'unreachable',
      text: `this host has no route to the target (${words})`,
      hint: [inspect('Check the route', `ip route get ${quoteWord(target)}`)],
    }),
  },
  {
    shape:
      /Cannot assign requested address|can't set multicast source interface|unknown iface|SO_BINDTODEVICE.{0,30}: No such device/,
    explain: () => ({
      kind: 'malformed',
      text: 'the source address does not belong to this host',
      hint: [inspect('Check the addresses of this host', 'ip -brief address')],
    }),
  },
]

/** The meaning of the standard error, or undefined if it contains no known message. */
export function explainPingError(stderr: string, target: string): PingFailure | undefined {
  const text = stderr.slice(0, readLimit)
  // The ping of inetutils knows neither IPv6 nor -4, -I and -t.
  if (
    /invalid option|unsupported packet type/.test(text) ||
    (target.includes(':') && /unknown host$/m.test(text))
  )
    return { kind: 'missing', text: 'the installed ping lacks IPv6 or an option', hint: [] }
  for (const { shape, explain } of patterns) {
    const found = shape.exec(text)
    if (found !== null) return explain(found, target)
  }
  return undefined
}
