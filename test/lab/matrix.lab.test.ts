import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, test } from 'vitest'
import { isNewer } from '../../lib/parsers/keepalived/version.ts'
import { lacks, need } from '../support/need.ts'
import { buildGuest } from './machine/build.ts'
import { playedKeepalived } from './machine/keepalived.ts'
import { planMatrix, problemsOf, type Task } from './matrix.ts'
import { walk, withRealServer, withService } from './operations.ts'
import { beginOfRow, rowOfImpossible } from './page.ts'
import { makePool } from './pool.ts'
import { dayNames, faultNames, loadDay, loadFault } from './registry.ts'
import { splitPage } from './status/page.ts'
import { versionOfPage } from './versions.ts'

const [page] = splitPage(
  readFileSync(fileURLToPath(new URL('../../docs/faults.md', import.meta.url)), 'utf8'),
)
const isHere = lacks('lab') === undefined
if (isHere) await buildGuest()
const { tasks } = await planMatrix(isHere ? (await playedKeepalived()).version : versionOfPage(page))

need('lab', 'binaries')('a real cluster', () => {
  // A scene that is played again must be visible in the log of CI.
  const pool = makePool(why => process.stdout.write(`${why}\n`))
  const confirmed = new Set<string>()
  afterAll(() => pool[Symbol.asyncDispose]())

  const run = async (task: Task) => {
    expect(problemsOf(await task.run(pool, { confirmed })).join('\n\n')).toBe('')
  }
  // Short faults come last, so that all clusters have work until the end.
  const last = -20

  test.concurrent.each(tasks.slice(0, last))('$kind $name', run)

  // The mistakes run only for the page: the faults above contain the same ones.
  test.concurrent.each([
    { what: 'a real server is removed and added', plan: withRealServer },
    { what: 'a service is added and removed', plan: withService },
  ])(
    'docs/operations.md, $what: each check reports what is declared, and no request fails',
    async ({ plan }) => {
      const { problems } = await pool.use(cluster => walk(cluster, plan), false)
      expect(problems.join('\n\n')).toBe('')
    },
  )

  test.concurrent.each(tasks.slice(last))('$kind $name', run)
})

describe('docs/faults.md', async () => {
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

  test('has at least 45 faults', () => {
    expect(faults.length).toBeGreaterThanOrEqual(45)
  })
})
