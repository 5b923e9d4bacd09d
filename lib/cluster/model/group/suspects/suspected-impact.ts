/**
 * Finds a recent change that may affect clients although no check proves it.
 * Test requests can miss that, because they come from one place and cover only some pages.
 */
import { defaultFailureThreshold, sumPresent, type Traffic } from '@lvs/checks/balancers'
import { parseAddress } from '@lvs/checks/core'
import { wordOfSetting } from '#core/setting-values.ts'
import type { SettingChange } from '#wire/settings/pack.ts'
import { isFailing, measureSilence } from '../../evidence/clients.ts'
import type { OnHosts } from '../../settings/changes.ts'
import { findChangeSeverity, findSettingArea, type SettingArea } from '../../settings/effect.ts'
import { listActiveTrees, listTreeTraffic } from '../../traffic.ts'
import type { FaultContext } from '../context.ts'
import { listChanges } from './recent-changes.ts'

/** A sign in the traffic that raises no alert, with a new change that can explain it. */
export interface UnprovenImpact {
  readonly sign: 'silence' | 'failures' | 'rejections'
  readonly change: OnHosts<SettingChange>
}

/** The maximum age of the change. The traffic only shows the last minute, so an older change would be a coincidence. */
const maxAgeMs: number = 120_000

export function findUnprovenImpact(context: FaultContext): UnprovenImpact | undefined {
  const { faults, settings, findDirector, ended } = context
  const sign = faults.some(({ hurtsUsers }) => hurtsUsers) ? undefined : findSign(context)
  if (sign === undefined) return undefined
  const changes = listChanges(settings.listHosts(), ended - maxAgeMs, context).filter(
    change =>
      change.hosts.some(host => findDirector(host)?.isActive !== false) && canExplain(change, sign, context),
  )
  const likelyArea: SettingArea = sign === 'silence' ? 'packets' : 'requests'
  const rate = (each: SettingChange): number =>
    2 * Number(findSettingArea(each) === likelyArea) + Number(findChangeSeverity(each) === 'drastic')
  const [change] = changes.sort((one, other) => rate(other) - rate(one))
  return change && { sign, change }
}

function findSign(context: FaultContext): UnprovenImpact['sign'] | undefined {
  // After a failover, only the former director has seen the clients.
  if (measureSilence(context.trees.flatMap(listTreeTraffic).map(({ traffic }) => traffic)) > 0)
    return 'silence'
  const all: Traffic[] = listActiveTrees(context)
    .flatMap(listTreeTraffic)
    .map(({ traffic }) => traffic)
  if (all.some(traffic => isFailing(sumPresent(traffic)))) return 'failures'
  return all.some(({ rejected }) => Number(rejected?.share) >= defaultFailureThreshold)
    ? 'rejections'
    : undefined
}

function canExplain(
  change: OnHosts<SettingChange>,
  sign: UnprovenImpact['sign'],
  context: FaultContext,
): boolean {
  const [area, severity] = [findSettingArea(change), findChangeSeverity(change)]
  if (area === 'requests') return severity === 'drastic'
  if (area !== 'packets' || sign === 'rejections' || severity === 'mild') return false
  return sign === 'failures' ? severity === 'drastic' : canHitOnlyClients(change, context)
}

/**
 * True if a setting can treat remote clients differently from the hosts of the cluster.
 * Only such a setting fits, because test requests still pass.
 */
function canHitOnlyClients(
  { kind, name, before, after }: SettingChange,
  { directors, realServers }: FaultContext,
): boolean {
  if (kind === 'sysctl' || kind === 'link') return /rp_filter|default_ttl/.test(name)
  if (name === 'route default' || (kind === 'filter' && after === undefined)) return true
  const own: string[] = ['127.0.0.1', ...[...directors, ...realServers].flatMap(({ addresses }) => addresses)]
  const words: string[] = `${name} ${after ?? before}`.match(wordOfSetting) ?? []
  const address: string | undefined = words.find(word => parseAddress(word))
  return address !== undefined && !own.includes(address)
}
