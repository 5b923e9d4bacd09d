import { UserError } from '#site/options/user-error.ts'
import type { Verification } from './publication.ts'
import { besideOf } from './temporary-files.ts'
import { commandLine, isInstalled, linesFrom, runVerifier, type StagedPublication } from './verification.ts'

/** Lets promtool read the new rules: Prometheus does not start with a broken file. */
export async function verifyPrometheus({
  settings,
  survey,
  deadline,
}: StagedPublication): Promise<Verification> {
  const { program = 'promtool' } = settings
  const { path } = survey.changes.find(change => change.path.endsWith('.yml')) ?? {}
  if (path === undefined) return { kind: 'unasked' }
  const command = commandLine(program, 'check', 'rules', path)
  if (!isInstalled(program)) return { kind: 'unverified', command, reason: 'promtool is not installed' }
  const { exitCode, stdout, stderr } = await runVerifier(
    program,
    ['check', 'rules', besideOf(path, 'new')],
    deadline,
  )
  if (exitCode !== 0)
    throw new UserError('promtool rejects the new rules', undefined, linesFrom(`${stdout}\n${stderr}`))
  return { kind: 'verified', command }
}
