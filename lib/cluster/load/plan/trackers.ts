import { refuseUnknownPreferences, refuseUnknownScripts } from '@lvs/objects/plan'
import type { Site } from '@lvs/objects/site'
import type { ConfiguredDirector } from '../file/directors.ts'
import { nameOption } from '../file/site-options.ts'
import type { ClusterOptions } from '../options/options.ts'

/** Throws if --preference or --leader-script names a tracker that no director has. */
export function refuseUnknownTrackers(
  directors: readonly ConfiguredDirector[],
  options: ClusterOptions,
  site: Site,
): void {
  refuseUnknownPreferences(directors, options.preference, nameOption('preference', options, site))
  refuseUnknownScripts(directors, options['leader-script'], nameOption('leader-script', options, site))
}
