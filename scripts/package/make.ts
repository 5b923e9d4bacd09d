/** The steps that `npm run package` and `npm run release` share. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { root } from '../build/bundle.ts'
import { type Architecture, BuildProblem, findStrip } from '../build/node-runtime.ts'
import { program, sha256, sums } from '../build/output.ts'
import { makeDeb } from './deb.ts'
import type { PackageOptions } from './options.ts'
import type { Format } from './release.ts'
import { makeRpm } from './rpm.ts'
import { makeTar } from './tar.ts'

const makers = { deb: makeDeb, rpm: makeRpm, tar: makeTar } as const

/** The value of an option as a list, or all known values if the option is absent. */
export function choose<T extends string>(
  option: string,
  known: readonly T[],
  word: string | undefined,
): readonly T[] {
  const chosen = known.filter(each => word === undefined || each === word)
  if (chosen.length === 0) throw new BuildProblem(`--${option} ${word}: use one of ${known.join(', ')}`)
  return chosen
}

/**
 * Builds the program for each processor, and returns the paths. All builds come before the first package, because its
 * compression takes minutes.
 * @param isRelease refuses a program whose code caches are missing or incomplete; otherwise the build only warns
 */
export function buildBinaries(archs: readonly Architecture[], isRelease: boolean): Map<Architecture, string> {
  return new Map(archs.map(arch => [arch, build(arch, isRelease)]))
}

function build(arch: Architecture, isRelease: boolean): string {
  if (findStrip(arch) === undefined) {
    throw new BuildProblem(
      `the program for ${arch} would contain symbols, because strip is not installed, see CONTRIBUTING.md`,
    )
  }
  const words = [
    join(root, 'scripts/build.ts'),
    '--arch',
    arch,
    '--quiet',
    ...(isRelease ? ['--release'] : []),
  ]
  if (spawnSync(process.execPath, words, { stdio: 'inherit' }).status !== 0)
    throw new BuildProblem('the build failed')
  return join(root, 'dist', arch === process.arch ? '' : arch, program)
}

/** Makes one package, and prints its path. */
export async function makePackage(format: Format, options: Omit<PackageOptions, 'work'>): Promise<void> {
  const work: string = mkdtempSync(join(tmpdir(), 'lvs-packing-'))
  try {
    printPath(join(options.output, await makers[format]({ ...options, work })))
  } finally {
    rmSync(work, { recursive: true, force: true })
  }
}

export function printPath(path: string): void {
  process.stdout.write(`${relative(process.cwd(), path)}\n`)
}

/** Writes SHA256SUMS for these files of a directory. */
export async function writeChecksums(directory: string, names: readonly string[]): Promise<void> {
  const lines: string[] = await Promise.all(
    names.toSorted().map(async name => `${await sha256(join(directory, name))}  ${name}\n`),
  )
  writeFileSync(join(directory, sums), lines.join(''))
}
