/** A rule may blame a setting with which the cluster has worked. Its fix would change healthy hosts. */

import type { Cluster } from '../../model/cluster.ts'
import type { Fault } from '../../model/fault.ts'
import type { Problem } from '../../model/problem.ts'
import type { OnHosts } from '../../model/settings/changes.ts'
import { findRule, hasTrait, isMistakeInFile } from '../../rules/rule-index.ts'
import type { SectionDifference } from '../../wire/settings/pack.ts'
import type { GoodLook } from '../../wire/settings/schema.ts'
import { hasTakenOver, incubation, isCovered } from './past.ts'
import { isBeside, namesFailing, type Way } from './way.ts'

/** Why the cause that a rule has found is only a weak suspect. */
export type Alibi =
  | { readonly is: 'unchanged' | 'less likely than the proxy' }
  /** That host works. */
  | { readonly is: 'the same'; readonly on: string }

/** With these lines, keepalived.conf tells the checks what the other settings must be. */
const demanding: RegExp = /^(?:lb_kind|lvs_method|virtual_server|real_server|protocol|connect_port)$/

/** A proven cause only has one if keepalived.conf has changed what it must be. */
export function findAlibi(
  fault: Fault,
  way: Way,
  good: GoodLook | undefined,
  changes: readonly OnHosts<SectionDifference>[],
  cluster: Cluster,
): Alibi | undefined {
  const { alike, consequences } = fault
  // A proxy that does not run sends no section.
  const running = new Set(cluster.settings.of(fault.cause.host).sections.map(({ name }) => name))
  if (changes.some(each => running.has(each.section) && isLikelier(each, fault, way)))
    return { is: 'less likely than the proxy' }
  if (way.blamed.length === 0 || way.blamed.some(kind => ['ipvs', 'certificate'].includes(kind)))
    return undefined
  const failing = new Set(consequences.flatMap(({ servers = [] }) => [...servers]))
  const working = alike.find(
    ({ place, host }) => place === 'real server' && failing.size > 0 && !failing.has(host),
  )
  if (working !== undefined && fault.isUnproven) return { is: 'the same', on: working.host }
  // A failover brings other settings into play.
  if (good === undefined || cluster.directors.some(({ name }) => hasTakenOver(name, good, cluster)))
    return undefined
  const isSame = ({ host, check, rule }: Problem): boolean => {
    const isBlamed = ({ kind, name }: SectionDifference): boolean =>
      way.blamed.includes(kind) && (kind !== 'sysctl' || name.includes(findRule(check, rule)?.sysctl ?? ''))
    return (
      isCovered(host, good, cluster) &&
      !cluster.settings.listUncovered(host, good.time).some(({ kind }) => way.blamed.includes(kind)) &&
      !changes.some(each => each.hosts.includes(host) && isBlamed(each))
    )
  }
  const hasNewDemand: boolean = changes.some(
    each =>
      each.kind === 'keepalived' &&
      demanding.test(each.name) &&
      // A new server has never worked.
      (each.before !== undefined || !each.name.endsWith('_server')) &&
      (namesFailing(each, way) || way.words.size === 0) &&
      !isBeside(each, way),
  )
  const isOlder: boolean = (cluster.settings.findGoodLook(alike)?.time ?? 0) < good.time - incubation
  return (hasNewDemand || (fault.isUnproven && isOlder)) && alike.every(isSame)
    ? { is: 'unchanged' }
    : undefined
}

/** Two rules guess: which stopped unit belongs to a closed port, and that any mistake in keepalived.conf may hurt clients. */
function isLikelier(change: OnHosts<SectionDifference>, fault: Fault, way: Way): boolean {
  const { kind, name, before = '', hosts } = change
  const { rule, check, values, host } = fault.cause
  if (kind !== 'proxy' || !hosts.includes(host) || isBeside(change, way)) return false
  if (isMistakeInFile(check, rule)) return fault.isUnproven && way.isAnswered
  const [, port = ''] = /^\S*?(\d+)(?: |$)/.exec(before) ?? []
  return (
    hasTrait(values.reason ?? rule, 'no socket') &&
    values.unit !== undefined &&
    (name === 'bind' || name === 'listen') &&
    way.words.has(port)
  )
}
