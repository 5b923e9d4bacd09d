import { resolve } from 'node:path'
import type { CheckCall, NamedDirector } from '@lvs/objects/plan'
import { locateCopy } from '#load/options/positional-arguments.ts'
import { writeSkippedCopy } from '#load/options/skip-copy.ts'
import type { ObjectsOptions } from './options.ts'

/**
 * Returns the options with which check_lvs_cluster finds the same cluster, from any working directory.
 * They name no copy of keepalived.conf to read, because a copy goes stale. So a copy on the command line (`config`) becomes
 * `NAME=ADDRESS`, and a copy in the site file gets a --skip-copy with the name and the address that it has shown.
 */
export function listClusterOptions(
  options: ObjectsOptions,
  directors: readonly NamedDirector[],
): CheckCall['options'] {
  const {
    site,
    cluster,
    config,
    'config-id': ids,
    ssh,
    'ssh-option': sshOptions,
    'check-nrpe': program,
  } = options
  const words: string[] = config.map((word, at) =>
    directors[at]?.copy ? writeDirector(directors[at]) : word,
  )
  const copies = directors.flatMap(({ given, name, address }) =>
    given.config === undefined || config.length > 0 ? [] : { config: given.config, name, address },
  )
  const skipped: string[] = [...options['skip-copy'], ...copies].map(writeSkippedCopy)
  return {
    ...(site === undefined ? {} : { site: resolve(site) }),
    ...(skipped.length === 0 ? {} : { 'skip-copy': skipped }),
    ...(cluster === undefined ? {} : { cluster }),
    ...(words.length === 0 ? {} : { config: words }),
    ...(ids.length === 0 ? {} : { 'config-id': ids }),
    ...(options['no-keepalived'] && { 'no-keepalived': true }),
    ...(ssh ? { ssh } : {}),
    ...(sshOptions.length === 0 ? {} : { 'ssh-option': sshOptions }),
    ...(program === undefined ? {} : { 'check-nrpe': program.includes('/') ? resolve(program) : program }),
  }
}

/** Returns `NAME=ADDRESS`. It omits a name that a command line cannot have, such as that of an unusual file. */
function writeDirector({ name, address }: NamedDirector): string {
  const word = `${name}=${address}`
  return name !== address && locateCopy(word).name === name ? word : address
}
