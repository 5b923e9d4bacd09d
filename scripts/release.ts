/** `npm run release` makes the files of a release. It runs no tests, and uploads nothing. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { root } from './build/bundle.ts'
import { architectures, BuildProblem, nodeVersion } from './build/node-runtime.ts'
import { readOptions } from './options.ts'
import { buildBinaries, choose, makePackage, printPath } from './package/make.ts'
import { formats, readRelease } from './package/release.ts'
import { findReleaseBlockers } from './release/blockers.ts'
import { addBinary, joinRelease, removeFilesOf } from './release/files.ts'
import { findNodeBlocker } from './release/newer-node.ts'
import type { Origin } from './release/sbom.ts'

const help = `npm run release [-- OPTIONS]

Makes the files of a release in dist/release: the .deb, the .rpm, the archive, the binary and its SBOM for each processor,
the baskets for Icinga Director, the licences, the release notes and SHA256SUMS.
It runs no tests: run .ci/run --all before you tag the commit.

  --trial             continue although the commit is not ready; the notes and the SBOMs then say "trial"
  --fast              a trial that compresses quickly, and accepts a program without complete code caches
  --allow-old-node    continue although npm's registry has a newer Node.js of the same major version, or does not answer
  --arch x64|arm64    only make the files of this processor
  --join              build nothing, and add the other files to those that --arch has made for both processors
  --repository URL    let the notes link to the manual in this repository on GitHub; default: no links
  --to DIR            write the files to this directory
  --help              print this text
`

try {
  await makeRelease()
} catch (error) {
  process.stderr.write(`release: ${error instanceof Error ? error.message : String(error)}\n`)
  process.exitCode = 2
}

async function makeRelease(): Promise<void> {
  const { values } = readOptions(help, {
    trial: 'flag',
    fast: 'flag',
    'allow-old-node': 'flag',
    arch: 'string',
    join: 'flag',
    repository: 'string',
    to: 'string',
  })
  const { fast, repository } = values
  if (values.join && values.arch !== undefined) throw new BuildProblem('use either --arch or --join')
  if (repository !== undefined && !/^https?:\/\/\S+$/.test(repository))
    throw new BuildProblem(`--repository ${repository}: use a URL such as https://github.com/OWNER/NAME`)
  const archs = values.join ? [] : choose('arch', architectures, values.arch)
  const isTrial: boolean = values.trial || fast
  const blockers: string[] = findReleaseBlockers(root)
  const oldNode = values['allow-old-node'] ? undefined : await findNodeBlocker(nodeVersion())
  reportBlockers(oldNode === undefined ? blockers : [oldNode, ...blockers], isTrial)

  const release = readRelease()
  const commit: string = execFileSync('git', ['rev-parse', 'HEAD'], { cwd: root, encoding: 'utf8' }).trim()
  const origin: Origin = { ...release, commit, isTrial }
  const output: string = resolve(values.to ?? join(root, 'dist/release'))
  const binaries = buildBinaries(archs, !fast)
  // The directory of --to may contain other files of the user.
  if (archs.length === architectures.length && values.to === undefined)
    rmSync(output, { recursive: true, force: true })
  mkdirSync(output, { recursive: true })
  for (const [arch, binary] of binaries) {
    removeFilesOf(output, release.version, arch)
    for (const format of formats) await makePackage(format, { release, arch, binary, fast, output })
    for (const name of await addBinary(output, origin, arch, binary)) printPath(join(output, name))
  }
  if (values.arch !== undefined) return
  for (const name of await joinRelease(output, origin, repository)) printPath(join(output, name))
}

/** @throws an error if the commit is not ready, except in a trial */
function reportBlockers(blockers: readonly string[], isTrial: boolean): void {
  const lines: string = blockers.map(blocker => `\n  ${blocker}`).join('')
  if (lines === '') return
  if (!isTrial) throw new BuildProblem(`this commit is not ready. Use --trial, or do this first:${lines}`)
  process.stderr.write(`release: this is a trial. A release also needs these steps:${lines}\n`)
}
