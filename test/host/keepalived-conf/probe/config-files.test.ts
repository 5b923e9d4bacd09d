import { execFileSync } from 'node:child_process'
import { appendFileSync, mkdirSync, statSync, symlinkSync, truncateSync } from 'node:fs'
import { hostname } from 'node:os'
import { describe, expect, test } from 'vitest'
import { describeFile } from '../../../../lib/host/files/file-facts.ts'
import { fileLimit, readConfigFiles } from '../../../../lib/host/keepalived-conf/probe/config-files.ts'
import { type ConfigFiles, includeKey } from '../../../../lib/host/keepalived-conf/sources.ts'
import { expand } from '../../../../lib/host/keepalived-conf/syntax/expand.ts'
import { hintWith } from '../../../support/hint.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { deadlineAt, read } from './read-config.ts'

function filesOf(path: string, configId?: string): ConfigFiles {
  const outcome = read(path, configId)
  if (!outcome.ok) throw new Error(outcome.text)
  return outcome.value
}

/** The files of one include of the main file: their names and status. */
function includedBy(folder: string, pattern: string): string[] {
  const { sources } = filesOf(`${folder}/keepalived.conf`)
  const files = sources.includes.get(includeKey({ folder, pattern })) ?? []
  return files.map(({ path, status }) => `${path.slice(folder.length + 1)} ${status}`)
}

describe('a copy with an absolute include', () => {
  const write = (folder: ReturnType<typeof makeDirectory>) => {
    mkdirSync(`${folder.path}/conf.d`)
    folder.write('conf.d/web.conf', '')
    return folder.write('keepalived.conf', 'include /etc/keepalived/conf.d/*.conf\n')
  }
  test.each([
    ['this host', []],
    ['another host', ['web.conf']],
    ['unknown', ['web.conf']],
  ] as const)('of %s', (owner, expected) => {
    using folder = makeDirectory()
    const outcome = readConfigFiles(write(folder), 'lvs1', deadlineAt(), '2.3.4', owner)
    const includes = outcome.ok ? [...outcome.value.sources.includes.values()].flat() : []
    expect(includes.map(({ path }) => path)).toEqual(expected.map(name => `${folder.path}/conf.d/${name}`))
  })
})

describe('the main file', () => {
  test('alone', () => {
    using folder = makeDirectory()
    const path = folder.write('keepalived.conf', Buffer.from('global_defs {\n # \xe4\n}\n', 'latin1'))
    expect(read(path)).toEqual({
      ok: true,
      value: {
        sources: {
          main: [
            {
              path,
              status: 'read',
              text: 'global_defs {\n # \xe4\n}\n',
              folder: folder.path,
              identity: path,
            },
          ],
          includes: new Map(),
        },
        configId: 'lvs1',
        version: '2.3.4',
        diagnostics: [],
      },
    })
  })

  test('the default id is the name of this host up to its first dot', () => {
    using folder = makeDirectory()
    const outcome = readConfigFiles(folder.write('keepalived.conf', ''), undefined, deadlineAt())
    expect(outcome).toMatchObject({ ok: true, value: { configId: hostname().split('.')[0] } })
  })

  test('may be a pattern, as for -f of keepalived', () => {
    using folder = makeDirectory()
    folder.write('b.conf', 'b')
    folder.write('a.conf', 'a')
    expect(filesOf(`${folder.path}/*.conf`).sources.main.map(({ text }) => text)).toEqual(['a', 'b'])
    expect(read(`${folder.path}/*.txt`)).toMatchObject({ ok: false, kind: 'missing' })
  })

  test('is empty for keepalived if it is executable', () => {
    using folder = makeDirectory()
    const path = folder.write('keepalived.conf', 'global_defs {\n}\n', 0o744)
    expect(filesOf(path).sources.main).toMatchObject([{ status: 'executable', text: '' }])
  })

  test.each([
    ['/no/such/keepalived.conf', 'missing', "'/no/such/keepalived.conf'"],
    ['/etc/hosts/below', 'missing', "'/etc/hosts/below'"],
    ['/etc', 'malformed', "'/etc'"],
    ['/dev/zero', 'malformed', "'/dev/zero'"],
    ['a\0b', 'malformed', "'a\\x00b'"],
  ])('%j is %s', (path, kind, name) => {
    expect(read(path)).toMatchObject({
      ok: false,
      kind,
      text: expect.stringContaining(name),
      hint: hintWith(/^[A-Z]/),
    })
  })

  test('a FIFO without a writer does not hang the check', () => {
    using folder = makeDirectory()
    const path = `${folder.path}/keepalived.conf`
    execFileSync('mkfifo', [path])
    expect(read(path)).toMatchObject({ ok: false, kind: 'malformed' })
  })

  test('a file of two gigabytes is not read', () => {
    using folder = makeDirectory()
    const path = folder.write('keepalived.conf', '')
    truncateSync(path, 2 ** 31)
    expect(read(path)).toMatchObject({
      ok: false,
      kind: 'malformed',
      text: expect.stringMatching(`${path}.*2147483648.*${fileLimit}`),
    })
  })
})

