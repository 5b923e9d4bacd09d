import { describe, expect, test } from 'vitest'
import { predictFailure } from '../../../../lib/cluster/predict/failures.ts'
import { stateOf } from '../../../../lib/cluster/predict/prediction.ts'
import { predictServerFailure } from '../../../../lib/cluster/predict/services/server.ts'
import type { Link } from '../../../../lib/host/simulation/cluster-state.ts'
import {
  fromFiles,
  instance,
  pair,
  script,
  virtualServer as writeServer,
} from '../../commands/what-if/support.ts'
import { findHost, format, makePair, type Side, virtualServer, web1, web2, web3 } from './pair.ts'

const each = (lines: string) => ({ [web1]: lines, [web2]: lines, [web3]: lines })
const inhibited = each('inhibit_on_failure')
const udp = (lines = '', servers = each(''), port = 514) =>
  virtualServer(`protocol UDP\n${lines}`, servers, { head: `192.0.2.10 ${port}` })
const expires = (value: number): Side => ({ settings: { expire_nodest_conn: value } })

test.each<[string, string, Side, RegExp | undefined]>([
  ['dh', virtualServer('lb_algo dh'), {}, undefined],
  ['dh with inhibit', virtualServer('lb_algo dh', inhibited), {}, /^UNKNOWN clients-would-be-refused/],
  [
    'dh for a firewall mark',
    virtualServer('lb_algo dh', inhibited, { head: 'fwmark 1' }),
    {},
    /^CRITICAL clients-would-be-refused/,
  ],
  [
    'dh beside a drained one',
    virtualServer('lb_algo dh', { ...each(''), [web3]: 'weight 0' }),
    {},
    /^UNKNOWN/,
  ],
  [
    'mh beside a drained one',
    virtualServer('lb_algo mh', { ...each(''), [web3]: 'weight 0' }),
    {},
    /^UNKNOWN.*ever had another weight/,
  ],
  [
    'ovf with room',
    virtualServer('lb_algo ovf', each('weight 5')),
    { open: { [web1]: 6, [web2]: 5 } },
    undefined,
  ],
  [
    'ovf without',
    virtualServer('lb_algo ovf', each('weight 5')),
    { open: { [web1]: 6, [web2]: 6 } },
    /^CRITICAL.*weights, which limit ovf/,
  ],
  [
    'sh with one uthreshold',
    virtualServer('lb_algo sh', { ...each(''), [web2]: 'uthreshold 10' }),
    { open: { [web1]: 8, [web2]: 8, [web3]: 8 } },
    /^CRITICAL.*uthreshold/,
  ],
  ['UDP with inhibit', udp('', inhibited), expires(1), /^CRITICAL clients-would-stay.*stay on web1/],
  ['the same, packet by packet', udp('ops', inhibited), expires(0), undefined],
  ['the same for DNS', udp('', inhibited, 53), expires(0), /^OK clients-would-stay/],
  ['UDP', udp(), expires(0), /^CRITICAL clients-would-stay.*5 min/],
  ['UDP whose entries expire', udp(), expires(1), undefined],
])('a real server dies: %s', (_, config, active, expected) => {
  const cluster = makePair(config, active)
  expect(format(predictServerFailure(cluster, findHost(cluster, 'web1')).concerns)).toEqual(
    expected ? [expect.stringMatching(expected)] : [],
  )
})

describe('with files alone', () => {
  const files = (lines: string) =>
    pair(priority => instance({ priority }) + writeServer([web1, web2], lines).replace('lb_algo rr', ''))
  const sorry = 'sorry_server 192.0.2.29 80\nsorry_server_inhibit'

  test.for([
    [`lb_algo sh\n${sorry}`, 2],
    [`lb_algo sh\nsh-fallback\n${sorry}`, 0],
    [`lb_algo mh\n${sorry}`, 0],
    [`lb_algo rr\n${sorry}`, 0],
  ] as const)('a sorry server with weight 0: %j', async ([lines, expected]) => {
    for (const host of ['lvs1', web1])
      expect((await fromFiles(files(lines), '--fail', host)).exitCode).toBe(expected)
  })

  test.for([
    ['sh', 2],
    ['mh', 2],
    ['dh', 3],
    ['lblc', 1],
  ] as const)('a reload drains a real server of %s', async ([name, expected]) => {
    const old = files(`lb_algo ${name}`)
    const drained = old['lvs1.conf'].replace('TCP_CHECK', 'weight 0\nTCP_CHECK')
    const { exitCode, stdout } = await fromFiles(
      { ...old, 'new.conf': drained },
      '--reload',
      'lvs1=@new.conf',
    )
    expect(exitCode, stdout).toBe(expected)
  })
})

describe('two instances have their VIPs in one subnet, and the first leaves', () => {
  const [first, second] = ['198.51.100.10', '198.51.100.11']
  const config = (priority: number, lines: string) =>
    script('a') +
    script('b') +
    instance({ name: 'A', id: 1, priority, vip: first, tracks: 'a', lines }) +
    instance({ name: 'B', id: 2, priority, vip: second, tracks: 'b' })
  const fail = (link: Partial<Link> | undefined, lines = '', ...more: string[]) => {
    const links = link && [{ device: 'eth0', addresses: [[first, 24] as const], promotes: false, ...link }]
    const also = { links, addresses: ['192.0.2.2'] }
    const cluster = makePair('', { config: config(150, lines), also }, { config: config(100, lines) })
    const later = more.map(host => ({ host }))
    return predictFailure(cluster, [{ host: 'lvs1', tracker: { kind: 'script', name: 'a' } }, ...later])
  }

  test('the kernel removes the second', () => {
    expect(format(fail({}).concerns)).toEqual([
      expect.stringMatching(
        /^CRITICAL vip-would-vanish: no director has 198.51.100.11.*first one, 198.51.100.10/,
      ),
    ])
  })
  test('a later event does not bring it back', () => {
    expect(fail({}, '', 'lvs2').vips.find(({ vips }) => vips.includes(second))?.after).toEqual([])
  })
  test.each<[string, Partial<Link> | undefined, string, string]>([
    ['the second came first', { addresses: [[second, 24]] }, '', 'OK'],
    [
      'the director has an address there',
      {
        addresses: [
          ['198.51.100.2', 24],
          [first, 24],
        ],
      },
      '',
      'OK',
    ],
    [
      'that address has another prefix',
      {
        addresses: [
          ['198.51.100.2', 25],
          [first, 24],
        ],
      },
      '',
      'CRITICAL',
    ],
    ['the kernel promotes it', { promotes: true }, '', 'OK'],
    ['the setting is unknown', { promotes: undefined }, '', 'UNKNOWN'],
    ['the agent is older', undefined, '', 'UNKNOWN'],
    ['keepalived makes the kernel promote it', undefined, 'promote_secondaries', 'OK'],
  ])('%s', (_, link, lines, state) => {
    expect(stateOf(fail(link, lines))).toBe(state)
  })
})
