/** record-shared-causes.ts has saved these snapshots, and describes their pair. In `blog`, its back end refuses connections. */

import { describe, expect, it } from 'vitest'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { readMemory, type SavedAlarmState, writeMemory } from '../../lib/cluster/wire/alarm-state.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { showStatus } from '../lab/runner/answers.ts'
import { readSnapshot } from '../lab/runner/recorded.ts'
import { openSnapshot, readTexts } from '../lab/runner/snapshot-files.ts'
import { Monitor } from './pager/monitor.ts'
import { ask } from './pager/support.ts'
import { reportOf, withReports } from './support.ts'

const texts = readTexts(new URL('../fixtures/saved-looks/shared-causes.txt.zst', import.meta.url))
const open = (name: string): Snapshot => openSnapshot(texts.get(name) ?? '')
const listKinds = (snapshot: Snapshot) => makeCluster(snapshot).faults.map(({ shared }) => shared?.kind)
const withoutPast = (snapshot: Snapshot): Snapshot => ({
  ...snapshot,
  past: undefined,
  occurrences: undefined,
})

function shift(snapshot: Snapshot, minutes: number): Snapshot {
  return { ...snapshot, began: snapshot.began + minutes * 60_000, ended: snapshot.ended + minutes * 60_000 }
}

describe('pools that fail together', () => {
  it.each([
    [
      'filter',
      'all 6 websites. d1 and d2 reach none of their backends: connection timed out',
      'ACCEPT was removed',
    ],
    ['port', 'reach no backend on port 8080', 'blocks port 8080'],
    ['subnet', 'reach no backend in 198.51.100.0/24', 'DROP was added'],
    ['switch', 'reach no backend in 198.51.100.0/24: connection timed out', 'ip route get 198.51.100.33'],
    ['host', 'cannot reach backends shop1 and www2 on 192.0.2.32', 'ping -c 3 192.0.2.32'],
  ])('have one cause, and its change or step: %s', (name, cause, step) => {
    const { line, rest, mail } = ask(open(name), '--about', 'clients')
    expect(line).toContain(cause)
    expect([line, ...rest.slice(0, 2)].join()).toContain(step)
    expect(mail).not.toContain('[CRITICAL]')
  })

  it('are one fault with IPVS too, together with the lost pings', () => {
    const snapshot: Snapshot = openSnapshot(readSnapshot('random-changes/dr/output-policy-2'))
    expect(listKinds(snapshot)).toEqual(['all'])
    expect(ask(snapshot, '--about', 'clients').line).toContain('none of their real servers')
  })

  it('are one fault if their certificate has expired on two VIPs', () => {
    const { faults } = makeCluster(open('certificate'))
    expect(faults.map(({ impacts }) => new Set(impacts.map(({ target }) => target)).size)).toEqual([2])
  })

  it('are one fault of the standby', () => {
    expect(ask(open('standby'), '--about', 'clients').state).toBe('OK')
    expect(ask(open('standby'), '--about', 'redundancy').line).toContain('d2 reaches none of its backends')
  })

  it('share the resolver', () => {
    const { mail } = ask(withoutPast(open('resolver')), '--about', 'clients')
    expect(mail).toMatch(/cannot resolve the names of 3 backends\n.*Check the name servers/)
  })

  it('stay apart if only two hosts die, although that empties a subnet, or if they fail in different ways', () => {
    expect(listKinds(open('two-hosts'))).toEqual([undefined, undefined])
    expect(listKinds(open('route'))).toEqual([undefined, undefined])
    expect(listKinds(open('subnet-and-blog'))).toEqual(['subnet', undefined])
  })

  it('do not count a network fault of the monitoring host among their causes', () => {
    const snapshot: Snapshot = open('filter')
    const ping = reportOf({ host: '192.0.2.10', check: 'check_vip_ping' }, 'own-network', 'no route', {
      state: 'UNKNOWN',
    })
    const { faults } = makeCluster(withReports(snapshot, ping))
    expect(faults[0]?.shared?.kind).toBe('all')
    expect(faults[0]?.alike.map(({ rule }) => rule)).not.toContain('own-network')
  })

  it('do not include a pool that has been down for an hour', () => {
    const age = (_: string, value: { name?: string }) =>
      value?.name === 'blog1' ? { ...value, seconds: 3600 } : value
    expect(listKinds(JSON.parse(JSON.stringify(open('filter'), age)))).toEqual(['all', undefined])
  })
})

