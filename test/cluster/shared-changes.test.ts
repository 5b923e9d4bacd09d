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

describe('one change is one fault', () => {
  test.each([
    ['a removed line also makes the directors differ', 'dr/protocol-4', 'no-protocol'],
    ['a wrong VIP also fails ping', 'nat/address-3', 'vip-in-no-instance'],
    ['a rule of the real servers also drops large pings', 'dr/prerouting-drop-3', 'firewall-limit'],
    ['a real server without ARP also fails ping', 'dr/arp-8', 'no-real-server'],
    ['the standby has lost the same port', 'haproxy/bind-3', 'service-down'],
    ['too few file descriptors also fail the health checks', 'haproxy/nofile-of-haproxy-2', 'no-files'],
    ['a shaper also delays ping', 'nginx/qdisc-3', 'no-answer'],
    ['a website has moved to another port', 'nginx/listen-6', 'website-failed'],
  ])('if %s', (_, name, rule) => {
    const withoutLint = (rules: string[]) => rules.filter(each => each !== 'pair-vip-prefix')
    expect(withoutLint(listCauses(open(name)))).toEqual([rule])
    expect(withoutLint(listCauses(editJournals(open(name), () => []))).length).toBeGreaterThan(1)
  })

  test('if each of two directors holds a VIP, and the same edit makes nginx deny the clients of both', () => {
    const texts = readTexts(new URL('../fixtures/saved-looks/two-vips.txt.zst', import.meta.url))
    const snapshot: Snapshot = openSnapshot(texts.get('denied') ?? '')
    const { line, rest } = ask(snapshot, '--about', 'clients')
    expect(listCauses(snapshot)).toEqual(['requests-failing'])
    expect([line, ...rest].join()).toMatch(/192\.0\.2\.10.*192\.0\.2\.11/)
    expect(rest.length).toBeLessThan(6)
    expect(listCauses(editJournals(snapshot, () => []))).toHaveLength(2)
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

  test('if an overloaded monitoring host cannot judge a test request, and no change is its suspect', () => {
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
    expect(listCauses({ ...open('dr/arp-8'), occurrences: undefined })).toHaveLength(2)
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
  ['a closed port', 'haproxy/bind-3', /^fix it on lb1 and lb2: Undo this change/m],
  ['a gateway that is gone', 'nat/address-4', /^fix it on lvs1 and lvs2: Undo this change/m],
  ['a standby with the same rule', 'haproxy/prerouting-drop', /^fix it on lb1 and lb2: .*iptables/m],
  [
    'a mistake whose fix would not restore the port',
    'dr/virtual-server-2',
    /^fix it on lvs1 and lvs2: Undo this change\. Then: .*reload keepalived/m,
  ],
  ['one of two changes of a director', 'haproxy/input-reject-4', /^fix it on lb1: Remove this rule/m],
  [
    'the edit of a standby that has taken over',
    'nat/protocol-4',
    /protocol .* from TCP to UDP.*\nfix it on lvs2: Undo this change.* on lvs2: systemctl reload/,
  ],
  [
    'a policy that blocks adverts and answers',
    'nginx/output-policy-5',
    /^fix it on lb1 and lb2: Undo this change/m,
  ],
  ['a rule with a command', 'dr/state-4', /ip link set eth0 up/],
])('the step undoes the change unless the rule knows better: %s', (_, name, step) => {
  const { line, rest } = ask(open(name), '--about', 'clients')
  expect([line, ...rest.slice(0, 2)].join('\n')).toMatch(step)
})
