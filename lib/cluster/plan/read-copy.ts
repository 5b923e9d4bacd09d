import type { Deadline } from '../../probe/deadline.ts'
import { readWhole } from '../../probe/host/config-model.ts'
import { type Outcome, success } from '../../probe/outcome.ts'
import type { Probes } from '../../probe/probes.ts'
import { type DirectorSource, listPathParts } from './directors.ts'
import type { SiteDirector } from './site.ts'

type Copy = Omit<DirectorSource, 'given' | 'path'>

/** Reads a copy of keepalived.conf as its director does, with the @ID lines that are meant for it. */
export async function readCopy(
  path: string,
  director: SiteDirector,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<Copy>> {
  const { 'config-id': given } = director
  const files = await probes.configFiles(path, given, deadline, undefined, 'unknown')
  if (!files.ok) return files
  const read = await readWhole(files.value)
  if (!read.ok) return read
  const { model, parsed } = read.value
  const ids = [...new Set(parsed.conditions.keys().map(each => each.replace(/^@\^?/, '')))]
  if (given === undefined && ids.length > 0) {
    const id = concludeId(director, ids, files.value.configId)
    return readCopy(path, { ...director, 'config-id': id }, probes, deadline)
  }
  const isAnyRead = parsed.conditions.values().some(isRead => isRead)
  return success({ model, copyId: given, unreadIds: isAnyRead ? [] : ids })
}

/**
 * Without -i, the id of keepalived is the name of its host. The name, the address or the path of the director shows it.
 * @param ids those that the file has lines for
 * @param ownId the name of this host, which may be the director
 */
function concludeId(director: SiteDirector, ids: readonly string[], ownId: string): string {
  const { name, address } = director
  const shorten = (host: string): string => host.replace(/\..*/, '')
  const hosts = [name, address].flatMap(host => (host === undefined ? [] : [host, shorten(host)]))
  const found = [...hosts, ...listPathParts(director)].find(each => ids.includes(each))
  return found ?? (name === undefined ? ownId : shorten(name))
}
