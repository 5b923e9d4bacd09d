import { describe, expect, test } from 'vitest'
import { findFirstExpiry } from '../../lib/cluster/commands/status/page/certificates.ts'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { listTables } from '../../lib/cluster/report/measurements.ts'
import { listTakeovers } from '../../lib/cluster/report/takeovers.ts'
import type { HostView, Instance, InstanceHistory } from '../../lib/cluster/wire/answer.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { healthy, recorded } from './support.ts'

const web = 'TCP 192.0.2.10:80'
const findTables = (facts: Snapshot, key: string) =>
  listTables(makeCluster(facts)).filter(({ service }) => service === key)
const find = (facts: Snapshot, key: string) => {
  const cluster = makeCluster(facts)
  const service = cluster.services.find(each => each.key === key)
  return service && { ...service, expiry: findFirstExpiry([service], cluster) }
}
const change = (facts: Snapshot, host: string, own: Partial<HostView>): Snapshot => ({
  ...facts,
  views: facts.views.map(view => (view.host === host ? { ...view, ...own } : view)),
})

test('the table of the director with the VIP comes first', () => {
  const list = (facts: Snapshot) => findTables(facts, web).map(each => [each.director, each.isActive])
  expect(list(healthy)).toEqual([
    ['d1', true],
    ['d2', false],
  ])
  expect(list(recorded('keepalived-stopped'))).toEqual([
    ['d2', true],
    ['d1', false],
  ])
})

test('a real server that keepalived has removed is down, and has neither weight nor connections', () => {
  const servers = findTables(recorded('real-server-gone'), web)[0]?.servers ?? []
  const [down, ...others] = servers.filter(({ isUp }) => !isUp)
  expect(others).toEqual([])
  expect(down).toEqual({ ...down, configuredWeight: 1, weight: undefined, entries: undefined })
})

test('a service has its time and the days of its certificate', () => {
  expect(find(recorded('certificate-expires'), 'TCP 192.0.2.10:443')).toMatchObject({
    expiry: { left: '9 days' },
    responseSeconds: expect.any(Number),
  })
  expect(find(recorded('certificate-on-one'), 'TCP 192.0.2.10:443')?.expiry?.left).toBe('expired')
  expect(find(healthy, web)?.expiry).toBeUndefined()
  expect(find(recorded('no-master'), web)?.responseSeconds).toBeUndefined()
})

test('a virtual server that only the kernel has comes last', () => {
  const facts = recorded('virtual-server-added-by-hand')
  const known = new Set(facts.layout.services.map(({ key }) => key))
  const tables = listTables(makeCluster(facts))
  const added = tables.slice(tables.findIndex(({ service }) => !known.has(service)))
  expect(added.map(({ director, service }) => [director, known.has(service)])).toEqual([['d1', false]])
})

describe('connections', () => {
  const table: HostView['table'] = [
    {
      key: web,
      scheduler: 'rr',
      servers: [
        ['192.0.2.22', 80, 'DR', 1, 9],
        ['192.0.2.21', 80, 'DR', 0, 4],
      ],
    },
  ]
  const list = (facts: Snapshot) =>
    findTables(facts, web)[0]
      ?.servers.slice(0, 2)
      .map(each => [each.name, each.isUp, each.entries, each.connections, each.total])

  test('follow the order of the table', () => {
    const traffic = { connections: 90, packetsIn: 1, packetsOut: 0, bytesIn: 60, bytesOut: 0 }
    const kernel = { settings: {}, services: [{ key: web, open: [5, 1] }] }
    const counters = [{ key: web, traffic, connections: [70, null] }]
    expect(list(change(healthy, 'd1', { table, kernel, counters }))).toEqual([
      ['r1', false, 4, 1, undefined],
      ['r2', true, 9, 5, 70],
    ])
  })

  test('an older agent only sends their sum', () => {
    expect(list(change(healthy, 'd1', { table, kernel: undefined, counters: undefined }))?.[1]).toEqual([
      'r2',
      true,
      9,
      undefined,
      undefined,
    ])
  })

  test('are unknown in a table of ipvsadm -S', () => {
    const facts = change(healthy, 'd1', { table, kernel: { settings: {} } })
    const reports = facts.reports.map(each => ({
      ...each,
      observed: { ...each.observed, countsConnections: false },
    }))
    expect(list({ ...facts, reports })?.[1]).toEqual(['r2', true, undefined, undefined, undefined])
  })
})

