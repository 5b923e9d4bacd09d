/** Finds, validates, writes and removes the site file of a cluster for `lvs-checks setup`. */

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { fix, orElse } from '@lvs/host/findings'
import type { Probes } from '@lvs/host/probes'
import { emptySite, type Site, type SiteDirector, UserError } from '@lvs/objects/site'
import { quoteWord } from '@lvs/plugin/text'
import { readSiteFile } from '#load/file/read-cluster.ts'
import { readSite, refuseSkipped } from '#load/file/read-site.ts'
import { siteDirectory } from '#load/file/site-directory.ts'
import { defaultClusterOptions } from '#load/options/options.ts'
import { siteEnding } from '#load/options/positional-arguments.ts'
import { removeAgentMarks } from '../init/render.ts'
import { readText } from '../objects/publish/read-output.ts'
import { listDirectors } from '../ssh/plan-replacement.ts'
import { refuseOwnKey } from '../ssh/setup.ts'
import { findDirector, type NamedDirector } from './directors.ts'
import { locateRecords } from './record.ts'
import type { SetupSession } from './session.ts'

const maxFiles: number = 100_000

/** The site file of the cluster. */
export interface SiteFile {
  readonly path: string
  readonly cluster: string
  /** undefined if the file does not exist yet. */
  readonly site: Site | undefined
}

/**
 * Finds the site file by the name of the cluster, or else by its directors.
 * Throws `UserError` if the result is ambiguous, or if the usual path belongs to another cluster.
 */
export async function findSiteFile(
  cluster: string | undefined,
  directors: readonly NamedDirector[],
  probes: Probes,
): Promise<SiteFile> {
  const name: string = cluster ?? emptySite.cluster
  const usualPath: string = join(siteDirectory, `${name}.yaml`)
  const found: SiteFile[] = []
  const names = await probes.listDirectory(siteDirectory, maxFiles)
  if (!names.ok && names.kind !== 'missing')
    throw new UserError(names.text, [
      fix('Let your user read this directory', `sudo setfacl -m u:$USER:rx ${siteDirectory}`),
    ])
  for (const each of (names.ok ? names.value : []).filter(file => siteEnding.test(file))) {
    const path: string = join(siteDirectory, each)
    const site: Site | undefined = await readSiteFile(path, probes).catch(error => {
      // An invalid file is only skipped if --cluster is given and the file has another name. Otherwise it may be of this cluster.
      if (cluster === undefined || path === usualPath) throw error
      return undefined
    })
    const hasDirector: boolean = site?.directors?.some(director => findInSite(director, directors)) ?? false
    if (site !== undefined && (cluster === undefined ? hasDirector : site.cluster === cluster))
      found.push({ path, cluster: site.cluster, site })
  }
  const [first, second] = found
  if (second !== undefined)
    throw new UserError(`both ${first?.path} and ${second.path} describe this cluster`, [
      fix(cluster === undefined ? 'Use --cluster NAME' : 'Give each cluster a name of its own'),
    ])
  if (first !== undefined) return first
  if (existsSync(usualPath))
    throw new UserError(`${usualPath} is the file of another cluster`, [fix('Use --cluster NAME')])
  return { path: usualPath, cluster: name, site: undefined }
}

function findInSite(given: SiteDirector, directors: readonly NamedDirector[]): NamedDirector | undefined {
  return findDirector(directors, given.name, given.address)
}

/**
 * Maps the address of each director in the site file to the same director on the command line, or else to undefined.
 */
export function matchDirectors(
  site: Site,
  directors: readonly NamedDirector[],
): Map<string, NamedDirector | undefined> {
  const all = listDirectors(site)
  return new Map(all.map(({ address, given }) => [address, findInSite(given, directors)]))
}

/** Throws `UserError` unless the command line and the site file have the same directors. */
export function refuseOtherDirectors({ path, site }: SiteFile, directors: readonly NamedDirector[]): void {
  if (site === undefined) return
  const matched = matchDirectors(site, directors)
  const added = directors.find(director => ![...matched.values()].includes(director))
  if (added !== undefined)
    throw new UserError(`${added.machine.name} is not among the directors in ${path}`, [
      fix('Add it there'),
      orElse(fix('For another cluster, use --cluster with a new name')),
    ])
  const [missing] = [...matched].find(([, director]) => director === undefined) ?? []
  if (missing !== undefined)
    throw new UserError(`${path} also has the director ${missing}`, [
      fix('Name every director on the command line'),
    ])
}

