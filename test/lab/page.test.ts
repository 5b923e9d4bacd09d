import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { isNewer } from '../../lib/parsers/keepalived/version.ts'
import { beginOfRow, rowOfImpossible } from './page.ts'
import { dayNames, faultNames, loadDay, loadFault } from './registry.ts'
import { splitPage } from './status/page.ts'
import { versionOfPage } from './versions.ts'

const [page] = splitPage(readFileSync(fileURLToPath(new URL('faults.md', import.meta.url)), 'utf8'))

describe('test/lab/faults.md', async () => {
  const version = versionOfPage(page)
  const faults = await Promise.all(faultNames.map(name => loadFault(name, version)))
  const days = await Promise.all(dayNames.map(loadDay))
  const known = [
    ...faults.map(fault => (isNewer(fault.since, version) ? rowOfImpossible(fault) : beginOfRow(fault))),
    ...days.map(({ title }) => `| ${title} |`),
  ]

  test('has a row for each fault and for each quiet day', () => {
    expect(known.filter(row => !page.includes(`\n${row}`))).toEqual([])
  })

  test('has no row for a deleted fault or day', () => {
    const rows = page.split('\n').filter(line => /^\| (?!fault|day|keepalived|\d+\.\d+\.\d+ \|)/.test(line))
    expect(rows.filter(row => !known.some(begin => row.startsWith(begin)))).toEqual([])
  })

  // A fault cannot vanish together with its row: the page counts the scenes of the last whole run.
  test('has played each fault and each quiet day as declared', () => {
    const impossible = faults.filter(fault => isNewer(fault.since, version)).length
    const played = known.length - impossible
    const row = page.split('\n').find(line => line.startsWith(`| ${version} |`))
    expect(row).toContain(`| ${played} of ${played} |  | ${impossible} |`)
  })
})
