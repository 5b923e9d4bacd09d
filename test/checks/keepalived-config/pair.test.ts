import { describe, expect, test } from 'vitest'
import { compareModels } from '../../../lib/checks/keepalived-config/pair/gather/compare.ts'
import { key } from '../../support/hmac-cases.ts'
import { edit, goodConfig, inInstance, modelOf, peerConfig, signed } from '../../support/keepalived-config.ts'

const peerPath = '/var/backups/lvs2.conf'

const compare = (own: string, peer: string) => compareModels(modelOf(own), modelOf(peer, peerPath))

/** `rule own:line peer:line` of each difference. */
function listDifferences(own: string, peer: string): string[] {
  return compare(own, peer).map(({ rule, mark, related = [] }) => {
    const places = [mark, ...related.map(each => each.mark)]
    return [rule, ...places.map(each => `${each?.file === peerPath ? 'peer' : 'own'}:${each?.line}`)].join(
      ' ',
    )
  })
}

const change = (from: string | RegExp, to: string) => edit(from, to, peerConfig)
const vrrpInstance = /vrrp_instance.*?\n\}\n/s
const instanceOf = (text: string) => vrrpInstance.exec(text)?.[0] ?? ''

describe('places', () => {
  test.each([
    ['in both files', change('virtual_router_id 51', 'virtual_router_id 52'), ['pair-vrid own:8 peer:8']],
    [
      'a VIP of the peer, and the instance that lacks it',
      change('192.0.2.10/32', '192.0.2.10/32\n192.0.2.20/32'),
      ['pair-vips own:5 peer:17'],
    ],
    [
      'a real server, and the virtual server that lacks it',
      change('192.0.2.12', '192.0.2.13'),
      ['pair-real-server own:28 peer:19', 'pair-real-server own:19 peer:28'],
    ],
    [
      'in one file only',
      change('router_id', 'lvs_sync_daemon eth0 VI_1\nrouter_id'),
      ['pair-sync-daemon peer:2'],
    ],
  ])('%s', (_, peer, expected) => {
    expect(listDifferences(goodConfig, peer)).toEqual(expected)
  })
})

describe('two hosts may differ in', () => {
  test.each([
    ['names of interfaces', change('eth0', 'ens3')],
    ['the name of an instance', change('VI_1', 'WEB')],
    ['the order of blocks', change(vrrpInstance, '') + instanceOf(peerConfig)],
  ])('%s', (_, peer) => {
    expect(compare(goodConfig, peer)).toEqual([])
  })

  test('a password from the ninth character on', () => {
    expect(compare(edit('hunter2', 'hunter2xA'), change('hunter2', 'hunter2xB'))).toEqual([])
  })
})

test('state BACKUP on both directors is fine', () => {
  expect(compare(edit('MASTER', 'BACKUP'), peerConfig)).toEqual([])
})

test('each director is a unicast peer of the other', () => {
  const unicast = (source: string, peer: string, text: string) =>
    inInstance(`unicast_src_ip ${source}\nunicast_peer {\n${peer}\n}`, text)
  const own = unicast('192.0.2.1', '192.0.2.2', goodConfig)
  expect(compare(own, unicast('192.0.2.2', '192.0.2.1', peerConfig))).toEqual([])
})

test('instances with one VRID on two networks are matched by their names or VIPs', () => {
  const second = (text: string) =>
    instanceOf(text).replace('VI_1', 'VI_2').replace('eth0', 'eth1').replace('192.0.2.10', '198.51.100.10')
  const [own, peer] = [goodConfig + second(goodConfig), peerConfig + second(peerConfig)]
  expect(compare(own, peer)).toEqual([])
  const renamed = peer
    .replaceAll('VI_1', 'X')
    .replaceAll('VI_2', 'Y')
    .replaceAll('eth0', 'ens3')
    .replaceAll('eth1', 'ens4')
  expect(compare(own, renamed)).toEqual([])
})

