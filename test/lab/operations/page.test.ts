import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { renderOperationsPage } from './page.ts'

const page = readFileSync(new URL('../../../docs/reference/operations.md', import.meta.url), 'utf8')

test('docs/reference/operations.md has the steps that the lab plays, and no request has failed in them', () => {
  expect(page).toBe(renderOperationsPage())
})
