/** Reads which cluster the user means: the site file, the directors on the command line, and their copies of keepalived.conf. */

import { basename, dirname, isAbsolute, join } from 'node:path'
import { formatEndpoint, guessHost } from '@lvs/host/addresses'
import { fix, type Hint } from '@lvs/host/findings'
import type { Probes } from '@lvs/host/probes'
import { objectName } from '@lvs/objects/plan'
import {
  aboutClusterName,
  clusterName,
  emptySite,
  parseTypedHost,
  quotePath,
  type Site,
  type SiteDirector,
  type TypedHost,
  UserError,
} from '@lvs/objects/site'
import type { Deadline } from '@lvs/plugin'
import { decodeSavedText, hidePassword, joinWords, quote, quoteWord } from '@lvs/plugin/text'
import type { DirectorsOptions } from '../options/directors-options.ts'
import {
  isFile,
  isKeepalivedConfig,
  isSiteFile,
  locateCopy,
  siteEnding,
} from '../options/positional-arguments.ts'
import { skipCopies } from '../options/skip-copy.ts'
import { type DirectorSource, undescribed } from './directors.ts'
import { type MatchedDirectors, matchDirectors } from './match-directors.ts'
import { readCopy } from './read-copy.ts'
import { readSiteForChecks } from './read-site.ts'
import { siteDirectory } from './site-directory.ts'
import { addSiteOptions } from './site-options.ts'

const maxSiteBytes = 4_000_000

/** A cluster as the user has named it, before any director is queried. */
interface NamedCluster<Options> {
  readonly site: Site
  /** The options of the command line, together with those of the site file. */
  readonly options: Options
  /** The directors, each with its copy of keepalived.conf if it has one. */
  readonly named: readonly DirectorSource[]
}

/** A director. `typed` has the user and the port, if the command line names it as a host. */
interface TypedDirector {
  readonly director: SiteDirector
  readonly typed?: TypedHost
}

/**
 * Reads the site file and the copies of keepalived.conf that the options name. Throws a `UserError` for invalid input.
 * `config` has the directors of the command line, each a host or a file. The command line wins over the site file.
 * The classic mode generates services for the single checks instead of the cluster tool.
 */
export async function readCluster<Options extends DirectorsOptions & { readonly classic?: boolean }>(
  given: Options,
  probes: Probes,
  deadline: Deadline,
): Promise<NamedCluster<Options>> {
  const { site: path, cluster } = given
  validateClusterName(cluster)
  const siteFile = path === undefined ? emptySite : await readSiteFile(path, probes)
  const options = addSiteOptions(given, siteFile)
  const isClassic: boolean = given.classic || siteFile.mode === 'classic'
  const { directors: listed, notes } = await listDirectors(siteFile, options, isClassic, probes)
  const siteWithName: Site = {
    ...siteFile,
    cluster: cluster ?? siteFile.cluster,
    ...(notes.length > 0 && { notes: [...(siteFile.notes ?? []), ...notes] }),
  }
  const site = addLogins(addTransport(siteWithName, options), listed)
  const directory = options.config.length > 0 || path === undefined ? undefined : dirname(path)
  const named: DirectorSource[] = []
  const withoutKeepalived = options['no-keepalived'] && { keepalived: false }
  for (const { director } of listed)
    named.push(await addCopy({ ...director, ...withoutKeepalived }, directory, probes, deadline))
  return { site, options, named }
}

/** Merges --ssh and --ssh-option into a site. They come first, because ssh uses the first value of each option. */
export function addTransport(site: Site, options: Pick<DirectorsOptions, 'ssh' | 'ssh-option'>): Site {
  return {
    ...site,
    transport: options.ssh ? 'ssh' : site.transport,
    ssh: { ...site.ssh, options: [...options['ssh-option'], ...site.ssh.options] },
  }
}

/** Reads and validates a site file. Throws a `UserError` if it is unreadable or invalid. */
export async function readSiteFile(path: string, probes: Probes): Promise<Site> {
  const content = await probes.readFile(path, maxSiteBytes)
  if (!content.ok) {
    const other = content.kind === 'missing' ? await suggestSiteFile(path, probes) : undefined
    throw new UserError(content.text, other ?? content.hint)
  }
  const home = probes.environment('HOME')
  const text: string = decodeSavedText(content.value)
  try {
    return readSiteForChecks(text, path, home.ok ? home.value : undefined)
  } catch (error) {
    if (!(error instanceof UserError && isKeepalivedConfig(text))) throw error
    throw new UserError(`${quotePath(path)} is a configuration of keepalived, not a site file`, [
      fix('Name this file without --site, or write a site file', 'lvs-checks init lvs1 lvs2 --ssh'),
    ])
  }
}

/** Returns a hint that names the site file with this name (`shop` or `shop.yaml`) in the usual directory, if it exists. */
export async function suggestSiteFile(name: string, probes: Probes): Promise<Hint | undefined> {
  const path: string = join(siteDirectory, siteEnding.test(name) ? basename(name) : `${basename(name)}.yaml`)
  return (await isFile(path, probes)) ? [fix(`For this cluster, use --site ${quoteWord(path)}`)] : undefined
}

/**
 * Lists the directors of the command line, or else those of the site file. Only the classic mode may have both. Each --config-id
 * belongs to the director at its position. --skip-copy replaces a copy of the site file by a name and an address.
 */
