import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { buildFolder } from '../lab/machine/build.ts'
import { bareDownloads } from './bare-downloads.ts'
import { type Run, runProgram } from './binary.ts'

const run = promisify(execFile)

/** The root that all others are copied from. The cache of its apt contains the packages that tests install. */
const template = join(buildFolder, 'bare-root')
/** The entries of `bareDownloads` that the template contains, one on each line. */
const downloaded = `${template}.downloaded`

/** The root folder of a host with nothing but Debian's required packages and apt. `using` removes it. */
export interface BareRoot extends Disposable {
  readonly path: string
  /** Runs a program in this root, as another process of this host: `runProgram(words, { inside })`. */
  readonly inside: readonly string[]
  /** Installs packages with their recommendations: names from bare-downloads.ts, or paths in this root. */
  install(...packages: readonly string[]): Promise<void>
  run(...words: readonly string[]): Promise<Run>
}

/** Runs a program in another root: `runProgram(words, { inside })`. It has /proc and /dev, which vanish with it. */
export function enterRoot(path: string): string[] {
  const script = `mount -t proc proc "$0/proc" && mount --rbind /dev "$0/dev" && exec chroot "$0" "$@"`
  return ['unshare', '--mount', '--', 'sh', '-c', script, path]
}

/** Makes a bare root from the template that `npm run test:prepare` has made. */
export async function makeBareRoot(): Promise<BareRoot> {
  if (!isTemplateComplete()) throw new Error('the bare Debian is missing or outdated: npm run test:prepare')
  const path = mkdtempSync(join(tmpdir(), 'lvs-root-'))
  await copyTemplate(path)
  const inside = enterRoot(path)
  return {
    path,
    inside,
    install: (...packages) =>
      runApt(path, 'install', ...packages).catch((error: Error) => {
        throw new Error(
          `${error.message}\nIf a package is missing, add it to test/support/bare-downloads.ts.`,
        )
      }),
    run: (...words) => runProgram(words, { inside }),
    [Symbol.dispose]: () => rmSync(path, { recursive: true, force: true }),
  }
}

export async function copyTemplate(path: string): Promise<void> {
  await run('cp', ['-a', '--reflink=auto', `${template}/.`, path])
}

export function isTemplateComplete(): boolean {
  return existsSync(template) && listMissingDownloads().length === 0
}

let making: Promise<void> | undefined

/** Makes the template only once, although several requirements ask for it at the same time. */
export function makeTemplate(): Promise<void> {
  making ??= downloadTemplate()
  return making
}

/** Downloads Debian's required packages and installs them. It only downloads the packages that tests install. */
async function downloadTemplate(): Promise<void> {
  const isNew = !existsSync(template)
  if (isNew) await bootstrap()
  // Nagios recommends plugins that recommend Samba.
  const lean = 'Package: monitoring-plugins gnupg\nPin: release *\nPin-Priority: -1\n'
  writeFileSync(join(template, 'etc/apt/preferences.d/lean'), lean)
  // Old lists name packages that Debian has replaced. With new lists, the tests need the new packages.
  rmSync(downloaded, { force: true })
  if (!isNew) await runApt(template, 'update')
  for (const relations of bareDownloads) await runApt(template, 'satisfy', '--download-only', relations)
  writeFileSync(downloaded, bareDownloads.join('\n'))
}

function listMissingDownloads(): string[] {
  const done = existsSync(downloaded) ? readFileSync(downloaded, 'utf8').split('\n') : []
  return bareDownloads.filter(relations => !done.includes(relations))
}

/** Installs the same release of Debian as this machine has, from the same sources. */
async function bootstrap(): Promise<void> {
  const [, codename = ''] = /^VERSION_CODENAME=(.+)$/m.exec(readFileSync('/etc/os-release', 'utf8')) ?? []
  const sources = ['/etc/apt/sources.list.d/debian.sources', '/etc/apt/sources.list'].find(existsSync) ?? ''
  const partial = `${template}.new`
  mkdirSync(buildFolder, { recursive: true })
  rmSync(partial, { recursive: true, force: true })
  await run('mmdebstrap', [
    ...['--quiet', '--mode=root', '--variant=minbase', '--dpkgopt=force-unsafe-io'],
    // apt-get install works without apt-get update.
    '--skip=cleanup/apt/lists',
    ...[codename, partial, sources],
  ])
  renameSync(partial, template)
}

export async function runApt(path: string, ...words: readonly string[]): Promise<void> {
  const [command = '', ...argv] = [...enterRoot(path), 'apt-get', '-qq', ...words]
  await run(command, argv, {
    env: { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', DEBIAN_FRONTEND: 'noninteractive', LC_ALL: 'C' },
  })
}
