import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { cpSync, existsSync, globSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { root } from '../../scripts/build/bundle.ts'
import { buildFolder } from '../lab/machine/build.ts'

const run = promisify(execFile)

/** The versions of npm that must install the project. Debian 12 has the first one. */
export const npmVersions = ['9.2.0', '10', '11'] as const
/** Contains a folder for each version of npm, their `cache`, and the name of its `registry`. */
export const npmDirectory: string = join(buildFolder, 'npm')
const stamp = join(npmDirectory, 'ready')

export function hasNpmDownloads(): boolean {
  return existsSync(stamp) && readFileSync(stamp, 'utf8') === describeInput()
}

/** Downloads each version of npm, and lets it fill the cache with the packages of the project. */
export async function downloadNpm(): Promise<void> {
  // With --prefer-offline, an old cache would hide new versions of packages.
  rmSync(npmDirectory, { recursive: true, force: true })
  const project = join(npmDirectory, 'project')
  const manifests = globSync('{lib,packaging}/*/package.json', { cwd: root })
  for (const file of ['package.json', 'package-lock.json', ...manifests])
    cpSync(join(root, file), join(project, file))
  const options = ['--ignore-scripts', '--no-audit', '--no-fund']
  for (const version of npmVersions) {
    const directory = join(npmDirectory, version)
    await run('npm', ['install', '--prefix', directory, ...options, `npm@${version}`])
    const npm = join(directory, 'node_modules/.bin/npm')
    const cache = ['--cache', join(npmDirectory, 'cache'), '--prefer-offline']
    await run(npm, ['ci', '--prefix', project, ...cache, ...options])
  }
  rmSync(project, { recursive: true })
  // The cache knows a package by its URL.
  writeFileSync(join(npmDirectory, 'registry'), (await run('npm', ['config', 'get', 'registry'])).stdout)
  writeFileSync(stamp, describeInput())
}

function describeInput(): string {
  const checksums = readFileSync(join(root, 'package-lock.json'), 'utf8').match(/"integrity".*/g)
  return createHash('sha256').update(JSON.stringify({ npmVersions, checksums })).digest('hex')
}
