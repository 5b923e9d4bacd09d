import { type Phrase, say } from '../../../../core/phrase.ts'
import { joinWords } from '../../../../core/text.ts'
import type { DescribedInstance, DescribedModel } from '../../../../parsers/keepalived/configuration.ts'
import type { SyncGroup } from '../../../../parsers/keepalived/model.ts'
import { directors } from '../directors.ts'
import { type Difference, difference } from './difference.ts'

/** A sync group with its members by the names that they have on this director. */
interface Group extends SyncGroup {
  readonly names: readonly string[]
}

/**
 * Instances that move together on one director have to move together on the other. The names of groups may differ.
 * Groups of one instance have no effect, and an instance that only one director has is reported elsewhere.
 */
export function compareGroups(
  own: DescribedModel,
  peer: DescribedModel,
  pairs: readonly (readonly [DescribedInstance, DescribedInstance])[],
): Difference[] {
  const here = listGroups(own, new Map(pairs.map(([a]) => [a.name, a.name])))
  const there = listGroups(peer, new Map(pairs.map(([a, b]) => [b.name, a.name])))
  const [ownKeys, peerKeys] = [new Set(here.map(keyOf)), new Set(there.map(keyOf))]
  const ownOnly = here.filter(group => !peerKeys.has(keyOf(group)))
  const peerOnly = there.filter(group => !ownKeys.has(keyOf(group)))
  return [
    ...ownOnly.map(group => {
      const other = peerOnly.find(each => overlaps(each, group))
      return report(describe(group, 'own', other), group, other)
    }),
    ...peerOnly
      .filter(group => !ownOnly.some(each => overlaps(each, group)))
      .map(group => report(describe(group, 'peer'), undefined, group)),
  ]
}

function listGroups({ syncGroups }: DescribedModel, names: ReadonlyMap<string, string>): Group[] {
  return syncGroups
    .map(group => ({
      ...group,
      names: group.members.flatMap(({ value }) => names.get(value) ?? []).toSorted(),
    }))
    .filter(group => group.names.length > 1)
}

function keyOf({ names }: Group): string {
  return names.join(' ')
}

function overlaps(a: Group, b: Group): boolean {
  return a.names.some(name => b.names.includes(name))
}

function describe({ name, names }: Group, has: 'own' | 'peer', other?: Group): Phrase {
  const lacks = directors[has === 'own' ? 'peer' : 'own']
  const instead = other === undefined ? 'not' : joinWords(other.names)
  return say`${joinWords(names)} move together on ${directors[has]} (sync group ${name}), but ${instead} on ${lacks}`
}

function report(text: Phrase, own: Group | undefined, peer: Group | undefined): Difference {
  const hint = 'Give both directors the same vrrp_sync_group'
  const values = { own: own?.name, peer: peer?.name }
  return difference('pair-sync-group', text, hint, [own?.mark, peer?.mark], values)
}
