import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { buildFolder } from '../lab/machine/build.ts'
import { type Run, runProgram } from './binary.ts'

const run = promisify(execFile)

/** The root folder of a host with nothing but Debian's required packages and apt. `using` removes it. */
export interface BareRoot extends Disposable {
  readonly path: string
  /** Runs a program in this root, as another process of this host: `runProgram(words, { inside })`. */
  readonly inside: readonly string[]
  /** Installs packages with their recommendations: names from Debian, or paths in this root. */
  install(...packages: readonly string[]): Promise<void>
  run(...words: readonly string[]): Promise<Run>
}

/** Runs a program in another root: `runProgram(words, { inside })`. It has /proc and /dev, which vanish with it. */
export function enterRoot(path: string): string[] {
  const script = `mount -t proc proc "$0/proc" && mount --rbind /dev "$0/dev" && exec chroot "$0" "$@"`
  return ['unshare', '--mount', '--', 'sh', '-c', script, path]
}

/** Makes a bare root from a copy of the first one, which takes a minute. */
export async function makeBareRoot(): Promise<BareRoot> {
  const template = await makeTemplate()
  const path = mkdtempSync(join(tmpdir(), 'lvs-root-'))
  await run('cp', ['-a', '--reflink=auto', `${template}/.`, path])
  const inside = enterRoot(path)
  return {
    path,
    inside,
    install: async (...packages) => {
      const [command = '', ...words] = [...inside, 'apt-get', 'install', '-qq', ...packages]
      await run(command, words, {
        env: { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', DEBIAN_FRONTEND: 'noninteractive', LC_ALL: 'C' },
      })
    },
    run: (...words) => runProgram(words, { inside }),
    [Symbol.dispose]: () => rmSync(path, { recursive: true, force: true }),
  }
}

/**
 * The first root. It is made again after two days, because its lists then name packages that Debian has replaced. Several
 * test processes may ask for it at the same time: one makes it while the others wait.
 */
export async function makeTemplate(): Promise<string> {
  const template = join(buildFolder, 'bare-root')
  mkdirSync(buildFolder, { recursive: true })
  const [, codename = ''] = /^VERSION_CODENAME=(.+)$/m.exec(readFileSync('/etc/os-release', 'utf8')) ?? []
  const sources = ['/etc/apt/sources.list.d/debian.sources', '/etc/apt/sources.list'].find(existsSync) ?? ''
  const options = [
    ...['--quiet', '--mode=root', '--variant=minbase', '--dpkgopt=force-unsafe-io'],
    // apt-get install works without apt-get update.
    '--skip=cleanup/apt/lists',
  ]
  const make = `find "$0" -maxdepth 0 -mtime -2 | grep -q . || {
    rm -rf "$0" "$0.new" && mmdebstrap "$@" && mv "$0.new" "$0"
  }`
  await run('flock', [
    ...[`${template}.lock`, 'sh', '-c', make, template],
    ...[...options, codename, `${template}.new`, sources],
  ])
  return template
}
