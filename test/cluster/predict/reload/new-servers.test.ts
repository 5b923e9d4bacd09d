import { describe, expect, test } from 'vitest'
import type { CheckedVip } from '../../../../lib/checks/core/observed.ts'
import type { Report } from '../../../../lib/cluster/wire/report.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import { fromFiles, instance, pair, virtualServer } from '../../commands/what-if/support.ts'
import {
  add,
  type Change,
  chain,
  listConcerns,
  predict,
  replace,
  type Scene,
  tableOf,
  vip,
} from './support.ts'

const server = (address: string, lines = ''): string => `real_server ${address} 80 {\n${lines}\n}`
const service = (front: string, method: string, address: string): Change =>
  add(
    'top',
    `virtual_server ${front} {\nlb_kind ${method}\nprotocol TCP\n${server(address, 'TCP_CHECK {\nconnect_port 80\n}')}\n}`,
  )
const third: Change = add('service', server('192.0.2.23'))
const secondVip: Change = add('instance', 'virtual_ipaddress_excluded {\n192.0.2.12\n2001:db8::10\n}')
const toNat: Change = replace('lb_kind DR', 'lb_kind NAT')
const unweighted: Change = replace('weight 1', 'weight 0')

/** The commands that the answer asks for, if no agent can be asked. */
async function listCommands(change: Change, scene: Scene = {}): Promise<(string | undefined)[]> {
  const [prediction] = await predict({ d1: change }, { confirmed: [], ...scene })
  const doubts = prediction?.concerns.filter(({ rule }) => rule === 'new-server-unseen') ?? []
  return doubts.map(({ about, actions }) => `${about.realServers}: ${actions[0]?.command?.slice(30)}`)
}

describe('without an agent, it cannot tell about', () => {
  const direct = `DR --vip ${vip} -p 80`
  test.each<[string, Change, Scene, ...string[]]>([
    ['a new real server', third, {}, `192.0.2.23: ${direct}`],
    ['a sorry server', add('service', 'sorry_server 192.0.2.29 80'), {}, `192.0.2.29: ${direct}`],
    [
      'a weight that rises from 0',
      replace('weight 0', 'weight 1'),
      { loaded: unweighted, table: tableOf({ 21: [0, 0], 22: [2, 0] }) },
      `192.0.2.21: ${direct}`,
    ],
    [
      'a new VIP on an old server',
      chain(secondVip, service('192.0.2.12 80', 'DR', '192.0.2.21')),
      {},
      '192.0.2.21: DR --vip 192.0.2.12 -p 80',
    ],
    [
      'IPv6',
      chain(secondVip, service('2001:db8::10 443', 'DR', '2001:db8::21')),
      {},
      '2001:db8::21: DR --vip 2001:db8::10 -p 443',
    ],
    [
      'another method',
      replace('weight 1', 'weight 1\nlvs_method TUN'),
      {},
      `192.0.2.21: TUN --vip ${vip} -p 80`,
    ],
    [
      'the return path with NAT',
      service(`${vip} 8080`, 'NAT', '192.0.2.21'),
      {},
      `192.0.2.21: NAT --vip ${vip} -p 80 --gateway ${vip}`,
    ],
    [
      'a firewall mark',
      chain(secondVip, service('fwmark 7', 'DR', '192.0.2.21')),
      {},
      '192.0.2.21: DR --vip 192.0.2.12 -p 80',
    ],
    ['the other director', add('service', server('192.0.2.3')), {}, `192.0.2.3: ${direct}`],
  ])('%s', async (_, change, scene, ...expected) => {
    expect(await listCommands(change, scene)).toEqual(expected)
  })

  test('another type of tunnel', async () => {
    const table = tableOf({ 21: [1, 0], 22: [2, 0] }, 'TUN')
    const scene: Scene = { loaded: replace('lb_kind DR', 'lb_kind TUN'), table }
    expect(await listCommands(replace('TUN', 'TUN type gre'), scene)).toHaveLength(2)
    expect(await listCommands(replace('weight 1', 'weight 3'), scene)).toEqual([])
  })

  test('a server that only the standby has loaded', async () => {
    const loaded: Change = config => (config.includes('priority 100') ? third(config) : config)
    expect(await listCommands(third, { loaded })).toHaveLength(1)
  })

  test('a MASTER that the standby would use: its check passes anyway', async () => {
    const [prediction] = await predict({ d2: add('service', server('192.0.2.2')) }, { confirmed: [] })
    expect(prediction?.concerns[0]?.actions[0]?.text).toContain('d1 accepts the VIP as standby too')
  })

  test('the edited files that a restart loads', async () => {
    const predictions = await predict({}, { edited: third, isRestart: true, confirmed: [] })
    expect(listConcerns(predictions)).toContain('d2 UNKNOWN new-server-unseen')
  })
})

