/** Recorded faults, each with an invented journal. */
import { expect, test } from 'vitest'
import { packChanges, type SettingChange } from '../../../lib/cluster/wire/settings/pack.ts'
import { readSnapshot } from '../../lab/runner/recorded.ts'
import { openSnapshot } from '../../lab/runner/snapshot-files.ts'
import { explainAll } from '../diagnose.ts'
import { show } from '../support.ts'

const faults = {
  'silence of the clients': ['dr/output-mark', 'lvs1'],
  'silence, but on the standby': ['dr/output-mark', 'lvs2'],
  'usual traffic': ['dr/harmless-8', 'lvs1'],
  'silent backend of the API': ['nginx/neighbour-192-0-2-14', 'lb1', 'lb2'],
  'loss of all backends': ['nginx/arp-4', 'lb1', 'lb2'],
  '404 of the blog': ['nginx/proxy-pass-2', 'lb1', 'lb2'],
  '413 behind IPVS': ['dr/client-max-body-size-4', 'lvs1'],
  'proven lack of a route': ['nginx/no-route-default', 'lb1'],
  'wrong certificate after a failover': ['nginx/listen-3', 'lb2'],
  'wrong certificate, on both directors': ['nginx/listen-3', 'lb1', 'lb2'],
} as const

type Edit = Pick<SettingChange, 'kind' | 'name'> & Partial<SettingChange>

function addJournal(fault: keyof typeof faults, minutes: number, edits: Edit[]) {
  const [scene, ...hosts] = faults[fault]
  const snapshot = openSnapshot(readSnapshot(`random-changes/${scene}`))
  const until: number = Math.floor(snapshot.ended) - minutes * 60_000
  const usual = {
    section: 'any',
    within: [],
    before: undefined,
    after: undefined,
    from: until - 60_000,
    until,
  }
  const journal = packChanges(edits.map(each => ({ ...usual, ...each })))
  const pasts = snapshot.views.map(({ host }) => ({
    host,
    since: 0,
    journal: hosts.some(each => each === host) ? journal : undefined,
  }))
  return { ...snapshot, past: { hosts: pasts } }
}

function explain(fault: keyof typeof faults, minutes: number, ...edits: Edit[]) {
  const [first] = explainAll(addJournal(fault, minutes, edits))
  return { changes: first?.lines.filter(each => each.startsWith('changed ')) }
}

const rule = (after: string): Edit => ({ kind: 'filter', name: 'iptables OUTPUT rule', after })
const line = (block: string, name: string): Edit => ({
  kind: 'proxy',
  within: [block],
  name,
  before: 'a',
  after: 'b',
})

test.each<[keyof typeof faults, number, boolean, Edit]>([
  ['silent backend of the API', 0, true, rule('-p tcp --dport 8082 -j DROP')],
  ['silent backend of the API', 0, true, line('upstream blog', 'server')],
  ['silent backend of the API', 10, false, rule('-p tcp --dport 8082 -j DROP')],
  ['404 of the blog', 0, true, line('server blog.example.com', 'gzip')],
  ['proven lack of a route', 0, true, { kind: 'route', name: 'route default', before: 'via 192.0.2.1' }],
  ['proven lack of a route', 10, false, { kind: 'route', name: 'route 10.0.0.0/8', before: 'via 192.0.2.1' }],
])('%s, %i minutes after a change, shows it: %s %j', (fault, minutes, isShown, edit) => {
  expect(explain(fault, minutes, edit).changes).toHaveLength(isShown ? 1 : 0)
})

test.each<[keyof typeof faults, number, boolean, string]>([
  ['silence of the clients', 0, true, '-d 203.0.113.0/24 -j DROP'],
  ['silence of the clients', 5, false, '-d 203.0.113.0/24 -j DROP'],
  ['silence of the clients', 0, false, '-d 203.0.113.0/24 -j ACCEPT'],
  ['silence of the clients', 0, false, '-d 192.0.2.22/32 -j DROP'],
  ['silence, but on the standby', 0, false, '-d 203.0.113.0/24 -j DROP'],
  ['usual traffic', 0, false, '-d 203.0.113.0/24 -j DROP'],
])('%s, %i minutes after a change, is an alarm with that event: %s %s', (scene, minutes, isShown, added) => {
  expect(show(addJournal(scene, minutes, [rule(added)])).includes('That began with a change on lvs1')).toBe(
    isShown,
  )
})
