import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { anything, renderOperationsPage } from './page.ts'

const page = readFileSync(new URL('../../../docs/reference/operations.md', import.meta.url), 'utf8')

test('docs/reference/operations.md has the steps that the lab plays, and no request has failed in them', () => {
  const counted = /(?<=In the four procedures, )0 of [1-9]\d+/
  expect(page.replace(counted, `${anything} of ${anything}`)).toBe(renderOperationsPage())
})
