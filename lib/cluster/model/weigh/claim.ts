/** Decides how much an OK result may claim. Each level needs more fresh evidence, so a lost source never raises it. */

import { uniq } from 'es-toolkit/array'
import { hasTrait } from '#rules/rule-index.ts'
import type { SettingChange } from '#wire/settings/pack.ts'
import type { Cluster } from '../cluster.ts'
import { type EvidenceEntry, isSuspicious } from '../evidence/evidence.ts'
import type { ClientTarget } from '../fault.ts'
import type { Service } from '../parts.ts'
import { isLeftOver, listTestedServices } from '../services.ts'
import { allowsMore, isOfNetwork, isOfRouting } from '../settings/effect.ts'

/** The most that any output may say while no alert is about clients. */
export interface HealthClaim {
  /**
   * How much the evidence proves, from least to most: nothing, test requests connect, test requests get the right response (`own
   * requests`), or real clients of all services do (`served`).
   */
  readonly strength: 'not tested' | 'connections' | 'own requests' | 'served'
  /** True if something speaks against the OK result, or a part is not tested. */
  readonly isQualified: boolean
  /** The websites for which neither test requests nor real clients have a fresh result. */
  readonly uncheckedWebsites: readonly string[]
  /** The websites, or else the pools, that are down on purpose. */
  readonly inDowntime: readonly string[]
}

/** How long a change of a setting limits the claim. */
const recentChangeMs: number = 300_000

/**
 * Returns the strongest claim that the evidence supports. `untested` are the services and VIPs with a hop that lacks evidence.
 * A service that isLeftOver() is a failing entry of the IPVS table that nobody needs.
 */
export function findClaim(cluster: Cluster, untested: readonly ClientTarget[] = []): HealthClaim {
  const { evidence, brief } = cluster
  const services: Service[] = cluster.services.filter(service => !isLeftOver(service))
  const ofServices: EvidenceEntry[] = services.flatMap(({ key }) => evidence.ofService(key))
  const all: EvidenceEntry[] = [...ofServices, ...[...evidence.websites.values()].flat()]
  const inDowntime: string[] = listInDowntime(cluster)
  const uncheckedWebsites: string[] = [...evidence.websites].flatMap(([name, entries]) =>
    isUnchecked(entries) && !inDowntime.includes(name) ? name : [],
  )
  // `brief` has the failures of clients that are too new for a notification. isSuspicious() finds errors that no alarm shows.
  const hasDoubt: boolean = brief !== undefined || ofServices.some(isSuspicious)
  const findStrength = (): HealthClaim['strength'] => {
    if (listTestedServices(cluster).length === 0) return 'not tested'
    if (!shows(all, 'our request', 'answer'))
      return shows(all, 'our request', 'connection') ? 'connections' : 'not tested'
    const isSeen: boolean =
      shows(ofServices, 'real clients', 'answer') &&
      services.every(service => onlyRedirects(service) || showsAllClients(evidence.ofService(service.key)))
    return isSeen && !hasDoubt && uncheckedWebsites.length === 0 && !mayHideClients(cluster)
      ? 'served'
      : 'own requests'
  }
  const strength: HealthClaim['strength'] = findStrength()
  const isQualified: boolean = hasDoubt || strength === 'not tested' || untested.length > 0
  return { strength, isQualified, uncheckedWebsites, inDowntime }
}

/** True if a problem or a recent change may turn clients away without an error in the logs, as a wrong port does. */
function mayHideClients({ problems, directors, settings, ended }: Cluster): boolean {
  // A change of the routes of a proxy, or of the network, except a firewall change that cannot block anything.
  const isRisky = (change: SettingChange): boolean =>
    ended - change.until < recentChangeMs &&
    (isOfRouting(change) || (isOfNetwork(change) && !allowsMore(change)))
  return (
    problems.some(({ rule }) => hasTrait(rule, 'hides clients')) ||
    directors.some(({ name, isActive }) => isActive && settings.readChanges(name).some(isRisky))
  )
}

/** True if a source shows that requests through the VIP work at this layer. `our request` is a test request. */
function shows(
  entries: readonly EvidenceEntry[],
  source: EvidenceEntry['source'],
  layer: EvidenceEntry['covers']['layer'],
): boolean {
  return entries.some(
    entry =>
      entry.source === source &&
      entry.result === 'works' &&
      entry.covers.path === 'VIP' &&
      entry.covers.layer === layer,
  )
}

/** True if real clients of a service get responses, and no part of it lacks a source (`no result`). */
function showsAllClients(entries: readonly EvidenceEntry[]): boolean {
  return (
    shows(entries, 'real clients', 'answer') &&
    !entries.some(entry => entry.source === 'real clients' && entry.reason === 'no result')
  )
}

/** True for a service whose proxy answers all requests itself, such as port 80 with redirects to HTTPS. */
export function onlyRedirects({ websites, pools }: Service): boolean {
  return websites.length > 0 && pools.length === 0
}

/**
 * True if a website has no result of a test request or of real clients.
 * A website that is skipped on purpose does not count, because it has a remark of its own.
 */
function isUnchecked(entries: readonly EvidenceEntry[]): boolean {
  const isMissing = ({ source, result, reason, covers }: EvidenceEntry): boolean =>
    source === 'our request' && covers.path === 'VIP' && result === 'unknown' && reason !== 'not asked'
  return entries.some(isMissing) && !shows(entries, 'real clients', 'answer')
}

/** Lists what is down in a scheduled downtime on the director with the clients (`isHeld`). */
function listInDowntime({ problems }: Cluster): string[] {
  const names = problems.flatMap(({ about, values }) =>
    values.downtime !== undefined && values.isHeld ? (about.websites ?? `the pool ${values.pool}`) : [],
  )
  return uniq(names)
}
