import { readFileSync } from 'node:fs'
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { readGlobals } from '../../../../lib/host/keepalived-conf/global/globals.ts'
import { parse } from '../../../../lib/host/keepalived-conf/parse.ts'
import { vrrpRules } from '../../../../lib/host/keepalived-conf/rules/vrrp.ts'
import { readVrrp } from '../../../../lib/host/keepalived-conf/vrrp/vrrp.ts'
import { sourcesOf } from '../../../support/config-sources.ts'
import {
  addressCases,
  blockCases,
  instance,
  instanceCases,
  silentCases,
  vip,
} from '../../../support/vrrp-cases.ts'

/** The VRRP part of a configuration, with the diagnostics of the parser too. */
function read(text: string) {
  const { trees, diagnostics } = parse(sourcesOf(text), { configId: 'lvs1', version: '2.2.7' })
  const { global } = readGlobals(trees.parent, '2.2.7')
  const vrrp = readVrrp(trees.vrrp, global)
  return { ...vrrp, diagnostics: [...diagnostics, ...vrrp.diagnostics] }
}

/** The diagnostics as `rule line`, sorted by line. */
function rulesOf(text: string): string[] {
  return read(text)
    .diagnostics.toSorted((a, b) => (a.mark?.line ?? 0) - (b.mark?.line ?? 0))
    .map(({ rule, mark }) => `${rule} ${mark?.line}`)
}

describe('an instance', () => {
  test('with many settings', () => {
    const { instances, diagnostics } = read(
      instance(`  state BACKUP
  advert_int 0.5
  version 3
  nopreempt
  unicast_src_ip 192.0.2.2
  unicast_peer {
    192.0.2.3
  }
  virtual_ipaddress {
    192.0.2.10/24 dev eth1 label eth1:vip
  }
  virtual_ipaddress_excluded {
    2001:DB8::10
  }`),
    )
    expect(diagnostics).toEqual([])
    expect(instances).toMatchObject([
      {
        name: 'VI_1',
        interface: { value: 'eth0' },
        state: { value: 'BACKUP' },
        routerId: { value: 51 },
        priority: { value: 100 },
        advertInterval: { value: 0.5 },
        version: { value: 3 },
        nopreempt: { line: 8 },
        strict: false,
        drops: undefined,
        unicastSource: { value: '192.0.2.2' },
        unicastPeers: [{ value: '192.0.2.3' }],
        multicastGroup: undefined,
        vips: [
          {
            family: 4,
            address: '192.0.2.10',
            prefix: 24,
            device: 'eth1',
            label: 'eth1:vip',
            excluded: false,
          },
          { family: 6, address: '2001:db8::10', prefix: 128, device: 'eth0', excluded: true },
        ],
      },
    ])
  })

  test.each([
    ['nothing', '', { state: 'BACKUP', priority: 100, version: 2, advert: 1, group: '224.0.0.18' }],
    [
      'state MASTER',
      'state MASTER',
      { state: 'MASTER', priority: 255, version: 2, advert: 1, group: '224.0.0.18' },
    ],
    [
      'priority 255',
      'priority 255',
      { state: 'MASTER', priority: 255, version: 2, advert: 1, group: '224.0.0.18' },
    ],
    [
      'a bad priority',
      'priority 300',
      { state: 'BACKUP', priority: 100, version: 2, advert: 1, group: '224.0.0.18' },
    ],
    [
      'a broken advert_int',
      'advert_int 1.6',
      { state: 'BACKUP', priority: 100, version: 2, advert: 2, group: '224.0.0.18' },
    ],
    [
      'IPv6 alone',
      'native_ipv6',
      { state: 'BACKUP', priority: 100, version: 3, advert: 1, group: 'ff02::12' },
    ],
  ])('with %s has these values', (_what, line, expected) => {
    const [got] = read(`vrrp_instance A {\n  ${line}\n}`).instances
    expect({
      state: got?.state.value,
      priority: got?.priority.value,
      version: got?.version.value,
      advert: got?.advertInterval.value,
      group: got?.multicastGroup,
    }).toEqual(expected)
  })

  test('uses eight characters of a password, and no diagnostic contains them', () => {
    const { instances, diagnostics } = read(
      instance(`  authentication {\n    auth_type PASS\n    auth_pass secret7890\n  }\n${vip}`),
    )
    expect(instances[0]?.authentication).toMatchObject({ type: 'PASS', password: 'secret78' })
    expect(diagnostics).toMatchObject([{ rule: 'auth-pass-cut', mark: { line: 7 } }])
    expect(JSON.stringify(diagnostics)).not.toContain('secret')
  })

  test('with a vmac has its VIPs on that interface', () => {
    const [own, named] = read(
      instance(`  use_vmac\n${vip}`) + instance(`  use_vmac vip0\n${vip}`, 'VI_2'),
    ).instances
    expect(own?.vips[0]?.device).toBe('vrrp.51')
    expect(named?.vips[0]?.device).toBe('vip0')
  })

  test.each([
    [
      [4, 6],
      ['vrrp.51', 'vrrp6.51'],
    ],
    [
      [6, 4],
      ['vrrp.51', 'vrrp1.51'],
    ],
    [
      [4, 4, 6, 6],
      ['vrrp.51', 'vrrp1.51', 'vrrp6.51', 'vrrp2.51'],
    ],
  ])('gets the next free vmac if the families %j share a virtual_router_id', (families, names) => {
    const blocks = families.map((family, at) => {
      const address: string = family === 4 ? `192.0.2.${10 + at}` : `2001:db8::${10 + at}`
      return instance(`  use_vmac\n  virtual_ipaddress {\n    ${address}\n  }`, `VI_${at}`)
    })
    expect(read(blocks.join('')).instances.map(({ vips }) => vips[0]?.device)).toEqual(names)
  })
})

