/** Reads unit and configuration files of systemd, and their drop-ins, with the precedence that systemd uses. */

import { uniq } from 'es-toolkit/array'
import { listNames, readTextFile } from '#files/text-file.ts'
import { valueIfOk } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { readShared } from '#probes/share.ts'

type NeededProbes = Pick<Probes, 'readFile' | 'listDirectory' | 'share'>

export interface SystemdFile {
  readonly path: string
  /** undefined if this user cannot read it. */
  readonly text: string | undefined
}

/** The directories that systemd searches. A file in an earlier one replaces a file with the same name in a later one. */
const directories: readonly string[] = ['/etc', '/run', '/usr/local/lib', '/usr/lib', '/lib'].map(
  root => `${root}/systemd`,
)

/**
 * Returns the file that systemd reads for a name such as `journald.conf` or `system/keepalived.service`.
 * Undefined if no directory has it.
 */
export function readSystemdFile(name: string, probes: NeededProbes): Promise<SystemdFile | undefined> {
  return readShared(`systemd/${name}`, () => findFile(name, probes), probes)
}

async function findFile(name: string, probes: NeededProbes): Promise<SystemdFile | undefined> {
  for (const path of directories.map(directory => `${directory}/${name}`)) {
    const text = await readTextFile(path, 65_536, probes)
    if (text.ok || text.kind !== 'missing') return { path, text: valueIfOk(text) }
  }
  return undefined
}

/** Returns the drop-ins of a systemd file, in the order in which systemd reads them. */
export function readDropIns(name: string, probes: NeededProbes): Promise<readonly SystemdFile[]> {
  return readShared(`systemd/${name}.d/`, () => findDropIns(name, probes), probes)
}

async function findDropIns(name: string, probes: NeededProbes): Promise<SystemdFile[]> {
  const listed = await Promise.all(
    directories.map(directory => listNames(`${directory}/${name}.d`, 1_000, probes)),
  )
  const names = uniq(listed.flat())
  const dropIns = names.filter(name => name.endsWith('.conf')).toSorted()
  const files = await Promise.all(dropIns.map(each => readSystemdFile(`${name}.d/${each}`, probes)))
  return files.flatMap(file => file ?? [])
}
