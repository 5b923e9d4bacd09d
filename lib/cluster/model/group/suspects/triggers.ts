/** Finds the triggers of a fault: the changes that explain it well enough to act on them. */

import { hasTrait, isMistakeInFile } from '#rules/rule-index.ts'
import type { Problem } from '../../problem.ts'
import { findChangeSeverity, findSettingArea } from '../../settings/effect.ts'
import { findOnset, listServerLosses } from '../shared/losses.ts'
import { canCompare } from './doubtful-causes.ts'
import { mentionsFailingPart } from './fault-path.ts'
import type { RatedSuspect, Suspect, SuspectRanking } from './ranking.ts'
import { type FaultAnalysis, isBlamed, severityPoints } from './rate.ts'

/** The lowest rating of a trigger. A drastic sysctl on a standby that has taken over just reaches it. */
const minRating: number = severityPoints.drastic - 1.5

/** Returns the triggers of a fault, likeliest first. */
export function listTriggers({ own, good, lacksFix, rated }: SuspectRanking): RatedSuspect[] {
  const { fault, way: path, isWeak } = own
  const { cause } = fault
  // The cause of such a fault may have nothing to do with its impact.
  if (good === undefined || isWeak || fault.isUnproven) return []
  const changes: RatedSuspect[] = rated.filter(({ suspect }) => precedesFault(suspect, own))
  const blamed: RatedSuspect[] = changes.filter(({ suspect }) => isBlamed(suspect, own))
  if (blamed.length > 0)
    return blamed.filter(
      suspect => isAtReportedLine(suspect, cause) || (blamed.length === 1 && mayFollow(suspect, own)),
    )
  // A back end that answers, or one of many, fails for a reason of its own, unless the change names it.
  const isSpecific: boolean = path.defect !== undefined && (path.defect !== 'way' || path.reachesOthers)
  const likely: RatedSuspect[] = changes.filter(
    ({ suspect, rating }) =>
      rating > severityPoints.drastic ||
      (!isSpecific && rating >= minRating && findChangeSeverity(suspect) === 'drastic'),
  )
  if (showsLostPackets(cause))
    return likely.filter(
      ({ suspect }) =>
        findSettingArea(suspect) === 'packets' && suspect.hosts.some(host => path.failing.has(host)),
    )
  // If the setting that a rule blames is unchanged, something else has made the rule fire.
  const hasNoCause: boolean = lacksFix || canCompare(path) || hasTrait(cause.rule, 'follows edit')
  return hasNoCause ? likely.filter(({ rating }) => rating >= Number(changes[0]?.rating) - 1) : []
}

/** True for a change that may have come before the fault. A later one is often an attempt to repair it. */
export function precedesFault(suspect: Suspect, { fault, context }: FaultAnalysis): boolean {
  const { until } = findOnset(fault, context, listServerLosses([fault], context)[0]?.servers)
  return 'from' in suspect && suspect.from <= until
}

/** True if the rule reports exactly the line that has changed. */
export function isAtReportedLine({ suspect: { place } }: RatedSuspect, { values }: Problem): boolean {
  return place === `${values.file}:${values.line}`
}

/** True if the fault may result from the change. A small mistake in a file may be old, so the change must name its block. */
function mayFollow({ suspect }: RatedSuspect, { fault, way: path }: FaultAnalysis): boolean {
  const { check, rule, state } = fault.cause
  return state === 'CRITICAL' || !isMistakeInFile(check, rule) || mentionsFailingPart(suspect, path)
}

function showsLostPackets({ rule, shows, place }: Problem): boolean {
  return (
    hasTrait(rule, 'lost packets') || shows === 'way' || (hasTrait(rule, 'silent host') && place !== 'VIP')
  )
}
