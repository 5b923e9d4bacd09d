/** Two nodes of Icinga 2 run a service in turns, and each has a store of its own. test/integration/satellites plays the real ones. */

import { randomBytes } from 'node:crypto'
import { expect, test } from 'vitest'
import type { OccurrenceOptions } from '../../../lib/cluster/collect/occurrences.ts'
import { judgeOverload } from '../../../lib/cluster/report/notifications/hold.ts'
import { handoverLine, packHandover } from '../../../lib/cluster/wire/handover.ts'
import { unpackHandover } from '../../../lib/cluster/wire/handover-content.ts'
import { clusterLimits } from '../../../lib/cluster/wire/limits.ts'
import type { AlarmTopic } from '../../../lib/cluster/wire/occurrences.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { state } from '../../../lib/plugin/result/finding.ts'
import { deafProbes, makeStateDirectory } from '../../support/probes.ts'
import { playRun } from '../next-run.ts'
import { log, lost, pair, statistics, withSources } from '../with-sources.ts'
import { Monitor } from './monitor.ts'
import { ask, findHandover } from './support.ts'

interface Node {
  readonly probes: Probes
  /** It makes the observer differ. */
  readonly login: string
}

const makeNode = (login: string): Node => ({ probes: { ...deafProbes, store: makeStateDirectory() }, login })

/** The services of one question, with one run in each minute. */
class Zone {
  readonly first: Node = makeNode('User=one')
  readonly second: Node = makeNode('User=other')
  readonly #about: AlarmTopic
  readonly #monitor: Monitor
  #now: number = pair.ended

  constructor(about: AlarmTopic) {
    this.#about = about
    this.#monitor = new Monitor(about)
  }

  /** Returns the kinds and the states of the new mails. */
  async see(node: Node, taken: Snapshot, runs: number = 6): Promise<string[]> {
    for (let run = 0; run < runs; run++) {
      const line: string = findHandover(this.#monitor.services[0]?.output ?? '')
      this.#monitor.words = ['--handover', line]
      this.#monitor.run(
        await this.look(node, taken, { about: this.#about, handover: handoverLine.parse(line) }),
      )
    }
    return this.#monitor.mails.splice(0).map(each => each.split(':', 1).join(''))
  }

  /** Another service of the cluster takes a look. */
  look(
    { probes, login }: Node,
    taken: Snapshot,
    options: Partial<OccurrenceOptions> = {},
  ): Promise<Snapshot> {
    this.#now += 60_000
    return playRun({ ...taken, began: this.#now - 2_000, ended: this.#now }, probes, {
      shared: { seconds: 70, isNew: true },
      'ssh-option': [login],
      ...options,
    })
  }
}

const healthy: Snapshot = withSources([log, statistics], 0, true)
const failing: Snapshot = withSources([log, statistics], 150, true)
const silent: Snapshot = withSources([log, statistics])

test('an alarm about real clients stays open on a node that has not seen their harm', async () => {
  const zone = new Zone('clients')
  expect(await zone.see(zone.first, failing)).toEqual(['PROBLEM 1 CRITICAL'])
  await zone.look(zone.second, silent)
  expect(await zone.see(zone.second, silent)).toEqual([])
  expect(await zone.see(zone.second, healthy, 20)).toEqual(['RECOVERY 1'])
})

test('a confirmed repair lasts, also on a node that returns with the open alarm', async () => {
  const zone = new Zone('clients')
  await zone.see(zone.first, failing)
  await zone.see(zone.second, silent)
  await zone.look(zone.second, silent, { 'confirm-repair': true })
  expect(await zone.see(zone.second, silent)).toEqual(['RECOVERY 1'])
  await zone.look(zone.first, silent)
  expect(await zone.see(zone.first, silent)).toEqual([])
})

test('a node that returns with an ended alarm continues a later one', async () => {
  const zone = new Zone('clients')
  await zone.see(zone.first, failing)
  expect(await zone.see(zone.first, healthy, 20)).toEqual(['RECOVERY 1'])
  expect(await zone.see(zone.second, failing)).toEqual(['PROBLEM 1 CRITICAL'])
  expect(await zone.see(zone.first, silent)).toEqual([])
})

test.each([
  ['has never read it', 0],
  ['has last seen it work', 1],
])('a source stays lost on a node that %s, until somebody forgets it', async (_, runs) => {
  const zone = new Zone('redundancy')
  await zone.see(zone.second, healthy, runs)
  await zone.see(zone.first, healthy, 1)
  expect(await zone.see(zone.first, lost)).toEqual(['PROBLEM 1 UNKNOWN'])
  expect(await zone.see(zone.second, lost)).toEqual([])
  await zone.look(zone.second, lost, { 'forget-sources': true })
  expect(await zone.see(zone.second, lost)).toEqual(['RECOVERY 1'])
})

test('a node takes over again if another run has overwritten its store', async () => {
  const zone = new Zone('clients')
  await zone.see(zone.first, failing)
  await zone.see(zone.second, silent, 1)
  const overwritten: Node = makeNode(zone.second.login)
  await zone.look(overwritten, silent)
  expect(await zone.see(overwritten, silent)).toEqual([])
})

const line: string = 'for the next node: 7.abc'
const words: readonly string[] = ['--about', 'clients', '--previous', 'HARD,0,OK,OK,OK,', '--handover']

test('a run without a snapshot repeats the line', () => {
  const problem = { text: 'cannot read the site file', actions: [] }
  expect(ask({ ...pair, problem }, ...words, line).rest).toContain(line)
  const options = { about: 'clients', previous: { states: [] }, handover: handoverLine.parse(line) }
  expect(judgeOverload(state('UNKNOWN', 'too slow'), options as never).memory).toBe(line)
})

test('a single node prints no line', () => {
  const snapshot: Snapshot = { ...healthy, occurrences: { list: [], terms: { clients: 1 } } }
  const hasLine = (value: string): boolean => findHandover(ask(snapshot, ...words, value).output) !== 'none'
  expect(['', 'none'].map(hasLine)).toEqual([false, true])
})

test('a damaged line hands nothing over', () => {
  expect(unpackHandover('abc')).toEqual({ occurrences: [], answers: [], usedPools: [] })
})

test('a large cluster keeps the beginning of each list', () => {
  const usedPools: string[] = Array.from({ length: 5_000 }, () => randomBytes(16).toString('hex'))
  const occurrences = [{ kind: 'outage', subject: 'TCP 192.0.2.10:80', first: 1, last: 2 }] as const
  const packed: string = packHandover({ occurrences, answers: [], usedPools })
  const content = unpackHandover(packed)
  expect(packed.length).toBeLessThanOrEqual(clusterLimits.handover)
  expect([content.occurrences, content.usedPools[100]]).toEqual([occurrences, usedPools[100]])
})
