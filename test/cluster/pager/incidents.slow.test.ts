import { describe, expect, test } from 'vitest'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import {
  follows,
  isReplicationBroken,
  type Replication,
} from '../../../lib/host/requests/handshake/replication.ts'
import type { StoredText } from '../../../lib/host/state/state-directory.ts'
import { pairRecordings, readSnapshot } from '../../lab/runner/recorded.ts'
import { openSnapshot } from '../../lab/runner/snapshot-files.ts'
import { deafProbes, makeTimedStateDirectory } from '../../support/probes.ts'
import { playRun } from '../next-run.ts'
import { healthy, recorded, reportOf, show, withReports } from '../support.ts'
import { Monitor } from './monitor.ts'
import { ask, withPorts } from './support.ts'

/** The service Redundancy, with one look a minute. */
class Watch {
  readonly monitor = new Monitor('redundancy')
  now = healthy.ended
  last = healthy
  canStore = true
  readonly #files = new Map<string, StoredText>()

  /** Returns the kinds of the new mails. */
  async see(snapshot: Snapshot, minutes: number): Promise<string[]> {
    const { length } = this.monitor.mails
    const probes: Probes = {
      ...deafProbes,
      store: {
        ...makeTimedStateDirectory(this.#files, () => this.now),
        ...(!this.canStore && { write: async () => failure('denied', 'the disk is full') }),
      },
    }
    for (let count = 0; count < minutes; count++) {
      this.now += 60_000
      const taken = { ...snapshot, began: this.now - 2_000, ended: this.now }
      this.last = await playRun(taken, probes)
      this.monitor.run(this.last)
    }
    return this.monitor.mails.slice(length).map(each => each.split(':', 1).join())
  }
}

describe('a lost real server', () => {
  const lost = recorded('service-stopped')

  test('an alarm of 0.11.0 about a drained server neither ends nor repeats after the upgrade', async () => {
    const watch = new Watch()
    const output =
      'for the next check: eJyLVjJU0omOVkoxjCkpT81MzyjRTclMS0stKlYoMlHSUQp3DPLz9HNXio1FsJFY0cRpjQYhCJVXmpOjAyJiYwEqmSZ2'
    Object.assign(watch.monitor.services[0] ?? {}, { state: 'WARNING', number: 1, output })
    expect(await watch.see(recorded('real-server-drained-by-hand'), 10)).toEqual([])
    expect(await watch.see(healthy, 3)).toEqual(['RECOVERY 1'])
  })

  test.each([
    'service-stopped',
    'real-server-gone',
    'real-server-inhibited',
    'real-server-drained-by-hand',
    'removed-in-right-order',
  ])('%s: the mail waits, but status does not', async scene => {
    const watch = new Watch()
    expect(await watch.see(recorded(scene), 5)).toEqual([])
    expect(show(watch.last)).toMatch(/^shop is (WARNING|CRITICAL)/)
    expect(ask(watch.last, '--about', 'redundancy').state).toBe('WARNING')
    expect(await watch.see(recorded(scene), 20)).toEqual(['PROBLEM 1 WARNING'])
    expect(await watch.see(healthy, 3)).toEqual(['RECOVERY 1'])
  })

  test('a deploy in every ten minutes sends nothing, but a crash in every third one does', async () => {
    const watch = new Watch()
    const repeat = async (down: number, up: number) => {
      for (let count = 0; count < 6; count++) await watch.see(lost, down).then(() => watch.see(healthy, up))
      return watch.monitor.mails.length
    }
    expect(await repeat(2, 8)).toBe(0)
    expect(await repeat(2, 1)).toBeGreaterThan(0)
  })

  test('no mail waits with a grace period of 0, or without a store', async () => {
    expect(await new Watch().see({ ...lost, grace: 0 }, 2)).toEqual(['PROBLEM 1 WARNING'])
    expect(await Object.assign(new Watch(), { canStore: false }).see(lost, 2)).toEqual(['PROBLEM 1 WARNING'])
  })

  test('an alarm from before an upgrade stays', async () => {
    const watch = new Watch()
    expect(watch.monitor.settle(lost)).toHaveLength(1)
    expect(await watch.see(lost, 9)).toEqual([])
  })
})

describe.each(['mariadb-pair', 'postgresql-patroni'])('a replica of %s', shape => {
  const snapshot: Snapshot = openSnapshot(readSnapshot(`booted/${shape}/replication-stopped`))
  const withReplica = (replication: Replication): Snapshot => ({
    ...snapshot,
    replicas: snapshot.replicas?.map(each =>
      isReplicationBroken(each) ? { ...each, reason: undefined, ...replication } : each,
    ),
  })
  const start = (): Watch => Object.assign(new Watch(), { now: snapshot.ended })

  test('may pause for the grace period', async () => {
    const [watch, paused] = [start(), withReplica({ state: 'stopped', reason: 'paused' })]
    expect(await watch.see(paused, 5)).toEqual([])
    expect(await watch.see(paused, 5)).toEqual(['PROBLEM 1 WARNING'])
    expect(await watch.see(withReplica(follows), 3)).toEqual(['RECOVERY 1'])
  })

  test('may lag for the grace period, but an error never waits', async () => {
    const behind: Snapshot = withReplica({ state: 'behind', seconds: 400 })
    expect(await start().see({ ...behind, grace: 900 }, 3)).toEqual([])
    for (const each of [behind, snapshot]) expect(await start().see(each, 2)).toEqual(['PROBLEM 1 WARNING'])
  })
})

describe('a line in the log', () => {
  const logged = (seconds: number) =>
    withReports(
      healthy,
      reportOf({ host: 'd1', check: 'check_lvs_director' }, 'log-errors', 'interface eth0 went down', {
        state: 'WARNING',
        variant: 'link-down',
        values: { times: 1, seconds },
      }),
    )

  test('belongs to the boot that explains it, but a later one notifies', async () => {
    const watch = new Watch()
    expect(await watch.see(recorded('host-gone'), 4)).toEqual(['PROBLEM 1 WARNING'])
    expect(await watch.see(logged(180), 1)).toEqual(['RECOVERY 1'])
    for (const seconds of [240, 300, 360]) expect(await watch.see(logged(seconds), 1)).toEqual([])
    expect(await watch.see(logged(10), 2)).toEqual(['PROBLEM 1 WARNING'])
  })

  test('belongs to a downtime that has ended', async () => {
    const watch = new Watch()
    await watch.see({ ...healthy, planned: ['d1'] }, 5)
    for (const seconds of [180, 240, 300]) expect(await watch.see(logged(seconds), 1)).toEqual([])
  })

  test('notifies while the other director has been away for long', async () => {
    const watch = new Watch()
    const away = recorded('standby-killed')
    await watch.see(away, 10)
    expect(await watch.see(withReports(away, ...logged(10).reports.slice(-1)), 3)).toEqual([
      'PROBLEM 2 WARNING',
    ])
  })
})

test('a monitoring host that is cut off neither begins nor ends an alarm about the reserve', () => {
  const cutOff: Snapshot = {
    ...healthy,
    reports: [],
    views: [],
    problem: { text: 'it is cut off', isCutOff: true },
  }
  const monitor = new Monitor('redundancy')
  const away = recorded('standby-killed')
  expect([cutOff, away, cutOff, away, healthy].map(each => monitor.settle(each).length)).toEqual([
    0, 1, 0, 0, 1,
  ])
  expect(ask(cutOff, '--about', 'redundancy').state).toBe('UNKNOWN')
})

describe('one incident has no second PROBLEM', () => {
  const warn = (host: string, check: string, rule: string) =>
    reportOf({ host, check }, rule, rule, { state: 'WARNING' })
  const typo = warn('d2', 'check_keepalived_config', 'unknown-keyword')
  const unloaded = (host: string) => warn(host, 'check_lvs_director', 'config-not-loaded')

  test('if a file with a mistake stays unloaded, but the file of another director counts', async () => {
    const watch = new Watch()
    expect(await watch.see(withReports(healthy, typo), 4)).toEqual(['PROBLEM 1 WARNING'])
    expect(await watch.see(withReports(healthy, typo, unloaded('d2')), 4)).toEqual([])
    expect(watch.monitor.services[0]?.output).toContain('config-not-loaded')
    expect(await watch.see(withReports(healthy, typo, unloaded('d1')), 4)).toEqual(['PROBLEM 2 WARNING'])
  })

  test('if a wider outage hides an empty pool, but the pool counts afterwards', async () => {
    const empty = pairRecordings.open('standby-not-allowed-by-back-ends')
    const watch = new Watch()
    expect(await watch.see(withPorts({ 80: 'refused', 443: 'refused' }, empty), 4)).toEqual([])
    expect(await watch.see(empty, 4)).toEqual(['PROBLEM 1 WARNING'])
  })
})

test('a possible cause follows the harm that it may explain', () => {
  const typo = reportOf({ host: 'd1', check: 'check_keepalived_config' }, 'unknown-keyword', 'a typo', {
    state: 'WARNING',
    about: { vips: ['192.0.2.10'] },
  })
  const snapshot = withPorts({ 8080: 'slow' }, withReports(recorded('ip-forward-off'), typo))
  expect(ask(snapshot, '--about', 'redundancy').line).toMatch(
    /^Clients wait too long for 192.0.2.10:8080. Probably the cause/,
  )
})
