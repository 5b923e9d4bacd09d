import { expect, test } from 'vitest'
import { renderManPages } from '../../scripts/generate/man-page.ts'
import { roffLines, roffText } from '../../scripts/generate/roff.ts'
import { checks } from '../support/contract.ts'

const pages = renderManPages(checks)

test('each check has a page, and so has lvs-checks', () => {
  expect([...pages.keys()].toSorted()).toEqual(['lvs-checks', ...checks.map(({ name }) => name)].toSorted())
})

test('a text contains no macros or escapes', () => {
  expect(roffText('.conf \\n -w ’')).toBe('\\&.conf \\en \\-w \\[u2019]')
  const long = `${'word '.repeat(15)}.conf 'it`
  expect(roffLines(long).filter(line => /^[.']/.test(line))).toEqual([])
})
