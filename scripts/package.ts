/** `npm run package` makes the packages for Debian and Red Hat, and the archives for other distributions. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative, resolve } from 'node:path'
import { root } from './build/bundle.ts'
import { type Architecture, architectures, BuildProblem, findStrip } from './build/node-runtime.ts'
import { program, sha256, sums } from './build/output.ts'
import { readOptions } from './options.ts'
import { makeDeb } from './package/deb.ts'
import { packageName, readRelease } from './package/release.ts'
import { makeRpm } from './package/rpm.ts'
import { makeTar } from './package/tar.ts'

const makers = { deb: makeDeb, rpm: makeRpm, tar: makeTar } as const
type Format = keyof typeof makers
const formats: readonly Format[] = ['deb', 'rpm', 'tar']

const help = `npm run package [-- OPTIONS]

Makes a package of each format for each processor in dist/packages, and their SHA256SUMS.

  --arch x64|arm64        make packages only for this processor
  --format deb|rpm|tar    make only packages of this format
  --fast                  compress quickly: the packages are twice as large
  --to DIR                write the packages to this directory
  --help                  print this text
`

interface Options {
  readonly archs: readonly Architecture[]
  readonly formats: readonly Format[]
  readonly fast: boolean
  readonly output: string
}

process.exitCode = await main()

async function main(): Promise<number> {
  try {
    await makePackages(chooseOptions())
    return 0
  } catch (error) {
    process.stderr.write(`package: ${error instanceof Error ? error.message : String(error)}\n`)
    return 2
  }
}

function chooseOptions(): Options {
  const { values } = readOptions(help, { arch: 'string', format: 'string', to: 'string', fast: 'flag' })
  return {
    archs: choose('arch', architectures, values.arch),
    formats: choose('format', formats, values.format),
    fast: values.fast,
    output: resolve(values.to ?? join(root, 'dist/packages')),
  }
}

function choose<T extends string>(
  option: string,
  known: readonly T[],
  word: string | undefined,
): readonly T[] {
  const chosen = known.filter(each => word === undefined || each === word)
  if (chosen.length === 0) throw new BuildProblem(`--${option} ${word}: use one of ${known.join(', ')}`)
  return chosen
}

async function makePackages({ archs, formats, fast, output }: Options): Promise<void> {
  const release = readRelease()
  mkdirSync(output, { recursive: true })
  for (const arch of archs) {
    const binary = build(arch)
    for (const format of formats) {
      const work = mkdtempSync(join(tmpdir(), 'lvs-packing-'))
      try {
        const name = await makers[format]({ release, arch, binary, fast, work, output })
        process.stdout.write(`${relative(process.cwd(), join(output, name))}\n`)
      } finally {
        rmSync(work, { recursive: true, force: true })
      }
    }
  }
  const names = readdirSync(output).filter(name => name.startsWith(packageName))
  const lines = await Promise.all(
    names.sort().map(async name => `${await sha256(join(output, name))}  ${name}\n`),
  )
  writeFileSync(join(output, sums), lines.join(''))
}

/** Builds the program for a processor, and returns its path. */
function build(arch: Architecture): string {
  if (findStrip(arch) === undefined) {
    throw new BuildProblem(
      `the program for ${arch} would contain symbols, because strip is not installed, see CONTRIBUTING.md`,
    )
  }
  const words = [join(root, 'scripts/build.ts'), '--arch', arch, '--quiet']
  if (spawnSync(process.execPath, words, { stdio: 'inherit' }).status !== 0)
    throw new BuildProblem('the build failed')
  return join(root, 'dist', arch === process.arch ? '' : arch, program)
}
