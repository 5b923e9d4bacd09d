import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Problem } from '../../lib/cluster/model/problem.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { diagnose } from './diagnose.ts'
import {
  anyNaming,
  anyOutline,
  anySize,
  buildCluster,
  listClosest,
  type Naming,
  type Outline,
  plain,
  type Size,
  smallest,
} from './generated/cluster.ts'
import { listDecisions, shuffle } from './generated/distort.ts'
import { areIndependent, type FaultName, faultNames, faults } from './generated/faults.ts'
import { runChecks } from './generated/run-checks.ts'

// The real plan and the real judges run on generated clusters. TEST_SEED=N tries other clusters.

const pairs = faultNames.flatMap((one, at) =>
  faultNames.slice(at).flatMap(other => (areIndependent(one, other) ? [[one, other]] : [])),
)
const anyFaults = fc
  .constantFrom<FaultName[]>(...faultNames.map(name => [name]), ...pairs)
  .chain(names => anyOutline(...names))

const gather = (outline: Outline, size: Size = smallest, naming: Naming = plain) =>
  runChecks(buildCluster(outline, size, naming))

/**
 * The incidents without names and numbers. A director may report the effects of two faults in one statement, which the first
 * incident then lists. So only the consequences for services are compared incident by incident.
 */
function listIncidents(facts: Snapshot): string[] {
  const { causes } = diagnose(facts)
  const listRules = (problems: readonly Problem[]) =>
    [...new Set(problems.map(({ rule }) => rule))].toSorted()
  return [
    ...causes.map(({ cause, alike, consequences, state, clients }) => {
      const own = listRules([...alike, ...consequences.filter(({ place }) => place === 'service')])
      return `${cause.rule} on a ${cause.place}: ${state}, ${clients}, with ${own}`
    }),
    `consequences: ${listRules(causes.flatMap(({ consequences }) => consequences))}`,
  ]
}

/** Each fault leads one incident. That incident contains the failing services of its application, and no others. */
async function expectOneIncidentEach(outline: Outline, size: Size): Promise<Snapshot> {
  const cluster = buildCluster(outline, size, plain)
  const facts = await runChecks(cluster)
  const { causes, explain } = diagnose(facts)
  const shown = [JSON.stringify(outline), ...causes.map(each => explain(each).sentence)].join('\n')
  const faulty = cluster.applications.flatMap(({ fault, vips }) =>
    fault === undefined ? [] : { ...faults[fault], vips },
  )
  expect(causes.length, shown).toBe(faulty.length)
  const isOutage = faulty.some(({ hits }) => hits === 'cluster')
  for (const { cause: rule, isOnServer = false, vips } of faulty) {
    const own = causes.filter(
      ({ cause }) => rule.test(cause.rule) && isOnServer === (cause.place === 'real server'),
    )
    expect(own.length, `${rule} in:\n${shown}`).toBe(1)
    // Without keepalived, the services of all applications fail.
    if (isOutage) continue
    const failing = facts.reports.filter(
      ({ host, port, state }) => vips.includes(host) && port !== undefined && state !== 'OK',
    )
    const blamed = own
      .flatMap(({ alike, consequences }) => [...alike, ...consequences])
      .filter(({ place }) => place === 'service')
    expect(new Set(blamed.map(({ host }) => host)), shown).toEqual(new Set(failing.map(({ host }) => host)))
  }
  return facts
}

describe('each fault is one incident, which its cause leads', () => {
  test('no fault', async () => {
    const applications = (['DR', 'NAT', 'TUN', 'local'] as const).map(delivery => ({ delivery }))
    await fc.assert(
      fc.asyncProperty(fc.boolean(), anySize, anyNaming, async (isOneInstance, size, naming) => {
        const { reports } = await gather({ applications, isOneInstance, sharesServers: true }, size, naming)
        expect(reports.flatMap(({ problems }) => problems)).toEqual([])
      }),
      { numRuns: 3 },
    )
  })

  test.each(faultNames)('%s', async name => {
    await fc.assert(
      fc.asyncProperty(
        anyOutline(name),
        anySize,
        async (outline, size) => void (await expectOneIncidentEach(outline, size)),
      ),
      { numRuns: 2 },
    )
  })

  test.each(pairs.filter(names => listClosest(...names).length > 0))('%s, and %s', async (one, other) => {
    for (const outline of listClosest(one, other)) await expectOneIncidentEach(outline, smallest)
  })

  test('any faults, in a cluster of any shape', async () => {
    await fc.assert(
      fc.asyncProperty(
        anyFaults,
        anySize,
        async (outline, size) => void (await expectOneIncidentEach(outline, size)),
      ),
      { numRuns: 20 },
    )
  })
})

describe.each([6, 7, 60])('with %i VIPs', number => {
  const size = { ...smallest, vips: [number] }
  const isCut = ({ reports }: Snapshot, rule: string) =>
    reports.some(({ problems }) =>
      problems.some(each => each.rule === rule && /and \d+ more/.test(each.text)),
    )

  test('a director that lacks them does not hide a service that refuses connections', async () => {
    const applications = [
      { delivery: 'DR', fault: 'the director lacks VIPs' },
      { delivery: 'local', fault: 'services refuse for no known reason' },
    ] as const
    const facts = await expectOneIncidentEach(
      { applications, isOneInstance: true, sharesServers: true },
      size,
    )
    expect(isCut(facts, 'vip-partly-bound')).toBe(number > 6)
  })

  test('a real server that lacks them explains all their services', async () => {
    const applications = [{ delivery: 'DR', fault: 'real servers lack VIPs' }] as const
    const facts = await expectOneIncidentEach(
      { applications, isOneInstance: true, sharesServers: true },
      size,
    )
    expect(isCut(facts, 'vip-not-bound')).toBe(number > 6)
  })
})

describe('the incidents do not change', () => {
  // The incident with more failing services comes first, so their order may change.
  test('with the number of VIPs, services and hosts', async () => {
    await fc.assert(
      fc.asyncProperty(anyFaults, anySize, async (outline, size) => {
        expect(listIncidents(await gather(outline, size)).toSorted()).toEqual(
          listIncidents(await gather(outline)).toSorted(),
        )
      }),
      { numRuns: 20 },
    )
  })

  test('with the names, or with IPv6', async () => {
    await fc.assert(
      fc.asyncProperty(anyFaults, anyNaming, async (outline, naming) => {
        expect(listIncidents(await gather(outline, smallest, naming))).toEqual(
          listIncidents(await gather(outline)),
        )
      }),
      { numRuns: 15 },
    )
  })

  test('with the order of the answers', async () => {
    await fc.assert(
      fc.asyncProperty(anyFaults, anySize, fc.nat(), async (outline, size, seed) => {
        const facts = await gather(outline, size)
        const expected = listDecisions(diagnose(facts))
        expect(listDecisions(diagnose(shuffle(facts, seed)))).toEqual(expected)
      }),
      { numRuns: 20 },
    )
  })
})
