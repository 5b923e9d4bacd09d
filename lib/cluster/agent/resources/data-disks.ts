/** Finds out whether a full disk has the data directory of a database. */

import { basename } from 'node:path'
import { readTextOrEmpty } from '@lvs/host/files'
import type { Probes } from '@lvs/host/probes'
import type { UsedDisk } from './facts.ts'
import { findLack } from './measure.ts'

/**
 * The default data directories of database servers.
 * A database with a full disk still responds, and its log is often on that disk too. So only the free space shows the fault.
 */
const usualDirectories: ReadonlyMap<string, string> = new Map([
  ['postgres', '/var/lib/postgresql/data'],
  ['postmaster', '/var/lib/pgsql/data'],
  ['mariadbd', '/var/lib/mysql'],
  ['mysqld', '/var/lib/mysql'],
])

/** Sets the purpose of the full disks on which this process keeps a database. */
export async function markDataDisks(pid: number, disks: UsedDisk[], probes: Probes): Promise<UsedDisk[]> {
  const directory: string | undefined = disks.some(({ isFull }) => isFull)
    ? await findDataDirectory(pid, probes)
    : undefined
  if (directory === undefined) return disks
  // Each directory may be a link to another file system, so its path does not identify the disk.
  const spaces = await Promise.all([directory, `${directory}/pg_wal`].map(path => probes.describeSpace(path)))
  const sizes: number[] = spaces.flatMap(space => {
    const lack = space.ok ? findLack(space.value) : undefined
    return lack?.isFull ? lack.total : []
  })
  const isReplica: boolean = (await probes.describeSpace(`${directory}/standby.signal`)).ok
  const purpose = isReplica ? 'replica' : 'data'
  return disks.map(disk => (disk.isFull && sizes.includes(disk.total) ? { ...disk, purpose } : disk))
}

/**
 * Returns the data directory of a database process, which is its working directory.
 * Only root may follow that link, so the privileged helper relies on the command line.
 */
async function findDataDirectory(pid: number, probes: Probes): Promise<string | undefined> {
  const line: string = await readTextOrEmpty(`/proc/${pid}/cmdline`, 65_536, probes)
  const usual: string | undefined = usualDirectories.get(basename(line.split('\0', 1)[0] ?? ''))
  if (usual === undefined) return undefined
  if ((await probes.describeSpace(`/proc/${pid}/cwd`)).ok) return `/proc/${pid}/cwd`
  const directory: string = /\0(?:-D\0?|--datadir[=\0])([^\0]+)/.exec(line)?.[1] ?? usual
  return directory.startsWith('/') ? `/proc/${pid}/root${directory}` : undefined
}
