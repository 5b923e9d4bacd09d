import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { version } from '../../lib/checks/version.ts'
import { families } from '../../lib/cluster/report/metrics/families.ts'
import { textsOf } from '../../lib/plugin/options/parse.ts'
import { compareVersions, linesOf, readSurface, releases } from './fixtures.ts'
import { tables } from './surface.ts'
import { listWithoutStep, readSteps, stepAdvice } from './upgrade-steps.ts'

// `npm run check` verifies that this file is current.
const today = linesOf(readFileSync(new URL('../../docs/dev/public-surface.txt', import.meta.url), 'utf8'))

describe.each(releases)('what users wrote for %s', release => {
  const released = readSurface(release)
  const steps: string = readSteps(release)

  test('each documented name stays, or has an upgrade step', () => {
    expect(released.length).toBeGreaterThan(1000)
    const removed: string[] = [...new Set(released).difference(new Set(today))]
    expect(listWithoutStep(removed, steps), stepAdvice).toEqual([])
  })

  test('each abbreviation means the same option, or the option has an upgrade step', () => {
    const changed = [...tables].flatMap(([program, [table]]) => {
      const start = `option ${program}: --`
      const names = released.flatMap(line => (line.startsWith(start) ? line.slice(start.length) : []))
      const options = names.filter(name => !name.includes(' '))
      return options.flatMap(name =>
        Array.from(name, (_, at) => name.slice(0, at + 1))
          .filter(prefix => options.every(other => other === name || !other.startsWith(prefix)))
          .filter(prefix => {
            const takesWord = ['single', 'many'].includes(table[name]?.type ?? '')
            const read = textsOf(table, [`--${prefix}`, ...(takesWord ? ['x'] : [])])
            return !read.ok || read.given[0]?.name !== name
          })
          .map(prefix => `${start}${name} was --${prefix}`),
      )
    })
    expect(listWithoutStep(changed, steps), 'give each new option its release, with `since`').toEqual([])
  })

  test('the version tells this release from a program that offers more', () => {
    const order = compareVersions(version, release)
    expect(order).toBeGreaterThanOrEqual(0)
    if (order === 0) expect(today, 'raise the version in package.json').toEqual(released)
  })
})

test('the public surface has each metric of status', () => {
  const missing: string[] = Object.keys(families).filter(name => !today.includes(`metric status: ${name}`))
  expect(missing, 'add a snapshot to withRareSeries in test/cluster/metrics/scenes.ts').toEqual([])
})

test('the changelog has one section for each release', () => {
  const changelog = readFileSync(new URL('../../CHANGELOG.md', import.meta.url), 'utf8')
  expect(changelog.match(/(?<=^## )\S+/gm)).toEqual([...new Set([...releases, version])].reverse())
})
