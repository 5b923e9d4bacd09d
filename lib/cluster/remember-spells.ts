import type { Probes } from '../probe/probes.ts'
import { type ClusterKey, nameInCache } from './look/last-known.ts'
import type { Cluster } from './model/cluster.ts'
import { continueSpells } from './model/spells.ts'
import { readStored } from './wire/fields.ts'
import { type Spell, spellsSchema } from './wire/spell.ts'

/** Adds this look to the stored spells. Without a store, there are none, so that no mail waits for ever. */
export async function rememberSpells(
  cluster: Cluster,
  key: ClusterKey,
  probes: Probes,
): Promise<Spell[] | undefined> {
  const members = key.site === undefined ? cluster.directors.map(each => each.addresses[0]).sort() : []
  const file: string = nameInCache(key, 'spells', members)
  const stored = await probes.recall(file)
  const { text, time } = stored.ok ? stored.value : { text: '[]', time: cluster.began }
  const known: readonly Spell[] | undefined = readStored(spellsSchema, text)
  const spells: Spell[] = continueSpells(known ?? [], Math.floor(time), cluster)
  const { ok } = await probes.remember(file, JSON.stringify(spells))
  return ok && known !== undefined && spells.length > 0 ? spells : undefined
}
