/**
 * Finds a recent change that may affect clients although no check proves it.
 * Test requests can miss that, because they come from one place and cover only some pages.
 */
import { defaultFailureThreshold, sumPresent, type Traffic } from '@lvs/checks/balancers'
import type { SettingChange } from '#wire/settings/pack.ts'
import { isFailing } from '../../evidence/clients.ts'
import type { OnHosts } from '../../settings/changes.ts'
import { findChangeSeverity, findSettingArea, type SettingArea } from '../../settings/effect.ts'
import { listActiveTrees, listTreeTraffic } from '../../traffic.ts'
import type { FaultContext } from '../context.ts'
import { listChanges } from './recent-changes.ts'

/** A sign in the traffic that raises no alert, with a new change that can explain it. */
export interface UnprovenImpact {
  readonly sign: 'failures' | 'rejections'
  readonly change: OnHosts<SettingChange>
}

/** The maximum age of the change. The traffic only shows the last minute, so an older change would be a coincidence. */
const maxAgeMs: number = 120_000

export function findUnprovenImpact(context: FaultContext): UnprovenImpact | undefined {
  const { faults, settings, findDirector, ended } = context
  const sign = faults.some(({ hurtsUsers }) => hurtsUsers) ? undefined : findSign(context)
  if (sign === undefined) return undefined
  const changes = listChanges(settings.listHosts(), ended - maxAgeMs, context).filter(
    change => change.hosts.some(host => findDirector(host)?.isActive !== false) && canExplain(change, sign),
  )
  const change = changes.find(each => findSettingArea(each) === 'requests') ?? changes[0]
  return change && { sign, change }
}

function findSign(context: FaultContext): UnprovenImpact['sign'] | undefined {
  const all: Traffic[] = listActiveTrees(context)
    .flatMap(listTreeTraffic)
    .map(({ traffic }) => traffic)
  if (all.some(traffic => isFailing(sumPresent(traffic)))) return 'failures'
  return all.some(({ rejected }) => Number(rejected?.share) >= defaultFailureThreshold)
    ? 'rejections'
    : undefined
}

function canExplain(change: SettingChange, sign: UnprovenImpact['sign']): boolean {
  const area: SettingArea = findSettingArea(change)
  return (
    findChangeSeverity(change) === 'drastic' &&
    (area === 'requests' || (area === 'packets' && sign === 'failures'))
  )
}
