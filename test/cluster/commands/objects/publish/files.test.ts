import { execFileSync } from 'node:child_process'
import {
  appendFileSync,
  chmodSync,
  copyFileSync,
  mkdirSync,
  readFileSync,
  renameSync,
  statSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { previewPublication } from '../../../../../lib/cluster/commands/objects/publish/publish.ts'
import { formatHint } from '../../../../../lib/plugin/result/action.ts'
import { makeDirectory } from '../../../../support/temporary.ts'
import { contentOf, publicationOf, run } from './support.ts'

const files = { 'a.cfg': 'command[a]=/bin/true\n', 'sub/b.cfg': 'command[b]=/bin/true\n' }

describe('the first run', () => {
  test('writes the files below their headers', async () => {
    using folder = makeDirectory()
    folder.write('mine.cfg', 'command[mine]=/bin/true\n')
    const report = await run(publicationOf(folder.path, files))
    expect(report).toMatchObject({ written: ['a.cfg', 'sub/b.cfg'], unchanged: [], removed: [], refused: [] })
    expect(contentOf(folder.path)).toEqual({
      // Earlier versions have written this header too: a new one would not recognize their files.
      'a.cfg': expect.stringMatching(
        /^# Made by lvs-checks objects for the cluster web \(nrpe\): change the site file, not this one\.\n# sha256 [0-9a-f]{64} a\.cfg\ncommand\[a\]=\/bin\/true\n$/,
      ),
      'mine.cfg': 'command[mine]=/bin/true\n',
      sub: 'folder',
      'sub/b.cfg': expect.stringMatching(/\ncommand\[b\]=\/bin\/true\n$/),
    })
  })

  test('can be inspected before, which writes nothing', () => {
    using folder = makeDirectory()
    expect(previewPublication(publicationOf(folder.path, files)).written).toEqual(['a.cfg', 'sub/b.cfg'])
    expect(contentOf(folder.path)).toEqual({})
  })

  test('is refused if the directory does not exist', () => {
    const [refusal] = previewPublication(publicationOf('/no/such/folder', files)).refused
    expect(formatHint(refusal?.hint)).toContain('mkdir -p /no/such/folder')
  })
})

describe('a second run', () => {
  test('writes nothing if nothing has changed', async () => {
    using folder = makeDirectory()
    await run(publicationOf(folder.path, files))
    const before = statSync(join(folder.path, 'a.cfg'), { bigint: true })
    const report = await run(publicationOf(folder.path, files))
    expect(report).toMatchObject({ written: [], unchanged: ['a.cfg', 'sub/b.cfg'], removed: [] })
    const after = statSync(join(folder.path, 'a.cfg'), { bigint: true })
    expect([after.ino, after.ctimeNs, after.mtimeNs]).toEqual([before.ino, before.ctimeNs, before.mtimeNs])
  })

  test('replaces changed files and removes obsolete ones', async () => {
    using folder = makeDirectory()
    await run(publicationOf(folder.path, files))
    const publication = publicationOf(folder.path, { 'a.cfg': 'command[a]=/bin/false\n' })
    const expected = { written: ['a.cfg'], unchanged: [], removed: ['sub/b.cfg'] }
    expect(previewPublication(publication)).toMatchObject(expected)
    expect(await run(publication)).toMatchObject(expected)
    expect(contentOf(folder.path)).toEqual({
      'a.cfg': expect.stringMatching(/\ncommand\[a\]=\/bin\/false\n$/),
      sub: 'folder',
    })
  })

  test('keeps the files of other clusters and formats', async () => {
    using folder = makeDirectory()
    await run(publicationOf(folder.path, { 'a.cfg': '' }))
    await run(publicationOf(folder.path, { 'mail.cfg': '' }, { cluster: 'mail' }))
    await run(publicationOf(folder.path, { 'sudo/web': '' }, { format: 'sudoers' }))
    expect(await run(publicationOf(folder.path, {}))).toMatchObject({ removed: ['a.cfg'], refused: [] })
    expect(Object.keys(contentOf(folder.path))).toEqual(['mail.cfg', 'sudo', 'sudo/web'])
  })

  test('keeps copies under other names, and obsolete files that were changed by hand', async () => {
    using folder = makeDirectory()
    await run(publicationOf(folder.path, { 'a.cfg': '', 'b.cfg': '' }))
    for (const name of ['a.cfg.before', 'copy.cfg'])
      copyFileSync(join(folder.path, 'a.cfg'), join(folder.path, name))
    appendFileSync(join(folder.path, 'b.cfg'), '# mine\n')
    const report = await run(publicationOf(folder.path, {}))
    expect(report).toMatchObject({ removed: ['a.cfg'], refused: [] })
    expect(report.remarks).toEqual([expect.stringContaining(`${folder.path}/b.cfg`)])
    expect(Object.keys(contentOf(folder.path))).toEqual(['a.cfg.before', 'b.cfg', 'copy.cfg'])
  })
})

test('any cluster may write a shared file, and none removes it', async () => {
  using folder = makeDirectory()
  const shared = (cluster: string, text: string) =>
    run(publicationOf(folder.path, {}, { cluster, files: [{ path: 'commands.cfg', text, isShared: true }] }))
  expect(await shared('web', '# 1\n')).toMatchObject({ written: ['commands.cfg'] })
  expect(await shared('mail', '# 1\n')).toMatchObject({ unchanged: ['commands.cfg'] })
  expect(await shared('mail', '# 2\n')).toMatchObject({ written: ['commands.cfg'] })
  expect(await run(publicationOf(folder.path, {}))).toMatchObject({ removed: [] })
  expect(readFileSync(join(folder.path, 'commands.cfg'), 'utf8')).toMatch(
    /^# Made by lvs-checks objects for every cluster \(nrpe\): .*\n# sha256 .*\n# 2\n$/,
  )
})

describe('no file changes if', () => {
  const cases: Record<string, (path: string, folder: string) => void> = {
    'somebody else has made the file': path => writeFileSync(path, 'command[a]=/bin/mine\n'),
    'the file was changed by hand': path => appendFileSync(path, 'command[mine]=/bin/mine\n'),
    'its header was changed by hand': path =>
      writeFileSync(path, readFileSync(path, 'utf8').replace('the cluster web', 'the cluster mail')),
    'the file was cut': path => writeFileSync(path, readFileSync(path, 'utf8').slice(0, 150)),
    'the file is a link': (path, folder) => {
      renameSync(path, join(folder, 'elsewhere'))
      symlinkSync('elsewhere', path)
    },
    'the file is a link that leads nowhere': path => {
      unlinkSync(path)
      symlinkSync('nowhere', path)
    },
    'the file is a directory': path => {
      unlinkSync(path)
      mkdirSync(path)
    },
    'the file is a pipe': path => {
      unlinkSync(path)
      execFileSync('mkfifo', [path])
    },
    'the file is a copy of another one': (path, folder) => copyFileSync(join(folder, 'sub/b.cfg'), path),
    'its directory is a link': (_path, folder) => {
      renameSync(join(folder, 'sub'), join(folder, 'other'))
      symlinkSync('other', join(folder, 'sub'))
    },
  }
  test.each(Object.entries(cases))('%s', async (title, spoil) => {
    using folder = makeDirectory()
    await run(publicationOf(folder.path, files))
    spoil(join(folder.path, 'a.cfg'), folder.path)
    const before = contentOf(folder.path)
    const next = publicationOf(folder.path, { 'new.cfg': '', 'sub/b.cfg': '# new\n', 'a.cfg': '# new\n' })
    const name = title.startsWith('its directory') ? 'sub' : 'a.cfg'
    for (const report of [previewPublication(next), await run(next)]) {
      expect(report).toMatchObject({ written: [], removed: [], refused: [{}] })
      expect(report.refused[0]?.message).toContain(`'${folder.path}/${name}'`)
    }
    expect(contentOf(folder.path)).toEqual(before)
  })

  test('it belongs to another cluster, even with --replace', async () => {
    using folder = makeDirectory()
    await run(publicationOf(folder.path, files))
    const before = contentOf(folder.path)
    const { refused } = await run(publicationOf(folder.path, files, { cluster: 'mail' }), { replace: true })
    expect(refused.map(({ message }) => message)).toEqual([
      expect.stringMatching(/a\.cfg.* web,.* mail$/),
      expect.stringMatching(/b\.cfg.* web,.* mail$/),
    ])
    expect(contentOf(folder.path)).toEqual(before)
  })
})

test.each(['', '\ufeff'])('a file that was saved with CRLF is still a generated one: %j', async mark => {
  using folder = makeDirectory()
  await run(publicationOf(folder.path, files))
  const before = contentOf(folder.path)
  for (const name of ['a.cfg', 'sub/b.cfg']) folder.write(name, mark + before[name]?.replaceAll('\n', '\r\n'))
  const report = await run(publicationOf(folder.path, { 'a.cfg': files['a.cfg'] }))
  expect(report).toMatchObject({ written: ['a.cfg'], removed: ['sub/b.cfg'], refused: [] })
  expect(contentOf(folder.path)['a.cfg']).toBe(before['a.cfg'])
})

test('--replace replaces files that were changed by hand, but not those of somebody else', async () => {
  using folder = makeDirectory()
  await run(publicationOf(folder.path, files))
  appendFileSync(join(folder.path, 'a.cfg'), '# mine\n')
  expect(await run(publicationOf(folder.path, files), { replace: true })).toMatchObject({
    written: ['a.cfg'],
    unchanged: ['sub/b.cfg'],
  })
  folder.write('a.cfg', '# mine alone\n')
  const report = await run(publicationOf(folder.path, files), { replace: true })
  expect(report.refused).toHaveLength(1)
  expect(readFileSync(join(folder.path, 'a.cfg'), 'utf8')).toBe('# mine alone\n')
})

describe('the mode of a file', () => {
  const modeOf = (...path: string[]) => (statSync(join(...path)).mode & 0o7777).toString(8)
  const secret = { path: 's.cfg', text: '# 1\n', mode: 0o640 }

  test('is 0644, the requested one, or that of the old file', async () => {
    using folder = makeDirectory()
    const first = publicationOf(folder.path, { 'a.cfg': '# 1\n' })
    await run({ ...first, files: [...first.files, secret] })
    expect([modeOf(folder.path, 'a.cfg'), modeOf(folder.path, 's.cfg')]).toEqual(['644', '640'])
    chmodSync(join(folder.path, 'a.cfg'), 0o600)
    await run(publicationOf(folder.path, { 'a.cfg': '# 2\n' }))
    expect(modeOf(folder.path, 'a.cfg')).toBe('600')
  })

  test('is restored if somebody has changed it', async () => {
    using folder = makeDirectory()
    const publication = publicationOf(folder.path, {}, { files: [secret] })
    await run(publication)
    chmodSync(join(folder.path, 's.cfg'), 0o666)
    expect(await run(publication)).toMatchObject({ written: ['s.cfg'] })
    expect(modeOf(folder.path, 's.cfg')).toBe('640')
  })
})

describe('with keepsEdits', () => {
  test('an edited file is kept and listed, and the others are written', async () => {
    using folder = makeDirectory()
    await run(publicationOf(folder.path, files))
    appendFileSync(join(folder.path, 'a.cfg'), '# mine\n')
    const next = publicationOf(folder.path, { 'a.cfg': 'new\n', 'sub/b.cfg': 'new\n' })
    const report = await run(next, { keepsEdits: true })
    expect(report).toMatchObject({ written: ['sub/b.cfg'], kept: ['a.cfg'], refused: [] })
    expect(contentOf(folder.path)['a.cfg']).toContain('# mine')
    expect(await run(next, { keepsEdits: true, replace: true })).toMatchObject({
      written: ['a.cfg'],
      kept: [],
    })
  })

  test('the secrets stay as long as an edited file uses them', async () => {
    using folder = makeDirectory()
    await run(
      publicationOf(folder.path, {
        'a.cfg': '--extra-opts web@/etc/lvs-web.ini\n',
        'lvs-web.ini': '[web]\n',
      }),
    )
    appendFileSync(join(folder.path, 'a.cfg'), '# mine\n')
    const next = publicationOf(folder.path, { 'a.cfg': 'new\n' })
    expect(await run(next, { keepsEdits: true })).toMatchObject({ kept: ['a.cfg'], removed: [] })
    expect(await run(next, { keepsEdits: true, replace: true })).toMatchObject({ removed: ['lvs-web.ini'] })
  })

  test('an edit that the new file has too is no edit', async () => {
    using folder = makeDirectory()
    await run(publicationOf(folder.path, { 'a.cfg': 'one\n' }))
    appendFileSync(join(folder.path, 'a.cfg'), 'two\n')
    const report = await run(publicationOf(folder.path, { 'a.cfg': 'one\ntwo\n' }), { keepsEdits: true })
    expect(report).toMatchObject({ written: ['a.cfg'], kept: [] })
  })
})

test('a file that was installed from objects --classic is replaced or removed like any other', async () => {
  using folder = makeDirectory()
  const of = (all: Record<string, string>, directory: string) =>
    publicationOf(directory, all, { format: 'nagios', isExport: true })
  await run(of({ 'nagios/a.cfg': 'old\n' }, folder.path))
  const installed: string = join(folder.path, 'nagios')
  expect(previewPublication(of({ 'a.cfg': 'new\n' }, installed))).toMatchObject({
    written: ['a.cfg'],
    refused: [],
  })
  expect(previewPublication(of({ 'b.cfg': 'new\n' }, installed)).removed).toEqual(['a.cfg'])
})
