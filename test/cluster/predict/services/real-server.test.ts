import { describe, expect, test } from 'vitest'
import type { Cluster } from '../../../../lib/cluster/model/cluster.ts'
import { stateOf } from '../../../../lib/cluster/predict/prediction.ts'
import { predictServerFailure } from '../../../../lib/cluster/predict/services/server.ts'
import { predictServerStop } from '../../../../lib/cluster/predict/services/stop/predict.ts'
import { describePersistentClients } from '../../../../lib/cluster/report/sentences/persistence.ts'
import type { Report } from '../../../../lib/cluster/wire/report.ts'
import { withFacts } from '../../support.ts'
import { findHost, format, makePair, type Side, virtualServer, web1, web2, web3 } from './pair.ts'

const plain = virtualServer()
const each = (lines: string) => ({ [web1]: lines, [web2]: lines, [web3]: lines })
const sorry = 'sorry_server 192.0.2.29 80'

describe('a real server dies', () => {
  const fail = (cluster: Cluster, name = 'web1') => predictServerFailure(cluster, findHost(cluster, name))

  test('it is unknown what happens if the tracked scripts of all directors name it', () => {
    const cluster: Cluster = makePair(plain)
    const settings = { of: () => ({ sections: [{ tested: [web1] }] }) } as unknown as Cluster['settings']
    expect(format(fail({ ...cluster, settings }).concerns).join()).toMatch(
      /^UNKNOWN .* a vrrp_script names web1/,
    )
    expect(fail({ ...cluster, settings }, 'web2').concerns).toEqual([])
  })
  test('the same holds if no agent may read these scripts', () => {
    const settings = {
      of: () => ({ sections: [{ hasUnreadScript: true }] }),
    } as unknown as Cluster['settings']
    expect(format(fail({ ...makePair(plain), settings }).concerns).join()).toMatch(
      /^UNKNOWN .* lvs1 may not read a vrrp_script, which may test web1/,
    )
  })
  test('the others get its clients', () => {
    expect(fail(makePair(plain, { open: { [web1]: 4, [web2]: 9 } }, { open: { [web1]: 3 } }))).toMatchObject({
      outcome:
        'health checks remove web1 within 10 s, and 2 real servers remain. Until then, some requests wait or fail',
      concerns: [],
      services: [{ director: 'lvs1', after: [web2, web3], noticed: { least: 1, most: 10 } }],
      broken: 4,
    })
  })
  test.each<[string, string, Side, RegExp | undefined]>([
    [
      'no health check',
      virtualServer('', undefined, { check: '' }),
      {},
      /^CRITICAL failure-would-go-unnoticed/,
    ],
    [
      'the last one',
      plain,
      { weights: { [web1]: 1 } },
      /^CRITICAL no-server-would-remain.*the last real server/,
    ],
    ['already down', plain, { weights: { [web2]: 1 } }, undefined],
    [
      'a quorum',
      virtualServer('quorum 3'),
      {},
      /^WARNING quorum-would-be-lost.*add up to 2, but the quorum needs 3/,
    ],
    [
      'a quorum that is already lost',
      virtualServer('quorum 3'),
      { weights: { [web1]: 1, [web2]: 1 } },
      undefined,
    ],
    ['a quorum with hysteresis', virtualServer(`quorum 3\nhysteresis 1\n${sorry}`), {}, undefined],
    ['a quorum of weights', virtualServer(`quorum 4\n${sorry}`, each('weight 2')), {}, undefined],
    [
      'a quorum and a sorry server',
      virtualServer(`quorum 3\n${sorry}`),
      {},
      /^CRITICAL sorry-server-would-answer/,
    ],
    ['sh', virtualServer('lb_algo sh'), {}, undefined],
    [
      'sh with inhibit',
      virtualServer('lb_algo sh', each('inhibit_on_failure')),
      {},
      /^CRITICAL clients-would-be-refused/,
    ],
    [
      'mh with inhibit',
      virtualServer('lb_algo mh', each('inhibit_on_failure')),
      {},
      /^CRITICAL clients-would-be-refused/,
    ],
    [
      'sh with its fallback',
      virtualServer('lb_algo sh\nsh-fallback', each('inhibit_on_failure')),
      {},
      undefined,
    ],
    [
      'persistence with inhibit',
      virtualServer('persistence_timeout 60', each('inhibit_on_failure')),
      {},
      /^CRITICAL clients-would-stay/,
    ],
    [
      'the same, but templates expire',
      virtualServer('persistence_timeout 60', each('inhibit_on_failure')),
      { settings: { expire_quiescent_template: 1 } },
      undefined,
    ],
    [
      'thresholds',
      virtualServer('', each('uthreshold 10')),
      { open: { [web1]: 8, [web2]: 8 }, ended: { [web3]: 8 } },
      /^CRITICAL.*uthreshold/,
    ],
    [
      'thresholds with room',
      virtualServer('', each('uthreshold 10')),
      { open: { [web1]: 8, [web2]: 8 } },
      undefined,
    ],
    ['no table', plain, { also: { table: undefined } }, /^UNKNOWN table-unknown/],
  ])('%s', (_, config, active, expected) => {
    expect(format(fail(makePair(config, active)).concerns)).toEqual(
      expected ? [expect.stringMatching(expected)] : [],
    )
  })
  test('a server with only a MISC_CHECK rests on an assumption', () => {
    const misc: string = 'MISC_CHECK {\nmisc_path /opt/ask\n}'
    const assume = (check: string) => fail(makePair(virtualServer('', undefined, { check }))).assumptions
    expect(assume(misc)).toMatchObject([{ claim: expect.stringContaining('MISC_CHECK') }])
    expect(assume(`${misc}\nTCP_CHECK {\n}`)).toEqual([])
  })
  describe('with weight 0 and persistence', () => {
    const drain = (lines: string, side: Side = {}): Cluster =>
      makePair(virtualServer('persistence_timeout 300', { [web1]: `weight 0\n${lines}`, [web2]: '' }), {
        open: { [web1]: 4 },
        sample: { remembered: [[web1, 4, 300]] },
        ...side,
      })
    test('it still has clients', () => {
      expect(fail(drain('')).outcome).toMatch(/^health checks remove web1 .*some requests wait or fail/)
      expect(format(fail(drain('inhibit_on_failure')).concerns)).toEqual([
        expect.stringMatching(/^CRITICAL clients-would-stay/),
      ])
    })
    test.each<Side>([{ sample: {} }, { settings: { expire_quiescent_template: 1 } }])(
      'it has none with %j',
      side => {
        expect(fail(drain('inhibit_on_failure', side))).toMatchObject({
          outcome: 'web1 gets no new clients anyway',
          concerns: [],
        })
      },
    )
    test('status names it on the director with the clients', () => {
      const list = (isActive: boolean): string[] =>
        describePersistentClients({ ...drain(''), findDirector: () => ({ isActive }) as never })
      expect(list(true)).toEqual([
        expect.stringMatching(/^web1 has weight 0, but persistent clients .* on lvs1$/),
      ])
      expect(list(false)).toEqual([])
    })
  })
  test('only a service that has no other real server is built that way', () => {
    expect(fail(makePair(virtualServer('', { [web1]: '' }))).concerns).toMatchObject([{ isByDesign: true }])
    expect(fail(makePair(plain, { weights: { [web1]: 1 } })).concerns[0]?.isByDesign).toBeUndefined()
  })
  test('a sorry server only matters while it answers', () => {
    expect(fail(makePair(virtualServer(sorry)), 'web9').concerns).toEqual([])
    expect(stateOf(fail(makePair(virtualServer(sorry), { weights: { '192.0.2.29': 1 } }), 'web9'))).toBe(
      'CRITICAL',
    )
  })
  test('a real server that answers as the sorry server is not one that remains', () => {
    const config = virtualServer(`sorry_server ${web1} 80`)
    const row = { key: 'TCP 192.0.2.10:80', scheduler: 'rr', servers: [[web1, 80, 'DR', 1, 0]] } as const
    const predict = (hasSorryTwin?: true) =>
      fail(makePair(config, { also: { table: [{ ...row, hasSorryTwin }] } }), 'web2').services
    expect(predict()).toMatchObject([{ outcome: 'served' }])
    expect(predict(true)).toMatchObject([{ outcome: 'sorry server' }])
  })
  test('each of 2,000 real servers concerns only its own virtual server', () => {
    const blocks = Array.from({ length: 500 }, (_, at) => {
      const servers = [1, 2, 3, 4].map(last => [`2001:db8:1:${at + 1}::${last}`, ''])
      return virtualServer('', Object.fromEntries(servers), { head: `2001:db8::10 ${at + 1}` })
    })
    const cluster = makePair(blocks.join(''))
    const all = cluster.realServers.map(host => predictServerFailure(cluster, host))
    expect(all).toHaveLength(2_000)
    expect(all.every(({ services }) => services.length === 1 && services[0]?.after.length === 3)).toBe(true)
  })
})