describe('includes', () => {
  test('are sorted by bytes, and a pattern skips names that begin with a dot', () => {
    using folder = makeDirectory()
    folder.write('keepalived.conf', 'include conf.d/*.conf\n')
    mkdirSync(`${folder.path}/conf.d/sub.conf`, { recursive: true })
    for (const name of ['b', 'a', 'B', '.hidden']) folder.write(`conf.d/${name}.conf`, '')
    folder.write('conf.d/run.conf', '', 0o654)
    folder.write('conf.d/a.conf.bak', 'no')
    symlinkSync('/dev/null', `${folder.path}/conf.d/device.conf`)
    symlinkSync('nowhere', `${folder.path}/conf.d/lost.conf`)
    execFileSync('mkfifo', [`${folder.path}/conf.d/fifo.conf`])
    expect(includedBy(folder.path, 'conf.d/*.conf')).toEqual([
      'conf.d/B.conf read',
      'conf.d/a.conf read',
      'conf.d/b.conf read',
      'conf.d/device.conf irregular',
      'conf.d/fifo.conf irregular',
      'conf.d/lost.conf irregular',
      'conf.d/run.conf executable',
      'conf.d/sub.conf directory',
    ])
  })

  test.each(['nosuch.conf', '"a.conf"', 'a.conf b.conf', 'lost.conf'])('%s finds no file', pattern => {
    using folder = makeDirectory()
    folder.write('keepalived.conf', `include ${pattern}\n`)
    folder.write('a.conf', '')
    folder.write('b.conf', '')
    symlinkSync('nowhere', `${folder.path}/lost.conf`)
    expect(includedBy(folder.path, pattern)).toEqual([])
  })

  test('are relative to the directory of the including file', () => {
    using folder = makeDirectory()
    mkdirSync(`${folder.path}/sub`)
    folder.write('keepalived.conf', 'include sub/a.conf\n')
    folder.write('sub/a.conf', 'include b.conf\ninclude ../c.conf\n')
    folder.write('sub/b.conf', 'b')
    folder.write('c.conf', 'c')
    const { includes } = filesOf(`${folder.path}/keepalived.conf`).sources
    expect([...includes.values()].flat().map(({ path }) => path)).toEqual([
      `${folder.path}/sub/a.conf`,
      `${folder.path}/sub/b.conf`,
      `${folder.path}/c.conf`,
    ])
  })

  test('of other ids are ignored', () => {
    using folder = makeDirectory()
    folder.write('keepalived.conf', '@lvs1 include a.conf\n@lvs2 include b.conf\n')
    const patterns = (id: string) =>
      [...filesOf(`${folder.path}/keepalived.conf`, id).sources.includes.keys()].map(
        key => key.split('\0')[1],
      )
    expect(patterns('lvs1')).toEqual(['a.conf'])
    expect(patterns('lvs2')).toEqual(['b.conf'])
  })

  test('may have a name in UTF-8', () => {
    using folder = makeDirectory()
    folder.write('keepalived.conf', 'include köln.conf\n')
    folder.write('köln.conf', 'x')
    const [[files = []] = []] = [[...filesOf(`${folder.path}/keepalived.conf`).sources.includes.values()]]
    expect(files).toMatchObject([{ path: `${folder.path}/köln.conf`, text: 'x' }])
  })

  test('files that include each other are read once', () => {
    using folder = makeDirectory()
    folder.write('keepalived.conf', 'include a.conf\n')
    folder.write('a.conf', 'include b.conf\n')
    folder.write('b.conf', 'include a.conf\ninclude keepalived.conf\ninclude loop.conf\n')
    symlinkSync('a.conf', `${folder.path}/loop.conf`)
    const { sources, diagnostics } = filesOf(`${folder.path}/keepalived.conf`)
    expect(diagnostics).toEqual([])
    const linked = [...sources.includes.values()].flat().find(({ path }) => path.endsWith('/loop.conf'))
    expect(linked?.identity).toBe(`${folder.path}/a.conf`)
  })

  test('a chain that is too deep is reported', () => {
    using folder = makeDirectory()
    folder.write('keepalived.conf', 'include 0.conf\n')
    for (let at = 0; at < 100; at++) folder.write(`${at}.conf`, `include ${at + 1}.conf\n`)
    const { sources, configId } = filesOf(`${folder.path}/keepalived.conf`)
    expect(sources.includes.size).toBeLessThan(62)
    expect(expand(sources, configId).diagnostics).toMatchObject([
      { rule: 'too-much', mark: { file: expect.stringMatching(/\/\d\d\.conf$/), line: 1 } },
    ])
  })

  test('a file that includes a whole disk is reported', () => {
    using folder = makeDirectory()
    folder.write('keepalived.conf', 'include /*/*/*/*/*/*/*\n')
    const { diagnostics } = filesOf(`${folder.path}/keepalived.conf`)
    expect(diagnostics).toMatchObject([{ rule: 'too-much', hint: hintWith('grep -rn') }])
  })

  test('reading stops at the deadline', () => {
    using folder = makeDirectory()
    const path = folder.write('keepalived.conf', 'include a.conf\n')
    expect(readConfigFiles(path, 'lvs1', deadlineAt(10_000))).toMatchObject({ ok: false, kind: 'timeout' })
  })

  test('a main file that always changes is read in the end', () => {
    using folder = makeDirectory()
    const path = folder.write('keepalived.conf', 'include a.conf\n')
    folder.write('a.conf', 'x\n')
    // Runs between two rounds.
    const deadline = {
      ...deadlineAt(),
      elapsed: () => {
        appendFileSync(path, 'include a.conf\n')
        return 0
      },
    }
    const outcome = readConfigFiles(path, 'lvs1', deadline)
    expect(outcome).toMatchObject({ ok: true, value: { sources: { main: [{ status: 'read' }] } } })
  })
})

describe('the description of a file', () => {
  test('a script', () => {
    using folder = makeDirectory()
    const path = folder.write('check', '#!/bin/sh\r\nexit 0\r\n', 0o755)
    expect(describeFile(path)).toMatchObject({
      ok: true,
      value: { type: 'file', mode: 0o755, size: 19, firstLine: '#!/bin/sh\r\n' },
    })
  })
  test.each([
    ['/dev/zero', { type: 'other', firstLine: undefined }],
    // In the user namespace of scripts/offline, root's files seem to belong to nobody.
    ['/', { type: 'directory', changeable: statSync('/').uid === 0 ? [] : [{ path: '/' }] }],
  ])('%s', (path, expected) => {
    expect(describeFile(path)).toMatchObject({ ok: true, value: expected })
  })
  test('a missing file', () => {
    expect(describeFile('/no/such/check')).toMatchObject({ ok: false, kind: 'missing' })
  })
})
