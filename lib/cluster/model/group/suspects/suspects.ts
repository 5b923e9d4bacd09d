/** Chooses the suspects (changed or differing settings) that the alert for a fault shows. */

import { findRule, hasTrait } from '#rules/rule-index.ts'
import type { SettingChange } from '#wire/settings/pack.ts'
import type { Fault } from '../../fault.ts'
import { hostsOf } from '../../problem.ts'
import type { OnHosts } from '../../settings/changes.ts'
import { findChangeSeverity } from '../../settings/effect.ts'
import type { FaultContext } from '../context.ts'
import { isOnPath, type RatedSuspect, rankSuspects, type Suspect, type SuspectRanking } from './ranking.ts'
import { type FaultAnalysis, isBlamed, severityPoints } from './rate.ts'
import { isCoveredByJournal } from './recent-changes.ts'
import { findUnprovenImpact } from './suspected-impact.ts'
import { listTriggers, precedesFault } from './triggers.ts'

export interface SuspectSelection extends Pick<SuspectRanking, 'good' | 'weakness' | 'lacksFix'> {
  /** The chosen suspects, likeliest first. */
  readonly suspects: readonly Suspect[]
  /** True if the first suspect is a good lead, and no rule knows better. */
  readonly isLead: boolean
  /** True if the lead came before the fault, blocks or diverts the failing traffic, and has no rival. */
  readonly isClear: boolean
  /** When the first change was found. Only set if no cause is proven and not all changes are suspects. */
  readonly moreSince: number | undefined
  /**
   * The hosts whose journals show that nothing on the path has changed since the last good snapshot.
   * Empty if something has changed.
   */
  readonly unchanged: readonly string[]
  /** True if the finding of the rule is only a weak suspect. `weakness` says why. */
  readonly isWeak: boolean
}

export function selectSuspects(fault: Fault, context: FaultContext): SuspectSelection | undefined {
  const ranking: SuspectRanking | undefined = rankSuspects(fault, context)
  // The rule has found the change itself.
  if (ranking === undefined || fault.cause.values.change !== undefined) return undefined
  const { good, weakness, own, lacksFix, changes } = ranking
  const { way: path, isWeak } = own
  const rated: RatedSuspect[] = choose(ranking)
  const suspects: Suspect[] = rated.map(({ suspect }) => suspect)
  const isLead: boolean = hasLead(rated, ranking)
  const onPath: OnHosts<SettingChange>[] = changes.filter(change => isOnPath(change, path))
  const isCalm: boolean = lacksFix && seesWholePath(own) && suspects.length + onPath.length === 0
  const hasMore: boolean = lacksFix && onPath.some(each => each !== suspects[0])
  const firstTime: number = changes.reduce(
    (time, { until, loaded = until }) => Math.min(time, loaded),
    context.ended,
  )
  return {
    good,
    suspects,
    isLead,
    isClear:
      isLead && good !== undefined && rated.length === 1 && rated.every(suspect => isStrong(suspect, own)),
    moreSince: hasMore ? firstTime : undefined,
    unchanged: isCalm
      ? context.settings
          .listHosts()
          .filter(host => path.hosts.has(host) && isCoveredByJournal(host, good, context))
      : [],
    isWeak,
    weakness,
    lacksFix,
  }
}

function seesWholePath({ way: path, context }: FaultAnalysis): boolean {
  return path.defect === undefined && [...path.hosts].every(host => context.settings.hasSent(host))
}

function hasLead([best]: readonly RatedSuspect[], ranking: SuspectRanking): boolean {
  const { own, lacksFix } = ranking
  // An intended change, such as a new VIP, only needs to be monitored.
  const { cause, hurtsUsers } = own.fault
  if (best === undefined || (hasTrait(cause.rule, 'follows edit') && !hurtsUsers)) return false
  if (!lacksFix && best.suspect.kind === 'certificate') return best.suspect.found === 'not loaded'
  if (!lacksFix) return isBetterThanRule(best, ranking)
  // A host without an agent may have changed too, so a suspect elsewhere must be a better one.
  return (
    own.isWeak || best.rating >= (seesWholePath(own) ? severityPoints.unknown : severityPoints.drastic - 1)
  )
}

/** True if undoing the triggering change helps more than the next step that the rule proposes. */
function isBetterThanRule(best: RatedSuspect, ranking: SuspectRanking): boolean {
  const { own } = ranking
  if (!isStrong(best, own) || !listTriggers(ranking).includes(best)) return false
  const { cause, absorbed = [] } = own.fault
  // The step would only repair one of several things that the change has broken.
  if (absorbed.some(fault => fault.hurtsUsers && findRule(fault.cause.check, fault.cause.rule)?.blames))
    return true
  // A rule blames each new setting of its kind, also an unrelated one.
  if (best.suspect.before === undefined && isBlamed(best.suspect, own)) return false
  const [step] = cause.actions
  return step?.kind !== 'fix' || step.command === undefined
}

/**
 * True if a suspect is new, older than the fault, drastic and highly rated.
 * An earlier change on a standby counts as new, because it only meets clients after the takeover.
 */
function isStrong({ suspect, rating }: RatedSuspect, own: FaultAnalysis): boolean {
  const isNew: boolean =
    suspect.found === 'changed' ||
    (suspect.found === 'earlier' && suspect.hosts.every(host => own.way.successors.includes(host)))
  return (
    isNew &&
    precedesFault(suspect, own) &&
    findChangeSeverity(suspect) === 'drastic' &&
    rating > severityPoints.drastic
  )
}

/**
 * Returns the hosts of a fault that have sent their settings before, but do not respond.
 * Only their console shows what has changed.
 */
export function listCutOffHosts({ alike }: Fault, { settings }: FaultContext): string[] {
  const silent = hostsOf(
    alike.filter(({ rule, shows }) => shows === 'agent' || hasTrait(rule, 'silent host')),
  )
  return silent.filter(host => settings.readJournal(host) !== undefined && !settings.hasSent(host))
}

/** Returns the best suspect, and a second one if that is nearly as good. */
function choose({ rated: [best, ...others], own }: SuspectRanking): RatedSuspect[] {
  if (best === undefined || isSideIssue(own)) return []
  const rival: RatedSuspect | undefined = others.find(
    ({ suspect, rating }) => rating >= best.rating - 1 && isRival(suspect, best.suspect),
  )
  return rival === undefined ? [best] : [best, rival]
}

/**
 * True if the fault is minor and something else may affect clients.
 * The change behind a known cause or a missing result would then only distract.
 */
function isSideIssue({ fault, context, isOpen }: FaultAnalysis): boolean {
  const { hurtsUsers, state, cause } = fault
  const isMinor: boolean = !hurtsUsers && (!isOpen || state === 'UNKNOWN')
  return (
    isMinor &&
    (context.faults.some(fault => fault.cause !== cause && fault.hurtsUsers) ||
      findUnprovenImpact(context) !== undefined)
  )
}

/**
 * True if a suspect is a real alternative to the best one.
 * One edit often changes the same keyword in several blocks, so these do not count.
 */
function isRival({ found, name }: Suspect, best: Suspect): boolean {
  return found === best.found && name !== best.name
}
