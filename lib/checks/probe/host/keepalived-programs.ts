import type { Probes } from '../probes.ts'
import { installedPrograms } from '../programs/keepalived-version.ts'
import type { Keepalived } from './keepalived-process.ts'
import { readCommandLine } from './processes.ts'

/**
 * The paths that may lead to the program of a running keepalived. Only root may follow the link in /proc. It is also right
 * after an upgrade without a restart. The programs of this host say nothing about a container.
 */
export async function listPrograms(
  { parent: { pid }, contained, root }: Keepalived,
  probes: Pick<Probes, 'readFile'>,
): Promise<readonly string[]> {
  const link = `/proc/${pid}/exe`
  if (contained) return [link, ...(root === undefined ? [] : installedPrograms.map(path => root + path))]
  const [called = ''] = await readCommandLine(pid, probes)
  return [link, ...(called.startsWith('/') ? [called] : installedPrograms)]
}
