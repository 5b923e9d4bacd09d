import { parseSite, type Site } from '@lvs/objects/site'
import type { OptionTable } from '@lvs/plugin'
import { failoverOptions } from '../options/failover-options.ts'
import { clusterOptions } from '../options/options.ts'

const otherChecks = new Map<unknown, OptionTable>([
  ['check_lvs_cluster', clusterOptions],
  ['check_lvs_failover', failoverOptions],
])

/**
 * Reads a site file, and skips invalid settings that no check result depends on.
 * @throws UserError that begins with the place, `site.yaml:3:5: `
 */
export function readSiteForChecks(text: string, file: string, home?: string): Site {
  return parseSite(text, file, { home, otherChecks })
}

/**
 * Reads a site file for generated files, which need all settings.
 * @throws UserError that begins with the place, `site.yaml:3:5: `
 */
export function readSite(text: string, file: string): Site {
  return refuseSkipped(readSiteForChecks(text, file))
}

/** Returns the site, or throws a `UserError` if an invalid setting was skipped. */
export function refuseSkipped(site: Site): Site {
  if (site.skipped !== undefined) throw site.skipped
  return site
}
