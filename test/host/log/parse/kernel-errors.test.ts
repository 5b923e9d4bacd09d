import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { findLogErrors, line } from './support.ts'

/** The lines of `test/fixtures/log/SCENARIO/dmesg`, logged by the kernel of a director. */
function kernelLines(scenario: string) {
  const path = fileURLToPath(new URL(`../../../fixtures/log/${scenario}/dmesg`, import.meta.url))
  const rows = readFileSync(path, 'utf8').trimEnd().split('\n')
  return rows.map(row => line(row.replace(/^\[[ \d.]+\] /, ''), { source: 'kernel' }))
}

test.each<readonly [string, readonly string[]]>([
  ['kernel-quiet', []],
  ['kernel-conntrack-full', ['critical conntrack-full 6']],
  ['kernel-duplicate-address', ['critical duplicate-address 1']],
  ['kernel-neighbours-full', ['warning neighbours-full 9']],
  [
    'kernel-no-destination',
    ['warning no-destination 2', 'warning no-destination 2', 'warning no-destination 1'],
  ],
  ['kernel-no-scheduler-module', ['critical scheduler-missing 1', 'warning no-destination 1']],
])('%s', (scenario, expected) => {
  const lines = kernelLines(scenario)
  expect(lines.length).toBeGreaterThan(0)
  expect(findLogErrors(lines).map(({ state, id, count }) => `${state} ${id} ${count}`)).toEqual(expected)
})

test('names virtual servers as the kernel does: IPv4, IPv6 and mark', () => {
  const troubles = findLogErrors(kernelLines('kernel-no-destination'))
  expect(troubles.map(({ subject }) => subject)).toEqual([
    'TCP 10.99.0.200:80',
    'TCP [fd99::200]:80',
    'FWM 7',
  ])
})
