import { linkSync, readdirSync, unlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { compareOutputDirectory } from '../../../../../lib/cluster/commands/objects/publish/compare-directory.ts'
import { lockDirectory } from '../../../../../lib/cluster/commands/objects/publish/lock.ts'
import { publish } from '../../../../../lib/cluster/commands/objects/publish/publish.ts'
import { commit, stage } from '../../../../../lib/cluster/commands/objects/publish/stage.ts'
import { besideOf } from '../../../../../lib/cluster/commands/objects/publish/temporary-files.ts'
import { runProgram } from '../../../../support/binary.ts'
import { within } from '../../../../support/deadline.ts'
import { makeDirectory } from '../../../../support/temporary.ts'
import { wordsFor } from './publish-words.ts'
import { contentOf, publicationOf, run } from './support.ts'

describe('two runs at once', () => {
  test('write one after the other, and both write all their files', async () => {
    using folder = makeDirectory()
    const texts = Array.from({ length: 8 }, (_, at) => `# ${at}\n`)
    const reports = await Promise.all(
      texts.map(text => run(publicationOf(folder.path, { 'a.cfg': text, 'b.cfg': text }))),
    )
    for (const report of reports) expect(report).toMatchObject({ written: ['a.cfg', 'b.cfg'], refused: [] })
    const { 'a.cfg': a, 'b.cfg': b, ...others } = contentOf(folder.path)
    expect(others).toEqual({})
    expect(texts).toContain(a?.split('\n').slice(2).join('\n'))
    expect(a?.split('\n').at(2)).toBe(b?.split('\n').at(2))
  })

  test('as processes wait for each other', async () => {
    using folder = makeDirectory()
    const runs = ['web', 'mail', 'dns'].map(cluster =>
      runProgram(wordsFor(publicationOf(folder.path, { [`${cluster}.cfg`]: '' }, { cluster }))),
    )
    for (const { stdout } of await Promise.all(runs)) expect(JSON.parse(stdout).refused).toEqual([])
    expect(readdirSync(folder.path).toSorted()).toEqual(['dns.cfg', 'mail.cfg', 'web.cfg'])
  })
})

test('a run waits for another one until its deadline', async () => {
  using folder = makeDirectory()
  const unlock = await within(10, deadline => lockDirectory(folder.path, deadline))
  const report = await within(0.3, deadline => publish(publicationOf(folder.path, { 'a.cfg': '' }), deadline))
  unlock()
  expect(report.refused[0]?.message).toContain(folder.path)
  expect(readdirSync(folder.path)).toEqual([])
  expect(await run(publicationOf(folder.path, { 'a.cfg': '' }))).toMatchObject({ written: ['a.cfg'] })
})

describe('a file that cannot be put in its place', () => {
  test('restores the old files', async () => {
    using folder = makeDirectory()
    await run(publicationOf(folder.path, { 'a.cfg': '# old\n', 'gone.cfg': '' }))
    const before = contentOf(folder.path)
    const publication = publicationOf(folder.path, { 'a.cfg': '# new\n', 'b.cfg': '', 'c.cfg': '' })
    const { changes, removals } = compareOutputDirectory(publication, {}, folder.path)
    stage(changes)
    unlinkSync(besideOf(join(folder.path, 'c.cfg'), 'new'))
    expect(() => commit(changes, removals)).toThrow(`${folder.path}/c.cfg`)
    expect(contentOf(folder.path)).toEqual(before)
  })

  test('because somebody has written it during the run, does not change', () => {
    using folder = makeDirectory()
    const { changes } = compareOutputDirectory(
      publicationOf(folder.path, { 'a.cfg': '# new\n' }),
      {},
      folder.path,
    )
    const discard = stage(changes)
    writeFileSync(join(folder.path, 'a.cfg'), '# mine\n')
    expect(() => commit(changes, [])).toThrow(`${folder.path}/a.cfg`)
    discard()
    expect(contentOf(folder.path)).toEqual({ 'a.cfg': '# mine\n' })
  })
})

test('a run succeeds after one that was killed while it renamed its files', async () => {
  using folder = makeDirectory()
  await run(publicationOf(folder.path, { 'a.cfg': '# old\n', 'gone.cfg': '' }))
  const publication = publicationOf(folder.path, { 'a.cfg': '# new\n' })
  const { changes, removals } = compareOutputDirectory(publication, {}, folder.path)
  stage(changes)
  for (const { path } of [...changes, ...removals]) linkSync(path, besideOf(path, 'old'))
  expect(await run(publication)).toMatchObject({ written: ['a.cfg'], removed: ['gone.cfg'], refused: [] })
  expect(readdirSync(folder.path)).toEqual(['a.cfg'])
})
