/** Applies the options that the site file sets for checks to a run of the cluster check. */

import { isDeepStrictEqual } from 'node:util'
import { dropSwitchedOff, writeOption } from '@lvs/objects/plan'
import type { Site } from '@lvs/objects/site'
import type { State } from '@lvs/plugin'
import { commonOptions, defaultsOf, type Parsed, parseOptions } from '@lvs/plugin/runner'
import {
  type ClusterOptions,
  type CollectionOption,
  clusterOptions,
  collectionOptions,
} from '../options/options.ts'

const table = { ...commonOptions, ...clusterOptions }

/** Parses each option of `collectionOptions` that the site file has, to its value or its error. */
function parseCollectionOptions(
  site: Site,
): { readonly name: CollectionOption; readonly parsed: Parsed<typeof table> }[] {
  const written = dropSwitchedOff(site.options.check_lvs_cluster)
  return collectionOptions.flatMap(name => {
    const value = written[name]
    if (value === undefined) return []
    try {
      return { name, parsed: parseOptions(table, writeOption(name, table[name], value)) }
    } catch (error) {
      if (!(error instanceof RangeError)) throw error
      return { name, parsed: { ok: false, problem: error.message } }
    }
  })
}

/**
 * Adds the valid options that the site file has for check_lvs_cluster, so that a call by hand does what the generated services
 * do.
 * An option of the command line wins, unless it has its default value.
 */
export function addSiteOptions<Given extends object>(given: Given, site: Site): Given {
  const found = parseCollectionOptions(site)
  if (found.length === 0) return given
  const defaults = defaultsOf(table)
  const own = { ...defaults, ...given }
  const missing = found.flatMap(({ name, parsed }) =>
    parsed.ok && isDeepStrictEqual(own[name], defaults[name]) ? [[name, parsed.values[name]]] : [],
  )
  return { ...given, ...Object.fromEntries(missing) }
}

/** Names an option in a message about its value: as a setting if the site file has this value, otherwise as `--NAME`. */
export function nameOption(name: CollectionOption, options: ClusterOptions, site: Site): string {
  const isOfSite: boolean = parseCollectionOptions(site).some(
    ({ name: own, parsed }) =>
      own === name && parsed.ok && isDeepStrictEqual(parsed.values[name], options[name]),
  )
  return isOfSite ? `${options.site}: options: check_lvs_cluster: ${name}` : `--${name}`
}

/** Notes about the options that addSiteOptions() skips. */
export function describeSkippedOptions(site: Site): string[] {
  return parseCollectionOptions(site).flatMap(({ parsed }) =>
    parsed.ok ? [] : `the checks ignore this setting: options: check_lvs_cluster: ${parsed.problem}`,
  )
}

/**
 * True if a service has a threshold for its response time. Starting a process during its test request would distort that time.
 */
export function hasTimedService({ services, options }: Site): boolean {
  const all = [options.check_vip_service, ...Object.values(services).map(each => each.options)]
  return all.some(each => each?.warning !== undefined || each?.critical !== undefined)
}

/** The states that the site file gives to the rules of a check. */
export function listStates({ options }: Site, check: string): Map<string, State> {
  const given = [options[check]?.state ?? []].flat()
  const parsed = given.flatMap(each => commonOptions.state.kind.parse(`${each}`) ?? [])
  return new Map(parsed.map(({ rule, state }) => [rule, state]))
}
