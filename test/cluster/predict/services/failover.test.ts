import { describe, expect, test } from 'vitest'
import type { Cluster } from '../../../../lib/cluster/model/cluster.ts'
import { judgeServices } from '../../../../lib/cluster/predict/services/judge.ts'
import { moveServices } from '../../../../lib/host/simulation/ipvs/move.ts'
import { format, instance, key, makePair, virtualServer, web1, web2, web3, withSync } from './pair.ts'

interface Failover {
  readonly isPlanned?: boolean
  /** The instances that move to lvs2. By default all. */
  readonly only?: readonly string[]
  readonly leaders?: ReadonlyMap<string, string>
  /** Seconds from the event. */
  readonly after?: number
}

function failOver(cluster: Cluster, { isPlanned = false, only, leaders, after = 3.6 }: Failover = {}) {
  const { situation } = cluster
  const vips = (situation.directors[0]?.model.instances ?? []).map(({ name, vips: own }) => ({
    instance: name,
    vips: own.map(({ address }) => address),
    before: ['lvs1'],
    after: [(only?.includes(name) ?? true) ? 'lvs2' : 'lvs1'],
    settled: { least: after, most: after },
    obstacles: [],
  }))
  const services = moveServices(situation, { after: situation, vips }, leaders)
  return { services, first: services[0], concerns: format(judgeServices(cluster, services, { isPlanned })) }
}

const plain = virtualServer()
const twoOfThree = { weights: { [web1]: 1, [web2]: 1 } }
const starting = { also: { keepalived: 'stopped', table: undefined, kernel: undefined } } as const

describe('the real servers after a failover', () => {
  test('equal tables are safe, even if a real server is down on both directors', () => {
    expect(failOver(makePair(plain)).first).toMatchObject({
      key,
      director: 'lvs2',
      after: [web1, web2, web3],
      broken: 0,
    })
    expect(failOver(makePair(plain, twoOfThree, twoOfThree)).concerns).toEqual([])
  })
  test('a virtual server that a reload adds is not missing from the table', () => {
    const [{ situation: before }, { situation }] = [makePair(''), makePair(plain, { also: { table: [] } })]
    const vips = [{ instance: 'VI_1', vips: ['192.0.2.10'], before: [], after: ['lvs1'], obstacles: [] }]
    expect(moveServices(before, { after: situation, vips })).toMatchObject([{ outcome: 'served' }])
  })
  test('a VIP that stays has no course', () => {
    expect(failOver(makePair(plain), { only: [] }).services).toEqual([])
  })
  test.each([
    [
      'lacks a real server',
      plain,
      twoOfThree,
      /^WARNING fewer-servers.*web3 gets clients from lvs1, but none from lvs2$/,
    ],
    ['has no real server', plain, { weights: {} }, /^CRITICAL no-server-would-remain/],
    [
      'lacks the virtual server',
      plain,
      { also: { table: [] } },
      /^CRITICAL service-would-be-missing.*IPVS table of lvs2/,
    ],
    [
      'has another file',
      plain,
      { config: '' },
      /^CRITICAL service-would-be-missing.*keepalived.conf of lvs2/,
    ],
    [
      'uses the sorry server',
      virtualServer('sorry_server 192.0.2.29 80'),
      { weights: { '192.0.2.29': 1 } },
      /^CRITICAL sorry-server/,
    ],
    [
      'hashes to weight 0',
      virtualServer('lb_algo sh'),
      { weights: { [web1]: 1, [web2]: 0 } },
      /^CRITICAL clients-would-be-refused/,
    ],
  ])('the standby %s', (_, config, standby, expected) => {
    expect(failOver(makePair(config, {}, standby)).concerns).toEqual([expect.stringMatching(expected)])
  })
  test('an outage that both directors have is not caused by the failover', () => {
    expect(failOver(makePair(plain, { weights: {} }, { weights: {} })).concerns).toEqual([])
  })
  test('a real server that is only drained on the active director gets clients again', () => {
    const active = { config: virtualServer('', { [web1]: '', [web2]: '', [web3]: 'weight 0' }) }
    expect(failOver(makePair(plain, active)).concerns).toEqual([
      expect.stringMatching(/^WARNING drained-server.*web3 gets/),
    ])
  })
})

