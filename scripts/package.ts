/** `npm run package` makes the packages for Debian and Red Hat, and the archives for other distributions. */
import { mkdirSync, readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { root } from './build/bundle.ts'
import { architectures } from './build/node-runtime.ts'
import { readOptions } from './options.ts'
import { buildBinaries, choose, makePackage, writeChecksums } from './package/make.ts'
import { formats, packageName, readRelease } from './package/release.ts'

const help = `npm run package [-- OPTIONS]

Makes a package of each format for each processor in dist/packages, and their SHA256SUMS.

  --arch x64|arm64        make packages only for this processor
  --format deb|rpm|tar    make only packages of this format
  --fast                  compress quickly: the packages are twice as large
  --to DIR                write the packages to this directory
  --help                  print this text
`

try {
  await makePackages()
} catch (error) {
  process.stderr.write(`package: ${error instanceof Error ? error.message : String(error)}\n`)
  process.exitCode = 2
}

async function makePackages(): Promise<void> {
  const { values } = readOptions(help, { arch: 'string', format: 'string', to: 'string', fast: 'flag' })
  const { fast } = values
  const archs = choose('arch', architectures, values.arch)
  const chosenFormats = choose('format', formats, values.format)
  const output: string = resolve(values.to ?? join(root, 'dist/packages'))
  const release = readRelease()
  mkdirSync(output, { recursive: true })
  for (const [arch, binary] of buildBinaries(archs, false))
    for (const format of chosenFormats) await makePackage(format, { release, arch, binary, fast, output })
  const names: string[] = readdirSync(output).filter(name => name.startsWith(packageName))
  await writeChecksums(output, names)
}
