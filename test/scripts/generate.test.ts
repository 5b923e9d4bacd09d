import { globSync } from 'node:fs'
import { expect, test } from 'vitest'
import { findStale, updateFiles } from '../../scripts/generate.ts'
import { makeDirectory } from '../support/temporary.ts'
import { files } from './example-files.ts'

// `npm run check` also compares the public surface.
test('every file that is generated from the tables is up to date', () => {
  expect(findStale(files)).toEqual([])
})

test('the page of a deleted check is removed, but no page that a person has written', () => {
  using folder = makeDirectory()
  const page = (name: string): [string, string] => [`docs/${name}.md`, name]
  updateFiles(
    new Map([page('checks/kept'), page('checks/deleted'), page('rules/written'), page('written')]),
    folder.path,
  )
  expect(updateFiles(new Map([page('checks/kept')]), folder.path)).toEqual(['removed docs/checks/deleted.md'])
  expect(globSync('**/*.md', { cwd: folder.path }).sort()).toEqual([
    'docs/checks/kept.md',
    'docs/rules/written.md',
    'docs/written.md',
  ])
})

test('the page of a check names its options', () => {
  const page = files.get('docs/checks/check_vip_service.md') ?? ''
  for (const option of ['--hostname', '--realserver', '--send', '--timeout']) expect(page).toContain(option)
})
