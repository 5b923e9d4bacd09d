import { describe, expect, test } from 'vitest'
import { calls, rows } from './calls.ts'
import { differences } from './differences.ts'

describe('the table of differences', () => {
  test('no case appears twice', () => {
    const titles = calls.map(([title]) => title)
    expect(titles.filter((title, at) => titles.indexOf(title) !== at)).toEqual([])
  })

  test('every difference belongs to a case, and no difference appears twice', () => {
    const named = rows.flatMap(([id, theirs]) => Object.keys(theirs).map(peer => `${peer} ${id}`))
    expect(named.filter(title => !calls.some(call => call[0] === title))).toEqual([])
    expect(named.filter((title, at) => named.indexOf(title) !== at)).toEqual([])
  })

  test('every reason is a sentence', () => {
    for (const { why } of differences) expect(why).toMatch(/^\S.*[^.]\.$/)
  })
})