describe('the mails about a shared cause', () => {
  function play(...scenes: readonly (string | Snapshot)[]): string[] {
    const monitor = new Monitor('clients')
    for (const each of scenes) monitor.settle(typeof each === 'string' ? open(each) : each)
    return monitor.mails.map(each => each.replace(/ CRITICAL: Clients get errors from|\. .*/g, ''))
  }

  it('are one if the pools fall and recover one by one', () => {
    expect(play('first-pool', 'subnet', 'first-pool')).toEqual(['PROBLEM 1 api.example.com'])
  })

  it('report a pool that follows much later', () => {
    expect(play(shift(open('first-pool'), -10), 'subnet')).toEqual([
      'PROBLEM 1 api.example.com',
      'PROBLEM 2 wiki.example.com',
    ])
  })

  it('report it during another outage', () => {
    expect(play('blog', 'filter')).toEqual([
      'PROBLEM 1 blog.example.com',
      expect.stringMatching(/^PROBLEM 2/),
    ])
  })

  it('report another fault that begins meanwhile, but only once', () => {
    const mails: string[] = play('subnet', 'subnet-and-blog', 'last-pool-and-blog', 'blog')
    expect(mails.filter(each => each.startsWith('PROBLEM')).slice(1)).toEqual(['PROBLEM 2 blog.example.com'])
  })

  it('report a stopped service that the cause has hidden', () => {
    expect(play('filter', 'blog')).toEqual(['PROBLEM 1 all 6 websites', 'PROBLEM 2 blog.example.com'])
  })

  it('report a pool that stays silent after the repair, but not at once', () => {
    expect(play('filter', 'first-pool')).toHaveLength(1)
    expect(play('filter', 'first-pool', shift(open('first-pool'), 3)).slice(1)).toEqual([
      'PROBLEM 2 api.example.com',
    ])
  })

  it('do not include one of Redundancy for the same host', () => {
    expect(ask(open('host'), '--about', 'redundancy').state).toBe('OK')
  })

  it('do not come again with the memory of 0.12.0, which had a fault for each pool', () => {
    const keys: string[] = ['www', 'shop', 'api', 'wiki', 'blog', 'docs'].map(
      each => ` for part ${each}.example.com`,
    )
    const seen = new Map(
      ['', ' for all', ...keys].map(each => [`TCP 192.0.2.10:443${each}`, 'CRITICAL' as const]),
    )
    const memory: SavedAlarmState = {
      stamp: '1',
      seen,
      seenState: 'CRITICAL',
      state: 'CRITICAL',
      told: [seen],
      ended: [],
      notices: [],
    }
    const monitor = new Monitor('clients', 1)
    monitor.accept(1, 'CRITICAL', '', writeMemory(memory))
    expect(monitor.settle(open('filter'))).toEqual([])
    expect(readMemory(monitor.services[0]?.output ?? '')?.seen).toEqual(seen)
  })
})

it.each([
  ['random-changes/nat/forwarding', /^fault.*no answer.*200 kbit/m],
  ['random-changes/dr/lb-kind-3', /^(?:fault|fix).*ip_forward/m],
])('%s has no false second cause', (name, cause) => {
  const output: string = showStatus(openSnapshot(readSnapshot(name)))
  expect(output).toContain('CRITICAL')
  expect(output).not.toMatch(cause)
})