describe('it needs no agent for', () => {
  test.each<[string, Change, Scene]>([
    ['a new port of a VIP that the server has', service(`${vip} 443`, 'DR', '192.0.2.21'), {}],
    ['a firewall mark for that VIP', service('fwmark 7', 'DR', '192.0.2.21'), {}],
    ['a server that ipvsadm has added', third, { table: tableOf({ 21: [1, 0], 22: [2, 0], 23: [1, 4] }) }],
    ['a new server with weight 0', add('service', server('192.0.2.23', 'weight 0')), {}],
    ['another weight', replace('weight 1', 'weight 5'), {}],
    ['a server that is down', replace('delay_loop 5', 'delay_loop 4'), { table: tableOf({ 21: [1, 0] }) }],
    ['the director itself', add('service', `${server('192.0.2.2')}\nsorry_server 127.0.0.1 80`), {}],
    ['a server that the user has checked', third, { confirmed: ['192.0.2.23'] }],
    [
      'another service behind NAT',
      service(`${vip} 8080`, 'NAT', '192.0.2.21'),
      { loaded: toNat, table: tableOf({ 21: [1, 0], 22: [2, 0] }, 'NAT') },
    ],
  ])('%s', async (_, change, scene) => {
    expect(await listCommands(change, scene)).toEqual([])
  })
})

function reportOf(host: string, checked: CheckedVip, more: Partial<Report> = {}): Report {
  const state = more.problems?.[0]?.state ?? 'OK'
  const observed = { checked: [checked], ...more.observed }
  return {
    host,
    check: 'check_lvs_realserver',
    target: '',
    state,
    problems: [],
    metrics: [],
    ...more,
    observed,
  }
}

describe('a saved snapshot', () => {
  const rise: Change = replace('weight 0', 'weight 1')
  const drained: Scene = { loaded: unweighted, table: tableOf({ 21: [0, 0], 22: [2, 0] }), confirmed: [] }
  const checked: CheckedVip = { method: 'DR', vip, ports: ['80'] }
  const missing = { rule: 'vip-not-bound', state: 'CRITICAL', text: 'it is missing' } as const
  const ask = async (report: Report, more: Scene = {}): Promise<string[]> =>
    listConcerns(await predict({ d1: rise, d2: rise }, { ...drained, reports: [report], ...more })).filter(
      each => each.includes('new-server'),
    )

  test('shows a server that it has checked for this VIP and this method', async () => {
    expect(await ask(reportOf('192.0.2.21', checked))).toEqual([])
    expect(await ask(reportOf('192.0.2.21', { ...checked, vip: '192.0.2.12' }))).toHaveLength(2)
    expect(await ask(reportOf('192.0.2.21', { ...checked, method: 'TUN' }))).toHaveLength(2)
  })

  test('shows its problem, which only hurts on the MASTER, and which the user cannot overrule', async () => {
    const report: Report = reportOf('192.0.2.21', checked, { problems: [missing] })
    expect(await ask(report, { confirmed: ['192.0.2.21'] })).toEqual([
      'd2 WARNING new-server-not-ready',
      'd1 CRITICAL new-server-not-ready',
    ])
  })
})

describe('the return path with NAT', () => {
  const nat: CheckedVip = { method: 'NAT', ports: ['80'] }
  const doubt = {
    rule: 'gateway',
    state: 'WARNING',
    clients: 'unknown',
    text: 'unless it uses SNAT',
  } as const
  const served: Report = {
    ...{ host: vip, port: 80, check: 'check_vip_service', target: `${vip} 80`, state: 'OK' },
    ...{ problems: [], metrics: [], observed: { requests: [{ answers: true, servers: [] }] } },
  }

  test.each<[own: string, ofOther: string, ...expected: string[]]>([
    [vip, vip],
    ['192.0.2.254', '192.0.2.254'],
    ['192.0.2.254', vip, 'd1 CRITICAL new-server-not-ready'],
    ['192.0.2.254', '192.0.2.253', 'd1 UNKNOWN new-server-unseen'],
  ])('through %s, while a server that works uses %s', async (own, ofOther, ...expected) => {
    const problems = own === vip ? [] : [doubt]
    const sent: Report = reportOf('', nat, { problems, observed: { defaultGateways: [own] } })
    const stdout: string = JSON.stringify({ version: '0.13.0', began: 1, ended: 2, reports: [sent] })
    const predictions = await predict(
      { d1: third },
      {
        loaded: toNat,
        table: tableOf({ 21: [1, 0], 22: [2, 0] }, 'NAT'),
        reports: [served, reportOf('192.0.2.21', nat, { observed: { defaultGateways: [ofOther] } })],
        confirmed: [],
        transport: 'ssh',
        probes: {
          runAsAdmin: async () => success({ stdout, stderr: '', exitCode: 0, signal: undefined, cut: false }),
          describeFile: async () => failure('missing', ''),
          environment: () => failure('missing', ''),
        },
      },
    )
    expect(listConcerns(predictions)).toEqual(expected)
  })
})

test('files alone assume that a new server is ready, and name its check', async () => {
  const write = (servers: string[]) => pair(priority => instance({ priority }) + virtualServer(servers))
  const files = { ...write(['192.0.2.21']), 'new.conf': write(['192.0.2.21', '192.0.2.22'])['lvs1.conf'] }
  const { exitCode, stdout } = await fromFiles(files, '--reload', 'lvs1=@new.conf')
  expect(stdout).toMatch(
    /^not seen: whether 192.0.2.22 accepts packets for 192.0.2.10: .* --vip 192.0.2.10 -p 80$/m,
  )
  expect(exitCode).toBe(0)
  expect((await fromFiles(files, '--confirmed', '192.0.2.22')).stdout).toContain('requires --reload')
})
