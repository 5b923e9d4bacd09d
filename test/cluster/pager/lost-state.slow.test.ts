/** The monitoring host loses its saved state during an alarm, or cannot save it. */

import { describe, expect, test } from 'vitest'
import type { OccurrenceOptions } from '../../../lib/cluster/collect/occurrences.ts'
import { watchStateDirectory } from '../../../lib/cluster/collect/watch-state-directory.ts'
import type { ClusterOptions } from '../../../lib/cluster/load/options/options.ts'
import { loadAlarmState, saveAlarmState } from '../../../lib/cluster/save/alarm-state.ts'
import { memoryLabel, previousResults } from '../../../lib/cluster/wire/alarm-state.ts'
import type { AlarmTopic } from '../../../lib/cluster/wire/occurrences.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { fix } from '../../../lib/host/findings/action.ts'
import { type Failure, failure } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { state } from '../../../lib/plugin/result/finding.ts'
import { deafProbes, makeStateDirectory } from '../../support/probes.ts'
import { playRun } from '../next-run.ts'
import { log, lost, pair, statistics, withSources } from '../with-sources.ts'
import { Monitor } from './monitor.ts'
import { ask, withPorts } from './support.ts'

const readOnly: Failure = failure('denied', 'cannot write to /store: the file system is read-only', [
  fix('Check the file system', 'findmnt -T /store'),
])

/** A monitoring host with the services of one question, and one run in each minute. */
class Host {
  readonly files = new Map<string, string>()
  /** The result of each write, if it fails. */
  refusal: Failure | undefined
  /** The value of --memory. If it is empty, the output carries the memory. */
  memory: string = 'shop'
  readonly monitor: Monitor
  readonly #about: AlarmTopic
  readonly #probes: Probes
  #now: number = pair.ended

