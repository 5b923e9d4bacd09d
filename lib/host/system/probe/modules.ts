import { readTextOrEmpty } from '#files/text-file.ts'
import type { Probes } from '#probes/probes.ts'

/**
 * Returns the loaded modules of the kernel, each with the number of its users. A firewall rule is a user of its target.
 * Undefined if the kernel has no such list. A module that is built in is never in it.
 */
export async function readModules(
  probes: Pick<Probes, 'readFile'>,
): Promise<ReadonlyMap<string, number> | undefined> {
  const modules = await readTextOrEmpty('/proc/modules', 4 * 1024 * 1024, probes)
  if (!/^\w+ \d+ /.test(modules) || !modules.endsWith('\n')) return undefined
  // A kernel that cannot unload modules does not count their users.
  const lines = modules.matchAll(/^(\w+) \d+ (\d+)?/gm)
  return new Map(lines.map(([, name = '', users = '1']) => [name, Number(users)]))
}
