import { createHash } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'esbuild'
import { describe, expect, test } from 'vitest'
import { replacedParts, root } from '../../../scripts/build/bundle.ts'
import { architectures } from '../../../scripts/build/node-runtime.ts'
import { listLibraries } from '../../../scripts/package/copyright.ts'
import { namePackages } from '../../../scripts/package/release.ts'
import { readFirstSection, replaceRelativeLinks } from '../../../scripts/release/changelog.ts'
import { addBinary, joinRelease, nameFiles } from '../../../scripts/release/files.ts'
import { listNodeParts } from '../../../scripts/release/node-parts.ts'
import { type Origin, renderSbom } from '../../../scripts/release/sbom.ts'
import { runProgram } from '../../support/binary.ts'
import { relativeLinksOf } from '../../support/markdown.ts'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'

const origin: Origin = { version: '1.2.0', date: new Date(0), commit: 'a'.repeat(40), isTrial: false }

test('the notes of a release are the first section of the changelog', () => {
  const changelog =
    '# Changelog\n\n## 1.2.0 (2026-12-24)\n\n- Faster.\n\n## 1.1.0 (2026-01-01)\n\n- Slower.\n'
  expect(readFirstSection(changelog)).toEqual({ version: '1.2.0', date: '2026-12-24', notes: '- Faster.\n' })
})

test.each([
  ['[the `-w` step](docs/a.md#b)', 'the `-w` step (docs/a.md)', '[the `-w` step](BASE/docs/a.md#b)'],
  ['[docs/a.md](docs/a.md)', 'docs/a.md', '[docs/a.md](BASE/docs/a.md)'],
  ['[below](#b)', 'below (CHANGELOG.md)', '[below](BASE/CHANGELOG.md#b)'],
  ['[a](https://example.com/)', '[a](https://example.com/)', '[a](https://example.com/)'],
  ['`[a-z](b)`', '`[a-z](b)`', '`[a-z](b)`'],
])('the link %s is plain or absolute in the notes', (markdown, plain, absolute) => {
  expect(replaceRelativeLinks(markdown, undefined)).toBe(plain)
  expect(replaceRelativeLinks(markdown, 'BASE')).toBe(absolute)
})

test('docs/install.md names the files as a release makes them', () => {
  const page: string = readFileSync(join(root, 'docs/install.md'), 'utf8')
  const { deb, rpm, tar, binary } = nameFiles('VERSION', 'x64')
  expect(page.match(/[^`\s]*VERSION[^`\s]*/g)).toEqual([deb, rpm, tar, binary])
})

describe('the SBOM', () => {
  test('has the checksum of the binary, Node.js with its OpenSSL, and the libraries', () => {
    const { metadata, components } = JSON.parse(renderSbom(origin, 'x64', 'abc'))
    expect(metadata.component).toMatchObject({ version: '1.2.0', hashes: [{ content: 'abc' }] })
    const [node, ...libraries] = components
    expect(node).toMatchObject({ name: 'node', version: process.versions.node })
    expect(libraries).toContainEqual(
      expect.objectContaining({ cpe: `cpe:2.3:a:openssl:openssl:${process.versions.openssl}:*:*:*:*:*:*:*` }),
    )
    const { version } = JSON.parse(readFileSync(join(root, 'node_modules/yaml/package.json'), 'utf8'))
    expect(libraries).toContainEqual(expect.objectContaining({ purl: `pkg:npm/yaml@${version}` }))
  })

  test('has a purl for each component, and names each once as a dependency', () => {
    const { components, dependencies } = JSON.parse(renderSbom(origin, 'x64', 'abc'))
    for (const { purl, version } of components)
      expect(purl.split('@')).toEqual([expect.stringMatching(/^pkg:/), version])
    const refs: string[] = components.map((each: { 'bom-ref': string }) => each['bom-ref'])
    const named: string[] = dependencies.flatMap((each: { dependsOn: string[] }) => each.dependsOn)
    expect(named.sort()).toEqual([...new Set(refs)].sort())
  })

  test('gives a fork the version of its original, and refuses an unknown part of Node.js', () => {
    expect(listNodeParts({ node: '26.0.0', ngtcp2: '', v8: '14.6.202.34-node.59' })).toMatchObject([
      { cpe: 'cpe:2.3:a:google:v8:14.6.202.34:*:*:*:*:*:*:*' },
    ])
    expect(() => listNodeParts({ ngtcp2: '1.0.0' })).toThrow('Node.js contains ngtcp2: add its purl')
  })

  test('and the licences list exactly the packages that the program imports', async () => {
    const { metafile } = await build({
      absWorkingDir: root,
      entryPoints: ['plugins/lvs-checks.ts'],
      external: Object.keys(replacedParts),
      bundle: true,
      platform: 'node',
      format: 'esm',
      write: false,
      metafile: true,
      logLevel: 'silent',
    })
    const imported: string[] = Object.keys(metafile.inputs).flatMap(
      file => /.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file) ?? [],
    )
    expect(new Set(listLibraries().map(({ path }) => path))).toEqual(new Set(imported))
  })
})

