import { describe, expect, test } from 'vitest'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { readMemory } from '../../lib/cluster/wire/alarm-state.ts'
import type { SettingChange } from '../../lib/cluster/wire/settings/pack.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { readSnapshot } from '../lab/runner/recorded.ts'
import { readRecording } from '../lab/runner/recordings.ts'
import { openSnapshot, readTexts } from '../lab/runner/snapshot-files.ts'
import { ask } from './pager/support.ts'
import { editJournals } from './settings/journals.ts'
import { reportOf, withReports } from './support.ts'

const open = (name: string): Snapshot => openSnapshot(readSnapshot(`random-changes/${name}`))

/** Without the director that the scene has stopped, and without its harmless edits of the IPVS table. */
const listCauses = (snapshot: Snapshot) =>
  makeCluster(snapshot)
    .faults.map(({ cause }) => cause.rule)
    .filter(rule => rule !== 'keepalived-not-running' && rule !== 'threshold-differs')

describe('one change that a rule blames is one fault', () => {
  test.each([
    ['a wrong VIP also fails ping', 'nat/address-3', 'vip-in-no-instance'],
    ['a rule of the real servers also drops large pings', 'dr/prerouting-drop-3', 'firewall-limit'],
    ['the standby has lost the same port', 'haproxy/bind-3', 'service-down'],
    ['too few file descriptors also fail the health checks', 'haproxy/nofile-of-haproxy-2', 'no-files'],
  ])('if %s', (_, name, rule) => {
    const withoutLint = (rules: string[]) => rules.filter(each => each !== 'pair-vip-prefix')
    expect(withoutLint(listCauses(open(name)))).toEqual([rule])
    expect(withoutLint(listCauses(editJournals(open(name), () => []))).length).toBeGreaterThan(1)
  })

  test('and only Clients notifies about it', () => {
    expect(ask(open('haproxy/bind-3'), '--about', 'redundancy').state).toBe('OK')
  })
})

describe('two faults stay two', () => {
  test.each([
    ['each has its own change', 'dr/gateway-2', ['no-route-back', 'invalid-setting']],
    [
      'a change may explain a fault whose rule knows its cause',
      'nat/ip-forward-3',
      ['ip-forward-off', 'director-address-twice'],
    ],
    [
      'a change cannot explain a split brain',
      'nat/ip-local-port-range-2',
      ['requests-failing', 'split-brain'],
    ],
  ])('if %s', (_, name, rules) => {
    expect(listCauses(open(name))).toEqual(rules)
  })

  test('if an overloaded monitoring host cannot judge a test request, and it lists no change', () => {
    const texts = readTexts(new URL('../fixtures/saved-looks/night.txt.zst', import.meta.url))
    const snapshot: Snapshot = openSnapshot(texts.get('overloaded-after-failovers') ?? '')
    const { mail } = ask(snapshot, '--about', 'clients')
    expect(listCauses(snapshot)).toEqual(['flapping', 'cannot-ask'])
    expect(mail).toContain('the host of the check is overloaded')
    expect(mail).not.toContain('change')
  })

  test('if one edit has two changes, and a mistake lies in neither line', () => {
    const addOther = (changes: readonly SettingChange[]): SettingChange[] =>
      changes.flatMap(each =>
        each.kind === 'keepalived'
          ? [each, { ...each, name: 'priority', before: '150', after: '160', place: undefined }]
          : each,
      )
    expect(listCauses(open('dr/virtual-router-id-4'))).toEqual(['vrrp-stops'])
    expect(listCauses(editJournals(open('dr/virtual-router-id-4'), addOther))).toEqual([
      'vrrp-stops',
      'vrrp-value',
    ])
  })

  test('if the file that has changed has a typo in another line', () => {
    const snapshot: Snapshot = open('dr/lb-kind-6')
    const values = { file: '/etc/keepalived/keepalived.conf', line: 2 }
    const typo = reportOf({ host: 'lvs1', check: 'check_keepalived_config' }, 'unknown-keyword', 'a typo', {
      state: 'WARNING',
      values,
    })
    expect(listCauses(withReports(snapshot, typo))).toEqual([...listCauses(snapshot), 'unknown-keyword'])
  })

  test('without a good snapshot before them', () => {
    expect(listCauses({ ...open('nat/address-3'), occurrences: undefined }).length).toBeGreaterThan(1)
  })
})

test('Redundancy keeps the alarm of a fault that another one absorbs', () => {
  const listKeys = (snapshot: Snapshot) => {
    const { mail } = ask(snapshot, '--about', 'redundancy', '--previous', 'HARD,0,OK,OK,OK,')
    return [...(readMemory(mail)?.seen.keys() ?? [])].sort()
  }
  const joined: Snapshot = openSnapshot(
    readRecording('random-changes/nat/protocol-3').others?.['before-failover'] ?? '',
  )
  const apart: Snapshot = editJournals(joined, () => [])
  expect([listCauses(joined).length, listCauses(apart).length]).toEqual([1, 2])
  expect(listKeys(joined).length).toBeGreaterThan(1)
  expect(listKeys(joined)).toEqual(listKeys(apart))
})

test.each([
  ['a standby with the same rule', 'haproxy/prerouting-drop', /^fix it on lb1 and lb2: .*iptables/m],
  ['a rule with a command', 'dr/state-4', /ip link set eth0 up/],
])('the step is that of the rule: %s', (_, name, step) => {
  const { line, rest } = ask(open(name), '--about', 'clients')
  expect([line, ...rest.slice(0, 2)].join('\n')).toMatch(step)
})
