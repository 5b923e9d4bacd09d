import {
  appendFileSync,
  chownSync,
  mkdirSync,
  renameSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { inDirectoryOf } from '../../../../../lib/cluster/commands/objects/publish/in-directory.ts'
import { formatHint } from '../../../../../lib/plugin/result/action.ts'
import { runProgram } from '../../../../support/binary.ts'
import { need } from '../../../../support/need.ts'
import { makeDirectory } from '../../../../support/temporary.ts'
import { icingaFiles, makeIcinga } from './icinga-folder.ts'
import { wordsFor } from './publish-words.ts'
import { contentOf, host, makeNagios, nagiosFilesOf, publicationOf, run, service } from './support.ts'

const old = host('director1') + service('a', 'director1')

need(
  'root',
  'setpriv',
  'reachable',
)('a user without write access', () => {
  test('is refused', async () => {
    using folder = makeNagios()
    const { stdout } = await runProgram(wordsFor(publicationOf(folder.path, { 'a.cfg': '' })), {
      user: 'nobody',
    })
    const [{ message, hint }] = JSON.parse(stdout).refused
    expect(message).toContain(`'${folder.path}/a.cfg': permission denied`)
    expect(formatHint(hint)).toContain('root')
  })
})

need(
  'root',
  'reachable',
  'setpriv',
  'nagios4',
  'icinga2',
)('a user who is neither root nor that of the monitoring system', () => {
  test('lets Nagios verify files in a directory of this user', async () => {
    using live = makeNagios()
    mkdirSync(join(live.path, 'results'))
    chownSync(join(live.path, 'results'), 65_534, 65_534)
    appendFileSync(live.main, `check_result_path=${live.path}/results\n`)
    chownSync(live.folder, 65_534, 65_534)
    const { stdout } = await runProgram(wordsFor(nagiosFilesOf(live, { 'web.cfg': old })), { user: 'nobody' })
    expect(JSON.parse(stdout)).toMatchObject({ written: ['web.cfg'], verification: { kind: 'verified' } })
    const { stdout: output } = await runProgram(wordsFor(nagiosFilesOf(live, { 'web.cfg': 'nonsense\n' })), {
      user: 'nobody',
    })
    expect(JSON.parse(output).refused[0].details.join()).toContain(`${live.folder}/web.cfg`)
  })

  test('gets the command to verify the files if Nagios cannot run as this user', async () => {
    using live = makeNagios()
    chownSync(live.folder, 65_534, 65_534)
    const { stdout } = await runProgram(wordsFor(nagiosFilesOf(live, { 'web.cfg': old })), { user: 'nobody' })
    const { kind, command } = JSON.parse(stdout).verification
    expect(kind).toBe('unverified')
    expect(command).toContain(`nagios4 -v ${live.main}`)
  })

  test('lets Icinga 2 verify files in a directory of this user', async () => {
    using icinga = makeIcinga()
    for (const name of ['', 'conf.d']) chownSync(join(icinga.path, name), 65_534, 65_534)
    const text = 'object Host "director1" { check_command = "dummy" }\n'
    const good = wordsFor(icingaFiles(icinga, { 'conf.d/web.conf': text }))
    const { stdout } = await runProgram(good, { user: 'nobody' })
    expect(JSON.parse(stdout)).toMatchObject({
      written: ['conf.d/web.conf'],
      verification: { kind: 'verified' },
    })
    const bad = wordsFor(icingaFiles(icinga, { 'conf.d/web.conf': 'nonsense' }))
    const { stdout: output } = await runProgram(bad, { user: 'nobody' })
    expect(JSON.parse(output).refused[0].details.join()).toContain(`${icinga.path}/conf.d/web.conf`)
  })
})

need(
  'root',
  'reachable',
  'nagios4',
  'icinga2',
)('root with a umask of 077', () => {
  test('writes files that the monitoring systems can read', async () => {
    using live = makeNagios()
    using icinga = makeIcinga()
    const text = 'object Host "director1" { check_command = "dummy" }\n'
    const before = process.umask(0o077)
    try {
      expect(await run(nagiosFilesOf(live, { 'web.cfg': old }))).toMatchObject({
        written: ['web.cfg'],
        refused: [],
      })
      const publication = icingaFiles(icinga, { 'conf.d/web.conf': text, 'zones.d/node1/b.conf': '' })
      expect(await run(publication)).toMatchObject({ refused: [] })
    } finally {
      process.umask(before)
    }
    expect(live.verify()).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(/Checked 2 services/) })
    expect(statSync(join(icinga.path, 'zones.d/node1')).mode & 0o777).toBe(0o755)
  })
})

need('root')('root, in a directory of another user', () => {
  const owner = 65_534

  test('gives that user the new files and directories', async () => {
    using folder = makeDirectory()
    chownSync(folder.path, owner, owner)
    await run(publicationOf(folder.path, { 'sub/a.cfg': '' }))
    for (const name of ['sub', 'sub/a.cfg']) {
      const { uid, gid } = statSync(join(folder.path, name))
      expect([uid, gid]).toEqual([owner, owner])
    }
  })

  test('does not leave the directory if that user puts a link in its place', () => {
    using folder = makeDirectory()
    const [ours, moved, elsewhere] = ['ours', 'moved', 'elsewhere'].map(name => join(folder.path, name))
    for (const path of [ours, elsewhere]) mkdirSync(path ?? '')
    inDirectoryOf(`${ours}/a.cfg`, place => {
      renameSync(ours ?? '', moved ?? '')
      symlinkSync(elsewhere ?? '', ours ?? '')
      writeFileSync(place, '')
    })
    expect(() => inDirectoryOf(`${ours}/b.cfg`, place => writeFileSync(place, ''))).toThrow(`'${ours}'`)
    expect(Object.keys(contentOf(folder.path))).toEqual(['elsewhere', 'moved', 'moved/a.cfg', 'ours'])
  })
})
