import { execFile } from 'node:child_process'
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { findProgram } from '../../lib/host/probes/programs/command.ts'
import { buildFolder } from '../lab/machine/build.ts'

/** Debian has no actionlint, so both linters come from conda-forge. */
const directory: string = join(buildFolder, 'workflow-linters')

export const actionlint: string = join(directory, 'bin/actionlint')
export const shellcheck: string = join(directory, 'bin/shellcheck')

export function hasWorkflowLinters(): boolean {
  return existsSync(actionlint) && existsSync(shellcheck)
}

export async function downloadWorkflowLinters(): Promise<void> {
  if (findProgram('micromamba') === undefined) throw new Error('micromamba is not installed')
  rmSync(directory, { recursive: true, force: true })
  const options: string[] = ['-q', '-y', '-p', directory, '--override-channels', '-c', 'conda-forge']
  await promisify(execFile)('micromamba', ['create', ...options, 'actionlint', 'shellcheck'])
}