describe('problems that keepalived reports too', () => {
  test.each(instanceCases)('%s', (lines, expected) => {
    expect(rulesOf(instance(`${lines}\n${vip}`))).toEqual(expected)
  })

  test.each(addressCases)('a VIP line %s', (line, expected) => {
    expect(rulesOf(`static_ipaddress {\n${line}\n}`)).toEqual(expected)
    const [taken] = read(instance(`virtual_ipaddress {\n${line}\n}`)).instances
    expect(taken?.vips).toHaveLength(expected.includes('vip-refused 2') ? 0 : 1)
  })

  test('VIPs of two families', () => {
    const text = instance('  virtual_ipaddress {\n 192.0.2.10\n 2001:db8::10\n }')
    expect(rulesOf(text)).toEqual(['vip-refused 7'])
    expect(read(text).instances[0]?.vips).toHaveLength(1)
  })

  test.each([
    ['no VRID', 'interface eth0', `${vip}`],
    ['no interface', 'virtual_router_id 5', `${vip}`],
    ['no VIP with version 3', 'interface eth0\nvirtual_router_id 5\nversion 3', ''],
    ['no VIP in strict mode', 'interface eth0\nvirtual_router_id 5\nstrict_mode', ''],
    ['the loopback interface', 'interface lo\nvirtual_router_id 5', `${vip}`],
  ])('%s ends the VRRP process', (_what, lines, vips) => {
    expect(rulesOf(`vrrp_instance A {\n${lines}\n${vips}\n}`)).toContain('vrrp-stops 1')
  })

  test('an instance without a VIP runs with version 2', () => {
    expect(rulesOf(instance(''))).toEqual(['no-vip 1'])
  })

  test.each([
    ['one interface', '', '', true],
    ['two interfaces', '', 'interface eth1', false],
    ['two families', '', 'native_ipv6', false],
    ['two multicast groups', 'mcast_dst_ip 224.0.0.99', '', false],
    ['unicast and multicast', 'unicast_peer {\n 192.0.2.9\n }', '', false],
    ['one peer', 'unicast_peer {\n 192.0.2.9\n }', 'unicast_peer {\n 192.0.2.9\n }', true],
    ['different peers', 'unicast_peer {\n 192.0.2.8\n }', 'unicast_peer {\n 192.0.2.9\n }', false],
  ])('two instances with the same VRID and %s', (_what, first, second, isConflict) => {
    const vips =
      second === 'native_ipv6' ? 'virtual_ipaddress { 2001:db8::1 }' : 'virtual_ipaddress { 192.0.2.11 }'
    const text = instance(`${first}\n${vip}`) + instance(`${second}\n${vips}`, 'VI_2')
    expect(rulesOf(text).some(rule => rule.startsWith('duplicate-vrid'))).toBe(isConflict)
  })

  test('strict mode overrides settings', () => {
    const text = instance(
      `strict_mode\naccept\ngarp_lower_prio_repeat 5\nlower_prio_no_advert false\nstate MASTER\n${vip}`,
    )
    expect(rulesOf(text).filter(rule => rule.startsWith('strict-conflict'))).toEqual([
      'strict-conflict 6',
      'strict-conflict 7',
      'strict-conflict 8',
      'strict-conflict 9',
    ])
    expect(read(text).instances[0]).toMatchObject({
      drops: { value: 'strict mode' },
      state: { value: 'BACKUP' },
    })
  })
})

