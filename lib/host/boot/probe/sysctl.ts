/** Reads the sysctl settings and the kernel modules that a host applies at boot. */

import { listLines } from '../parse/lines.ts'
import { parseSysctlFile, type SysctlAssignment } from '../parse/sysctl-files.ts'
import type { BootFiles } from './files.ts'

/** The traditional file for sysctls. */
export const sysctlConf = '/etc/sysctl.conf'

/** Returns the directories with this name, by precedence. Those in /run are left out, because a reboot empties them. */
const inAll = (directory: string): string[] =>
  ['/etc', '/usr/local/lib', '/usr/lib', '/lib'].map(root => `${root}/${directory}`)

export interface KernelFiles {
  /** The settings, in the order in which the boot applies them. */
  readonly assignments: readonly SysctlAssignment[]
  /** The settings of /etc/sysctl.conf. systemd only reads this file through a link in sysctl.d. */
  readonly ofSysctlConf: readonly SysctlAssignment[]
  /** The modules that are loaded before the settings are applied, with their places. */
  readonly modules: ReadonlyMap<string, string>
}

export async function readKernelFiles(files: BootFiles): Promise<KernelFiles> {
  const read = async (path: string): Promise<SysctlAssignment[]> =>
    parseSysctlFile((await files.read(path, 'sysctl')) ?? '', path)
  const merged = await Promise.all((await files.listMerged(inAll('sysctl.d'), 'sysctl')).map(read))
  const ofSysctlConf: SysctlAssignment[] = await read(sysctlConf)
  const modules = new Map<string, string>()
  const lists: string[] = await files.listMerged(inAll('modules-load.d'), 'sysctl')
  for (const path of [...lists, '/etc/modules'])
    for (const { text, place } of listLines((await files.read(path, 'sysctl')) ?? '', path))
      modules.getOrInsert(text.replace(/ .*/, '').replaceAll('-', '_'), place)
  return { assignments: merged.flat(), ofSysctlConf, modules }
}
