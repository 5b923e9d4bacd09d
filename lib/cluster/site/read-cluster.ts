import { dirname, isAbsolute, join } from 'node:path'
import { fix } from '../../core/action.ts'
import { parseHost } from '../../core/endpoint.ts'
import { decodeSavedText } from '../../core/saved-text.ts'
import { quote } from '../../core/text.ts'
import type { Deadline } from '../../probe/deadline.ts'
import type { Probes } from '../../probe/probes.ts'
import { type DirectorSource, undescribed } from './directors.ts'
import type { DirectorsOptions } from './directors-options.ts'
import { readCopy } from './read-copy.ts'
import { readSiteForChecks } from './read-site.ts'
import { Refusal } from './refusal.ts'
import { clusterName, emptySite, type Site, type SiteDirector } from './site.ts'
import { addSiteOptions } from './site-options.ts'

const siteLimit = 4_000_000

/** A cluster as the user has named it. No director was asked yet. */
export interface NamedCluster<Options> {
  readonly site: Site
  /** With those of the site file. */
  readonly options: Options
  readonly named: readonly DirectorSource[]
}

/** @throws Refusal */
export async function readCluster<Options extends DirectorsOptions>(
  given: Options,
  probes: Probes,
  deadline: Deadline,
): Promise<NamedCluster<Options>> {
  const { site: path, cluster } = given
  if (cluster !== undefined && !clusterName.test(cluster))
    throw new Refusal(`--cluster: ${quote(cluster)} is not a name of at most 40 letters, digits, _ and -`)
  const written = path === undefined ? emptySite : await readSiteFile(path, probes)
  const options = addSiteOptions(given, written)
  const directors = await listDirectors(written, options, probes)
  const [user = written.ssh.user, other] = new Set(directors.flatMap(each => each.user ?? []))
  if (other !== undefined)
    throw new Refusal(`all directors need the same user for ssh, not ${user} and ${other}`)
  const site = addTransport(
    { ...written, cluster: cluster ?? written.cluster, ssh: { ...written.ssh, user } },
    options,
  )
  const folder = written.directors === undefined || path === undefined ? undefined : dirname(path)
  const named: DirectorSource[] = []
  for (const { user: _, ...director } of directors)
    named.push(await addCopy(director, folder, probes, deadline))
  return { site, options, named }
}

/** Folds --ssh and --ssh-option into a site. ssh uses the first value of each option. */
export function addTransport(site: Site, options: Pick<DirectorsOptions, 'ssh' | 'ssh-option'>): Site {
  return {
    ...site,
    transport: options.ssh ? 'ssh' : site.transport,
    ssh: { ...site.ssh, options: [...options['ssh-option'], ...site.ssh.options] },
  }
}

/** @throws Refusal */
export async function readSiteFile(path: string, probes: Probes): Promise<Site> {
  const content = await probes.readFile(path, siteLimit)
  if (!content.ok) throw new Refusal(content.text, content.hint)
  const home = probes.environment('HOME')
  return readSiteForChecks(decodeSavedText(content.value), path, home.ok ? home.value : undefined)
}

type Listed = SiteDirector & { readonly user?: string }

/** The directors of the site file, or of the command line. */
async function listDirectors(
  { directors }: Site,
  { config, 'config-id': ids }: DirectorsOptions,
  probes: Probes,
): Promise<readonly Listed[]> {
  if (directors !== undefined && config.length > 0)
    throw new Refusal('the site file names the directors already: remove them from the command line')
  if (ids.length > config.length) throw new Refusal('--config-id is given more often than --config')
  const read = async (word: string, at: number) => ({
    ...(await readWord(word, probes)),
    'config-id': ids[at],
  })
  return directors ?? Promise.all(config.map(read))
}

/** `HOST`, `USER@HOST`, `FILE` or `NAME=FILE`. A word that could be both is a file if it exists. */
async function readWord(word: string, probes: Probes): Promise<Listed> {
  const [, user, rest = ''] = /^(?:([A-Za-z_][\w.-]{0,31})@)?([A-Za-z0-9:][\w.:-]*)$/.exec(word) ?? []
  const address = /\.(?:conf|cfg|ya?ml)$/.test(rest) ? undefined : parseHost(rest)
  if (address !== undefined) {
    const about = await probes.describeFile(word)
    const isFile = about.ok && about.value.type !== 'directory'
    if (!isFile) return /^[A-Za-z0-9].{0,63}$/.test(address) ? { name: address, user } : { address, user }
  }
  const [, name, config = word] = /^([A-Za-z0-9][\w.:-]{0,63})=(.+)$/.exec(word) ?? []
  return { name, config }
}

/** @param folder that of the site file, if it names the director */
async function addCopy(
  given: SiteDirector,
  folder: string | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<DirectorSource> {
  const { config } = given
  if (config === undefined) return undescribed(given)
  const copy = await readCopy(
    isAbsolute(config) ? config : join(folder ?? '', config),
    given,
    probes,
    deadline,
  )
  if (copy.ok) return { given, copy: copy.value, model: copy.value.model }
  const hint = [
    fix('Paths in a site file are relative to its folder'),
    fix('To ask the director instead, remove config. For a path on the director, use file'),
  ]
  throw new Refusal(copy.text, copy.kind !== 'missing' ? copy.hint : folder === undefined ? undefined : hint)
}
