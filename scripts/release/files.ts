/** The files of a release, besides the packages. */
import { copyFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Architecture, architectures, BuildProblem } from '../build/node-runtime.ts'
import { program, sha256, sums } from '../build/output.ts'
import { readText } from '../package/content.ts'
import { renderCopyright } from '../package/copyright.ts'
import { writeChecksums } from '../package/make.ts'
import { type Format, namePackages } from '../package/release.ts'
import { readFirstSection, replaceRelativeLinks } from './changelog.ts'
import { type Origin, renderSbom } from './sbom.ts'

/** The names of the files for one processor. */
export type FileNames = Readonly<Record<Format | 'binary' | 'sbom', string>>

const purposes: FileNames = {
  deb: 'Debian, Ubuntu',
  rpm: 'Red Hat, openEuler',
  tar: 'other distributions',
  binary: 'the binary alone',
  sbom: 'SBOM (CycloneDX)',
}

export function nameFiles(version: string, arch: Architecture): FileNames {
  const binary = `${program}-${version}-linux-${arch}`
  return { ...namePackages(version, arch), binary, sbom: `${binary}.cdx.json` }
}

/** Removes the files of an earlier run for this processor. Otherwise an interrupted run could leave a mixture of both. */
export function removeFilesOf(output: string, version: string, arch: Architecture): void {
  for (const name of [sums, ...Object.values(nameFiles(version, arch))])
    rmSync(join(output, name), { force: true })
}

/** Adds the binary and its SBOM, and returns their names. Call it after the packages: the SBOM marks a processor as complete. */
export async function addBinary(
  output: string,
  origin: Origin,
  arch: Architecture,
  path: string,
): Promise<string[]> {
  const { binary, sbom } = nameFiles(origin.version, arch)
  copyFileSync(path, join(output, binary))
  writeFileSync(join(output, sbom), renderSbom(origin, arch, await sha256(join(output, binary))))
  return [binary, sbom]
}

/**
 * Adds the files that all processors share, and returns their names.
 * @param repository the URL of the repository on GitHub, for the links in the notes
 * @throws an error unless `output` has exactly the files of all processors, from this commit
 */
export async function joinRelease(output: string, origin: Origin, repository?: string): Promise<string[]> {
  const shared: Readonly<Record<string, string>> = {
    'basket.json': readText('nagios-cfg/icinga-director/basket.json'),
    'basket-1.11.json': readText('nagios-cfg/icinga-director/basket-1.11.json'),
    'LICENSE.txt': renderCopyright(),
    'NOTES.md': renderNotes(origin, repository),
  }
  const built: string[] = architectures.flatMap(arch => Object.values(nameFiles(origin.version, arch)))
  const names: string[] = [...built, ...Object.keys(shared)]
  const present: string[] = readdirSync(output)
  const foreign: string[] = present.filter(name => name !== sums && !names.includes(name))
  if (foreign.length > 0)
    throw new BuildProblem(`${output} has files that are not part of this release: ${foreign.join(', ')}`)
  for (const arch of architectures) await verifyFilesOf(output, present, origin, arch)
  for (const [name, text] of Object.entries(shared)) writeFileSync(join(output, name), text)
  await writeChecksums(output, names)
  return [...Object.keys(shared), sums]
}

async function verifyFilesOf(
  output: string,
  present: readonly string[],
  origin: Origin,
  arch: Architecture,
): Promise<void> {
  const files: FileNames = nameFiles(origin.version, arch)
  const remedy = `npm run release -- --arch ${arch}${origin.isTrial ? ' --trial' : ''}`
  const missing: string | undefined = Object.values(files).find(name => !present.includes(name))
  if (missing !== undefined) throw new BuildProblem(`${missing} is missing, run: ${remedy}`)
  // The SBOM records the commit, a trial, and the checksum of the binary.
  const expected: string = renderSbom(origin, arch, await sha256(join(output, files.binary)))
  if (readFileSync(join(output, files.sbom), 'utf8') !== expected) {
    throw new BuildProblem(
      `the files for ${arch} are damaged, or were made from another commit or with another --trial, run: ${remedy}`,
    )
  }
}

/** The first section of the changelog, and a table of the files. */
function renderNotes({ version, isTrial }: Origin, repository: string | undefined): string {
  const names: FileNames[] = architectures.map(arch => nameFiles(version, arch))
  const rows: string[] = Object.entries(purposes).map(([kind, purpose]) => {
    return `| ${purpose} | ${names.map(files => `\`${files[kind as keyof FileNames]}\``).join(' | ')} |`
  })
  const notes = `${isTrial ? '**This is a trial. Do not publish these files.**\n\n' : ''}\
${readFirstSection(readText('CHANGELOG.md')).notes}
### Files

| for | ${architectures.join(' | ')} |
|---|${'---|'.repeat(architectures.length)}
${rows.join('\n')}

\`basket.json\` and \`basket-1.11.json\` are for [Icinga Director](docs/icinga-director.md). \`LICENSE.txt\` has the licences of everything in the binary.

Verify your downloads in the directory with \`${sums}\`, then [install them](docs/install.md):

\`\`\`sh
sha256sum -c --ignore-missing ${sums}
\`\`\`
`
  return replaceRelativeLinks(
    notes,
    repository && `${repository.replace(/(?:\.git)?\/*$/, '')}/blob/v${version}`,
  )
}
