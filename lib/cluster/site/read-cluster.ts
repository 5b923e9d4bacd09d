import { basename, dirname, isAbsolute, join } from 'node:path'
import { fix, type Hint } from '../../core/action.ts'
import { decodeSavedText } from '../../core/saved-text.ts'
import { quoteWord } from '../../core/shell-word.ts'
import { joinWords, quote } from '../../core/text.ts'
import type { Deadline } from '../../probe/deadline.ts'
import type { Probes } from '../../probe/probes.ts'
import { type DirectorSource, undescribed } from './directors.ts'
import type { DirectorsOptions } from './directors-options.ts'
import { readCopy } from './read-copy.ts'
import { readSiteForChecks } from './read-site.ts'
import { addLogins, readWord, type Word } from './read-words.ts'
import { quotePath, Refusal } from './refusal.ts'
import { clusterName, emptySite, type Site, type SiteDirector } from './site.ts'
import { siteFolder } from './site-folder.ts'
import { addSiteOptions } from './site-options.ts'
import { isFile, isKeepalivedConfig, siteEnding } from './typed-words.ts'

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
  const words: readonly Word[] = await listDirectors(written, options, probes)
  const site = addLogins(addTransport({ ...written, cluster: cluster ?? written.cluster }, options), words)
  const folder = written.directors === undefined || path === undefined ? undefined : dirname(path)
  const named: DirectorSource[] = []
  for (const { director } of words) named.push(await addCopy(director, folder, probes, deadline))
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
  if (!content.ok)
    throw new Refusal(
      content.text,
      (content.kind === 'missing' && (await suggestSiteFile(path, probes))) || content.hint,
    )
  const home = probes.environment('HOME')
  const text: string = decodeSavedText(content.value)
  try {
    return readSiteForChecks(text, path, home.ok ? home.value : undefined)
  } catch (error) {
    if (!(error instanceof Refusal && isKeepalivedConfig(text))) throw error
    throw new Refusal(`${quotePath(path)} is a configuration of keepalived, not a site file`, [
      fix('Name this file without --site, or write a site file', 'lvs-checks init lvs1 lvs2 --ssh'),
    ])
  }
}

/** The way to the site file in the usual folder that has this name, such as `shop` or `shop.yaml`. */
export async function suggestSiteFile(name: string, probes: Probes): Promise<Hint | undefined> {
  const path: string = join(siteFolder, siteEnding.test(name) ? basename(name) : `${basename(name)}.yaml`)
  return (await isFile(path, probes)) ? [fix(`For this cluster, use --site ${quoteWord(path)}`)] : undefined
}

/** The directors of the site file, or of the command line. */
async function listDirectors(
  { directors }: Site,
  { config, 'config-id': ids }: DirectorsOptions,
  probes: Probes,
): Promise<readonly Word[]> {
  const words: Word[] = await Promise.all(config.map(word => readWord(word, probes)))
  if (directors !== undefined && config.length > 0)
    throw new Refusal(
      `the site file names the directors already: remove ${joinWords(config.map(each => quote(each)))} from the command line`,
    )
  if (ids.length > config.length) throw new Refusal('--config-id is given more often than --config')
  return (
    directors?.map(director => ({ director })) ??
    words.map((word, at) => ({ ...word, director: { ...word.director, 'config-id': ids[at] } }))
  )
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
