import { describe, expect, test } from 'vitest'
import { writeSavedSnapshot } from '../../lib/cluster/wire/saved-snapshot.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { deafProbes, makeStateDirectory } from '../support/probes.ts'
import { playRun } from './next-run.ts'
import { Monitor } from './pager/monitor.ts'
import { withPorts } from './pager/support.ts'
import { reportOf, show, withReports } from './support.ts'
import {
  denied,
  failing,
  healthy,
  log,
  lost,
  pair,
  services,
  statistics,
  withSources,
} from './with-sources.ts'

/** Both services of a monitoring host, with one run in each minute. */
class Watch {
  readonly #monitors = { Clients: new Monitor('clients'), Redundancy: new Monitor('redundancy') }
  readonly #probes = { ...deafProbes, store: makeStateDirectory() }
  now: number = pair.ended

  /** Returns the new mails. */
  async see(taken: Snapshot, runs: number = 6): Promise<string[]> {
    for (let run = 0; run < runs; run++) {
      const snapshot: Snapshot = await this.call(taken, { shared: { seconds: 70, isNew: true } })
      for (const each of Object.values(this.#monitors)) each.run(snapshot)
    }
    return Object.entries(this.#monitors).flatMap(([name, { mails }]) =>
      mails.splice(0).map(each => `${name} ${each}`),
    )
  }

  call(taken: Snapshot, options?: Parameters<typeof playRun>[2]): Promise<Snapshot> {
    this.now += 60_000
    return playRun({ ...taken, began: this.now - 2_000, ended: this.now }, this.#probes, options)
  }
}

async function startWith(...snapshots: readonly Snapshot[]): Promise<Watch> {
  const watch = new Watch()
  for (const each of snapshots) await watch.see(each, each === healthy ? 1 : 4)
  return watch
}

const mails = (...patterns: readonly RegExp[]) => patterns.map(each => expect.stringMatching(each))
const without = (host: string, snapshot: Snapshot) => snapshot.views.filter(each => each.host !== host)

describe('a lost source', () => {
  test('is one UNKNOWN with the way out, until it returns', async () => {
    const watch = await startWith(healthy)
    expect(await watch.see(lost, 3)).toEqual([])
    expect(await watch.see(lost)).toEqual(
      mails(/^Redundancy PROBLEM 1 UNKNOWN: .*log of HAProxy.*permission denied/),
    )
    const byHand: Snapshot = openSnapshot(writeSavedSnapshot({ snapshot: await watch.call(lost) }))
    expect(show(byHand)).toMatch(/chmod g\+r \/log.*--forget-sources/s)
    watch.now += 100 * 86_400_000
    await watch.call(lost)
    expect(await watch.see(lost)).toEqual([])
    expect(await watch.see(healthy)).toEqual(mails(/^Redundancy RECOVERY/))
  })

  test('gets no mail of its own while its program hangs, but an earlier alarm stays', async () => {
    const report = reportOf({ host: 'd1', check: 'check_lvs_realserver' }, 'no-files', 'no file is left', {
      about: { services },
      values: { role: 'holder' },
    })
    const silent: Snapshot = withSources([log, { ...statistics, isReadable: false }])
    const hanging: Snapshot = withReports(
      { ...silent, views: [...without('d2', silent), ...without('d1', healthy)] },
      report,
    )
    expect(await (await startWith(healthy)).see(hanging)).toEqual(mails(/^Clients PROBLEM/))
    const watch = await startWith(healthy, { ...hanging, reports: silent.reports })
    await watch.see({ ...hanging, reports: silent.reports })
    expect(await watch.see(hanging)).toEqual(mails(/^Clients PROBLEM/))
  })

  test('can be forgotten, and counts again after its return', async () => {
    const watch = await startWith(healthy, lost)
    await watch.call(lost, { 'forget-sources': true })
    expect(await watch.see(lost)).toEqual(mails(/^Redundancy RECOVERY/))
    await watch.see(healthy, 1)
    expect(await watch.see(lost)).toHaveLength(1)
  })

  test('does not end in a quiet night if only visitors show it', async () => {
    const watch = await startWith(healthy, withSources([{ ...denied, needsRequests: true }, statistics]))
    expect(await watch.see(withSources([statistics]))).toEqual([])
    expect(await watch.see(healthy)).toEqual(mails(/^Redundancy RECOVERY/))
  })

  test('hides neither an outage nor a warning', async () => {
    const watch = await startWith(healthy, lost)
    expect(await watch.see(withPorts({ 80: 'refused' }, lost))).toEqual(mails(/^Clients PROBLEM 1 CRITICAL/))
    const warned: Snapshot = { ...lost, collectionErrors: [{ kind: 'no store', reason: 'the disk is full' }] }
    expect(await watch.see(warned)).toEqual(
      // The service had steady clients, and no source shows that they are back.
      mails(/^Clients PROBLEM 1 UNKNOWN.*are back/, /^Redundancy PROBLEM 1 WARNING.*state directory/),
    )
  })
})

describe('no mail comes for', () => {
  test('a source that only a call by hand could read', async () => {
    const watch = new Watch()
    await watch.call(healthy)
    expect(await watch.see(lost)).toEqual([])
  })

  test('a source that fails for a moment, again and again', async () => {
    const watch = new Watch()
    for (let round = 0; round < 4; round++)
      expect([...(await watch.see(healthy, 1)), ...(await watch.see(lost, 2))]).toEqual([])
  })

  test.each<[string, Snapshot]>([
    ['a night without visitors', withSources([statistics])],
    ['a buffered log', withSources([{ ...denied, isReadable: true, hidesRequests: true }, statistics])],
    [
      'a new website without a log',
      withSources([{ ...denied, isReadable: true, isPartial: true }, statistics]),
    ],
    ['a downtime', { ...lost, planned: ['d1', 'd2'] }],
    ['a log that the site file ignores', { ...lost, trafficSettings: [{ isOff: true }] }],
  ])('%s', async (_, snapshot) => {
    expect(await (await startWith(healthy)).see(snapshot)).toEqual([])
  })

  test('a host that has left the cluster, and returns without its log', async () => {
    const directors = pair.layout.directors.slice(0, 1)
    const alone: Snapshot = {
      ...healthy,
      layout: { ...pair.layout, directors },
      views: without('d2', healthy),
    }
    const watch = await startWith(healthy, alone)
    const views = [...without('d2', healthy), ...without('d1', lost)]
    expect(await watch.see({ ...healthy, views })).toEqual([])
  })

  test('a source behind a privileged helper that has failed', async () => {
    const doors = ['d1', 'd2'].map(host =>
      reportOf({ host, check: 'check_lvs_director' }, 'door-failed', 'the privileged helper is closed', {
        state: 'WARNING',
      }),
    )
    const watch = await startWith(healthy)
    expect(await watch.see(withReports(lost, ...doors))).toEqual(mails(/the privileged helper is closed/))
  })
})

describe('an alarm of Clients that rests on a log', () => {
  test.each<[string, Snapshot]>([
    ['the log', lost],
    ['the log of one website', withSources([{ ...denied, isReadable: true, isPartial: true }, statistics])],
    [
      'the agent',
      {
        ...lost,
        views: without('d1', healthy),
        collectionErrors: [{ kind: 'silent agent', host: 'd1', transport: 'ssh', reason: 'refused' }],
      },
    ],
  ])('has no RECOVERY while %s is lost', async (_, snapshot) => {
    const watch = await startWith(failing)
    const seeClients = async (each: Snapshot) =>
      (await watch.see(each)).filter(mail => mail.startsWith('Clients'))
    expect(await seeClients(snapshot)).toEqual(mails(/^Clients PROBLEM 1 UNKNOWN: The check cannot tell/))
    expect(await seeClients(healthy)).toEqual(mails(/^Clients RECOVERY/))
  })

  test('gives one mail, although both directors lose their logs', async () => {
    expect(await (await startWith(failing)).see(lost)).toEqual(
      mails(/^Clients .*served\. d1 has lost the log of HAProxy/),
    )
  })

  test('ends although another source is lost', async () => {
    const watch = await startWith(failing)
    const repaired: Snapshot = withSources([log, { ...denied, name: statistics.name }], 0)
    expect(await watch.see(repaired)).toEqual(mails(/^Clients RECOVERY/, /^Redundancy PROBLEM 1 UNKNOWN/))
  })

  test('ends with a failover', async () => {
    const watch = await startWith(failing)
    const swapped = [...without('d2', healthy), ...without('d1', lost)].map(each => ({
      ...each,
      host: each.host === 'd1' ? 'd2' : 'd1',
    }))
    expect(await watch.see({ ...lost, views: swapped }, 1)).toEqual(mails(/^Clients RECOVERY/))
  })

  test('stays as it is while other sources still show the harm', async () => {
    const watch = await startWith(withSources([log, statistics], 20))
    const sent: string[] = await watch.see(withSources([denied, statistics], 20))
    expect(sent.filter(each => each.startsWith('Clients'))).toEqual([])
  })
})

test('a check that times out during an alarm sends no RECOVERY', async () => {
  const late = reportOf({ host: 'd1', check: 'check_lvs_realserver' }, 'not-checked', 'no result in time', {
    state: 'UNKNOWN',
  })
  const watch = new Watch()
  const see = async (snapshot: Snapshot) =>
    (await watch.see(snapshot)).filter(each => each.startsWith('Clients'))
  await see(failing)
  expect(await see(withReports(withSources([]), late))).toEqual([expect.stringContaining('UNKNOWN')])
  expect(await see(healthy)).toEqual([expect.stringContaining('RECOVERY')])
})

test.each([
  [
    'an unreadable file',
    { isReadable: false, hidesRequests: true, reason: 'permission denied' },
    ['Redundancy'],
  ],
  ['a readable file', { isReadable: true }, []],
] as const)('a log moves to %s', async (_, next, mails) => {
  const watch = new Watch()
  await watch.see(withSources([{ name: 'the access log /old', isReadable: true }], 0))
  const sent = await watch.see(withSources([{ name: 'the access log /new', ...next }]))
  expect(sent.map(each => each.split(' ')[0])).toEqual(mails)
})
