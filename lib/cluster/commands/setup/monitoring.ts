/** Detects Nagios or Icinga 2 on this host, with the paths and commands that `lvs-checks setup` needs. */

import { existsSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { type Action, fix, inspect, orElse } from '@lvs/host/findings'
import { findFamily, findProgram } from '@lvs/host/probes'
import { listSystems, systems } from '@lvs/host/system'
import { UserError } from '@lvs/objects/site'
import { quoteWord, quoteWords } from '@lvs/plugin/text'
import type { GeneratedFingerprint } from '#load/options/generated-option.ts'
import { readVariable } from '../objects/publish/nagios-main.ts'
import { readText } from '../objects/publish/read-output.ts'
import { usualIcingaMain } from '../objects/publish/verify-icinga2.ts'
import { selfCommand } from '../serve/self.ts'
import { runAsAdmin, thisMachine } from './machines.ts'
import type { SetupOptions } from './options.ts'
import { locateRecords, type SetupRecord } from './record.ts'
import type { SiteFile } from './site.ts'

/** Nagios or Icinga 2 on this host. */
export interface MonitoringInstallation {
  readonly format: GeneratedFingerprint['format']
  readonly title: string
  readonly unit: string
  readonly user: string
  /** Its main configuration file. */
  readonly main: string
  /** The directory for the generated objects. */
  readonly folder: string
  /** The command that verifies its whole configuration. */
  readonly verify: string
  /** The files or directories that contain the definitions of its hosts. */
  readonly sources: readonly string[]
  readonly isRunning: boolean
  readonly startsAtBoot: boolean
  /** True if it can send its checks to `lvs-checks serve`. Icinga 2 needs version 2.14. */
  readonly canUseServe: boolean
}

export const icingaData: string = '/var/lib/icinga2'
/** A configuration file of Icinga 2 that only exists while the setup waits for results. */
export const icingaListener: string = `${dirname(usualIcingaMain)}/features-enabled/lvs-checks-setup.conf`

/**
 * Finds the monitoring system. If this host has both, it chooses the one that runs.
 * `format` limits the search to one system, and `directory` replaces its default directory for the objects.
 * Throws `UserError` if there is none, or no clear choice.
 */
export async function findMonitoring(
  format: string | undefined,
  directory: string | undefined,
): Promise<MonitoringInstallation> {
  const found = (await Promise.all([findNagios(), findIcinga()])).flatMap(installation =>
    installation !== undefined && installation.format === (format ?? installation.format) ? installation : [],
  )
  const running: MonitoringInstallation[] = found.filter(({ isRunning }) => isRunning)
  const [chosen, other] = running.length > 0 ? running : found
  if (other !== undefined)
    throw new UserError('this host has both Nagios and Icinga 2', [
      fix('Use --monitoring nagios or --monitoring icinga2'),
    ])
  if (chosen !== undefined) return { ...chosen, folder: resolve(directory ?? chosen.folder) }
  const { installer, nagios } = systems[findFamily() ?? 'debian']
  throw new UserError(
    `this host has ${format === undefined ? 'neither Nagios nor Icinga 2' : `no ${format}`}`,
    [
      fix(
        'Install one of them first',
        `sudo ${installer} install ${format === 'icinga2' ? format : nagios.program}`,
      ),
      orElse(fix('Set up another system by hand', 'lvs-checks docs setup')),
    ],
  )
}

/**
 * Throws `UserError` if nagios.cfg does not include the directory of the objects.
 * The nagios.cfg of Red Hat includes no directory.
 */
function refuseUnreadDirectory({ format, main, folder }: MonitoringInstallation): void {
  const text: string = format === 'nagios' ? readText(main) : ''
  // There is nothing to test for Icinga 2, or if nagios.cfg cannot be read.
  if (text === '') return
  const included = [...text.matchAll(/^\s*cfg_dir\s*=(.*)$/gm)].map(([, path = '']) =>
    resolve(dirname(main), path.trim()),
  )
  if (included.some(each => `${folder}/`.startsWith(`${each}/`))) return
  const include = `sudo mkdir -p ${quoteWord(folder)} && echo ${quoteWord(`cfg_dir=${folder}`)} | sudo tee -a ${main}`
  throw new UserError(`${main} does not include ${folder}`, [
    fix('Let Nagios read this directory', include),
    orElse(fix('Name another directory with -o')),
  ])
}

async function findNagios(): Promise<MonitoringInstallation | undefined> {
  const paths = listSystems()
    .map(({ nagios }) => nagios)
    .find(({ program, main }) => findProgram(program) && existsSync(dirname(main)))
  if (paths === undefined) return undefined
  const { program, main, unit, folder } = paths
  const text: string = readText(main)
  const cache: string | undefined = readVariable(text, 'object_cache_file')
  return {
    format: 'nagios',
    title: 'Nagios',
    unit,
    main,
    user: readVariable(text, 'nagios_user') ?? 'nagios',
    folder,
    verify: `${program} -v ${main}`,
    sources: cache === undefined ? [] : [cache],
    canUseServe: true,
    ...(await queryUnitState(unit)),
  }
}

async function findIcinga(): Promise<MonitoringInstallation | undefined> {
  if (findProgram('icinga2') === undefined || !existsSync(dirname(usualIcingaMain))) return undefined
  // `runAsAdmin` runs a script without sudo. The owner of the data directory is the user of Icinga 2.
  const answer: string = await runAsAdmin(thisMachine, `stat -c 'user %U' ${icingaData}; icinga2 --version`)
  const [, major = 0, minor = 0] = (/version: [rv]?(\d+)\.(\d+)/.exec(answer) ?? []).map(Number)
  return {
    format: 'icinga2',
    title: 'Icinga 2',
    unit: 'icinga2',
    main: usualIcingaMain,
    user: /^user (\S+)$/m.exec(answer)?.[1] ?? 'icinga',
    folder: `${dirname(usualIcingaMain)}/conf.d`,
    verify: 'icinga2 daemon -C',
    sources: [dirname(usualIcingaMain), `${icingaData}/api`],
    canUseServe: major > 2 || minor >= 14,
    ...(await queryUnitState('icinga2')),
  }
}

async function queryUnitState(
  unit: string,
): Promise<Pick<MonitoringInstallation, 'isRunning' | 'startsAtBoot'>> {
  const answer: string = await runAsAdmin(
    thisMachine,
    `systemctl is-active ${unit}; systemctl is-enabled ${unit}`,
  )
  return { isRunning: /^(?:active|reloading)$/m.test(answer), startsAtBoot: !/^disabled$/m.test(answer) }
}

export function adviseLog(unit: string): Action {
  return inspect('Read its log', `sudo journalctl -u ${unit} -n 30`)
}

/** Returns the shell command with which root runs this program as the user of the monitoring system. */
export function renderCallAs(user: string, ...words: readonly string[]): string {
  return quoteWords(['runuser', '-u', user, '--', ...selfCommand, ...words])
}

/**
 * Chooses the monitoring system and the directory of the objects: by the options, or else as in the record of the `earlier` run.
 * Throws `UserError` for another directory once the objects are loaded, because they would then exist twice.
 */
export async function chooseMonitoring(
  { monitoring, out }: SetupOptions,
  { cluster }: SiteFile,
  earlier: SetupRecord | undefined,
): Promise<MonitoringInstallation> {
  // This file exists once the monitoring system has been reloaded with our objects.
  const isLoaded: boolean = existsSync(locateRecords(cluster).reload)
  const isSameSystem: boolean = (monitoring ?? earlier?.format) === earlier?.format
  const found = await findMonitoring(
    monitoring ?? earlier?.format,
    out ?? (isSameSystem ? earlier?.folder : undefined),
  )
  if (isLoaded && earlier !== undefined && earlier.folder !== found.folder)
    throw new UserError(`the objects of ${cluster} are in ${earlier.folder}`, [
      fix('To move them, use --undo first'),
    ])
  refuseUnreadDirectory(found)
  return found
}

/** Returns the notes for the end of the setup. --mail only goes into a new site file; `file.site` is set for an existing one. */
export function adviseMonitoring(
  { title, unit, startsAtBoot }: MonitoringInstallation,
  file: SiteFile,
  { mail }: SetupOptions,
): string[] {
  const ignoredAddresses: string[] =
    file.site === undefined ? [] : mail.filter(each => !file.site?.contacts?.mail?.includes(each))
  return [
    ...(startsAtBoot
      ? []
      : [`${title} does not start at boot. To change that: sudo systemctl enable ${unit}`]),
    ...(findProgram('mail') === undefined
      ? [`${title} sends its e-mails with the program mail. Install it.`]
      : []),
    ...ignoredAddresses.map(
      each => `${each} gets no e-mail, because the site file stays as it is. Add it to contacts.mail there.`,
    ),
  ]
}
