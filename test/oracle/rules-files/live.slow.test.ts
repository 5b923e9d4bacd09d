import { expect, test } from 'vitest'
import { need } from '../../support/need.ts'
import { findDifferences } from './compare.ts'
import { makeFiles } from './generate.ts'
import { loadFiles } from './load.ts'

need('lab')('random rules files', () => {
  test('we expect the table of ipvsadm-restore, or name the line where it stops', {
    timeout: 1_800_000,
  }, async () => {
    const loaded = await loadFiles(makeFiles(Number(process.env.TEST_SEED ?? 1), 500))
    expect(loaded).toHaveLength(500)
    for (const each of loaded) expect(findDifferences(each), each.file).toEqual([])
  })
})
