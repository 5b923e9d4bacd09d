import { unique } from '#core/lists.ts'
import { valueIfOk } from '../outcome.ts'
import type { Probes } from '../probes.ts'
import { readShared } from '../share.ts'
import { listNames, readTextFile } from './text-file.ts'

type NeededProbes = Pick<Probes, 'readFile' | 'listFolder' | 'share'>

export interface SystemdFile {
  readonly path: string
  /** undefined if this user cannot read it. */
  readonly text: string | undefined
}

/** A file in an earlier folder replaces one with the same name in a later folder. */
const folders: readonly string[] = ['/etc', '/run', '/usr/local/lib', '/usr/lib', '/lib'].map(
  root => `${root}/systemd`,
)

/**
 * The file that systemd reads; undefined if no folder has it.
 * @param name `journald.conf`, `system/keepalived.service`
 */
export function readSystemdFile(name: string, probes: NeededProbes): Promise<SystemdFile | undefined> {
  return readShared(`systemd/${name}`, () => findFile(name, probes), probes)
}

async function findFile(name: string, probes: NeededProbes): Promise<SystemdFile | undefined> {
  for (const path of folders.map(folder => `${folder}/${name}`)) {
    const text = await readTextFile(path, 65_536, probes)
    if (text.ok || text.kind !== 'missing') return { path, text: valueIfOk(text) }
  }
  return undefined
}

/** Its drop-in files, in the order in which systemd reads them. */
export function readDropIns(name: string, probes: NeededProbes): Promise<readonly SystemdFile[]> {
  return readShared(`systemd/${name}.d/`, () => findDropIns(name, probes), probes)
}

async function findDropIns(name: string, probes: NeededProbes): Promise<SystemdFile[]> {
  const listed = await Promise.all(folders.map(folder => listNames(`${folder}/${name}.d`, 1_000, probes)))
  const names = unique(listed.flat())
  const dropIns = names.filter(each => each.endsWith('.conf')).toSorted()
  const files = await Promise.all(dropIns.map(each => readSystemdFile(`${name}.d/${each}`, probes)))
  return files.flatMap(file => file ?? [])
}
