/** Moves the secrets of the site file out of the generated commands, into a closed file that the checks read with --extra-opts. */

import { statSync } from 'node:fs'
import { resolve } from 'node:path'
import { fix } from '@lvs/host/findings'
import { isSecretOption, type Plan, type PlanService, valuesOf } from '@lvs/objects/plan'
import { type Site, UserError } from '@lvs/objects/site'
import { prefixOf } from '@lvs/objects/write'
import type { Deadline } from '@lvs/plugin'
import { quoteWord } from '@lvs/plugin/text'
import { siteDirectory } from '#load/file/site-directory.ts'
import { type GeneratedFile, secretsExtension } from './files.ts'
import type { ObjectsOptions } from './options.ts'
import { readVariable } from './publish/nagios-main.ts'
import { readText } from './publish/read-output.ts'
import { findId } from './publish/verification.ts'
import { findNagiosMain } from './publish/verify-nagios.ts'

/** The file with the secrets of a cluster. */
export interface SecretsFile extends GeneratedFile {
  /** The group that must read it. */
  readonly groupName: string
}

interface SeparatedPlan<Whole> {
  /** The plan whose calls contain no secret. */
  readonly plan: Whole
  /** undefined if the site file has no secret. */
  readonly file?: SecretsFile
}

/**
 * Separates the secrets from the plan for a monitoring system.
 * The checks read the file in the output directory (`out`). With --classic, the user installs it beside the site files.
 * Its mode is 0640 if the group of the monitoring system is set, and otherwise 0600.
 * @param system `nagios`, `naemon` or `icinga2`
 * @throws UserError
 */
export async function separateSecrets<Whole extends Plan>(
  whole: Whole,
  system: string,
  { out, classic, main }: Pick<ObjectsOptions, 'out' | 'classic' | 'main'>,
  deadline: Deadline,
): Promise<SeparatedPlan<Whole>> {
  const name: string = `${classic ? `${prefixOf(whole)}-checks` : `lvs-${whole.cluster}`}${secretsExtension}`
  const { plan, text } = moveToSections(whole, resolve(classic ? siteDirectory : (out ?? ''), name))
  if (text === '') return { plan }
  if (out === undefined)
    throw new UserError('the site file has options that may be secret, so they need a file of their own', [
      fix('Use -o DIR'),
    ])
  const [groupName, id] = await findMonitoringGroup(system, main, deadline)
  // With --classic, the file gets its group later, when the user installs it.
  const group: number | undefined = classic ? undefined : id
  return { plan, file: { path: name, text, mode: group === undefined ? 0o600 : 0o640, group, groupName } }
}

/**
 * Returns the notes about what the user must do so that the checks, and nobody else, can read the secrets.
 * `group` is undefined if this host lacks the group, and always with --classic. `icinga2` is set if satellites run the checks.
 */
export function describeSecretsFile(
  { path, group, groupName }: SecretsFile,
  { out = '', classic, site = '' }: ObjectsOptions,
  { icinga2 }: Site,
): string[] {
  const file: string = resolve(out, path)
  const isWorldReadable: boolean = ((statSync(site, { throwIfNoEntry: false })?.mode ?? 0) & 0o004) !== 0
  const closeCommand: string = `sudo chgrp ${groupName} ${quoteWord(site)} && sudo chmod 640 ${quoteWord(site)}`
  return [
    isWorldReadable && `each user can read the secrets in the site file. Close it: ${closeCommand}`,
    !classic &&
      group === undefined &&
      `only you can read ${file}. Run this again when the monitoring system is installed`,
    icinga2 !== undefined && `copy ${file} to the same path on each satellite, with its owner and its mode`,
  ].filter(note => note !== false)
}

/**
 * Replaces the secret options of each test request with a section of an INI file, and returns the text of this file.
 * @param path where the checks will find it
 */
function moveToSections<Whole extends Plan>(
  plan: Whole,
  path: string,
): { readonly plan: Whole; readonly text: string } {
  const sections: string[] = []
  const services = plan.services.map((service): PlanService => {
    const { host, name, call } = service
    if (call?.check !== 'check_vip_service') return service
    const { secret, open = [] } = Object.groupBy(Object.entries(call.options), option =>
      isSecretOption(option) ? 'secret' : 'open',
    )
    if (secret === undefined) return service
    const section: string = `${host} ${name}`.replaceAll(' ', '-')
    const lines: string[] = secret.flatMap(([option, value]) =>
      valuesOf(value).map(text => {
        if (text === text.trim() && !text.includes('\n')) return `${option}=${text}\n`
        throw new UserError(
          `${name} on ${host}: ${option} may contain a secret, but --extra-opts cannot read a line break or a blank at its ends`,
          [fix('Remove them. For send and quit, write \\r\\n in single quotes, and add escape: true')],
        )
      }),
    )
    sections.push(`[${section}]\n${lines.join('')}`)
    const files: string[] = [...valuesOf(call.options['extra-opts']), `${section}@${path}`]
    return { ...service, call: { ...call, options: { ...Object.fromEntries(open), 'extra-opts': files } } }
  })
  return { plan: { ...plan, services }, text: sections.join('\n') }
}

/** Returns the name of the group with which the monitoring system runs its checks, and its id if this host has it. */
async function findMonitoringGroup(
  system: string,
  main: string | undefined,
  deadline: Deadline,
): Promise<readonly [name: string, id?: number]> {
  const configured: string | undefined =
    system === 'nagios' ? readVariable(readText(main ?? findNagiosMain() ?? ''), 'nagios_group') : undefined
  // The group of `icinga2` is icinga.
  const preferred: string = configured ?? system.replace('2', '')
  // Debian's Icinga runs as nagios.
  for (const name of [preferred, 'nagios']) {
    const id: number | undefined = await findId('group', name, deadline)
    if (id !== undefined) return [name, id]
  }
  return [preferred]
}
