import { expect, test } from 'vitest'
import type { Fault } from './fault.ts'
import { dayNames, faultNames, loadFault } from './registry.ts'
import { shortMatrix } from './short-matrix.ts'
import { type Watch, watches } from './watches.ts'

const loadAll = (names: readonly string[]) => Promise.all(names.map(name => loadFault(name, '2.2.7')))

function listChecks({ seen, watch }: Fault) {
  const all: Record<string, Watch> = { ...watches, ...watch }
  return seen.map(({ by }) => all[by]?.check)
}

test('the short matrix has each kind of fault, an alarm of each check, and a quiet day', async () => {
  const { days = [], faults = [] } = Object.groupBy(shortMatrix, name =>
    dayNames.includes(name) ? 'days' : 'faults',
  )
  const short = await loadAll(faults)
  const all = await loadAll(faultNames)
  expect(new Set(short.map(({ kind }) => kind))).toEqual(new Set(all.map(({ kind }) => kind)))
  expect(new Set(short.flatMap(listChecks))).toEqual(new Set(all.flatMap(listChecks)))
  expect(days).not.toEqual([])
})
