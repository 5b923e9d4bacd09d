/** The root folders that all others are copied from: one for each system, with only Debian's required packages and apt. */
import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { buildFolder } from '../lab/machine/build.ts'
import { bareDownloads } from './bare-downloads.ts'
import { codenames, listSources, type System } from './systems.ts'

const run = promisify(execFile)

/** The cache of its apt contains the packages that tests install. */
const templateOf = (system: System): string => join(buildFolder, system, 'bare-root')
/** The entries of `bareDownloads` that the template contains, one on each line. */
const stampOf = (system: System): string => `${templateOf(system)}.downloaded`

export async function copyTemplate(system: System, path: string): Promise<void> {
  await run('cp', ['-a', '--reflink=auto', `${templateOf(system)}/.`, path])
}

export function isTemplateComplete(system: System): boolean {
  if (!existsSync(templateOf(system)) || !existsSync(stampOf(system))) return false
  const done: string[] = readFileSync(stampOf(system), 'utf8').split('\n')
  return bareDownloads.every(relations => done.includes(relations))
}

const making = new Map<System, Promise<void>>()

/** Makes the template only once, although several requirements ask for it at the same time. */
export function makeTemplate(system: System): Promise<void> {
  const made: Promise<void> = making.get(system) ?? downloadTemplate(system)
  making.set(system, made)
  return made
}

/** Downloads Debian's required packages and installs them. It only downloads the packages that tests install. */
async function downloadTemplate(system: System): Promise<void> {
  const template: string = templateOf(system)
  const isNew = !existsSync(template)
  if (isNew) await bootstrap(system)
  // Nagios recommends plugins that recommend Samba.
  const lean = 'Package: monitoring-plugins gnupg\nPin: release *\nPin-Priority: -1\n'
  writeFileSync(join(template, 'etc/apt/preferences.d/lean'), lean)
  // Old lists name packages that Debian has replaced. With new lists, the tests need the new packages.
  rmSync(stampOf(system), { force: true })
  if (!isNew) await runApt(template, 'update')
  for (const relations of bareDownloads) await runApt(template, 'satisfy', '--download-only', relations)
  writeFileSync(stampOf(system), bareDownloads.join('\n'))
}

async function bootstrap(system: System): Promise<void> {
  const partial = `${templateOf(system)}.new`
  mkdirSync(join(buildFolder, system), { recursive: true })
  rmSync(partial, { recursive: true, force: true })
  const started = run('mmdebstrap', [
    ...['--quiet', '--mode=root', '--variant=minbase', '--dpkgopt=force-unsafe-io'],
    // apt-get install works without apt-get update.
    '--skip=cleanup/apt/lists',
    ...[codenames[system], partial, ...listSources(system)],
  ])
  // Without sources, mmdebstrap would wait for them on its input.
  started.child.stdin?.end()
  await started
  renameSync(partial, templateOf(system))
}

/** Runs a program in another root: `runProgram(words, { inside })`. It has /proc and /dev, which vanish with it. */
export function enterRoot(path: string): string[] {
  const script = `mount -t proc proc "$0/proc" && mount --rbind /dev "$0/dev" && exec chroot "$0" "$@"`
  return ['unshare', '--mount', '--', 'sh', '-c', script, path]
}

export async function runApt(path: string, ...words: readonly string[]): Promise<void> {
  const [command = '', ...argv] = [...enterRoot(path), 'apt-get', '-qq', ...words]
  await run(command, argv, {
    env: { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', DEBIAN_FRONTEND: 'noninteractive', LC_ALL: 'C' },
  })
}