describe('the last takeover', () => {
  const since = healthy.ended - 60_000
  const measure = (
    master: InstanceHistory['master'],
    idle?: InstanceHistory['idle'],
    role: Instance['role'] = 'BACKUP',
    ahead = 0,
    duration = 0,
  ) => {
    const instance = { name: 'VI_1', held: [], notHeld: [] }
    const views: HostView[] = [
      {
        host: 'd1',
        clock: { ahead, error: 50 },
        instances: [{ ...instance, role: 'MASTER', past: { upsets: [], master } }],
      },
      { host: 'd2', instances: [{ ...instance, role, past: { upsets: [], idle } }] },
    ]
    return listTakeovers(makeCluster({ ...healthy, began: healthy.ended - duration, views })).map(
      ({ time, kind }) => [time, kind],
    )
  }

  test('a start is only a failover if another director was MASTER until then', () => {
    expect(measure({ since, kind: 'start' }, { seconds: 62, isExact: false })).toEqual([[since, 'start']])
    expect(measure({ since, kind: 'start' }, { seconds: 62, isExact: true })).toEqual([[since, 'failover']])
  })

  test('that also holds if the former MASTER has answered early in a long run', () => {
    const measureLong = (seconds: number) =>
      measure({ since, kind: 'start' }, { seconds, isExact: true }, 'BACKUP', 0, 28_000)
    expect(measureLong(33)).toEqual([[since, 'failover']])
    expect(measureLong(600)).toEqual([[since, 'start']])
  })

  test('a wrong clock is corrected, but a slow answer does not move the time', () => {
    expect(measure({ since, kind: 'failover' }, undefined, 'BACKUP', 30_000)).toEqual([
      [since - 30_000, 'failover'],
    ])
    expect(measure({ since, kind: 'failover' }, undefined, 'BACKUP', 400)).toEqual([[since, 'failover']])
  })

  test('with older agents, the log of the former MASTER shows it', () => {
    expect(measure(undefined, { seconds: 60, isExact: true })).toEqual([[since, 'failover']])
  })

  test('a MASTER that returns from its own fault has not taken over', () => {
    const measureAfter = (seconds: number, isExact: boolean) =>
      measure({ since, kind: 'failover' }, { seconds, isExact }, 'FAULT')
    expect(measureAfter(3_600, true)).toEqual([[since, 'return']])
    expect(measureAfter(65, false)).toEqual([[since, 'return']])
    expect(measureAfter(100, true)).toEqual([[since, 'failover']])
    expect(measureAfter(20, false)).toEqual([[since, 'failover']])
  })

  test('the end of a split brain is not a failover', () => {
    expect(measure({ since, kind: 'start' }, { seconds: 48, isExact: true })).toEqual([[since, 'start']])
    expect(measure({ since, kind: 'before the log' }, { seconds: 10, isExact: true })).toEqual([
      [since, 'before the log'],
    ])
  })

  test('it is unknown without a log, and with two MASTERs', () => {
    expect(measure(undefined)).toEqual([])
    expect(measure({ since, kind: 'failover' }, undefined, 'MASTER')).toEqual([])
  })
})

test('a real server that answers as the sorry server is not up', () => {
  const twin = { address: '192.0.2.21', port: 80, method: 'DR', isSorry: true } as const
  const services = healthy.layout.services.map(each => ({ ...each, servers: [...each.servers, twin] }))
  const measure = (hasSorryTwin?: true) => {
    const table: HostView['table'] = [
      { key: web, scheduler: 'rr', hasSorryTwin, servers: [[twin.address, 80, 'DR', 1, 0]] },
    ]
    const own = findTables(
      change({ ...healthy, layout: { ...healthy.layout, services } }, 'd1', { table }),
      web,
    )[0]
    return { isSorryActive: own?.isSorryActive, up: own?.servers.filter(({ isUp }) => isUp).length }
  }
  expect(measure()).toEqual({ isSorryActive: false, up: 1 })
  expect(measure(true)).toEqual({ isSorryActive: true, up: 0 })
})
