import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { renderOperationsPage } from './operations/page.ts'
import { anything, renderOperationsRecord } from './operations/record.ts'
import { operations } from './operations.ts'

describe.each([
  { path: 'docs/reference/operations.md', render: renderOperationsPage },
  { path: 'test/lab/operations.md', render: renderOperationsRecord },
])('$path', ({ path, render }) => {
  const page = readFileSync(fileURLToPath(new URL(`../../${path}`, import.meta.url)), 'utf8')
  const expected = render().split('\n')
  const lines = page.split('\n')

  test('matches the declared operations, except for what the checks reported', () => {
    const differing = lines.flatMap((line, index) =>
      isLike(line, expected[index] ?? '') ? [] : [`${index + 1}: ${line}\nexpected: ${expected[index]}`],
    )
    expect(differing.slice(0, 3).join('\n')).toBe('')
    expect(lines).toHaveLength(expected.length)
  })

  test('reports no failed request in any of the four procedures', () => {
    expect(page).toMatch(/In the four procedures, 0 of [1-9]\d+ requests failed\./)
    expect(operations).toHaveLength(4)
  })
})

/** Compares a line of the page with an expected one, in which `anything` is a placeholder. */
function isLike(line: string, expected: string): boolean {
  const parts = expected.split(anything)
  if (parts.length === 1) return line === expected
  const [begin = '', ...rest] = parts
  let at = begin.length
  if (!line.startsWith(begin)) return false
  for (const part of rest) {
    const found = part === '' ? line.length : line.indexOf(part, at + 1)
    if (found < 0) return false
    at = found + part.length
  }
  return at === line.length
}
