/**
 * Assigns the `traffic` keys of the site file to the websites, pools and services of a snapshot.
 * Only the agents know the names of websites.
 */

import { matchesName } from '@lvs/balancers/pools'
import { namesOf, uniqueBy } from '@lvs/host/data'
import { isGiven, type Site, type SiteTraffic, toSiteKey } from '@lvs/objects/site'
import { advise } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { listPrograms } from '#wire/list-programs.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { TrafficSetting } from '#wire/traffic.ts'

export interface PlacedSettings {
  readonly settings: TrafficSetting[] | undefined
  /** Advice about the entries without an effect. */
  readonly notes: readonly string[]
}

type Entries = ReadonlyMap<string, SiteTraffic>

/** Returns the settings of the cluster and of each service, pool and website, and notes about entries that match nothing. */
export function placeTrafficSettings(
  { traffic, trafficEntries }: Site,
  { layout, views }: Pick<Snapshot, 'layout' | 'views'>,
): PlacedSettings {
  const { websites = new Map(), services = new Map() } = trafficEntries ?? {}
  const byName: Entries = new Map([...websites].map(([name, each]) => [name.toLowerCase(), each]))
  const programs = listPrograms(views)
  const nameLists: (readonly string[])[] = programs
    .flatMap(program => program.websites ?? [])
    .map(({ names }) => names)
  const pools: string[] = uniq(programs.flatMap(program => namesOf(program.pools)))
  const keys: string[] = layout.services.map(({ key }) => key)
  const all: TrafficSetting[] = [
    ...convert(undefined, traffic),
    ...keys.flatMap(key => convert(key, services.get(toSiteKey(key)))),
    ...pools.flatMap(name => convert(name, byName.get(name.toLowerCase()))),
    ...listOfWebsites(nameLists, byName),
  ]
  // An entry only counts as unmatched if all directors have responded: a silent one may have the website.
  const isComplete: boolean = layout.directors.every(({ name }) => views.some(({ host }) => host === name))
  return {
    settings: all.length === 0 ? undefined : uniqueBy(all, each => JSON.stringify(each)),
    notes: isComplete
      ? [
          ...adviseOnWebsites(byName, nameLists.flat(), pools),
          ...adviseOnServices(services, keys.map(toSiteKey)),
        ]
      : [],
  }
}

/**
 * Returns the traffic settings of each website, which is given as the list of its names, and is identified by the first.
 * For each threshold, the website's own entry takes precedence, and then the longest wildcard.
 * `enabled` only comes from the best entry, so an entry with thresholds is an exception from a wildcard that is off.
 */
function listOfWebsites(websites: readonly (readonly string[])[], entries: Entries): TrafficSetting[] {
  const wildcards = [...entries]
    .filter(([name]) => name.startsWith('*'))
    .toSorted(([one], [other]) => other.length - one.length)
  return websites.flatMap(own => {
    const names: string[] = own.map(name => name.toLowerCase())
    const fitting: SiteTraffic[] = [
      ...names.flatMap(name => entries.get(name) ?? []),
      ...wildcards.flatMap(([pattern, each]) => (names.some(name => matchesName(pattern, name)) ? each : [])),
    ]
    const [best] = fitting
    return convert(own[0], best && Object.assign({}, ...fitting.toReversed(), { enabled: best.enabled }))
  })
}

/**
 * Converts an entry of the site file: percent to a share, and seconds to milliseconds. `of` is undefined for the whole cluster.
 */
function convert(subject: string | undefined, given: SiteTraffic | undefined): TrafficSetting[] {
  if (!isGiven(given)) return []
  const { enabled, warning, critical, slow } = given
  return [
    {
      of: subject,
      isOff: enabled === false || undefined,
      warning: warning && warning / 100,
      critical: critical && critical / 100,
      slowMs: slow && slow * 1000,
    },
  ]
}

function adviseOnWebsites(entries: Entries, websites: readonly string[], pools: readonly string[]): string[] {
  const names: string[] = uniq(websites.map(name => name.toLowerCase()))
  const exact = new Set([...names, ...pools.map(name => name.toLowerCase())])
  const unknown: string | undefined = entries
    .keys()
    .find(key => !exact.has(key) && !(key.startsWith('*') && names.some(name => matchesName(key, name))))
  if (unknown === undefined) return []
  const advice: string =
    names.length === 0 ? '. Write traffic under services instead' : `, ${advise(unknown, names)}`
  return [`websites: ${unknown}: traffic has no effect, because no director has this website${advice}`]
}

function adviseOnServices(entries: Entries, keys: readonly string[]): string[] {
  const unknown: string | undefined = entries.keys().find(key => !keys.includes(key))
  if (unknown === undefined) return []
  const advice: string = keys.length === 0 ? '' : `, ${advise(unknown, keys)}`
  return [
    `services: ${unknown}: traffic has no effect, because this service is unknown${advice}`,
    `services: ${unknown}: if a program on the directors answers there, add check: http or check: tcp`,
  ]
}
