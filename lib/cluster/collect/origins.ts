import { undefinedIfEmpty } from '@lvs/host/data'
import { vipsOf } from '@lvs/objects/plan'
import { uniq } from 'es-toolkit/array'
import type { ConfiguredDirector } from '#load/file/directors.ts'
import { listLocalPorts } from '#load/plan/listeners.ts'
import { withoutSecrets } from '#wire/description/without-secrets.ts'
import type { ConfigurationOrigin, DirectorConfiguration } from '#wire/snapshot.ts'

/** Lists for each director where its configuration comes from: the director itself, an earlier response, or a copy. */
export function listOrigins(directors: readonly ConfiguredDirector[]): ConfigurationOrigin[] {
  const isEachKnown = directors.every(({ description }) => description !== undefined)
  const known = new Set(directors.flatMap(({ description }) => description?.addresses ?? []))
  return directors.map(({ name, model: { instances }, description, copy, age, silence }) => {
    const peers = new Set(instances.flatMap(({ unicastPeers }) => unicastPeers.map(({ value }) => value)))
    // Strangers are the unicast peers that belong to no director. A description lists no link-local addresses, so those are
    // skipped.
    const strangers = [...peers.difference(known)].filter(each => isEachKnown && !each.startsWith('fe80:'))
    const isAlone = isEachKnown && directors.length === 1 && instances.length > 0 && peers.size === 0
    // A description with an `age` is from an earlier run, so its sockets may be outdated.
    const listening = (age === undefined && description?.listening) || []
    const open = listLocalPorts(instances.flatMap(vipsOf), new Set(), listening)
    return {
      host: name,
      from: description ? (age === undefined ? 'director' : 'earlier answer') : copy ? 'copy' : 'nothing',
      file: description?.file ?? copy?.path,
      keepalived: description?.model.global.version,
      loaded: description?.loaded,
      age,
      silence: silence?.text,
      strangers: undefinedIfEmpty(strangers),
      ports: open.length === 0 ? undefined : uniq(open.map(({ port }) => port)),
      isAlone: isAlone || undefined,
    }
  })
}

/** Converts a director into its entry in a snapshot. A copy of keepalived.conf loses its secrets. */
export function toSource(director: ConfiguredDirector, now: number): DirectorConfiguration {
  const { name, model, description, copy, given, age = 0, isCurrent, silence } = director
  const known = { name, isCurrent, silence: silence && { text: silence.text, hint: silence.hint } }
  if (description === undefined)
    return {
      ...known,
      model: withoutSecrets(model),
      copy: copy?.path,
      configId: copy?.id ?? given['config-id'] ?? name,
    }
  const { model: _, ...rest } = description
  const configId = rest.configId ?? rest.hostName.split('.', 1)[0] ?? name
  return { ...known, model, description: rest, configId, time: Math.round(now - age * 1000) }
}
