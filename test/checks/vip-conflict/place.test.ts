import { describe, expect, test } from 'vitest'
import { choosePlace, findRouted } from '../../../lib/checks/vip-conflict/requests/gather/place.ts'
import { type Interface, ownMacsOf } from '../../../lib/host/network/parse/interface.ts'
import type { Route } from '../../../lib/host/network/parse/route.ts'
import { type Outcome, success } from '../../../lib/host/probes/outcome.ts'
import { onEth0, vip } from './lan.ts'
import { bound, eth0, eth1, link, lo, loopback, noRoute, own, route, routed } from './places.ts'

const down = { flags: ['BROADCAST'], operstate: 'DOWN' }

describe('the interface that requests for a VIP leave by', () => {
  test.each<[string, readonly Interface[], Outcome<Route>, object]>([
    ['that of the route', [lo, eth0, eth1], route({}), {}],
    [
      'on the director that holds the VIP: the one that has it',
      [lo, link('eth0', [bound('192.0.2.5/24'), bound('192.0.2.10/32')])],
      own,
      { held: true },
    ],
    [
      'the same with a vmac: the one below it, or the host would not hear its own MAC',
      [lo, eth0, link('vrrp.51', [bound('192.0.2.10/32')], { kind: 'macvlan', below: 'eth0' })],
      own,
      { held: true },
    ],
    [
      'on a real server: the one in the network of the VIP',
      [loopback('192.0.2.10/32'), eth1, eth0],
      own,
      { onLoopback: true },
    ],
    [
      'one that is down, and there is no route left',
      [lo, link('eth0', [bound('192.0.2.5/24')], down), eth1],
      noRoute,
      { running: false },
    ],
    [
      'one that is down, although the default route leads elsewhere',
      [lo, link('eth0', [bound('192.0.2.5/24')], down), eth1],
      routed,
      { running: false },
    ],
  ])('%s', (_, interfaces, toVip, about) => {
    expect(choosePlace(vip, undefined, undefined, interfaces, toVip)).toEqual(
      success({ ...onEth0, ...about }),
    )
  })

  test('the kernel found a duplicate there', () => {
    const failed = link('eth0', [bound('2001:db8::10/128', { dadFailed: true })])
    expect(choosePlace('2001:db8::10', undefined, undefined, [failed], own)).toMatchObject({
      ok: true,
      value: { held: true, dadFailed: true },
    })
  })

  test('that of keepalived.conf or --interface, for a link-local VIP', () => {
    const onEth1 = { ok: true, value: { interface: 'eth1' } }
    expect(choosePlace('fe80::10', undefined, 'eth1', [eth0, eth1], route({}))).toMatchObject(onEth1)
    expect(choosePlace('fe80::10', 'eth1', undefined, [eth0, eth1], route({}))).toMatchObject(onEth1)
  })
})

test('virtual MACs and that of the loopback do not identify this host', () => {
  const vmac = link('vrrp.51', [], { kind: 'macvlan', below: 'eth0', mac: '00:00:5e:00:01:33' })
  expect(ownMacsOf([lo, eth0, vmac])).toEqual(['00:00:5e:00:53:01'])
})

describe('a VIP outside the networks of a director', () => {
  const far = '203.0.113.10'
  const instance = {
    name: 'VI_1',
    interface: 'eth0',
    family: 4,
    vrid: 51,
    interval: 1,
    unicast: true,
    group: undefined,
    vips: [far, vip],
    excluded: [],
  } as const

  test.each<[string, readonly Interface[], readonly object[]]>([
    ['is routed', [lo, eth0], [{ vip: far, held: false }]],
    ['may be on lo', [loopback(`${far}/32`), eth0], [{ vip: far, held: true }]],
    ['is unknown if its interface is down', [lo, link('eth0', [bound('192.0.2.5/24')], down)], []],
    ['is unknown if its interface has lost its address', [lo, link('eth0', []), eth1], []],
  ])('%s', (_, interfaces, expected) => {
    expect(findRouted([far, vip], [instance], interfaces)).toEqual(expected)
  })
})
