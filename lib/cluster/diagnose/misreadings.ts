import { severity } from '../../core/state.ts'
import type { Service } from '../model/parts.ts'
import type { Statement } from '../model/problem.ts'
import { findRule, isMisreading } from '../rules/rule-index.ts'
import type { Subjects } from '../site/address-index.ts'
import { doOverlap } from './graph.ts'

const kinds = ['instances', 'vips', 'services', 'servers'] as const

/**
 * Returns a search for the mistakes in one file that may make it differ from the other: keepalived loses what it cannot read.
 * A lesser mistake does not count, because it would hide the difference.
 */
export function indexMisreadings(
  statements: readonly Statement[],
): (difference: Statement, share: Subjects<Service>) => Statement[] {
  const ofHost = Map.groupBy(
    statements.filter(({ check, rule, peer }) => peer === undefined && isMisreading(check, rule)),
    ({ host }) => host,
  )
  const listOwn = (host: string, other: string, share: Subjects<Service>): Statement[] => {
    const [here = [], there = []] = [host, other].map(name =>
      ofHost.get(name)?.filter(each => concerns(each, share)),
    )
    return here.filter(({ rule }) => !there.some(each => each.rule === rule))
  }
  return ({ host, peer, state, values: { missingFrom } }, share) =>
    peer === undefined
      ? []
      : [
          ...(missingFrom === 'peer' ? [] : listOwn(host, peer, share)),
          ...(missingFrom === 'own' ? [] : listOwn(peer, host, share)),
        ].filter(each => severity(each.state) <= severity(state))
}

/** A mistake stays in its block, unless its rule says otherwise. */
function concerns(mistake: Statement, share: Subjects<Service>): boolean {
  if ('leavesBlock' in (findRule(mistake.check, mistake.rule) ?? {})) return true
  const isOfInstance = ({ instances, services }: Subjects<Service>) =>
    instances !== undefined && services === undefined
  const isInBlock = ({ instances, services }: Subjects<Service>) => (instances ?? services) !== undefined
  return (
    isInBlock(mistake) &&
    isInBlock(share) &&
    isOfInstance(mistake) === isOfInstance(share) &&
    doOverlap(mistake, share, kinds)
  )
}
