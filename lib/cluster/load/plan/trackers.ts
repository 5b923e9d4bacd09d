import { refuseUnknownPreferences, refuseUnknownScripts } from '@lvs/objects/plan'
import type { ConfiguredDirector } from '../file/directors.ts'
import type { ClusterOptions } from '../options/options.ts'

/** Throws if --preference or --leader-script names a tracker that no director has. */
export function refuseUnknownTrackers(
  directors: readonly ConfiguredDirector[],
  options: ClusterOptions,
): void {
  refuseUnknownPreferences(directors, options.preference, '--preference')
  refuseUnknownScripts(directors, options['leader-script'], '--leader-script')
}
