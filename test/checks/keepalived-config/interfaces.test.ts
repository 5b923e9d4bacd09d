import { describe, expect, test } from 'vitest'
import { lintInterfaces } from '../../../lib/checks/keepalived-config/host/gather/interfaces.ts'
import { thisHost } from '../../../lib/host/findings/phrase.ts'
import { parseNetDev } from '../../../lib/host/network/parse/parse-net-dev.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import { formatHint } from '../../../lib/plugin/result/action.ts'
import { say } from '../../../lib/plugin/result/phrase.ts'
import { goodConfig, modelOf } from '../../support/keepalived-config.ts'

const here = (...names: readonly string[]) => success(new Set(['lo', ...names]))
const lint = (text: string, answer: Parameters<typeof lintInterfaces>[1] = here('eth0')) =>
  lintInterfaces(modelOf(text), answer).map(({ rule, mark }) => `${rule} ${mark?.line}`)
const inInstance = (lines: string) =>
  goodConfig.replace('    virtual_ipaddress {', `${lines}\n    virtual_ipaddress {`)
const inGlobals = (lines: string) => goodConfig.replace('    router_id lvs1', `    router_id lvs1\n${lines}`)
const device = (name: string) => goodConfig.replace('192.0.2.10/32', `192.0.2.10/32 dev ${name}`)

test('the names in /proc/net/dev, a long one without a space before it', () => {
  const text = `Inter-|   Receive                 |  Transmit
 face |bytes    packets errs drop |bytes    packets
    lo:    5176      54    0    0     5176      54
  eth0:2120345    9183    0    0   912388    7021
bond0.4094@x-yz: 0 0 0 0 0 0
`
  expect([...parseNetDev(text).keys()]).toEqual(['lo', 'eth0', 'bond0.4094@x-yz'])
  expect([...parseNetDev('')]).toEqual([])
})

describe('interfaces that keepalived looks for when it reads', () => {
  test('all are there', () => {
    expect(lint(goodConfig)).toEqual([])
  })

  // Tested with keepalived 2.2.7: "Non-existent interface specified in configuration".
  test.each([
    ['the interface of an instance', goodConfig.replace('interface eth0', 'interface eth9'), 7],
    ['that of a VIP', device('eth9'), 16],
    ['an alias, which is not an interface', device('eth0:1'), 16],
    ['that of an excluded VIP', inInstance('virtual_ipaddress_excluded {\n192.0.2.20 dev eth9\n}'), 16],
    ['a tracked one', inInstance('track_interface {\neth9 weight 5\n}'), 16],
    ['that of a route', inInstance('virtual_routes {\n198.51.100.0/24 via 192.0.2.1 dev eth9\n}'), 16],
    [
      'that of a nexthop',
      inInstance(
        'virtual_routes {\n198.51.100.0/24 nexthop via 192.0.2.1 dev eth0 nexthop via 192.0.2.2 dev eth9\n}',
      ),
      16,
    ],
    [
      'that of a rule',
      inInstance('virtual_rules {\nfrom 192.0.2.0/24 iif eth9 table 100 preference 9\n}'),
      16,
    ],
    ['that of a static address', `static_ipaddress {\n192.0.2.77/24 dev eth9\n}\n${goodConfig}`, 2],
    [
      'that of a static route',
      `static_routes {\n198.51.100.0/24 via 192.0.2.1 dev eth9\n}\n${goodConfig}`,
      2,
    ],
    [
      'that of a static rule',
      `static_rules {\nfrom 192.0.2.0/24 oif eth9 table 100 preference 9\n}\n${goodConfig}`,
      2,
    ],
    [
      'one of a garp_group',
      `garp_group {\ngarp_interval 1\ninterfaces {\neth0\neth9\n}\n}\n${goodConfig}`,
      5,
    ],
    [
      'one that a group tracks',
      `${goodConfig}vrrp_sync_group G {\ngroup {\nVI_1\n}\ntrack_interface {\neth9\n}\n}\n`,
      goodConfig.split('\n').length + 5,
    ],
  ])('%s', (_, text, line) => {
    expect(lint(text)).toEqual([`interface-missing ${line}`])
    expect(lint(text, here('eth0', 'eth9', 'eth0:1'))).toEqual([])
  })

  test('is reported once, with the other places', () => {
    const text = device('eth9').replace('interface eth0', 'interface eth9')
    expect(lintInterfaces(modelOf(text), here('eth0', 'eth1'))).toMatchObject([
      { rule: 'interface-missing', mark: { line: 7 }, related: [{ mark: { line: 16 } }] },
    ])
  })

  test('the hint names the interfaces of the host, but not all of many', () => {
    const text = goodConfig.replace('interface eth0', 'interface eth9')
    const [few] = lintInterfaces(modelOf(text), here('eth1', 'eth0'))
    expect(formatHint(few?.hint)).toContain('(eth0, eth1)')
    const many = Array.from({ length: 40 }, (_, at) => `veth${at}`)
    expect(formatHint(lintInterfaces(modelOf(text), here(...many))[0]?.hint)).toMatch(
      /\(veth0, .* and 34 more\)/,
    )
    expect(formatHint(lintInterfaces(modelOf(text), here())[0]?.hint)).toContain('lo')
  })

  test('with dynamic_interfaces keepalived waits for them', () => {
    expect(lint(inGlobals('dynamic_interfaces').replace('interface eth0', 'interface eth9'))).toEqual([])
  })

  test('interfaces of another network namespace are not tested', () => {
    expect(lint(`net_namespace lb\n${goodConfig}`, here())).toEqual([])
  })

  test('interfaces of another host are not tested', () => {
    expect(lintInterfaces(modelOf(device('eth9')), undefined)).toEqual([])
  })

  test('interfaces that cannot be read are not reported as missing', () => {
    const answer = failure('denied', 'it is closed')
    expect(lintInterfaces(modelOf(device('eth9')), answer)).toEqual([
      { rule: 'interface-unseen', text: say`the interfaces of ${thisHost} are unknown: it is closed` },
    ])
  })
})

describe('interfaces that keepalived creates itself', () => {
  const own = inInstance('    use_vmac vrrp.51').replace('192.0.2.10/32', '192.0.2.10/32 dev vrrp.51')

  test('exist while it runs, but its next start would fail', () => {
    expect(lint(own, here('eth0', 'vrrp.51'))).toEqual(['interface-made-later 17'])
    expect(lintInterfaces(modelOf(own), undefined)).toMatchObject([{ rule: 'interface-made-later' }])
  })
  test('are missing once it has ended: it does not start', () => {
    expect(lint(own)).toEqual(['interface-missing 17'])
  })
  test('by the name that keepalived gives them', () => {
    const text = own.replace('use_vmac vrrp.51', 'use_vmac')
    expect(lint(text, here('eth0', 'vrrp.51'))).toEqual(['interface-made-later 17'])
  })
  test('as one that is tracked', () => {
    const text = inInstance('    use_vmac\n    track_interface {\n        vrrp.51\n    }')
    expect(lint(text, here('eth0', 'vrrp.51'))).toEqual(['interface-made-later 17'])
  })
  test('a VIP without a device is put there too, but names no interface', () => {
    expect(lint(inInstance('    use_vmac'))).toEqual([])
  })
})

describe('the sync daemon', () => {
  const text = inGlobals('    lvs_sync_daemon eth9 VI_1')

  test('needs its interface', () => {
    expect(lint(text)).toEqual(['sync-interface-missing 3'])
    expect(lint(text, here('eth0', 'eth9'))).toEqual([])
    expect(lintInterfaces(modelOf(text), undefined)).toEqual([])
  })
})
