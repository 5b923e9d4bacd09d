import type { ConfigFiles } from './sources.ts'

/** The oldest and the newest release that the keyword tables know. They represent all older and newer ones. */
export const oldestVersion = '2.0.19'
/** The newest version of keepalived that the parser knows. */
export const newestVersion = '2.4.3'
/** The version if it is unknown, as with a copied file. It counts as the newest, but without the changes that have `breaks`. */
export const unknownVersion = 'unknown'

interface Change {
  readonly since: string
  /** With this change, a configuration that worked before stops working. So it applies only if the version is known. */
  readonly breaks?: true
  /** A sentence about keepalived from this version on, for docs/reference/keepalived.md. */
  readonly what: string
}

/** How later versions read a file differently than the oldest one. New keywords have their version in `keywords/`. */
export const changes = {
  // Older than the oldest known version: check_ipvs_drift also judges copies from CentOS 7, which has 1.3.5.
  correctsPorts: { since: '2.0.15', what: 'With DR and TUN, keepalived corrects the port of a real server.' },
  readsLifetimes: { since: '2.0.20', what: 'An address may have preferred_lft.' },
  removesDoubleServers: {
    since: '2.0.20',
    what: 'keepalived removes a real server that a virtual server has already.',
  },
  readsSyncInstance: { since: '2.1.0', what: 'lvs_sync_daemon knows `inst`, and needs no instance.' },
  mixesFamilies: {
    since: '2.1.0',
    what: 'A virtual_server_group may contain both IPv4 and IPv6, and name the family of a fwmark.',
  },
  readsLargeWeights: { since: '2.1.0', what: 'The weight of a real server may be above 65535.' },
  readsPeerTtl: { since: '2.1.0', what: 'A unicast peer may have min_ttl and max_ttl.' },
  allowsPeersAlone: { since: '2.1.0', what: 'A vrrp_instance with unicast peers needs no interface.' },
  dropsGroupScripts: {
    since: '2.1.0',
    what: 'keepalived does not run the scripts of an instance in a sync group or with priority 255. A distribution may have fixed this.',
  },
  readsLists: {
    since: '2.1.0',
    what: '`~LST` and `~SEQx` exist. `~SEQ` works in lists, and on a line with braces.',
  },
  includesAnywhere: {
    since: '2.1.4',
    what: 'include works in lists such as virtual_ipaddress. Quotes are part of its path.',
  },
  readsCommentCharacters: { since: '2.1.4', what: '`${_HASH}` and `${_BANG}` stand for # and !.' },
  readsStrictIncludes: { since: '2.2.0', what: 'includer, includem, includew, includeb and includea exist.' },
  keepsGroupScripts: { since: '2.2.0', what: 'keepalived runs these scripts again, if they have no weight.' },
  tracksGroupProcesses: { since: '2.2.0', what: 'track_process has an effect in a vrrp_sync_group.' },
  readsAddressVmac: { since: '2.2.0', what: 'An address may have use_vmac.' },
  acceptsGlobalFirstVip: {
    since: '2.2.0',
    what: 'keepalived -t accepts a first IPv6 VIP that is not link-local, except in strict mode.',
  },
  readsWholeRanges: {
    since: '2.2.2',
    what: 'An entry of a virtual_server_group may be ADDRESS/PREFIX or ADDRESS-ADDRESS.',
  },
  suspendsGroups: {
    since: '2.2.2',
    breaks: true,
    what: 'With ha_suspend, keepalived never starts the health checks of a virtual_server_group.',
  },
  allowsStrictUnicast: {
    since: '2.2.5',
    what: 'VRRP starts although an instance has strict mode and unicast peers.',
  },
  needsInterface: { since: '2.2.5', what: 'Each vrrp_instance needs an interface again.' },
  searchesOnlyAsRoot: {
    since: '2.2.5',
    breaks: true,
    what: 'keepalived does not run a script without a path, unless the script runs as root.',
  },
  readsTwos: { since: '2.2.5', what: 'keepalived knows the scheduler twos.' },
  readsRouteModes: { since: '2.2.5', what: 'A route may have add, append, prepend and vrf.' },
  dropsEmptyChecks: { since: '2.2.8', what: 'An HTTP_GET without a url does not crash keepalived any more.' },
  allowsNoInterface: { since: '2.2.8', what: 'A vrrp_instance with unicast_src_ip needs no interface.' },
  readsSwitches: {
    since: '2.3.0',
    what: '`off` after vrrp_strict and vrrp_skip_check_adv_addr counts. Before, these keywords are on, whatever follows them.',
  },
  refusesLinkedFolders: {
    since: '2.3.0',
    what: 'keepalived does not run a script if a directory in its path is a symbolic link, as /bin often is.',
  },
  keepsProgramName: {
    since: '2.3.0',
    what: 'A script that is a link keeps its name. Before, keepalived runs pidof as killall5 on Debian.',
  },
  loopsAtSmtpHosts: {
    since: '2.3.0',
    what: 'keepalived reads the host block of an SMTP_CHECK in an endless loop.',
  },
  readsMilliseconds: {
    since: '2.3.2',
    what: 'interval and timeout of a vrrp_script may have milliseconds.',
  },
  removesDoublePeers: {
    since: '2.3.3',
    what: 'keepalived ignores a unicast peer that an instance has already.',
  },
  readsSmtpHosts: { since: '2.3.4', what: 'The host block of an SMTP_CHECK works again.' },
  ignoresBrokenLines: {
    since: '2.4.0',
    what: 'keepalived ignores lines with a NUL byte, and the first 1023 bytes of a longer line. It still reads the rest of that line.',
  },
  endsLinesAtComments: {
    since: '2.4.0',
    what: 'A backslash at the end of a comment does not continue the line any more.',
  },
  replacesOnce: {
    since: '2.4.0',
    what: '`@id`, `$NAME=` and `~SEQ` have no effect in a line that comes out of a definition.',
  },
  readsEnvironment: {
    since: '2.4.0',
    what: '`${_ENV NAME}` is a variable from the environment of keepalived.',
  },
  refusesStrictUnicast: {
    since: '2.4.0',
    breaks: true,
    what: 'VRRP does not start if an instance has strict mode and unicast peers.',
  },
  completesHmac: {
    since: '2.4.2',
    what: 'auth_hmac works with IPv6 and knows mode receive-only. Its signatures differ from those of older versions.',
  },
} as const satisfies Record<string, Change>

