import { basename, join } from 'node:path'
import { type Outcome, type Probes, success } from '@lvs/host/probes'
import { UserError } from '@lvs/objects/site'
import { advise, quote } from '@lvs/plugin/text'
import { siteEnding } from '#load/options/positional-arguments.ts'

const nameLimit: number = 10_000

/** Returns the paths of the site files in a directory. It skips hidden files, in which editors keep their locks. */
export async function listSiteFiles(directory: string, probes: Probes): Promise<Outcome<readonly string[]>> {
  const names = await probes.listDirectory(directory, nameLimit)
  if (!names.ok) return names.kind === 'missing' ? success([]) : names
  const own = names.value.filter(name => siteEnding.test(name) && !name.startsWith('.'))
  return success(own.map(name => join(directory, name)))
}

/** Returns the name of a site file without its ending: `shop` for /etc/lvs-checks/shop.yaml. */
export function nameAfterFile(path: string): string {
  return basename(path).replace(siteEnding, '')
}

/**
 * Returns the site files of the cluster with this name, or else those that are named after it.
 * Returns an error message if the name is unknown.
 */
export async function chooseSiteFiles(
  name: string,
  paths: readonly string[],
  probes: Probes,
): Promise<readonly string[] | string> {
  const { readSiteFile } = await import('#load/file/read-cluster.ts')
  const readName = async (site: string): Promise<string> => {
    try {
      return (await readSiteFile(site, probes)).cluster
    } catch (error) {
      if (error instanceof UserError) return nameAfterFile(site)
      throw error
    }
  }
  const names = await Promise.all(paths.map(readName))
  const chosen = [names, paths.map(nameAfterFile)]
    .map(choice => paths.filter((_, at) => choice[at] === name))
    .find(({ length }) => length > 0)
  return chosen ?? `--cluster: unknown cluster ${quote(name)}, ${advise(name, names)}`
}
