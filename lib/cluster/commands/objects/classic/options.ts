/** The options of `lvs-checks objects --classic`: validates them, and writes the command line that repeats a run. */

import { resolve } from 'node:path'
import { parseEndpoint } from '@lvs/host/addresses'
import { fix } from '@lvs/host/findings'
import type { Probes } from '@lvs/host/probes'
import { type CheckCall, writeOptions } from '@lvs/objects/plan'
import { type Site, UserError } from '@lvs/objects/site'
import { quoteWords } from '@lvs/plugin/text'
import type { DirectorSource } from '#load/file/directors.ts'
import { readSiteFile } from '#load/file/read-cluster.ts'
import type { Format } from '../files.ts'
import { type ObjectsOptions, objectsOptions } from '../options.ts'

/**
 * Matches the configuration directories of monitoring systems, which --classic must not write to.
 * Nagios would read the files for NRPE too, and then stop at its next reload.
 */
const configDirectory: RegExp = /^\/etc\/(?:nagios|naemon|icinga)|\/nagios\/etc\b/

const classicFormats: readonly Format[] = ['nagios', 'icinga2', 'nrpe']

/**
 * Adds --classic if the site file is for the six checks.
 * @throws UserError
 */
export async function applyMode(
  format: Format,
  options: ObjectsOptions,
  probes: Probes,
): Promise<ObjectsOptions> {
  const { site, classic, remove } = options
  if (site === undefined || classic || remove || !classicFormats.includes(format)) return options
  return { ...options, classic: (await readSiteFile(site, probes)).mode === 'classic' }
}

/**
 * Rejects the options that do not go with --classic.
 * @throws UserError
 */
export function validateClassicOptions(
  format: Format,
  { out, main, verify, remove, site }: ObjectsOptions,
): void {
  const subject: string = site === undefined ? '--classic' : '--classic (or mode: classic)'
  if (!classicFormats.includes(format)) throw new UserError('--classic is for nagios, icinga2 and nrpe')
  if (main !== undefined || verify || remove)
    throw new UserError(`${subject} excludes --main, --verify and --remove: you install its files yourself`)
  if (out === undefined || configDirectory.test(resolve(out)))
    throw new UserError(`${subject} writes files for several hosts, so it needs a directory of its own`, [
      fix('Use -o lvs. The output then shows how to install each file'),
    ])
}

/**
 * Removes the options that only repeat the site file (`stored`). In a printed command, they would override a later edit of it.
 * `config` has the directors on the command line, and `host` the values of --host NAME=ADDRESS.
 */
export function omitStored(
  options: ObjectsOptions,
  stored: Site,
  sources: readonly DirectorSource[],
): ObjectsOptions {
  const { directors = [], vips, 'real-servers': servers } = stored
  const hasDirector = (name?: string, address = name): boolean =>
    directors.some(each => each.name === name && (each.address ?? name) === address)
  const isStored = ({ name, address }: ObjectsOptions['host'][number]): boolean =>
    hasDirector(name, address) ||
    vips[address]?.name === name ||
    (Object.hasOwn(servers, name) && servers[name]?.includes(address) === true)
  const hasAllDirectors: boolean =
    sources.length === directors.length &&
    sources.every(({ given }) => hasDirector(given.name, given.address))
  return {
    ...options,
    config: hasAllDirectors ? [] : options.config,
    host: options.host.filter(each => !isStored(each)),
    monitoring: options.monitoring.every(each => stored.monitoring.includes(each)) ? [] : options.monitoring,
    system: options.system === stored.system ? undefined : options.system,
  }
}

/**
 * Returns the command that generates the same files again. It asks the directors, because their copies go stale.
 * If `config` is empty, the site file names the directors, so the command has neither them nor their --config-id.
 * @param directors each as `NAME=ADDRESS`
 */
export function writeClassicCommand(
  format: string,
  { site, cluster, config, host, monitoring, system, out = '', ...options }: ObjectsOptions,
  directors: readonly string[],
  sources: readonly DirectorSource[],
): string {
  const ids = sources.flatMap(({ given }) => given['config-id'] ?? [])
  const isOfDirector = (name: string, address: string): boolean =>
    directors.some(
      each => each.startsWith(`${name}=`) && parseEndpoint(each.slice(name.length + 1))?.host === address,
    )
  const all: CheckCall['options'] = {
    ...(site && { site: resolve(site) }),
    ...(cluster && { cluster }),
    ...(config.length > 0 && { 'config-id': ids }),
    ...(options['no-keepalived'] && { 'no-keepalived': true }),
    // A --host is needless if the word of a director has the same address.
    host: host.flatMap(({ name, address }) =>
      config.length > 0 && isOfDirector(name, address) ? [] : `${name}=${address}`,
    ),
    monitoring,
    ...(system && { system }),
    out: resolve(out),
  }
  const directorWords: readonly string[] = config.length > 0 ? directors : []
  return quoteWords([
    'lvs-checks',
    'objects',
    format,
    '--classic',
    ...directorWords,
    ...writeOptions(all, objectsOptions),
  ])
}
