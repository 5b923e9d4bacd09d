import { chmodSync, chownSync, mkdirSync, symlinkSync } from 'node:fs'
import { expect, test } from 'vitest'
import { describeFile } from '../../../../lib/host/files/file-facts.ts'
import { hintWith } from '../../../support/hint.ts'
import { need } from '../../../support/need.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { read } from './read-config.ts'

need('root')('a user without permission', () => {
  function asNobody<T>(act: () => T): T {
    process.seteuid?.(65_534)
    try {
      return act()
    } finally {
      process.seteuid?.(0)
    }
  }

  test('gets the command that grants it', () => {
    using folder = makeDirectory()
    chmodSync(folder.path, 0o755)
    const path = folder.write('keepalived.conf', 'auth_pass secret\n', 0o600)
    expect(asNobody(() => read(path))).toMatchObject({
      ok: false,
      kind: 'denied',
      text: expect.stringMatching(`'${path}'.*nobody`),
      hint: hintWith(new RegExp(`setfacl -m u:nobody:r,m::r ${path}$`)),
    })
  })

  test('gets the command for a closed directory first', () => {
    using folder = makeDirectory()
    chmodSync(folder.path, 0o755)
    mkdirSync(`${folder.path}/closed/deep`, { recursive: true })
    const path = folder.write('closed/deep/keepalived.conf', '')
    chmodSync(`${folder.path}/closed`, 0o700)
    expect(asNobody(() => read(path))).toMatchObject({
      ok: false,
      kind: 'denied',
      hint: hintWith(`setfacl -m u:nobody:x,m::x ${folder.path}/closed; `),
    })
  })

  test('sees included files as unreadable', () => {
    using folder = makeDirectory()
    chmodSync(folder.path, 0o755)
    mkdirSync(`${folder.path}/closed`)
    folder.write('closed/b.conf', '')
    chmodSync(`${folder.path}/closed`, 0o700)
    const path = folder.write(
      'keepalived.conf',
      'include a.conf\ninclude closed/b.conf\ninclude closed/*.conf\n',
    )
    folder.write('a.conf', 'x', 0o600)
    const outcome = asNobody(() => read(path))
    const files = outcome.ok ? [...outcome.value.sources.includes.values()].flat() : []
    expect(files).toMatchObject([
      { status: 'unreadable' },
      { status: 'unreadable' },
      { status: 'unreadable', path: `${folder.path}/closed` },
    ])
  })
})

need('root')('files that other users can change', () => {
  test.each([
    [0o755, 0o755, undefined],
    [0o755, 0o777, '/check'],
    [0o777, 0o755, ''],
    [0o1777, 0o755, undefined],
  ])('folder %o, file %o', (folderMode, mode, expected) => {
    using folder = makeDirectory()
    chmodSync(folder.path, folderMode)
    const path = folder.write('check', '')
    chmodSync(path, mode)
    const outcome = describeFile(path)
    expect(outcome.ok ? outcome.value.changeable : outcome).toEqual(
      expected === undefined ? [] : [{ path: folder.path + expected }],
    )
  })

  test('the directories on the way to the target of a link count too', () => {
    using folder = makeDirectory()
    mkdirSync(`${folder.path}/app`)
    folder.write('app/check', '')
    symlinkSync('app/check', `${folder.path}/check`)
    chmodSync(`${folder.path}/app`, 0o777)
    expect(describeFile(`${folder.path}/check`)).toMatchObject({
      value: { changeable: [{ path: `${folder.path}/app` }] },
    })
  })

  test('the group is named if only its members can change the file', () => {
    using folder = makeDirectory()
    const path = folder.write('check', '')
    chownSync(path, 0, 50)
    chmodSync(path, 0o775)
    expect(describeFile(path)).toMatchObject({ value: { changeable: [{ path, group: 50 }] } })
  })

  test('the path without links to directories', () => {
    using folder = makeDirectory()
    mkdirSync(`${folder.path}/app`)
    folder.write('app/check', '')
    symlinkSync('check', `${folder.path}/app/link`)
    symlinkSync('app', `${folder.path}/linked`)
    const directOf = (path: string) => {
      const found = describeFile(`${folder.path}/${path}`)
      return found.ok ? found.value.direct : found
    }
    expect(['app/check', 'app/link', 'linked/link'].map(directOf)).toEqual([
      undefined,
      undefined,
      `${folder.path}/app/link`,
    ])
  })

  test('a link to something without a path', () => {
    expect(describeFile('/proc/self/ns/net')).toMatchObject({ ok: true })
  })

  test('a file in a closed directory is denied, not missing', () => {
    using folder = makeDirectory()
    const path = folder.write('check', '')
    process.seteuid?.(65_534)
    try {
      expect(describeFile(path)).toMatchObject({ ok: false, kind: 'denied' })
    } finally {
      process.seteuid?.(0)
    }
  })
})
