/** The schema of the key `traffic`: the thresholds for client traffic of the cluster, a website or a service. */
import * as z from 'zod'
import { percent, seconds } from './site-values.ts'

export const traffic = z
  .strictObject({
    enabled: z.boolean().optional().describe('traffic: off is short for enabled: false.'),
    warning: percent.optional().describe('Percent of failed requests for a WARNING. Default: 5.'),
    critical: percent.optional().describe('Percent of failed requests for a CRITICAL. Default: 20.'),
    slow: seconds
      .optional()
      .describe('WARNING if answers usually take so many seconds. Default: ten times the usual time.'),
  })
  .refine(({ warning = 0, critical = 100 }) => warning <= critical, 'warning must not be above critical')
  .meta({
    format: 'limits',
    description:
      'Thresholds for the errors and response times of real clients, or off. Use on to make an exception from off.',
  })

/** The settings in the site file for the traffic of real clients. */
export type SiteTraffic = z.output<typeof traffic>

/** The `traffic` settings, by the keys of `websites` and `services`. */
export type TrafficEntries = Readonly<Record<'websites' | 'services', ReadonlyMap<string, SiteTraffic>>>

type Section<Entry> = Readonly<Record<string, Entry>>

/**
 * Extracts the `traffic` settings of a section.
 * An entry that only has `traffic` is removed from the section, because any entry there causes test requests.
 */
export function separateTraffic<Entry extends { readonly traffic?: SiteTraffic | undefined }>(
  section: Section<Entry> = {},
): { readonly rest: Section<Entry>; readonly limits: Map<string, SiteTraffic> } {
  const all: [string, Entry][] = Object.entries(section)
  const others = all.filter(([, entry]) => entry.traffic === undefined || Object.keys(entry).length > 1)
  return {
    rest: Object.fromEntries(others),
    limits: new Map(all.flatMap(([key, { traffic: own }]) => (isGiven(own) ? [[key, own]] : []))),
  }
}

/** True if `traffic` has a setting. An empty `traffic:` has no effect. */
export function isGiven(setting: SiteTraffic | undefined): setting is SiteTraffic {
  return Object.keys(setting ?? {}).length > 0
}