async function listDirectors(
  { directors }: Site,
  { config, 'config-id': ids, 'skip-copy': skipped }: DirectorsOptions,
  isClassic: boolean,
  probes: Probes,
): Promise<MatchedDirectors<TypedDirector>> {
  const words: TypedDirector[] = await Promise.all(config.map(word => readWord(word, probes)))
  if (directors !== undefined && config.length > 0 && !isClassic)
    throw new UserError(
      `the site file names the directors already: remove ${joinWords(config.map(each => quote(each)))} from the command line`,
    )
  if (ids.length > config.length) throw new UserError('--config-id is given more often than --config')
  if (config.length === 0)
    return { directors: skipCopies(directors ?? [], skipped).map(director => ({ director })), notes: [] }
  const typed = words.map((word, at) => ({ ...word, director: { ...word.director, 'config-id': ids[at] } }))
  return matchDirectors(typed, directors ?? [])
}

/**
 * Reads the director's copy of keepalived.conf, if it has one.
 * `directory` is the directory of the site file, if that names the director.
 */
async function addCopy(
  given: SiteDirector,
  directory: string | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<DirectorSource> {
  const { config } = given
  if (config === undefined) return undescribed(given)
  const path: string = isAbsolute(config) ? config : join(directory ?? '', config)
  const copy = await readCopy(path, given, probes, deadline)
  if (copy.ok) return { given, copy: copy.value, model: copy.value.model }
  const hint = [
    fix('Paths in a site file are relative to its directory'),
    fix('To ask the director instead, remove config. For a path on the director, use file'),
  ]
  throw new UserError(
    copy.text,
    copy.kind !== 'missing' ? copy.hint : directory === undefined ? undefined : hint,
  )
}

const fileEnding: RegExp = /\.(?:conf|cfg|ya?ml)$/

/**
 * Parses a director on the command line: a host or a file, perhaps after `NAME=`. A word that could be both is a file if it exists.
 * Throws a `UserError` if it is neither.
 */
async function readWord(word: string, probes: Probes): Promise<TypedDirector> {
  if (await isSiteFile(word, probes))
    throw new UserError(`${quote(word)} is a second site file`, [fix('Use one site file in each call')])
  const copy = locateCopy(word)
  if (await isFile(copy.config, probes)) return { director: copy }
  const typed: TypedHost | undefined = fileEnding.test(word) ? undefined : parseTypedHost(copy.config)
  if (typed !== undefined) {
    const { host } = typed
    if (copy.name !== undefined) return { director: { name: copy.name, address: host }, typed }
    // The host is also the name of the director, if it can be one.
    return { director: /^[A-Za-z0-9][^%]{0,63}$/.test(host) ? { name: host } : { address: host }, typed }
  }
  // Anything else counts as a file, whose reading reports the error, unless it is missing and looks like a mistyped host.
  const advice: string | undefined = adviseWord(word)
  const about = await probes.describeFile(copy.config)
  if (advice === undefined || about.ok || about.kind !== 'missing') return { director: copy }
  throw new UserError(`${quote(hidePassword(word))} is neither a host nor a file`, [fix(advice)])
}

/** Returns advice for a word that looks like a mistyped host, or undefined if it is probably meant as a path. */
function adviseWord(word: string): string | undefined {
  if (locateCopy(word).name !== undefined) return undefined
  // A host is meant by digits and dots, perhaps with a prefix length, or by one of `:@[;` or a space before the first slash.
  if (!/^(?:[\d.]+(?:\/\d+)?$|[^/]*[:@[\s;])/.test(word)) return undefined
  if (hidePassword(word) !== word && /:(?!\/\/).*@/s.test(word))
    return 'Remove the password: ssh must log in with a key'
  const found = guessHost(word)
  if (found !== undefined && !/@|\s/.test(word)) return `Use ${formatEndpoint(found.host, found.port)}`
  return 'Write each director as HOST, USER@HOST or HOST:PORT, with a port from 1 to 65535'
}

/**
 * Adds the user and the ports of the command line to the site.
 * If all directors have the same port, the real servers get it too. Throws a `UserError` if the logins conflict.
 */
function addLogins(site: Site, directors: readonly TypedDirector[]): Site {
  const hosts: TypedHost[] = directors.flatMap(({ typed }) => typed ?? [])
  const [user = site.ssh.user, other] = new Set(hosts.flatMap(host => host.user ?? []))
  if (other !== undefined)
    throw new UserError(`all directors need the same user for ssh, not ${user} and ${other}`, [
      fix('Remove the users, and give each host its User in ~/.ssh/config'),
    ])
  const clash = hosts.find(one => hosts.some(({ host, port }) => host === one.host && port !== one.port))
  if (clash !== undefined)
    throw new UserError(`each director needs an address of its own, but several have ${clash.host}`, [
      fix('Give each director a name in ~/.ssh/config, with HostName and Port, and use these names'),
    ])
  const transportSettings = site[site.transport]
  const [first, second] = new Set(hosts.map(({ port }) => port))
  const isCommon: boolean = second === undefined && hosts.every(({ port }) => port !== undefined)
  const ownPorts = directors.flatMap(({ director, typed }) =>
    typed?.port === undefined ? [] : [[objectName(director.name ?? typed.host), typed.port]],
  )
  const ports = { ...transportSettings.ports, ...Object.fromEntries(ownPorts) }
  const withPorts: Site =
    ownPorts.length === 0
      ? site
      : { ...site, [site.transport]: { ...transportSettings, ports, ...(isCommon && { port: first }) } }
  return { ...withPorts, ssh: { ...withPorts.ssh, user } }
}

/** Throws if the value of --cluster is invalid. */
export function validateClusterName(cluster: string | undefined): void {
  if (cluster !== undefined && !clusterName.test(cluster))
    throw new UserError(`--cluster: ${quote(cluster)} is not ${aboutClusterName}`)
}
