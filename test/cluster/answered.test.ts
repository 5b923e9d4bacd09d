import { expect, test } from 'vitest'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { healthy, reportOf, show, withReports } from './support.ts'

const about = { vips: ['192.0.2.10'], services: ['TCP 192.0.2.10:80'] }
const claim: string = '/etc/keepalived/keepalived.conf:3:1: no client reaches it'
const withClaim = (snapshot: Snapshot, host: string, check: string, rule: string): Snapshot =>
  withReports(snapshot, reportOf({ host, check }, rule, claim, { about }))
const unasked: Snapshot = {
  ...healthy,
  reports: healthy.reports.filter(({ check }) => check !== 'check_vip_service'),
}
const unloaded: Snapshot = {
  ...healthy,
  origins: [{ host: 'd1', from: 'director', loaded: 'no' }],
}

test.each<[string, Snapshot, string, string, string, string]>([
  ['a rule', healthy, 'd1', 'check_lvs_director', 'firewall-refuses', 'the test request succeeds'],
  [
    'strict mode',
    healthy,
    'd1',
    'check_keepalived_config',
    'balanced-vip-dropped',
    'risk for the next start',
  ],
  [
    'strict mode on a standby',
    healthy,
    'd2',
    'check_keepalived_config',
    'balanced-vip-dropped',
    'risk for the next failover',
  ],
  ['an edited file', unloaded, 'd1', 'check_keepalived_config', 'no-real-servers', 'risk for the next start'],
])('an answered request outranks %s', (_, snapshot, host, check, rule, words) => {
  const shown = (each: Snapshot): string => show(withClaim(each, host, check, rule)).replace(/\s+/g, ' ')
  expect(shown(snapshot)).toMatch(new RegExp(words, 'i'))
  expect(shown({ ...snapshot, reports: unasked.reports })).not.toMatch(new RegExp(words, 'i'))
})

test('the place of a risk stays out of its sentence', () => {
  expect(show(withClaim(healthy, 'd1', 'check_keepalived_config', 'balanced-vip-dropped'))).toContain(
    'risk for the next start or reload: no client reaches it. See /etc/keepalived/keepalived.conf:3:1',
  )
})

test("a request through the MASTER shows nothing about a standby's settings", () => {
  expect(show(withClaim(healthy, 'd2', 'check_lvs_director', 'ip-forward-off'))).not.toContain(
    'works, although',
  )
})

test('a mistake in a loaded file is not only a risk', () => {
  expect(show(withClaim(healthy, 'd1', 'check_keepalived_config', 'no-real-servers'))).not.toMatch(
    /risk for/i,
  )
})