describe('joining the files of both processors', () => {
  /** Writes small stand-ins for the files of `--arch`, and returns their directory. */
  async function prepare(work: TemporaryDirectory, forArm64: Origin = origin): Promise<string> {
    const output: string = join(work.path, 'release')
    mkdirSync(output)
    for (const arch of architectures) {
      for (const name of Object.values(namePackages('1.2.0', arch))) writeFileSync(join(output, name), name)
      await addBinary(output, arch === 'arm64' ? forArm64 : origin, arch, work.write(arch, arch))
    }
    return output
  }

  test('writes a checksum for every other file, also in a second run', async () => {
    using work = makeDirectory()
    const output: string = await prepare(work)
    await joinRelease(output, origin)
    await joinRelease(output, origin)
    const others: string[] = readdirSync(output).filter(name => name !== 'SHA256SUMS')
    expect(others).toHaveLength(14)
    const lines: string[] = others.sort().map(name => {
      const checksum: string = createHash('sha256')
        .update(readFileSync(join(output, name)))
        .digest('hex')
      return `${checksum}  ${name}\n`
    })
    expect(readFileSync(join(output, 'SHA256SUMS'), 'utf8')).toBe(lines.join(''))
  })

  test.each([undefined, 'https://example.com/a/b.git'])(
    'leaves no relative link in the notes: %s',
    async url => {
      using work = makeDirectory()
      const output: string = await prepare(work)
      await joinRelease(output, origin, url)
      const notes: string = readFileSync(join(output, 'NOTES.md'), 'utf8')
      expect(relativeLinksOf(notes)).toEqual([])
      expect(notes).toContain(`(${url ? 'https://example.com/a/b/blob/v1.2.0/' : ''}docs/install.md)`)
      expect(notes).not.toContain('This is a trial')
    },
  )

  const stale = /^the files for arm64 .* run: npm run release -- --arch arm64$/
  test.each<[string, Partial<Origin>, (output: string) => void, RegExp]>([
    ['files of another commit', { commit: 'b'.repeat(40) }, () => undefined, stale],
    ['files of a trial', { isTrial: true }, () => undefined, stale],
    [
      'a damaged binary',
      {},
      output => writeFileSync(join(output, 'lvs-checks-1.2.0-linux-arm64'), ''),
      stale,
    ],
    [
      'a missing package',
      {},
      output => rmSync(join(output, 'nagios-plugins-lvs-1.2.0-1.aarch64.rpm')),
      /aarch64\.rpm is missing, run: npm run release -- --arch arm64$/,
    ],
    [
      'a file of another version',
      {},
      output => writeFileSync(join(output, 'lvs-checks-1.1.0-linux-x64'), ''),
      /not part of this release: lvs-checks-1\.1\.0-linux-x64$/,
    ],
  ])('refuses %s', async (_, difference, change, message) => {
    using work = makeDirectory()
    const output: string = await prepare(work, { ...origin, ...difference })
    change(output)
    await expect(joinRelease(output, origin)).rejects.toThrow(message)
    expect(readdirSync(output)).not.toContain('SHA256SUMS')
  })
})

test.each([
  [['--arch', 'mips'], '--arch mips: use one of x64, arm64'],
  [['--arch', 'x64', '--join'], 'use either --arch or --join'],
  [['--repository', 'a/b'], '--repository a/b: use a URL such as https://github.com/OWNER/NAME'],
])('npm run release -- %j is refused in one line', async (words, line) => {
  const { exitCode, stderr } = await runProgram([
    process.execPath,
    join(root, 'scripts/release.ts'),
    ...words,
  ])
  expect({ exitCode, stderr }).toEqual({ exitCode: 2, stderr: `release: ${line}\n` })
})
