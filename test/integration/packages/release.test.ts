import { expect, test } from 'vitest'
import { readFirstSection } from '../../../scripts/release/changelog.ts'

test('the notes of a release are the first section of the changelog', () => {
  const changelog =
    '# Changelog\n\n## 1.2.0 (2026-12-24)\n\n- Faster.\n\n## 1.1.0 (2026-01-01)\n\n- Slower.\n'
  expect(readFirstSection(changelog)).toEqual({ version: '1.2.0', date: '2026-12-24', notes: '- Faster.\n' })
})