describe('blocks', () => {
  test.each(blockCases)('%j', (text, expected) => {
    expect(rulesOf(text)).toEqual(expected)
  })

  test('a block is refused if its name is already used', () => {
    const { instances, diagnostics } = read(instance(vip) + instance('priority 5'))
    expect(instances).toHaveLength(1)
    expect(diagnostics).toMatchObject([{ rule: 'vrrp-block-refused', mark: { line: 9 } }])
  })

  test('a second list of members is refused, and the rest of the block too', () => {
    const text = `${instance(vip)}vrrp_sync_group G {\n group {\n VI_1\n }\n group {\n VI_1\n }\n notify /bin/a\n}`
    const { scripts, diagnostics } = read(text)
    expect(scripts).toEqual([])
    expect(diagnostics.map(({ rule }) => rule)).toEqual(
      expect.arrayContaining(['vrrp-block-refused', 'unknown-keyword', 'sync-group-single']),
    )
  })

  test('a script must be defined above the instance that tracks it', () => {
    const script = 'vrrp_script s {\n script "/bin/a"\n}\n'
    const tracking = instance(`track_script {\n s\n }\n${vip}`)
    expect(rulesOf(script + tracking)).toEqual([])
    expect(rulesOf(tracking + script)).toContain('track-unknown 6')
    expect(rulesOf(tracking + script)).toContain('script-unused 12')
  })

  test('a sync group ignores weights', () => {
    const group = 'vrrp_sync_group G {\n group {\n  VI_1\n  VI_2\n }\n}\n'
    const two =
      instance(`track_interface {\n eth1 weight 5\n }\n${vip}`) +
      instance('virtual_router_id 52\nvirtual_ipaddress {\n 192.0.2.11\n }', 'VI_2')
    expect(rulesOf(group + two)).toEqual(['track-weight-ignored 12'])
    expect(rulesOf(group.replace(' group {', ' sync_group_tracking_weight\n group {') + two)).toEqual([])
    expect(read(group + two).syncGroups).toMatchObject([
      { name: 'G', members: [{ value: 'VI_1' }, { value: 'VI_2' }] },
    ])
  })
})