  constructor(about: AlarmTopic) {
    this.#about = about
    this.monitor = new Monitor(about)
    const store = makeStateDirectory(this.files)
    this.#probes = {
      ...deafProbes,
      store: { ...store, write: async (...asked) => this.refusal ?? store.write(...asked) },
    }
  }

  /** Takes a snapshot, as any service or `status` does. */
  collect(taken: Snapshot, options: Partial<OccurrenceOptions> = {}): Promise<Snapshot> {
    this.#now += 60_000
    const times = { began: this.#now - 2_000, ended: this.#now }
    return watchStateDirectory(this.#probes, true, async probes => ({
      snapshot: await playRun({ ...taken, ...times }, probes, {
        shared: { seconds: 70, isNew: true },
        ...options,
      }),
    })).then(({ snapshot }) => snapshot)
  }

  /** Runs the services in this order, several times. Returns the kinds and the states of the new notifications. */
  async see(taken: Snapshot, order: readonly number[] = [1, 2, 3], runs: number = 6): Promise<string[]> {
    const before: number = this.monitor.mails.length
    for (let run = 0; run < runs; run++) for (const at of order) await this.#check(at, taken)
    return this.monitor.mails.slice(before).map(mail => mail.split(':', 1).join(''))
  }

  async #check(at: number, taken: Snapshot): Promise<void> {
    const { services } = this.monitor
    const [main] = services
    const states: string[] = services.map(service => service.state)
    const previous: string = [main?.isHard ? 'HARD' : 'SOFT', main?.number, ...states, main?.output].join()
    const options = {
      about: this.#about,
      memory: this.memory,
      previous: previousResults.parse(previous),
    } as ClusterOptions
    const memory: string | undefined = await loadAlarmState(options, this.#probes)
    const snapshot = { ...(at === 1 ? await this.collect(taken) : taken), memory }
    const words: string[] = at === 1 ? [] : ['--alarm', `${at}`]
    const result = ask(snapshot, '--about', this.#about, '--previous', previous, ...words)
    const line: string | undefined = result.rest.find(each => each.startsWith(memoryLabel))
    const saved = await saveAlarmState({ ...state('OK', ''), memory: line }, options, this.#probes, this.#now)
    const rest = result.rest.map(each => (each === line ? saved.memory : each))
    this.monitor.accept(at, result.state, result.line, rest.join('\\n'))
  }

  damage(prefix: string): void {
    for (const name of this.files.keys()) if (name.startsWith(prefix)) this.files.set(name, '{')
  }
}

const served: Snapshot = withSources([log, statistics], 0, true)
const failing: Snapshot = withSources([log, statistics], 150, true)
/** Test requests succeed, but no real client is seen. */
const silent: Snapshot = withSources([log, statistics])
const oneOutage: Snapshot = withPorts({ 80: 'refused' }, silent)
const twoOutages: Snapshot = withPorts({ 80: 'refused', 443: 'refused' }, silent)

const losses: [string, (host: Host) => unknown][] = [
  ['the directory is deleted', host => host.files.clear()],
  ['the occurrences are damaged', host => host.damage('sightings-')],
  [
    'another service finds the occurrences damaged',
    host => {
      host.damage('sightings-')
      return host.collect(silent)
    },
  ],
  ['the memory is damaged', host => host.damage('pager.')],
]

describe.each(losses)('%s', (_, lose) => {
  test('an alarm about real clients becomes UNKNOWN, and ends when they are served', async () => {
    const host = new Host('clients')
    expect(await host.see(failing)).toEqual(['PROBLEM 1 CRITICAL'])
    await lose(host)
    const mails: string[] = await host.see(silent)
    expect(mails).toEqual([expect.stringMatching(/^PROBLEM . UNKNOWN/)])
    expect(host.monitor.mails.at(-1)).toContain('state directory')
    expect(host.monitor.body).toContain('--confirm-repair')
    expect((await host.see(served, undefined, 20))[0]).toBe('RECOVERY 1')
  })

  test('an alarm about a lost source ends when the source is back', async () => {
    const host = new Host('redundancy')
    await host.see(served)
    expect(await host.see(lost)).toEqual(['PROBLEM 1 UNKNOWN'])
    await lose(host)
    expect((await host.see(lost)).join()).not.toContain('RECOVERY')
    expect((await host.see(silent))[0]).toBe('RECOVERY 1')
  })

  test('a loss before the alarm does not delay its end', async () => {
    const host = new Host('clients')
    await host.see(silent)
    await lose(host)
    expect(await host.see(oneOutage)).toEqual(['PROBLEM 1 CRITICAL'])
    expect(await host.see(silent)).toEqual(['RECOVERY 1'])
  })
})

test('--confirm-repair ends the alarm, also with the memory in the output', async () => {
  const host = new Host('clients')
  host.memory = ''
  await host.see(failing)
  host.files.clear()
  await host.collect(silent)
  expect(await host.see(silent)).toEqual(['PROBLEM 1 UNKNOWN'])
  await host.collect(silent, { 'confirm-repair': true })
  expect(await host.see(silent)).toEqual(['RECOVERY 1'])
})

test('an earlier --confirm-repair does not end it', async () => {
  const host = new Host('clients')
  await host.collect(silent, { 'confirm-repair': true })
  await host.see(oneOutage)
  host.damage('pager.')
  expect(await host.see(silent)).toEqual(['PROBLEM 1 UNKNOWN'])
})

describe.each([
  ['the main service', [1, 2, 3]],
  ['a numbered service', [3, 2, 1]],
])('%s is the first to miss the deleted directory', (_, order) => {
  test('one notification names the reason, and a new outage still notifies', async () => {
    const host = new Host('clients')
    await host.see(oneOutage)
    host.files.clear()
    expect(await host.see(oneOutage, order)).toEqual(['PROBLEM 2 UNKNOWN'])
    expect(host.monitor.mails.at(-1)).toContain('state directory')
    expect(await host.see(twoOutages)).toEqual(['PROBLEM 3 CRITICAL'])
  })

  test('a second outage does not recover', async () => {
    const host = new Host('clients')
    await host.see(oneOutage)
    expect(await host.see(twoOutages)).toEqual(['PROBLEM 2 CRITICAL'])
    host.files.clear()
    expect(await host.see(twoOutages, order)).toEqual(['PROBLEM 2 UNKNOWN'])
  })
})

describe('a read-only directory', () => {
  test('sends one notification for an outage, and no RECOVERY until it is writable and clients are served', async () => {
    const host = new Host('clients')
    await host.see(served)
    host.refusal = readOnly
    expect(await host.see(served)).toEqual([])
    expect(await host.see(oneOutage)).toEqual(['PROBLEM 1 CRITICAL'])
    expect(await host.see(silent)).toEqual(['PROBLEM 1 UNKNOWN'])
    expect(`${host.monitor.mails.at(-1)} ${host.monitor.body}`).toMatch(/read-only.*findmnt -T \/store/)
    expect(await host.see(served)).toEqual([])
    host.refusal = undefined
    expect(await host.see(silent)).toEqual([])
    expect(await host.see(served)).toEqual(['RECOVERY 1'])
  })

  test('does not turn a single failed run into an alarm', async () => {
    const host = new Host('clients')
    host.refusal = readOnly
    await host.see(oneOutage, undefined, 1)
    expect(await host.see(silent)).toEqual([])
  })

  test('is one alarm of the redundancy service, which ends with its repair', async () => {
    const host = new Host('redundancy')
    host.refusal = readOnly
    expect(await host.see(lost)).toEqual(['PROBLEM 1 WARNING'])
    host.refusal = undefined
    expect(await host.see(lost)).toEqual(['RECOVERY 1'])
  })
})

test('an alarm ends as usual if the directory is switched off', async () => {
  const host = new Host('clients')
  host.refusal = failure('missing', 'it is off')
  expect(await host.see(oneOutage)).toEqual(['PROBLEM 1 CRITICAL'])
  expect(await host.see(silent)).toEqual(['RECOVERY 1'])
})
