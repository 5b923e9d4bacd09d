import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { readGlobals } from '../../../../lib/host/keepalived-conf/global/globals.ts'
import { rootKeywords } from '../../../../lib/host/keepalived-conf/keywords/root.ts'
import { parse } from '../../../../lib/host/keepalived-conf/parse.ts'
import { globalRules } from '../../../../lib/host/keepalived-conf/rules/global.ts'
import { harmlessRules } from '../../../../lib/host/keepalived-conf/rules/harmless.ts'
import { sourcesOf } from '../../../support/config-sources.ts'
import { globalCases } from '../../../support/global-cases.ts'

function read(text: string) {
  return readGlobals(parse(sourcesOf(text), { configId: 'lvs1', version: '2.2.7' }).trees.parent, '2.2.7')
}

/** Returns `rule line` for each diagnostic. The given lines are in global_defs, from line 3 on. */
function rulesOf(lines: string): string[] {
  const { diagnostics } = read(`global_defs {\nrouter_id lvs1\n${lines}\n}`)
  return diagnostics.map(({ rule, mark }) => `${rule} ${mark?.line}`)
}

describe('the model', () => {
  test('without global_defs has defaults', () => {
    const { global, diagnostics } = read('')
    expect(diagnostics).toEqual([])
    expect(global).toMatchObject({
      routerId: undefined,
      vrrpStrict: false,
      vrrpVersion: 2,
      scriptSecurity: false,
      syncDaemon: undefined,
      nftablesIpvsStart: undefined,
      netNamespace: undefined,
      ipvsNamespace: undefined,
    })
  })

  test('contains the configured values', () => {
    const { global, scripts } = read(`net_namespace lvs
net_namespace_ipvs
global_defs {
  router_id lvs1
  vrrp_strict
  vrrp_version 3
  enable_script_security
  lvs_sync_daemon eth0 inst VI_1 id 7
  nftables_ipvs
  nftables_ipvs_start_fwmark 5000
  notify_fifo_script "/etc/keepalived/fifo.sh a"
}`)
    expect(global).toMatchObject({
      routerId: { value: 'lvs1', mark: { line: 4 } },
      vrrpStrict: true,
      vrrpVersion: 3,
      scriptSecurity: true,
      syncDaemon: { value: { interface: 'eth0', instance: 'VI_1', id: 7 }, mark: { line: 8 } },
      nftablesIpvsStart: 5000,
      netNamespace: 'lvs',
      ipvsNamespace: '',
    })
    expect(scripts).toMatchObject([
      { keyword: 'notify_fifo_script', words: ['/etc/keepalived/fifo.sh', 'a'] },
    ])
  })

  test.each([
    ['eth0', { interface: 'eth0', instance: undefined, id: undefined }],
    ['eth0 VI_1', { interface: 'eth0', instance: 'VI_1', id: undefined }],
    ['eth0 VI_1 id 0', { interface: 'eth0', instance: 'VI_1', id: 0 }],
    ['eth0 VI_1 9', { interface: 'eth0', instance: 'VI_1', id: 9 }],
    ['eth0 id 300', { interface: 'eth0', instance: undefined, id: undefined }],
  ])('lvs_sync_daemon %s', (words, expected) => {
    expect(read(`global_defs {\nlvs_sync_daemon ${words}\n}`).global.syncDaemon?.value).toEqual(expected)
  })

  test('contains the delays before an instance becomes MASTER, if keepalived knows them', () => {
    const text = 'global_defs {\nvrrp_startup_delay 5.5\nvrrp_delay_after_boot 15\n}'
    const delaysOf = (version: string) =>
      readGlobals(parse(sourcesOf(text), { configId: 'lvs1', version }).trees.parent, version).global.delays
    expect(delaysOf('2.4.3')).toEqual({ startup: 5.5, afterBoot: 15 })
    expect(delaysOf('2.2.7')).toEqual({ startup: 5.5 })
  })

  test('nftables_ipvs resets an earlier nftables_ipvs_start_fwmark', () => {
    const lines = 'nftables_ipvs_start_fwmark 5000\nnftables_ipvs'
    expect(read(`global_defs {\n${lines}\n}`).global.nftablesIpvsStart).toBe(1000)
  })
})

describe('keepalived reports it too', () => {
  test.each(globalCases)('%s', (lines, expected) => {
    expect(rulesOf(lines)).toEqual(expected)
  })

  test('for keywords outside of all blocks', () => {
    const { diagnostics } = read('instance a\ninstance b\nnet_namespace\nchild_wait_time x')
    expect(diagnostics.map(({ rule, mark }) => `${rule} ${mark?.line}`)).toEqual([
      'global-twice 2',
      'global-value 3',
      'global-value 4',
    ])
  })
})

test('global_defs without router_id, which keepalived does not report', () => {
  expect(read('global_defs {\n}').diagnostics).toMatchObject([
    { rule: 'router-id-missing', mark: { line: 1 } },
  ])
})

test('any words after a keyword are read, and every rule is known', () => {
  const keywords = Object.keys(rootKeywords.global_defs?.children ?? {})
  const word = fc.constantFrom(
    '',
    '0',
    '-1',
    '300',
    'x',
    '"',
    'eth0',
    'id',
    'inst',
    '192.0.2.1',
    'tcp',
    'IRUSR|',
  )
  fc.assert(
    fc.property(fc.array(fc.tuple(fc.constantFrom(...keywords), fc.array(word, { maxLength: 5 }))), lines => {
      const text = lines.map(([keyword, words]) => [keyword, ...words].join(' ')).join('\n')
      for (const { rule, text: sentence } of read(`global_defs {\n${text}\n}`).diagnostics) {
        expect({ ...globalRules, ...harmlessRules }).toHaveProperty([rule])
        expect(sentence).not.toMatch(/undefined|\.$/)
      }
    }),
  )
})
