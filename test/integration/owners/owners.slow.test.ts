/** Each fault has one owner: docs/dev/testing.md explains this test and its variables. */
import { existsSync, writeFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { lvsNeeds } from '../../docs/lvs-cluster.ts'
import { need } from '../../support/need.ts'
import { takeTurn } from '../../support/sweep.ts'
import { until } from '../../support/until.ts'
import { Cluster, log } from './cluster.ts'
import { interval } from './config.ts'
import { type Expected, type Row, rows } from './rows.ts'

const { OWNERS_ROWS: chosen, OWNERS_KEEP: keepFile } = process.env
const played: Row[] = takeTurn(
  rows.filter(({ name }) => chosen?.split(',').includes(name) ?? true),
  4,
)

/** The rows whose events must have happened before this one, in their order. */
function listPredecessors(row: Row | undefined): Row[] {
  const previous: Row | undefined = rows.find(({ name }) => name === row?.after)
  return previous === undefined ? [] : [...listPredecessors(previous), previous]
}

/** Describes each difference between the notifications and the expected ones. */
function compare(notifications: readonly string[], expected: readonly Expected[]): string[] {
  const owners = Map.groupBy(notifications, line => expected.find(({ pattern }) => pattern.test(line)))
  const wrongCounts: string[] = expected.flatMap(entry => {
    const { pattern, min = 1, max = 1 } = entry
    const count: number = owners.get(entry)?.length ?? 0
    return count < min || count > max ? [`${count} match ${pattern}, expected ${min} to ${max}`] : []
  })
  return [...wrongCounts, ...(owners.get(undefined) ?? []).map(line => `unexpected: ${line}`)]
}

need(
  ...lvsNeeds,
  'galleryRoot',
  'nsd',
)('the notifications of objects --classic, in Nagios and Icinga 2', () => {
  let cluster: Cluster
  /** The rows that are not repaired yet. */
  const open: Row[] = []

  beforeAll(async () => {
    cluster = new Cluster()
    await cluster.start().catch((error: unknown) => {
      // With OWNERS_KEEP, Vitest would only show it at the end.
      log(String(error))
      throw error
    })
    log(`The cluster runs. The interval is ${interval} s.`)
    for (const { format, host } of cluster.monitors) log(`${format}: ${host.enter.join(' ')} bash`)
    for (const problem of await cluster.untilHealthy(5)) log(`not OK at the start: ${problem}`)
  }, 1_800_000)

  afterAll(async () => {
    if (keepFile !== undefined) {
      writeFileSync(keepFile, '')
      log(`Delete ${keepFile} to end the cluster.`)
      await until('the file to be deleted', () => !existsSync(keepFile) || undefined, 86_400)
    }
    await cluster[Symbol.asyncDispose]()
  }, 0)

  /** Repairs all that the next row does not need. Returns the services that do not recover. */
  async function repair(next: Row | undefined): Promise<string[]> {
    const repaired: Row[] = open.splice(open.filter(row => listPredecessors(next).includes(row)).length)
    if (repaired.length === 0) return []
    for (const row of repaired.toReversed()) await row.repair?.(cluster)
    const problems: string[] = await cluster.untilHealthy(4)
    await cluster.forgetLogs()
    if (problems.length > 0) await cluster.untilHealthy(4)
    return problems.map(problem => `not OK after the repair: ${problem}`)
  }

  test.for(played)('$name: $event', { timeout: 100_000 * interval }, async row => {
    for (const previous of listPredecessors(row).slice(open.length)) {
      open.push(previous)
      await previous.cause(cluster)
      for (const monitor of cluster.monitors) monitor.takeNotifications()
    }
    log(`== ${row.name}: ${row.event}`)
    open.push(row)
    const flaws: string[] = []
    await row.cause(cluster).catch((error: unknown) => flaws.push(String(error)))
    flaws.push(...(await repair(played[played.indexOf(row) + 1])))
    for (const monitor of cluster.monitors) {
      const lines: string[] = monitor
        .takeNotifications()
        .map(({ host, service, state, text }) => `${host}!${service} ${state}: ${text}`)
      log([`${monitor.format} sent ${lines.length}`, ...lines].join('\n    '))
      flaws.push(...compare(lines, row.expected).map(flaw => `${monitor.format}: ${flaw}`))
    }
    log(flaws.length === 0 ? 'as expected' : ['WRONG', ...flaws].join('\n    '))
    expect(flaws).toEqual([])
  })
})
