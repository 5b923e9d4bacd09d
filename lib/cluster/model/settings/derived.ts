/**
 * Filters out the values that the kernel or a program derives itself.
 * Nobody has set them, so they are neither changes nor differences.
 */
import { namesOf } from '@lvs/host/data'
import type { SectionDifference } from '#wire/settings/pack.ts'

/**
 * Drops derived values from the differences of two hosts, or of one host between two snapshots. Values that follow the hardware
 * are only dropped for two hosts, or after a boot, which shows as a change in the section `kernel`.
 */
export function withoutDerived<Own extends SectionDifference>(
  all: readonly Own[],
  areTwoHosts: boolean,
): Own[] {
  const changedNames = new Set(namesOf(all))
  const isOtherMachine: boolean = areTwoHosts || all.some(({ section }) => section === 'kernel')
  const hasProxyEdit: boolean = all.some(({ kind }) => kind === 'proxy')
  // True if a program has stopped or started, or a proxy has changed its ports. Either explains a changed listener.
  const hasOtherPorts: boolean = all.some(({ kind, name }) =>
    kind === 'program' ? name === 'state' : kind === 'proxy' && /^(?:bind|listen|frontend)$/.test(name),
  )
  // The interfaces that have gone up or down.
  const toggled = new Set(
    all.flatMap(({ kind, name, within }) => (kind === 'link' && name === 'state' ? within : [])),
  )
  const changedAddresses = new Set(
    all.flatMap(({ kind, before, after }) =>
      kind === 'address' ? [before, after].flatMap(each => each?.split('/', 1) ?? []) : [],
    ),
  )
  const formerVips = new Set(
    all.flatMap(({ name, before }) => (name === 'virtual_ipaddress' ? before?.split(/[/ ]/)[0] : [])),
  )
  const isDerived = (difference: Own): boolean => {
    const { kind, name, within, before, after } = difference
    // Returns the word after `word` in the value, such as `eth0` for `dev`.
    const readAfter = (word: string): string =>
      ` ${before ?? after}`.split(` ${word} `)[1]?.split(' ')[0] ?? ''
    if (kind === 'listener') return hasOtherPorts
    // An address has vanished (no `after`) with its interface, or because keepalived.conf no longer has this VIP.
    if (kind === 'address')
      return !after && (toggled.has(readAfter('on')) || formerVips.has(before?.split('/')[0]))
    // A link takes its routes with it, and each address has a route to its network.
    if (kind === 'route')
      return (!after && toggled.has(readAfter('dev'))) || changedAddresses.has(readAfter('src'))
    // HAProxy computes its limit from maxconn, its ports, its threads and its health checks, so it varies by a few percent.
    // Any rise after an edit of a proxy counts as derived too. `within` has the enclosing blocks, here the name of the program.
    if (name === 'max open files' && within[0]?.startsWith('HAProxy')) {
      const ratio: number = Number(after) / Number(before)
      return (
        Math.abs(ratio - 1) < 0.1 ||
        (hasProxyEdit && ratio > 1) ||
        changedNames.has('maxconn') ||
        changedNames.has('ulimit-n')
      )
    }
    if (name === 'max open files')
      return within[0]?.startsWith('nginx') === true && changedNames.has('worker_rlimit_nofile')
    // In their automatic mode, the defences of IPVS switch between 1 and 2.
    if (/\.vs\.(?:drop_entry|drop_packet|secure_tcp)$/.test(name)) return Number(before) * Number(after) === 2
    return isOtherMachine && followsHardware(difference, changedNames)
  }
  return all.filter(own => !isDerived(own) && !(areTwoHosts && isBridgeOfDocker(own)))
}

/** The sysctls and process limits that the kernel sizes by the memory or the processors. */
const ofHardware: RegExp =
  /_mem$|\.tcp_max_(?:syn_backlog|tw_buckets|orphans)$|hash_entries$|sync_qlen_max$|conntrack_(?:buckets|expect_max)$|sctp_[rw]mem$|_cpulist$|cpu_bitmap$|rps_default_mask$|^max (?:processes|pending signals|locked memory)$/

/** The largest default of nf_conntrack_max that the kernel chooses. */
const maxDefaultConntrack: number = 262_144

/**
 * True if the kernel derives this value from the hardware. Operators often tune nf_conntrack_max, tcp_rmem and tcp_wmem, and may
 * forget one host. So these only count as derived if they look like defaults: a round number was probably set by hand.
 */
function followsHardware(
  { name, before = '', after = '' }: SectionDifference,
  names: ReadonlySet<string>,
): boolean {
  if (ofHardware.test(name)) return true
  const limits: number[] = [before, after].map(each => Number(each.split(' ').at(-1)))
  // The default follows the size of the hash table, so both differ together.
  if (name.endsWith('.nf_conntrack_max'))
    return names.has('net.netfilter.nf_conntrack_buckets') && Math.max(...limits) <= maxDefaultConntrack
  // Of the three numbers of tcp_rmem and tcp_wmem, only the last one follows the memory.
  const isRound: boolean = [1_000, 65_536].some(unit => Math.min(...limits) % unit === 0)
  return /\.tcp_[rw]mem$/.test(name) && `${before.split(' ', 2)}` === `${after.split(' ', 2)}` && !isRound
}

const dockerBridge: RegExp = /\b(?:br-[\da-f]{12}|docker0|docker_gwbridge)\b/

function listSides({ within, name, before, after }: SectionDifference): string[] {
  return [before, after].flatMap(each => (each === undefined ? [] : `${within} ${name} ${each}`))
}

/** True for a firewall rule that Docker writes into the common chains, for its bridges and its published ports. */
export function isRuleOfDocker(difference: SectionDifference): boolean {
  return (
    / (?:FORWARD|POSTROUTING|PREROUTING) rule/.test(difference.name) &&
    listSides(difference).every(side => dockerBridge.test(side) || /-s (\S+) -d \1 .*MASQUERADE$/.test(side))
  )
}

/**
 * True if a setting belongs to a Docker bridge. Such settings are only ignored between two hosts: a new bridge is a change,
 * because its network may cover that of the clients.
 */
function isBridgeOfDocker(difference: SectionDifference): boolean {
  return (
    ['link', 'address', 'route', 'sysctl'].includes(difference.kind) &&
    listSides(difference).every(side => dockerBridge.test(side))
  )
}