describe('a director whose health checks have not run', () => {
  test('with ha_suspend it uses a dead real server until its check has failed', () => {
    const { first, concerns } = failOver(makePair(virtualServer('ha_suspend'), twoOfThree))
    expect(first).toMatchObject({ after: [web1, web2], wrong: [web3], noticed: { most: 10 } })
    expect(concerns).toEqual([
      expect.stringMatching(/^WARNING dead-server-would-be-used.*web3 for up to 10 s/),
    ])
    expect(failOver(makePair(virtualServer('ha_suspend'))).concerns).toEqual([])
  })
  test('with ha_suspend and alpha its empty table is only a delay', () => {
    const { first, concerns } = failOver(makePair(virtualServer('ha_suspend\nalpha'), {}, { weights: {} }))
    expect(first?.after).toHaveLength(3)
    expect(concerns).toEqual([
      expect.stringMatching(/^WARNING servers-would-come-late.*up to 5 s, because with ha_suspend/),
    ])
  })
  test('after a start it uses a dead real server, unless it waits long enough', () => {
    const cluster = makePair(plain, twoOfThree, starting)
    expect(failOver(cluster).concerns).toEqual([
      expect.stringMatching(/^WARNING dead-server.*up to 6.4 s, because after a start/),
    ])
    expect(failOver(cluster, { after: 30 }).concerns).toEqual([])
  })
  test('after a start with alpha it has no real server at first', () => {
    const cluster = makePair(virtualServer('alpha'), twoOfThree, starting)
    expect(failOver(cluster).concerns).toEqual([
      expect.stringMatching(/^WARNING servers-would-come-late.*up to 1.4 s/),
    ])
  })
})