describe('sync groups', () => {
  const instances = (text: string) =>
    ['VI_2', 'VI_3', 'VI_4']
      .map((name, at) =>
        instanceOf(text)
          .replace('VI_1', name)
          .replace('virtual_router_id 51', `virtual_router_id 6${at}`)
          .replace('192.0.2.10', `192.0.2.2${at}`),
      )
      .join('')
  const group = (name: string, ...members: readonly string[]) =>
    `vrrp_sync_group ${name} {\ngroup {\n${members.join('\n')}\n}\n}\n`
  const [own, peer] = [goodConfig + instances(goodConfig), peerConfig + instances(peerConfig)]

  test('are the same, whatever their names and the order of their members', () => {
    expect(compare(own + group('G', 'VI_1', 'VI_2'), peer + group('H', 'VI_2', 'VI_1'))).toEqual([])
    const renamed = peer.replaceAll('VI_2', 'NAT')
    expect(compare(own + group('G', 'VI_1', 'VI_2'), renamed + group('G', 'VI_1', 'NAT'))).toEqual([])
  })
  test('with another member are reported once, with both places', () => {
    const [a, b] = [own + group('G', 'VI_1', 'VI_2'), peer + group('G', 'VI_1', 'VI_2', 'VI_3')]
    expect(listDifferences(a, b)).toEqual([
      `pair-sync-group own:${own.split('\n').length} peer:${peer.split('\n').length}`,
    ])
  })
  test('are reported one by one', () => {
    const [a, b] = [group('G', 'VI_1', 'VI_2') + group('H', 'VI_3', 'VI_4'), group('G', 'VI_1', 'VI_2')]
    expect(compare(own + a, peer + b)).toHaveLength(1)
    expect(compare(own + a, peer)).toHaveLength(2)
    expect(compare(own, peer + a)).toHaveLength(2)
  })
  test('of one instance have no effect', () => {
    expect(compare(own + group('G', 'VI_1'), peer)).toEqual([])
  })
  test('with an instance that the peer lacks: only the instance is reported', () => {
    const second = instances(goodConfig).slice(0, instances(goodConfig).indexOf('vrrp_instance VI_3'))
    const text = goodConfig + second + group('G', 'VI_1', 'VI_2')
    expect(compare(text, peerConfig).map(({ rule }) => rule)).toEqual(['pair-instance'])
  })
})

describe('auth_hmac', () => {
  const next = `key 2 ${'a'.repeat(32)}`
  const both = `${key}\n${next}`
  const modes = ['receive-only', 'permissive', 'enforce'].map(mode => [key, `mode ${mode}`] as const)

  /** Each step changes one director, then the other one. */
  test.each([
    ['a rollout', [[], ...modes]],
    ['a new key', [[key], [both], [both, 'active_key 2'], [next, 'active_key 2']]],
    ['a key that moves into a file', [[key], ['key 1 file:/etc/keepalived/key']]],
  ] as const)('%s is quiet', (_, steps) => {
    for (const [at, step] of steps.entries()) {
      const [own, peer] = [signed(goodConfig, ...(steps[at - 1] ?? step)), signed(peerConfig, ...step)]
      expect(compare(own, peer)).toEqual([])
      expect(compare(peer, own)).toEqual([])
      expect(compare(signed(goodConfig, ...step), peer)).toEqual([])
    }
  })

  /** Played with keepalived 2.4.3: whether only one of two directors has the VIP. */
  test.each([
    ['enforce', 'none', false],
    ['permissive', 'none', false],
    ['receive-only', 'none', true],
    ['receive-only', 'enforce', false],
    ['receive-only', 'permissive', true],
    ['permissive', 'enforce', true],
  ])('%s and %s', (own, peer, isFine) => {
    const withMode = (text: string, mode: string) =>
      mode === 'none' ? signed(text) : signed(text, key, `mode ${mode}`)
    expect(compare(withMode(goodConfig, own), withMode(peerConfig, peer)).length === 0).toBe(isFine)
    expect(compare(withMode(goodConfig, peer), withMode(peerConfig, own)).length === 0).toBe(isFine)
  })
})

test('a password is compared, but never shown', () => {
  const text = JSON.stringify(compare(goodConfig, change('hunter2', 'letmein')))
  expect(text).toContain('pair-authentication')
  expect(text).not.toMatch(/hunter2|letmein/)
})
