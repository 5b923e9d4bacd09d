/** The kind of a command is its program and its verb: `ip address add`, `ipvsadm -e`, `sysctl -w`. */
import type { Action } from '../../../lib/host/findings/action.ts'

/** Other spellings, and options that come before the verb. */
const spellings: readonly (readonly [from: RegExp, to: string])[] = [
  [/^(?:do|sudo) /, ''],
  [/^\S*\//, ''],
  [/^ip -[46] /, 'ip '],
  [/^ip addr /, 'ip address '],
  [/^ip6?tables(?:-legacy|-nft)?(?: -w)?(?: -t \w+)?/, 'iptables'],
  [/^firewall-cmd(?: --permanent| --zone=\S+)*/, 'firewall-cmd'],
  [/^(?:echo|printf) .* >>? .*/, 'echo >'],
  // The recordings of older agents write files in this way.
  [/^find .* -fprintf .*/, 'echo >'],
]

const withVerb: RegExp =
  /^(?:(?:ip|tc) \S+ \S+|(?:systemctl|ipvsadm|iptables|nft|ufw|firewall-cmd|sysctl|ethtool|mysqladmin|lvs-checks) [^\s=]+|(?:kill|sed) -\S+|echo >)/

/** These parts of a fix change nothing. The last one is a line for sudoers. */
const readsOnly: RegExp =
  /^(?:for |while test |sleep |done$|echo (?!>)|nginx -t|haproxy -c|grep |openssl rand|systemctl cat|ipvsadm -L|\S+ ALL=)/

export function listKinds(command: string): string[] {
  const parts: string[] = command.replace(/'[^']*'|"[^"]*"|\$\([^)]*\)/g, 'WORD').split(/; | && | \|\|? /)
  return parts
    .map(part => spellings.reduce((text, [from, to]) => text.replace(from, to), part))
    .filter(part => !readsOnly.test(part))
    .map(part => withVerb.exec(part)?.[0] ?? part.replace(/ .*/, ''))
}

export function listKindsOfFixes(actions: readonly Pick<Action, 'kind' | 'command'>[]): string[] {
  const kinds: string[] = actions.flatMap(({ kind, command }) =>
    kind === 'fix' && command ? listKinds(command) : [],
  )
  return [...new Set(kinds)].toSorted()
}

/** The fixes.txt of a check. */
export function describeKinds(actions: readonly Action[]): string {
  const title: string =
    '# The kinds of commands in the fixes of this check. test/lab/fixes/chosen.ts must cover each.'
  return [title, ...listKindsOfFixes(actions), ''].join('\n')
}
