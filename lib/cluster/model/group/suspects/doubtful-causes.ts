/** Detects that a rule blames a setting with which the cluster has worked. The fix of that rule would change healthy hosts. */

import { findRule } from '#rules/rule-index.ts'
import type { SectionDifference } from '#wire/settings/pack.ts'
import type { Fault } from '../../fault.ts'
import type { Problem } from '../../problem.ts'
import type { OnHosts } from '../../settings/changes.ts'
import type { GoodSnapshot } from '../../settings/settings.ts'
import type { FaultContext } from '../context.ts'
import { type FaultPath, isUnrelatedSetting, mentionsFailingPart } from './fault-path.ts'
import { hasTakenOver, isCoveredByJournal } from './recent-changes.ts'

/** The keywords of keepalived.conf from which the checks derive what the other settings must be. */
const requirementKeywords: RegExp =
  /^(?:lb_kind|lvs_method|virtual_server|real_server|protocol|connect_port)$/

/**
 * True if comparing settings can confirm or refute the cause.
 * An IPVS table, a certificate and the limit of a program can fail although no setting has changed.
 */
export function canCompare({ blamed }: FaultPath): boolean {
  return (
    blamed.length > 0 && !blamed.some(kind => kind === 'ipvs' || kind === 'certificate' || kind === 'program')
  )
}

/**
 * True if the last good snapshot had the same settings, and keepalived.conf has since changed what they must be.
 */
export function hasWorkedWithSameSettings(
  fault: Fault,
  path: FaultPath,
  good: GoodSnapshot | undefined,
  changes: readonly OnHosts<SectionDifference>[],
  context: FaultContext,
): boolean {
  if (good === undefined || !canCompare(path)) return false
  // A failover brings other settings into play.
  if (context.directors.some(({ name }) => hasTakenOver(name, good, context))) return false
  const { sysctl = '' } = findRule(fault.cause.check, fault.cause.rule) ?? {}
  const isBlamed = ({ kind, name }: SectionDifference): boolean =>
    path.blamed.includes(kind) && (kind !== 'sysctl' || name.includes(sysctl))
  const isSame = ({ host }: Problem): boolean =>
    isCoveredByJournal(host, good, context) &&
    !context.settings.listUncovered(host, good.time).some(({ kind }) => path.blamed.includes(kind)) &&
    !changes.some(change => change.hosts.includes(host) && isBlamed(change))
  const hasNewDemand: boolean = changes.some(
    change =>
      change.kind === 'keepalived' &&
      requirementKeywords.test(change.name) &&
      // A new server has never worked.
      (change.before !== undefined || !change.name.endsWith('_server')) &&
      (mentionsFailingPart(change, path) || path.words.size === 0) &&
      !isUnrelatedSetting(change, path),
  )
  return hasNewDemand && fault.alike.every(isSame)
}
