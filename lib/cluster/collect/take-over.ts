/** A node that takes a service over continues the occurrences of that service, because its own may be old or missing. */

import type { ClusterOptions } from '#site/options/options.ts'
import { hasTakenOver } from '#wire/handover.ts'
import { unpackHandover } from '#wire/handover-content.ts'
import { identifyOccurrence } from '#wire/occurrence-times.ts'
import type { Occurrence } from '#wire/occurrences.ts'
import type { Earlier } from './occurrences.ts'

export function takeOver(earlier: Earlier, options: ClusterOptions, now: number): Earlier {
  const { sightings: own = { list: [] }, observer } = earlier
  const { about, handover } = options
  if (about === undefined || hasTakenOver(own, options)) return earlier
  // The user of the other node may have another id.
  const handed: Occurrence[] = unpackHandover(handover?.packed).sightings.map(each =>
    each.observer === undefined ? each : { ...each, observer },
  )
  const replaced = new Set(handed.map(identifyOccurrence))
  const list: Occurrence[] = [...handed, ...own.list.filter(each => !replaced.has(identifyOccurrence(each)))]
  return { ...earlier, sightings: { ...own, list, terms: { ...own.terms, [about]: now } } }
}
