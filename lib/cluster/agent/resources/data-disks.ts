/** A database with a full disk still answers, and its log is often on that disk too. So only the free space shows the fault. */

import { basename } from 'node:path'
import { type Probes, readTextOrEmpty } from '@lvs/checks/probe'
import { findLack } from '#probe/resources.ts'
import type { UsedDisk } from './facts.ts'

const usualFolders: ReadonlyMap<string, string> = new Map([
  ['postgres', '/var/lib/postgresql/data'],
  ['postmaster', '/var/lib/pgsql/data'],
  ['mariadbd', '/var/lib/mysql'],
  ['mysqld', '/var/lib/mysql'],
])

/** Sets the purpose of the full disks on which this process keeps a database. */
export async function markDataDisks(pid: number, disks: UsedDisk[], probes: Probes): Promise<UsedDisk[]> {
  const folder: string | undefined = disks.some(({ isFull }) => isFull)
    ? await findDataFolder(pid, probes)
    : undefined
  if (folder === undefined) return disks
  // Each folder may be a link to another file system, so its path does not identify the disk.
  const spaces = await Promise.all([folder, `${folder}/pg_wal`].map(path => probes.describeSpace(path)))
  const sizes: number[] = spaces.flatMap(space => {
    const lack = space.ok ? findLack(space.value) : undefined
    return lack?.isFull ? lack.total : []
  })
  const isReplica: boolean = (await probes.describeSpace(`${folder}/standby.signal`)).ok
  const purpose = isReplica ? 'replica' : 'data'
  return disks.map(disk => (disk.isFull && sizes.includes(disk.total) ? { ...disk, purpose } : disk))
}

/** These servers work in their data folder. Only root may follow that link, so the door relies on the command line. */
async function findDataFolder(pid: number, probes: Probes): Promise<string | undefined> {
  const line: string = await readTextOrEmpty(`/proc/${pid}/cmdline`, 65_536, probes)
  const usual: string | undefined = usualFolders.get(basename(line.split('\0', 1)[0] ?? ''))
  if (usual === undefined) return undefined
  if ((await probes.describeSpace(`/proc/${pid}/cwd`)).ok) return `/proc/${pid}/cwd`
  const folder: string = /\0(?:-D\0?|--datadir[=\0])([^\0]+)/.exec(line)?.[1] ?? usual
  return folder.startsWith('/') ? `/proc/${pid}/root${folder}` : undefined
}
