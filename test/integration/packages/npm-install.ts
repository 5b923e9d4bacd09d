import { execFile } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect } from 'vitest'
import { registry } from '../../../lib/cluster/registry.ts'
import manifest from '../../../package.json' with { type: 'json' }
import { root as project } from '../../../scripts/build/bundle.ts'
import { type BareHost, makeBareHost } from '../../support/bare-host.ts'
import { npmDirectory, type npmVersions } from '../../support/npm-downloads.ts'
import { expectWorks } from './calls.ts'
import { expectStatus, mustType } from './printed.ts'

type Version = (typeof npmVersions)[number]

const run = promisify(execFile)

/** An installation builds the program. */
export const installSeconds = 900
export const packQuickly = 'export NODE_OPTIONS=--require=/npm/quick-gzip.cjs'

/** Commits the files of this folder, with their uncommitted changes, to a new repository. */
const copyCheckout = `git ls-files -z --cached --others --exclude-standard |
  tar --null --files-from=- --ignore-failed-read --create | tar --extract --no-same-owner --directory "$0"
cd "$0"
git init --quiet
git add --all --force
git -c user.name=a -c user.email=a@example.com commit --quiet --message All
# Otherwise each clone compresses all files again.
git repack -a -d --quiet`

/** A bare Debian with each version of npm, a full cache, and the project's repository in /src/origin. */
export async function makeNpmRoot(): Promise<BareHost> {
  const root = await makeBareHost()
  for (const folder of ['npm/node', 'src/origin']) mkdirSync(join(root.folder, folder), { recursive: true })
  await Promise.all([
    root.install('--no-install-recommends', 'nodejs', 'git', 'libatomic1'),
    run('cp', ['-a', '--reflink=auto', `${npmDirectory}/.`, join(root.folder, 'npm')]),
    run('sh', ['-ec', copyCheckout, join(root.folder, 'src/origin')], { cwd: project }),
  ])
  copyFileSync(process.execPath, join(root.folder, 'npm/node/node'))
  copyFileSync(join(import.meta.dirname, 'quick-gzip.cjs'), join(root.folder, 'npm/quick-gzip.cjs'))
  const url = readFileSync(join(npmDirectory, 'registry'), 'utf8').trim()
  const settings = { registry: url, cache: '/npm/cache', offline: true, prefix: '/usr/local' }
  const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}\n`)
  writeFileSync(join(root.folder, 'root/.npmrc'), lines.join(''))
  return root
}

/** npm 11 does not support the Node.js 18 of Debian 12. */
export const pathOf = (version: Version): string =>
  `/npm/${version}/node_modules/.bin:${version === '11' ? '/npm/node:' : ''}/usr/local/bin:/usr/bin:/bin`

export const typeWithNpm = (root: BareHost, version: Version, lines: string): Promise<string> =>
  mustType(root, lines, pathOf(version), installSeconds)

/** The PATH has only the installed programs, so they must work without Node.js. */
export async function expectInstalled(root: BareHost, prefix: string): Promise<void> {
  const bin = `${prefix}/bin`
  await expectStatus(root, bin)
  for (const name of Object.keys(registry))
    await expectWorks(name, name, [...root.enter, '/usr/bin/env', `PATH=${bin}`])
  expect(await mustType(root, 'lvs-checks docs guide', bin)).toMatch(/^# /)
  const installed: string = join(root.folder, prefix, 'lib/node_modules', manifest.name)
  const completions: string[] = ['lvs-checks.bash', '_lvs-checks'].map(
    name => `nagios-cfg/completion/${name}`,
  )
  expect([...manifest.man, ...completions].filter(path => !existsSync(join(installed, path)))).toEqual([])
}
