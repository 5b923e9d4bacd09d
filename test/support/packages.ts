import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'

const script = fileURLToPath(new URL('../../scripts/package.ts', import.meta.url))

/** Runs `npm run package` with these options, and returns the path of each package. */
export async function makePackages(directory: string, ...options: readonly string[]): Promise<string[]> {
  const { stdout } = await promisify(execFile)(process.execPath, [script, '--to', directory, ...options], {
    cwd: directory,
  })
  const made = stdout.split('\n').filter(line => /\.(?:deb|rpm|xz)$/.test(line))
  return made.map(name => join(directory, name))
}