/** Throws `UserError` if this cluster needs a manual setup, for example because it uses NRPE or satellites of Icinga 2. */
export function refuseUnsupportedSite(file: SiteFile): void {
  const { path, site } = file
  if (site === undefined) return
  const byHand = fix('Use the steps by hand', 'lvs-checks docs setup')
  // These throw if the file has an invalid setting, or names an ssh key or forces a user that the setup would not manage.
  refuseOwnKey(refuseSkipped(site))
  if (site.transport !== 'ssh')
    throw new UserError(`${path} uses NRPE, but the setup uses ssh`, [
      fix('Write transport: ssh there'),
      orElse(byHand),
    ])
  refuseSatellites(file)
}

export function refuseSatellites({ path, site }: SiteFile): void {
  if (site?.icinga2 !== undefined)
    throw new UserError(`${path} has satellites of Icinga 2`, [
      fix('Use the steps for satellites', 'lvs-checks docs site-file'),
    ])
}

/** Returns the options for a snapshot of directors that no site file names yet. */
export function makeOptionsWithoutSite(cluster: string, directors: readonly NamedDirector[]) {
  const config: string[] = directors.map(({ word }) => word)
  // `config` has the directors, as if they were the arguments of `lvs-checks init`.
  return { ...defaultClusterOptions(), cluster, config, ssh: true }
}

/** Writes the first site file of a cluster, and a copy for the undo. */
export async function writeNewSite(
  session: SetupSession,
  { path, cluster }: SiteFile,
  text: string,
): Promise<void> {
  // This throws if the text is invalid. The shell function `write` saves a file; its stderr is what reports the change.
  readSite(text, path)
  await session.runHere(`mkdir -p ${siteDirectory}
write ${locateRecords(cluster).site} ${quoteWord(text.trimEnd())} 2>/dev/null
step=${quoteWord(`make sure that ${path} is new`)}; [ ! -e ${quoteWord(path)} ]
write ${quoteWord(path)} ${quoteWord(text.trimEnd())}`)
}

/** Removes a real server from `unreachable-hosts` in the site file, so that the monitoring queries its agent. */
export async function enableAgentInSite(
  session: SetupSession,
  { path }: SiteFile,
  name: string,
): Promise<void> {
  const before: string = await session.readText(path)
  const text: string = removeAgentMarks(before, [name])
  if (text !== before)
    await rewriteSite(session, path, text, `remove ${name} from unreachable-hosts in ${path}`)
}

/** Replaces the text of a site file. The file keeps its owner and its mode. */
export async function rewriteSite(
  session: SetupSession,
  path: string,
  text: string,
  step: string,
): Promise<void> {
  session.plannedFiles.delete(path)
  await session.runHere(`step=${quoteWord(step)}; echo "+ $step" >&2
file=$(realpath ${quoteWord(path)}); cp -p "$file" "$file.new"
printf %s ${quoteWord(text)} >"$file.new"; mv "$file.new" "$file"`)
}

/**
 * Plans the removal of the site file. A file that the user has changed is only renamed. One that the setup has not written stays.
 * The comparison ignores the "no agent yet" lines, which the setup itself removes later.
 */
export async function planSiteUndo(
  session: SetupSession,
  { path, cluster }: SiteFile,
): Promise<{ title: string; script: string } | undefined> {
  const savedCopy: string = readText(locateRecords(cluster).site)
  if (savedCopy === '' || !existsSync(path)) return undefined
  const file: string = quoteWord(path)
  if (removeAgentMarks(savedCopy) === removeAgentMarks(await session.readText(path)))
    return { title: `Remove ${path}.`, script: `run rm ${file}; rmdir ${siteDirectory} 2>/dev/null || true` }
  return {
    title: `Rename ${path} to ${path}.undone, because you have changed it.`,
    script: `run mv --backup=numbered ${file} ${file}.undone`,
  }
}