describe('open connections', () => {
  const synced = withSync + plain
  const three = { open: { [web1]: 2, [web2]: 1 }, prints: { idle: 'aaaabbbb', busy: 'cccc' } }

  test('without a sync daemon all break, but only planned work warns', () => {
    const cluster = makePair(plain, three)
    expect(failOver(cluster)).toMatchObject({ first: { broken: 3 }, concerns: [] })
    expect(failOver(cluster, { isPlanned: true }).concerns).toEqual([
      expect.stringMatching(/^WARNING.*3 open connections break/),
    ])
  })
  test('a copy counts, also if the connection has ended between the two readings', () => {
    const cluster = makePair(synced, three, { prints: { busy: 'aaaacccc', closed: 'bbbb' } })
    expect(failOver(cluster, { isPlanned: true })).toMatchObject({ first: { broken: 0 }, concerns: [] })
  })
  test('a young connection without a copy is only advice', () => {
    const cluster = makePair(synced, three, { prints: { idle: 'aaaabbbb' } })
    const { first, concerns } = failOver(cluster, { isPlanned: true })
    expect(first).toMatchObject({ broken: 0, young: 1 })
    expect(concerns).toEqual([expect.stringMatching(/^OK connections-may-break/)])
  })
  test('old copies of other connections do not help', () => {
    const cluster = makePair(synced, three, { open: { [web1]: 3 }, prints: { idle: 'ddddeeeeffff' } })
    expect(failOver(cluster)).toMatchObject({ first: { broken: 2, loss: 'not copied' }, concerns: [] })
  })
  test('the sync fails if no copy of an ended connection arrives', () => {
    const active = { ...three, sample: { ended: 8 } }
    expect(failOver(makePair(synced, active)).concerns).toEqual([
      expect.stringMatching(/^WARNING sync-would-not-help: 3 open/),
    ])
    expect(failOver(makePair(synced, active, { sample: { endedCopies: 1 } })).concerns).toEqual([])
    expect(failOver(makePair(synced, { ...active, settings: { sync_persist_mode: 1 } })).concerns).toEqual([])
  })
  test('the sync fails if a daemon does not run', () => {
    const problems = [{ rule: 'sync-daemon-missing', state: 'WARNING', text: '' }] as const
    const report = {
      host: 'lvs2',
      check: 'check_lvs_director',
      target: '',
      state: 'WARNING',
      problems,
      metrics: [],
    } as const
    expect(failOver(makePair(synced, three, {}, [report])).concerns).toEqual([
      expect.stringMatching(/^WARNING sync-would-not-help: 3 open/),
    ])
  })
  test.each([
    [100_000, 0.8, 97_000, 0],
    [100_000, 0, 20_000, 0],
    [100_000, 0.8, 20_000, 60_000],
  ])('of %d with an idle share of %d and %d copies, %d break', (open, idleShare, copies, broken) => {
    const sample = { isWhole: false, hasFingerprints: false, idleShare }
    const cluster = makePair(synced, { open: { [web1]: open }, sample }, { open: { [web1]: copies }, sample })
    expect(failOver(cluster).first?.broken).toBe(broken)
  })
  test('a director that has just started has no copies', () => {
    expect(failOver(makePair(synced, three, starting)).first).toMatchObject({ broken: 3, loss: 'start' })
  })
  test('an older agent leaves them unknown', () => {
    const cluster = makePair(synced, { also: { kernel: undefined } })
    expect(failOver(cluster).first?.broken).toBeUndefined()
    expect(failOver(cluster).concerns).toEqual([])
    expect(failOver(cluster, { isPlanned: true }).concerns).toEqual([
      expect.stringMatching(/^UNKNOWN.*agent of lvs1/),
    ])
  })
  test('sloppy_tcp saves them only with the same hash', () => {
    const settings = { sloppy_tcp: 1 }
    const hashed = virtualServer('lb_algo sh')
    const weights = { [web2]: 1, [web1]: 1, [web3]: 1 }
    expect(failOver(makePair(hashed, three, { settings })).first?.broken).toBe(0)
    expect(failOver(makePair(hashed, three, { settings, weights })).first).toMatchObject({
      broken: 3,
      loss: 'other hash',
    })
    expect(failOver(makePair(plain, three, { settings })).first?.broken).toBe(3)
  })
})

describe('several instances', () => {
  const instances = instance('VI_1', 1, '192.0.2.10') + instance('VI_2', 2, '198.51.100.1')
  const nat = instances + virtualServer('lb_kind NAT', { '198.51.100.31': '' })

  test.each([['VI_1'], ['VI_2']])('with NAT, %s must not move alone', name => {
    expect(failOver(makePair(nat), { only: [name] }).concerns).toEqual([
      expect.stringMatching(/^CRITICAL gateway-would-part.*gateway 198.51.100.1, which is then on lvs/),
    ])
  })
  test('with NAT both may move, and with direct routing one may', () => {
    expect(failOver(makePair(nat)).concerns).toEqual([])
    expect(failOver(makePair(instances + plain), { only: ['VI_1'] }).concerns).toEqual([])
  })
  test('a firewall mark follows its VIP. If that is unknown, it only moves for certain with all VIPs', () => {
    const cluster = makePair(
      instances + virtualServer('', undefined, { head: 'fwmark 1' }),
      {},
      { weights: {} },
    )
    const leaders = new Map([['FWM 1', '192.0.2.10']])
    const stateOf = (failover: Failover) =>
      failOver(cluster, failover).concerns.map(each => each.split(' ')[0])
    expect(stateOf({})).toEqual(['CRITICAL'])
    expect(stateOf({ only: ['VI_2'] })).toEqual(['UNKNOWN'])
    expect(stateOf({ only: ['VI_2'], leaders })).toEqual([])
    expect(stateOf({ only: ['VI_1'], leaders })).toEqual(['CRITICAL'])
  })
})