describe('may I stop a real server?', () => {
  const stop = (cluster: Cluster) => {
    const prediction = predictServerStop(cluster, findHost(cluster, 'web1'))
    const steps = prediction.steps?.map(({ status }) => status).join(' ')
    return { state: stateOf(prediction), ids: prediction.concerns.map(({ rule }) => rule), steps, prediction }
  }
  const drain = (lines = '') => virtualServer(lines, { [web1]: 'weight 0', [web2]: '', [web3]: '' })
  const agent = (listening: number, bound: number): Report[] => {
    const values = { services: 1, services_listening: listening, vips: 1, vips_bound: bound }
    const metrics = Object.entries(values).map(([label, value]) => ({ label, value, unit: '' as const }))
    return [
      withFacts({
        host: 'web1',
        check: 'check_lvs_realserver',
        target: '',
        state: 'OK',
        problems: [],
        metrics,
      }),
    ]
  }
  const [busy, gone] = [{ open: { [web1]: 2 } }, { weights: { [web2]: 1, [web3]: 1 } }]

  test.each([
    [
      'nothing is done',
      makePair(plain, {}, {}, agent(1, 1)),
      'WARNING',
      'next later later later later later',
    ],
    [
      'the standby is drained',
      makePair(plain, {}, { config: drain() }, agent(1, 1)),
      'WARNING',
      'done next later later later later',
    ],
    [
      'only the active one is',
      makePair(plain, { config: drain() }, {}, agent(1, 1)),
      'WARNING',
      'next done done later later later',
    ],
    [
      'connections are left',
      makePair(drain(), busy, {}, agent(1, 1)),
      'WARNING',
      'done done next later later later',
    ],
    [
      'they have ended',
      makePair(drain(), { ended: { [web1]: 7 } }, busy, agent(1, 1)),
      'OK',
      'done done done next later later',
    ],
    ['it has no agent', makePair(drain()), 'OK', 'done done done unknown later later'],
    [
      'the service is stopped',
      makePair(drain(), gone, gone, agent(0, 1)),
      'OK',
      'done done done done next later',
    ],
    ['the VIP is removed', makePair(drain(), gone, gone, agent(0, 0)), 'OK', 'done done done done done next'],
    [
      'the VIP is removed first',
      makePair(plain, {}, {}, agent(1, 0)),
      'CRITICAL',
      'next later later later done later',
    ],
  ])('%s', (_, cluster, state, steps) => {
    expect(stop(cluster)).toMatchObject({ state, steps })
  })
  test('a standby without the virtual server shows no drain, unless its file has weight 0', () => {
    const findFirst = (config: string) =>
      stop(makePair(config, {}, { also: { table: [] } })).prediction.steps?.[0]
    expect(findFirst(plain)).toMatchObject({
      status: 'unknown',
      detail: 'the table lacks 192.0.2.10:80 now, so it shows no weight',
    })
    expect(findFirst(drain())?.status).toBe('done')
  })
  test('an active director without the virtual server shows no end of the connections', () => {
    const empty = { also: { table: [] } }
    expect(stop(makePair(plain, empty, empty)).steps).not.toContain('done')
  })
  test('with NAT it has no VIP', () => {
    expect(stop(makePair(drain('lb_kind NAT'), {}, {}, agent(1, 0))).steps).toBe('done done done next later')
  })
  test.each([
    ['a lost quorum', makePair(virtualServer(`quorum 3\n${sorry}`)), 'sorry-server-would-answer'],
    ['the last real server', makePair(plain, { weights: { [web1]: 1 } }), 'no-server-would-remain'],
    [
      'a drain that has lost the quorum',
      makePair(drain(`quorum 3\n${sorry}`), { weights: { '192.0.2.29': 1 } }),
      'sorry-server-would-answer',
    ],
    ['a drain that refuses clients', makePair(drain('lb_algo sh')), 'clients-would-be-refused'],
  ])('%s is not safe', (_, cluster, rule) => {
    expect(stop(cluster)).toMatchObject({ state: 'CRITICAL', ids: expect.arrayContaining([rule]) })
  })
  test('the first step names the flag that weight 0 needs', () => {
    expect(stop(makePair(virtualServer('lb_algo mh'))).prediction.steps?.[0]?.detail).toContain(
      'add mh-fallback',
    )
  })
  test('persistent clients keep coming, unless their templates expire', () => {
    const config = drain('persistence_timeout 600')
    const sample = { remembered: [[web1, 5, 300]] } as const
    expect(stop(makePair(config, { sample }))).toMatchObject({
      state: 'WARNING',
      ids: ['clients-would-stay'],
    })
    expect(stop(makePair(config, { sample, settings: { expire_quiescent_template: 1 } })).state).toBe('OK')
    expect(stop(makePair(config)).state).toBe('OK')
    expect(stop(makePair(config, { sample: { isWhole: false } })).state).toBe('UNKNOWN')
  })
  test('ended entries count for UDP, and with conn_reuse_mode 0', () => {
    const ended = { [web1]: 3 }
    expect(stop(makePair(drain('protocol UDP'), { ended })).ids).toEqual(['connections-would-break'])
    expect(stop(makePair(drain(), { ended, settings: { conn_reuse_mode: 0 } })).ids).toEqual([
      'ports-would-be-reused',
    ])
  })
  test('behind a firewall mark, only the list of connections shows UDP', () => {
    const marked = virtualServer('', { [web1]: 'weight 0', [web2]: '' }, { head: 'fwmark 1' })
    const ended = { [web1]: 3 }
    expect(stop(makePair(marked, { ended })).state).toBe('OK')
    expect(stop(makePair(marked, { ended, sample: { flows: [[web1, 2]] } })).state).toBe('WARNING')
  })
  test('the last real server is not told to drain', () => {
    const { steps = [] } = stop(makePair(plain, { weights: { [web1]: 1 } })).prediction
    expect(steps.find(({ status }) => status === 'next')?.action.text).toMatch(/the other real servers/)
  })
  test('another maintenance only matters while it has clients', () => {
    const other = virtualServer('', { [web1]: '', [web2]: 'weight 0', [web3]: '' })
    expect(stop(makePair(other)).ids).toContain('other-maintenance')
    const cluster = makePair(plain)
    expect(stop({ ...cluster, planned: ['lvs2'] }).ids).toContain('other-maintenance')
    expect(stop(makePair(drain(), { weights: { [web1]: 0, [web3]: 1 } })).state).toBe('OK')
  })
  test.each([
    ['an older agent with entries', makePair(drain(), { ...busy, also: { kernel: undefined } })],
    ['a silent director', makePair(drain(), {}, { also: { keepalived: 'unknown', table: undefined } })],
    ['files alone', { ...makePair(drain()), isFilesOnly: true }],
  ])('%s cannot open the gate', (_, cluster) => {
    expect(stop(cluster).state).toBe('UNKNOWN')
  })
})
