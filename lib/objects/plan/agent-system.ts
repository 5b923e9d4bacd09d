import type { DistributionFamily } from '@lvs/host/system'
import type { Site } from '#site/site.ts'

/** Returns the distribution family of a director or a real server, or undefined if the site file does not name it. */
export function systemOf(host: string, { system, systems }: Site): DistributionFamily | undefined {
  return Object.hasOwn(systems, host) ? systems[host] : system
}