describe('problems that keepalived does not report', () => {
  test.each(silentCases)('%s', (_what, text, expected) => {
    expect(rulesOf(text)).toContain(expected)
    const rule = expected.split(' ')[0] ?? ''
    expect(Object.entries(vrrpRules).find(([name]) => name === rule)?.[1]).toHaveProperty('silence')
  })

  test.each([
    ['an IPv6 VIP of /128', 'virtual_ipaddress {\n 2001:db8::1/128\n }'],
    ['an IPv6 VIP of /64 that is deprecated', 'virtual_ipaddress {\n 2001:db8::1/64 preferred_lft 0\n }'],
    ['a link-local VIP of /64', 'virtual_ipaddress {\n fe80::1/64\n }'],
    ['an IPv4 VIP of /24', 'virtual_ipaddress {\n 192.0.2.1/24\n }'],
    ['priority 100 as written', vip],
    ['a notify script with a user', `notify "/bin/a b" www-data adm\n${vip}`],
  ])('%s is correct', (_what, lines) => {
    expect(rulesOf(`global_defs {\n enable_script_security\n}\n${instance(lines)}`)).toEqual([])
  })
})

test('the model equals the dump of a running keepalived', () => {
  const folder = new URL('../../../fixtures/keepalived-data/lab/', import.meta.url)
  const text = (name: string) => readFileSync(new URL(name, folder), 'latin1')
  const dump = text('keepalived.data')
  const { instances, diagnostics } = read(text('keepalived.conf'))
  const [got] = instances
  const shown = (label: string) =>
    new RegExp(`^ +${label} = (.*)$`, 'm').exec(dump.slice(dump.indexOf('VRRP Topology')))?.[1]
  expect(diagnostics).toEqual([])
  expect(instances).toHaveLength(1)
  expect({
    name: got?.name,
    version: String(got?.version.value),
    state: got?.state.value,
    device: got?.interface?.value,
    id: String(got?.routerId?.value),
    priority: String(got?.priority.value),
    interval: `${got?.advertInterval.value} sec`,
    accept: got?.drops === undefined ? 'enabled' : 'disabled',
    preempt: got?.nopreempt === undefined ? 'enabled' : 'disabled',
    group: got?.multicastGroup,
    password: got?.authentication?.password,
  }).toEqual({
    name: shown('VRRP Instance') ?? /VRRP Instance = (.*)/.exec(dump)?.[1],
    version: shown('VRRP Version'),
    state: shown('Wantstate'),
    device: shown('Interface'),
    id: shown('Virtual Router ID'),
    priority: shown('Priority'),
    interval: shown('Advert interval'),
    accept: shown('Accept'),
    preempt: shown('Preempt'),
    group: /Multicast address (\S+)/.exec(dump)?.[1],
    password: shown('Password'),
  })
  const lines = got?.vips.map(({ family, address, prefix, device }) => {
    const length = prefix === (family === 4 ? 32 : 128) ? '' : `/${prefix}`
    return `${address}${length} dev ${device}`
  })
  const vips = dump.slice(dump.indexOf('Virtual IP ('))
  expect(lines).toEqual([...vips.matchAll(/^ +(\S+ dev \S+) /gm)].map(([, line]) => line))
  expect(lines).not.toEqual([])
})

test('any words: the reader ends and every rule is known', () => {
  const words = [
    'vrrp_instance',
    'vrrp_sync_group',
    'vrrp_script',
    'group',
    'A',
    'B',
    '{',
    '}',
    '\n',
    'interface',
    'eth0',
    '192.0.2.1/24',
    '2001:db8::1',
    'weight',
    '5',
    '-1',
    'virtual_ipaddress',
    'track_script',
    'unicast_peer',
    'use_vmac',
    'version',
    '3',
    'script',
    '"',
    "'",
    '\\',
  ]
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...words), { maxLength: 60 }), parts => {
      for (const { rule, text } of readVrrpOf(parts.join(' '))) {
        expect(vrrpRules).toHaveProperty([rule])
        expect(text).not.toMatch(/undefined|\.$/)
      }
    }),
  )
})

function readVrrpOf(text: string) {
  const { trees } = parse(sourcesOf(text), { configId: 'lvs1' })
  return readVrrp(trees.vrrp, readGlobals(trees.parent, '2.2.7').global).diagnostics
}
