import type { Probes } from '../probe/probes.ts'
import { type ClusterKey, openOfCluster } from './look/last-known.ts'
import type { Cluster } from './model/cluster.ts'
import { continueSpells } from './model/spells.ts'
import { type Spell, spellsSchema } from './wire/spell.ts'

/** Adds this look to the stored spells. Without a store, there are none, so that no mail waits for ever. */
export async function rememberSpells(
  cluster: Cluster,
  key: ClusterKey,
  probes: Probes,
): Promise<Spell[] | undefined> {
  const members = key.site === undefined ? cluster.directors.map(each => each.addresses[0]).sort() : []
  const file = openOfCluster<readonly Spell[]>('spells', [key, members], probes, spellsSchema)
  const spells: Spell[] = continueSpells(
    (await file.load()) ?? [],
    Math.floor(file.savedAt ?? cluster.began),
    cluster,
  )
  return (await file.save(spells)) && !file.failure && spells.length > 0 ? spells : undefined
}
