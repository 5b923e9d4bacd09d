import { afterAll, beforeAll, expect, test } from 'vitest'
import { need } from '../support/need.ts'
import { compare, type Discrepancy } from './compare.ts'
import { probeCases, validCases } from './configurations.ts'
import { differences } from './differences.ts'
import { describeUnexplained, explains } from './explain.ts'
import type { ConfigCase, Judged, Oracle } from './keepalived.ts'
import { mutate } from './mutate.ts'
import { readOurs } from './ours.ts'
import { startRememberingOracle } from './recording.ts'
import { valueCases } from './values.ts'

const mutants = mutate(validCases, 16)
const lines = valueCases(3)
/** The real keepalived judges these cases in each run. For the others, its recorded answer is enough. */
const live = new Set<ConfigCase>([
  ...validCases,
  ...probeCases,
  ...[...mutants, ...lines].filter((_, at) => at % 20 === 0),
])
const kinds = [...new Set(mutants.map(kindOf))]

/** The change without its place: `line lost` for `dr-pair.conf:12: line lost`. */
function kindOf({ name }: ConfigCase): string {
  return name.replace(/^.*?: /, '')
}

/** The blocks around a line: `virtual_server/real_server`. */
function blockOf({ name }: ConfigCase): string {
  return /^((?:\w+\/)*\w+)\//.exec(name)?.[1] ?? 'the top level'
}

need('netns', 'keepalived')('keepalived -t and our reader', () => {
  const judged = new Map<string, Judged>()
  const found = new Map<string, readonly Discrepancy[]>()
  let oracle: Oracle | undefined

  beforeAll(async () => {
    oracle = await startRememberingOracle(each => live.has(each))
    const left = [...validCases, ...probeCases, ...mutants, ...lines]
    const work = async () => {
      for (let each = left.pop(); each !== undefined; each = left.pop()) {
        const result = await startedOracle().judge(each)
        judged.set(each.name, result)
        found.set(each.name, compare(each, result, readOurs(result.folder, each.main)))
      }
    }
    await Promise.all([work(), work(), work()])
    // Without a recording, it runs keepalived two thousand times, at the same time as other tests.
  }, 240_000)
  afterAll(() => oracle?.[Symbol.asyncDispose]())

  function startedOracle(): Oracle {
    if (oracle === undefined) throw new Error('the oracle was not started')
    return oracle
  }

  function unexplained(...names: readonly string[]): string[] {
    return names.flatMap(name => {
      const all = found.get(name)
      if (all === undefined) return [`${name} was not judged`]
      return describeUnexplained(all)
    })
  }

  test.each(validCases.map(({ name }) => name))('%s: neither side reports anything', name => {
    expect(judged.get(name)?.judgement).toEqual({ exitCode: 0, signal: null, messages: [] })
    expect(unexplained(name)).toEqual([])
  })

  test.each(probeCases.map(({ name }) => name))('%s: both sides report the same lines', name => {
    expect(unexplained(name)).toEqual([])
  })

  test.each(kinds)('%s: both sides report the same lines', kind => {
    expect(unexplained(...mutants.filter(each => kindOf(each) === kind).map(({ name }) => name))).toEqual([])
  })

  test.each([...new Set(lines.map(blockOf))])('values in %s: both sides report the same lines', block => {
    expect(unexplained(...lines.filter(each => blockOf(each) === block).map(({ name }) => name))).toEqual([])
  })

  test('the cases include more than 300 changes, and keepalived notices most of them', () => {
    const noticed = mutants.filter(({ name }) => (judged.get(name)?.judgement.messages.length ?? 0) > 0)
    expect(mutants.length).toBeGreaterThan(300)
    expect(noticed.length / mutants.length).toBeGreaterThan(0.5)
  })

  test.each(differences.filter(({ since, before }) => (since ?? before) === undefined))(
    'still needed: $reason',
    difference => {
      expect([...found.values()].flat().filter(each => explains(difference, each))).not.toEqual([])
    },
  )
})
