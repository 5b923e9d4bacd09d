import { UserError } from '#site/options/user-error.ts'
import type { Verification } from './publication.ts'
import { besideOf } from './temporary-files.ts'
import { commandLine, isInstalled, linesFrom, runVerifier, type StagedPublication } from './verification.ts'

/** Lets visudo read each new file: on some systems, one mistake in one of them locks everybody out of sudo. */
export async function verifySudoers({
  settings,
  survey,
  deadline,
}: StagedPublication): Promise<Verification> {
  const { program = 'visudo' } = settings
  const paths = survey.changes.map(({ path }) => path)
  if (paths.length === 0) return { kind: 'unasked' }
  const command = commandLine(program, '-cf', ...paths)
  if (!isInstalled(program)) return { kind: 'unverified', command, reason: 'visudo is not installed' }
  for (const path of paths) {
    const { exitCode, stdout, stderr } = await runVerifier(program, ['-cf', besideOf(path, 'new')], deadline)
    if (exitCode !== 0)
      throw new UserError('visudo rejects the new files', undefined, linesFrom(`${stdout}\n${stderr}`))
  }
  return { kind: 'verified', command }
}
