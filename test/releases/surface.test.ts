import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { version } from '../../lib/checks/version.ts'
import { families } from '../../lib/cluster/report/metrics/families.ts'
import { compareVersions, linesOf, promisedReleases, readSurface, releases } from './fixtures.ts'
import { listWithoutStep, readSteps, stepAdvice } from './upgrade-steps.ts'

// `npm run check` verifies that this file is current.
const today = linesOf(readFileSync(new URL('../../docs/dev/public-surface.txt', import.meta.url), 'utf8'))

describe.each(promisedReleases)('what users wrote for %s', release => {
  const released = readSurface(release)
  const steps: string = readSteps(release)

  test('each documented name stays, or has an upgrade step', () => {
    expect(released.length).toBeGreaterThan(1000)
    const removed: string[] = [...new Set(released).difference(new Set(today))]
    // One step covers all commands that only the package still defines.
    const gone: string[] = removed.filter(line => !today.includes(line.replace(/^generated /, 'packaged ')))
    expect(listWithoutStep(gone, steps), stepAdvice).toEqual([])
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
  expect(changelog.match(/(?<=^## )\S+/gm)).toEqual([...new Set(['0.1.0', ...releases, version])].reverse())
})
