/** Finds the event with which the clients of a service have vanished: a failover, or a change on their path. */

import { parseAddress } from '@lvs/host/addresses'
import { namesOf } from '@lvs/host/data'
import { joinWords, shorten } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { listAllHosts } from '#wire/all-hosts.ts'
import type { ClientRate, SavedSilence } from '#wire/occurrences.ts'
import type { SettingChange } from '#wire/settings/pack.ts'
import { wordOfSetting } from '#wire/settings/values.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { ClusterParts, Service } from '../parts.ts'
import { joinHosts } from '../settings/changes.ts'
import { allowsMore, isOfNetwork, isOfRouting } from '../settings/effect.ts'
import { describeChange } from '../settings/sentences.ts'
import { ClusterSettings } from '../settings/settings.ts'

/** The director that has the clients of a service, and when it has taken them over. */
export type VipOwner = Pick<ClientRate, 'host' | 'takeover'>

/** How much earlier or later than the measured onset of a silence its event may lie. */
const toleranceMs = { before: 5_000, after: 20_000 }

/** Caches the unpacked journals, because the clients of hundreds of services may vanish together. */
const knownSettings = new WeakMap<ClusterParts, ClusterSettings>()

/** Returns the VIP owner, and when it took over. If no log shows that time, it is that of the first run that saw this owner. */
export function findOwner(
  { vip, branches }: Service,
  last: VipOwner | undefined,
  { findVip, findDirector }: ClusterParts,
  now: number,
): VipOwner {
  const host: string | undefined = branches.find(({ isActive }) => isActive)?.director ?? last?.host
  // With `before the log`, `since` is only the beginning of the log. It is on the clock of the director, which may be `ahead`.
  const master = findVip(vip).instances.get(host ?? '')?.past?.master
  if (master !== undefined && master.kind !== 'before the log')
    return { host, takeover: Math.min(now, master.since - (findDirector(host)?.clock.ahead ?? 0)) }
  return { host, takeover: last?.host && last.host !== host ? now : last?.takeover }
}

/** Returns the failover as the suspect of a silence that has begun between two times. */
export function suspectFailover(
  { host, takeover = 0 }: VipOwner,
  from: number,
  until: number,
): SavedSilence['suspect'] {
  const isAtOnset: boolean = takeover >= from - toleranceMs.before && takeover <= until + toleranceMs.after
  return isAtOnset ? { text: `the failover to ${host}` } : undefined
}

/** Returns a change on the director or a real server, for a silence that has begun between two times. */
export function suspectChange(
  { service, host = '' }: VipOwner & { readonly service: Service },
  from: number,
  until: number,
  snapshot: Snapshot,
  parts: ClusterParts,
): SavedSilence['suspect'] {
  const settings = knownSettings.getOrInsertComputed(
    parts,
    () => new ClusterSettings(snapshot, parts, [], []),
  )
  // Only the real servers of IPVS, whose pools have no name, are on the path to the clients.
  const servers = service.pools.flatMap(({ name, servers }) => (name === '' ? servers : []))
  // Open connections may outlast a change, so both directions get the long tolerance.
  // A change lies between the snapshots `from` and `until`, unless the time of its reload (`loaded`) is known.
  const isAtOnset = ({ loaded, ...change }: SettingChange): boolean =>
    (loaded ?? change.until) >= from - toleranceMs.after &&
    (loaded ?? change.from) <= until + toleranceMs.after
  const onPath: string[] = [host, ...namesOf(servers)]
  // Read all directors, so that the text names each host with this change. It only counts if one of them is on the path.
  const changes = uniq([...namesOf(parts.directors), ...onPath]).flatMap(name =>
    settings
      .readChanges(name)
      .filter(change => isAtOnset(change) && canStopClients(change, parts))
      .map(change => ({ ...change, hosts: [name] })),
  )
  const [change] = joinHosts(changes).filter(({ hosts }) => hosts.some(name => onPath.includes(name)))
  return (
    change && {
      text: `a change on ${joinWords(change.hosts, 3)}`,
      change: shorten(describeChange(change, snapshot.ended), 1_000),
    }
  )
}

/**
 * True if a change can stop remote clients, but not the hosts of the cluster. Only such a change fits, because test requests
 * still pass. Examples: a route of a proxy, rp_filter, a lower TTL, the default route, or a rule for a foreign address.
 */
function canStopClients(change: SettingChange, parts: ClusterParts): boolean {
  const { kind, name, before, after } = change
  if (isOfRouting(change)) return true
  // allowsMore() is true for a firewall change that cannot block anything.
  if (!isOfNetwork(change) || allowsMore(change)) return false
  if (kind === 'sysctl' || kind === 'link')
    return (
      /(?<!\.lo\.)rp_filter/.test(name) || (name.endsWith('default_ttl') && Number(after) < Number(before))
    )
  // `after` is undefined for a removed setting, here a firewall rule that may have admitted clients.
  if (name === 'route default' || (kind === 'filter' && after === undefined)) return true
  const own: string[] = ['127.0.0.1', ...listAllHosts(parts).flatMap(({ addresses }) => addresses)]
  const words: string[] = `${name} ${after ?? before}`.match(wordOfSetting) ?? []
  const address: string | undefined = words.find(word => parseAddress(word))
  return address !== undefined && !own.includes(address)
}
