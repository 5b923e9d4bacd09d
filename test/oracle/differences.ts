import type { Discrepancy } from './compare.ts'

/** A known difference between keepalived and our reader, with its reason. */
export interface Difference {
  readonly by: Discrepancy['by']
  /** Matches the text of a discrepancy. */
  readonly pattern: RegExp
  /** Matches the context of a discrepancy: all messages of both sides. */
  readonly given?: RegExp
  readonly reason: string
  /** The version of keepalived from which on it exists, if 2.2.7 does not show it. */
  readonly since?: string
  /** The first version of keepalived without it, if only versions before 2.2.7 show it. */
  readonly before?: string
}

export const differences: readonly Difference[] = [
  {
    by: 'keepalived',
    pattern: /^inc\/noeol\.conf:0: /,
    reason:
      'If an included file ends without a line feed, keepalived reports its lines as line 0. The check reports the line.',
  },
  {
    by: 'keepalived',
    pattern: /^long-lines\.conf:\d+: /,
    reason:
      'keepalived counts the rest of a line with more than 1023 characters as a new line. The check reports the line of the file.',
  },
  {
    by: 'ours',
    pattern: /^long-lines\.conf:6 unknown-keyword: /,
    reason:
      'The check reports the rest of a line with more than 1023 characters at that line, keepalived at a later one.',
  },
  {
    by: 'ours',
    pattern: / (?:no-vip|vrrp-stops|duplicate-vrid|nopreempt-ignored): /,
    given: /^keepalived: \(\S+\) (?:Unknown interface!|the virtual router id must be set)$/m,
    reason: 'The VRRP process ends at the first instance that it cannot run. The check reads all instances.',
  },
  {
    by: 'keepalived',
    pattern: /^keepalived (?:crashes: SIGSEGV|does not end)$/,
    given: /^(?:track-unknown|follows): file /m,
    reason:
      'keepalived -t hangs or crashes (2.2.7) if only some of the tracked files are missing. Without -t it reports the same as the check.',
  },
  {
    by: 'keepalived',
    pattern:
      /: (?:Error setting global script uid\/gid|Unable to set (?:default user|uid\/gid) .*|Failed to set uid\/gid .*|Invalid startup script)$/,
    reason: 'Only the director knows its users and groups.',
  },
  {
    by: 'keepalived',
    pattern: /: \(\S+\) track script \S+ not found, ignoring\.\.\.$/,
    given: /^keepalived: (?:Error setting|Unable to set) .*(?:uid\/gid|default user)/m,
    reason: 'keepalived drops a script whose user does not exist.',
  },
  {
    by: 'keepalived',
    pattern: /: (?:WARNING - interface .* doesn't exist|Non-existent interface specified in configuration)$/,
    reason: 'Only the director knows its interfaces.',
  },
  {
    by: 'keepalived',
    pattern: /: no forwarding method set, /,
    given: /^unknown-forwarding: /m,
    reason:
      'If the forwarding method is unknown, keepalived also reports that none is set. The check only reports the cause.',
  },
  {
    by: 'keepalived',
    pattern: /: Invalid smtp server /,
    reason: 'keepalived looks up host names. The check does not.',
  },
  {
    by: 'keepalived',
    pattern: /: SECURITY VIOLATION - /,
    reason:
      'keepalived warns about every script. The check warns if another user can change it, which only the host shows.',
  },
  {
    by: 'keepalived',
    pattern: /: Disabling track script \S+ due to insecure$/,
    reason:
      'keepalived disables a script in a directory that is a symbolic link. Only the director knows its directories.',
    since: '2.3.0',
  },
  {
    by: 'ours',
    pattern: / track-weight-ignored: /,
    given: /^keepalived: Disabling track script/m,
    reason: 'keepalived does not check the weight of a script that it has disabled.',
    since: '2.3.0',
  },
  {
    by: 'keepalived',
    pattern: /: (?:Invalid cpu_id:\d+ specified|number '\d+' outside range \[0, \d+\]$)/,
    given: /^keepalived: Invalid cpu_id:/m,
    reason: 'Only the director knows how many processors it has.',
    since: '2.4.0',
  },
  {
    by: 'keepalived',
    pattern: /: regex missing or too many fields$/,
    reason: 'Only keepalived reports a regex without a pattern.',
    since: '2.2.8',
  },
  {
    by: 'ours',
    pattern: / global-deprecated: vrrp_iptables is deprecated$/,
    reason: 'keepalived reports vrrp_iptables only if it was built without iptables, as in Debian.',
    since: '2.4.0',
  },
  {
    by: 'ours',
    pattern: / (?:script-refused|unreadable-script|global-script): .* names no program/,
    reason: 'keepalived accepts empty quotes as a program without a message, and runs nothing.',
  },
  {
    by: 'ours',
    pattern: / (?:no-weight|quorum-reduced|hysteresis-reduced): /,
    given: /^keepalived: Real server weight .* is outside range/m,
    reason:
      'keepalived -t ignores an invalid weight. A running keepalived uses the number at its start, or 0. The check reports that weight.',
  },
  {
    by: 'keepalived',
    pattern: /^keepalived (?:crashes: SIGSEGV|does not end)$/,
    given: /^missing-brace: /m,
    reason:
      'keepalived 2.1.5 crashes or hangs if a block is open at the end of the file. The check reports the missing brace.',
    before: '2.2.0',
  },
  {
    by: 'keepalived',
    pattern: /^(?:cr-only|utf-16)\.conf:0: /,
    reason: 'Before 2.2.0, keepalived reports a last line without a line feed as line 0.',
    before: '2.2.0',
  },
  {
    by: 'ours',
    pattern: /^(?:cr-only|utf-16)\.conf:1 /,
    reason: 'The check reports a last line without a line feed with its number.',
    before: '2.2.0',
  },
  {
    by: 'keepalived',
    pattern: /^include[\w-]*\.conf:1: Unknown keyword 'in_\w+'$/,
    reason:
      'keepalived 2.0 names only the line of a mistake in an included file. The check names the file too.',
    before: '2.1.0',
  },
  {
    by: 'ours',
    pattern: /^inc\/\S+ unknown-keyword: unknown keyword 'in_\w+'/,
    reason: 'The check names the included file of a mistake, also for keepalived 2.0.',
    before: '2.1.0',
  },
  {
    by: 'keepalived',
    pattern: /^includes\.conf:3[57]: |^keepalived crashes/,
    given: /^bad-sequence: this sequence does not work/m,
    reason:
      'keepalived 2.0 reports each part of a sequence that it misreads, and may crash. The check reports the sequence.',
    before: '2.1.0',
  },
  {
    by: 'ours',
    pattern: / bad-sequence: this sequence does not work/,
    reason: 'keepalived 2.0 does not report a sequence that it misreads, only its parts.',
    before: '2.1.0',
  },
  {
    by: 'ours',
    pattern:
      / (?:no-protocol|no-scheduler|no-forwarding|duplicate-real-server): | no-effect: keepalived ignores hashed/,
    reason:
      'keepalived -t 2.0.19 does not report the defaults of a virtual server, or a real server that it has twice.',
    before: '2.0.20',
  },
  {
    by: 'ours',
    pattern: / invalid-group-entry: keepalived misreads the entry '\S+\//,
    reason: 'Before 2.2.2, keepalived ignores the prefix length in a virtual_server_group without a message.',
    before: '2.2.2',
  },
  {
    by: 'ours',
    pattern: / unicast-conflict: \S+ needs a unicast peer| vip-refused: .* has a label of /,
    reason:
      'Before 2.2.5, keepalived does not report unicast keywords without a peer. Before 2.2.0, it accepts a long label.',
    before: '2.2.5',
  },
  {
    by: 'ours',
    pattern: / (?:sync-member-unknown|sync-group-single|no-vip): /,
    given: /^keepalived: \S+ and \S+ both use VRID /m,
    reason:
      'Before 2.2.5, keepalived -t stops at two instances with one virtual_router_id. The check reads the rest too.',
    before: '2.2.5',
  },
  {
    by: 'keepalived',
    pattern: /^includes\.conf:9: Unknown keyword 'include'$/,
    reason:
      'keepalived 2.0 calls an include with two paths an unknown keyword. The check reports that the file is missing.',
    before: '2.1.0',
  },
  {
    by: 'ours',
    pattern: /^definitions\.conf:25 unknown-keyword: /,
    reason:
      'In keepalived 2.1.5 an empty line does not end a definition of several lines. The check reports the line after it.',
    before: '2.2.0',
  },
]
