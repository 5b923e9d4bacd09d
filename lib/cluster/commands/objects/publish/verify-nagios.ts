import { chmodSync, existsSync, realpathSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { readFile } from '@lvs/host/files'
import { fix, type Hint, orElse } from '@lvs/host/findings'
import { findFamily } from '@lvs/host/probes'
import { listSystems, systems } from '@lvs/host/system'
import { UserError } from '@lvs/objects/site'
import { findRealPath } from '../../real-path.ts'
import { runsAsRoot } from '../../user.ts'
import { listIncluded, readVariable, swapFiles } from './nagios-main.ts'
import type { Publication, Verification } from './publication.ts'
import { readText } from './read-output.ts'
import { makeScratch, nameFinalPaths } from './temporary-files.ts'
import {
  commandLine,
  findId,
  isInstalled,
  linesFrom,
  refuseRemoval,
  runVerifier,
  type StagedPublication,
  swapOf,
} from './verification.ts'

const programs = listSystems().map(({ nagios }) => nagios.program)
const mains = [...listSystems().map(({ nagios }) => nagios.main), '/usr/local/nagios/etc/nagios.cfg']

/**
 * Lets `nagios -v` read a copy of nagios.cfg that names the new files instead of the old ones. New warnings count as
 * errors: Nagios only warns about a duplicate service, and then drops it.
 * So it verifies the present configuration too, and compares. A publication without files is a removal.
 * Returns `unverified` if Nagios is missing, does not read this directory, or lacks permissions. Throws if it rejects the files.
 */
export async function verifyNagios(candidate: StagedPublication): Promise<Verification> {
  const { publication, settings, survey, folder, deadline } = candidate
  const program = settings.program ?? programs.find(isInstalled)
  const main = publication.main ?? findNagiosMain()
  const { nagios: usual } = systems[findFamily() ?? 'debian']
  const command = commandLine(program ?? usual.program, '-v', main ?? usual.main)
  const unverified = (reason: string) => ({ kind: 'unverified', command, reason }) as const
  if (program === undefined) return unverified('Nagios is not installed on this host')
  if (main === undefined) return unverified('Nagios is not configured on this host')
  const content = readFile(main, 4 * 1024 * 1024)
  if (!content.ok) throw new UserError(content.text, content.hint)
  const mainText = content.value.toString()
  const newMainText = swapFiles(mainText, resolve(main), swapOf(survey))
  if (newMainText === undefined)
    return { ...unverified(`${main} does not include ${folder}`), hint: adviseInclude(main, folder) }
  const isRemoval: boolean = publication.files.length === 0
  // Find the cfg_file lines for removed files. The copy lacks them, but the real nagios.cfg would then name a missing file.
  const linesOfRemoved = [...mainText.matchAll(/^\s*cfg_file\s*=(.*)$/gm)].filter(([, path = '']) =>
    swapOf(survey).removed.has(findRealPath(resolve(dirname(main), path.trim()))),
  )
  if (isRemoval && linesOfRemoved.length > 0)
    throw new UserError(
      `${main} names a generated file`,
      [fix('Remove this line')],
      linesOfRemoved.map(([line]) => line.trim()),
    )

  const group = await findId('group', readVariable(mainText, 'nagios_group'), deadline)
  const copy = join(makeScratch(folder, group), 'nagios.cfg')
  writeFileSync(copy, newMainText)
  // Nagios reads it as its own user, whatever the umask of this process is.
  chmodSync(copy, 0o644)
  const withNewFiles = await runVerifier(program, ['-v', copy], deadline)
  const withOldFiles = await runVerifier(program, ['-v', main], deadline)
  // Behind this mark, Nagios gives general advice.
  const [report = ''] = withNewFiles.stdout.replaceAll(copy, main).split('***>', 1)
  if (withNewFiles.exitCode !== 0) {
    const errors = linesFrom(report, /^\s*(?:Error|Warning: Duplicate)/)
    const wasValid: boolean = withOldFiles.exitCode === 0
    // If the present files are valid, this user can verify, and a refused permission is a real error of the new files.
    if (!wasValid && lacksPermission(withNewFiles.stdout))
      return unverified('Nagios can only verify as root or as its own user')
    if (isRemoval)
      throw report.includes('There are no services defined')
        ? refuseEmpty(report, mainText, main, candidate)
        : refuseRemoval('Nagios', errors)
    throw new UserError(
      `Nagios rejects the new files${wasValid ? '' : ', and the current ones too'}`,
      undefined,
      errors,
    )
  }
  // Nagios starts despite warnings, and a removal adds no duplicate.
  if (isRemoval) return { kind: 'verified', command }
  const oldWarnings = new Set(warningsIn(withOldFiles.stdout))
  const newWarnings = warningsIn(nameFinalPaths(report)).filter(line => !oldWarnings.has(line))
  if (newWarnings.length === 0)
    return {
      kind: 'verified',
      command,
      remarks: [
        ...adviseRetention(mainText, main, publication),
        ...adviseLongNotifications(mainText, main, publication),
      ],
    }
  throw new UserError(
    'Nagios warns about the new files',
    [
      fix(
        'Correct the site file: Nagios drops duplicate definitions, and without contacts it notifies nobody',
      ),
    ],
    linesFrom(newWarnings.join('\n')),
  )
}

/**
 * Builds the refusal for a removal that leaves no service, without which Nagios does not start.
 * Its packages have a sample file with the services of this host.
 */
function refuseEmpty(
  report: string,
  mainText: string,
  main: string,
  { survey, folder }: StagedPublication,
): UserError {
  const sample: string = resolve(dirname(main), 'objects/localhost.cfg')
  // Only suggest the sample if no host is left that might have the same name, and if Nagios reads the templates that it needs.
  const fits: boolean =
    existsSync(sample) &&
    report.includes('There are no hosts defined') &&
    /^cfg_file=.*templates\.cfg/m.test(mainText)
  const files = new Set([...swapOf(survey).removed, join(folder, 'lvs-commands.cfg')])
  return new UserError('Nagios would have no service left, and cannot run without one', [
    fix(
      'Add another service to Nagios',
      fits ? commandLine('sed', '-i', `$a cfg_file=${sample}`, main) : undefined,
    ),
    orElse(fix('Stop and disable Nagios, and then remove the files', commandLine('rm', ...files))),
  ])
}

/**
 * Advises retain_state_information if it is off.
 * The services that notify need their previous output, and only the sample file of Nagios turns the setting on.
 */
function adviseRetention(mainText: string, main: string, { files }: Publication): string[] {
  const usesPrevious: boolean = files.some(file => file.text.includes('--previous '))
  if (!usesPrevious || Number(readVariable(mainText, 'retain_state_information')) > 0) return []
  return [
    'After each reload, Nagios repeats its alarms, and may miss their end.',
    `hint: Set retain_state_information=1 in ${main}`,
  ]
}

/**
 * Advises adding $LONGSERVICEOUTPUT$ to the e-mail command.
 * The sample command of Nagios sends only the first line, which is often too short for the fix.
 */
function adviseLongNotifications(mainText: string, main: string, { files }: Publication): string[] {
  // The generated files have their own e-mail command.
  if (files.some(file => file.text.includes('$CONTACTEMAIL$'))) return []
  const sendsFirstLine = (line: string): boolean =>
    line.length < 4_000 &&
    /^\s*command_line\s.*\$SERVICEOUTPUT\$.*\$CONTACTEMAIL\$/.test(line) &&
    !line.includes('$LONGSERVICEOUTPUT$')
  const readLines = (path: string): string[] => readText(path, 1024 * 1024).split('\n')
  const file = listIncluded(mainText, resolve(main)).find(path => readLines(path).some(sendsFirstLine))
  if (file === undefined) return []
  const edit: string = String.raw`/CONTACTEMAIL/s/\$SERVICEOUTPUT\$/&\\n$LONGSERVICEOUTPUT$/`
  return [
    'Nagios sends only the first line of an alarm, but the fix often follows below it.',
    `hint: Let it send all lines: ${commandLine('sed', '-i', edit, file)}`,
  ]
}

/**
 * Advises a cfg_dir line, because Red Hat's nagios.cfg includes no directory.
 * It gives no advice for a directory elsewhere, which is probably not meant for this Nagios.
 */
function adviseInclude(main: string, directory: string): Hint | undefined {
  if (!directory.startsWith(`${realpathSync(dirname(main))}/`)) return undefined
  // The command uses sed, because the output of a check cannot contain the > of a redirection.
  return [fix('Let Nagios read this directory', commandLine('sed', '-i', `$a cfg_dir=${directory}`, main))]
}

/** True if this user cannot read or write what Nagios needs, and nothing else is wrong. */
function lacksPermission(output: string): boolean {
  const errors = output.split('\n').filter(line => /^\s*Error:/.test(line))
  return !runsAsRoot() && errors.length > 0 && errors.every(line => line.includes('Permission denied'))
}

function warningsIn(output: string): string[] {
  return output.split('\n').filter(line => /^\s*Warning:/.test(line))
}

export function findNagiosMain(): string | undefined {
  return mains.find(path => existsSync(path))
}
