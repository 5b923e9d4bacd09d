/** Reads a copy of keepalived.conf on the monitoring host. */

import { parseCompleteConfig, unknownVersion } from '@lvs/host/keepalived-conf'
import { type Outcome, type Probes, success } from '@lvs/host/probes'
import { type ConfigCopy, listPathParts } from '@lvs/objects/plan'
import type { SiteDirector } from '@lvs/objects/site'
import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'

/**
 * Reads a copy of keepalived.conf as its director does, with the @ID lines that are meant for it.
 * `unreadIds` lists the ids in the file if none of its @ID lines applies.
 */
export async function readCopy(
  path: string,
  director: SiteDirector,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<ConfigCopy>> {
  const { 'config-id': givenId } = director
  // The version of its keepalived is unknown, and so is whose file it is: an include is searched in
  // /etc/keepalived, then beside it.
  const files = await probes.configFiles(path, givenId, deadline, unknownVersion, 'unknown')
  if (!files.ok) return files
  const read = await parseCompleteConfig(files.value)
  if (!read.ok) return read
  const { model, parsed } = read.value
  const ids = uniq([...parsed.conditions.keys()].map(key => key.replace(/^@\^?/, '')))
  // The file has lines with @ID or @^ID, but no id was given: infer one, and read the file again.
  if (givenId === undefined && ids.length > 0) {
    const id = concludeId(director, ids, files.value.configId)
    return readCopy(path, { ...director, 'config-id': id }, probes, deadline)
  }
  const isAnyRead = parsed.conditions.values().some(isRead => isRead)
  const about = await probes.describeFile(path)
  const modified = about.ok ? about.value.modified : undefined
  return success({ path, model, modified, id: givenId, unreadIds: isAnyRead ? [] : ids })
}

/**
 * Infers the configuration id of a director from its name, address or path.
 * Without -i, the id of keepalived is the name of its host. `ids` are those that the file has lines for.
 * `ownId` is the name of this host, which may be the director.
 */
function concludeId(director: SiteDirector, ids: readonly string[], ownId: string): string {
  const { name, address } = director
  const shorten = (host: string): string => host.replace(/\..*/, '')
  const hosts = [name, address].flatMap(host => (host === undefined ? [] : [host, shorten(host)]))
  const found = [...hosts, ...listPathParts(director)].find(each => ids.includes(each))
  return found ?? (name === undefined ? ownId : shorten(name))
}