export type ChangeName = keyof typeof changes
export type Changes = ReadonlySet<ChangeName>

/** Names the first version with a change, in a message about a version that lacks it. */
export function noteSince(change: ChangeName): string {
  return `before version ${changes[change].since}`
}

/** Returns the changes that a version of keepalived has, compared with the oldest one. */
export function changesOf(version: string): Changes {
  const names = Object.keys(changes) as ChangeName[]
  const isCertain = ({ breaks }: Change) => breaks !== true || version !== unknownVersion
  return new Set(names.filter(name => isCertain(changes[name]) && !isNewer(changes[name].since, version)))
}

/** True if the version in use lacks something that a later version introduced. */
export function isNewer(since: string | undefined, version: string): boolean {
  return since !== undefined && rankOf(since) > rankOf(version === unknownVersion ? newestVersion : version)
}

/** Caches the numeric ranks of versions, because each line of a configuration compares versions. */
const ranks = new Map<string, number>()

function rankOf(version: string): number {
  let rank = ranks.get(version)
  if (rank === undefined) {
    const [major = 0, minor = 0, patch = 0] = version.split('.').map(Number)
    rank = major * 1e8 + minor * 1e4 + patch
    if (ranks.size < 1_000) ranks.set(version, rank)
  }
  return rank
}

/**
 * True if the version of keepalived had to be assumed: for a copied file, and on a host without keepalived.
 * A rules file of ipvsadm, which has neither blocks nor includes, needs no version.
 */
export function assumesVersion({ version, isVersionUnreadable, sources }: ConfigFiles): boolean {
  const isOfKeepalived = sources.includes.size > 0 || sources.main.some(({ text }) => text.includes('{'))
  return version === unknownVersion && !isVersionUnreadable && isOfKeepalived
}
