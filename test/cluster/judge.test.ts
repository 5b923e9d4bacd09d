import { describe, expect, test } from 'vitest'
import { diagnose } from '../../lib/cluster/diagnose/diagnose.ts'
import type { ClusterFacts, Report } from '../../lib/cluster/facts.ts'
import { findMentions } from '../../lib/cluster/gather/run-check.ts'
import { check } from '../../plugins/check_lvs_cluster.ts'
import { judge } from '../support/scenario.ts'
import { healthy, recorded, reportOf, show, withReports } from './support.ts'

const director = (host: string) => ({ host, check: 'check_lvs_director' })
const drift = (host: string) => ({ host, check: 'check_ipvs_drift' })
const server = (host: string) => ({ host, check: 'check_lvs_realserver' })
const service = (port: number) => ({ host: '192.0.2.10', check: 'check_vip_service', port })
const refused = (port: number) => reportOf(service(port), 'refused', `192.0.2.10:${port}: connection refused`)
const serviceDown = (host: string) => reportOf(server(host), 'service-down', 'nothing listens on port 80')
const silent = (host: string) =>
  reportOf(
    { host, check: 'check_lvs_cluster' },
    'agent-silent',
    'NRPE gets no results from this host: connection refused',
    { state: 'UNKNOWN' },
  )

const causesOf = (facts: ClusterFacts) =>
  diagnose(facts).causes.map(({ cause }) => `${cause.host} ${cause.rule}`)
const causesWith = (...reports: readonly Report[]) => causesOf(withReports(healthy, ...reports))

describe('a cause explains only what it can cause', () => {
  test('an empty table hurts clients on the director with the VIPs, but not on the other one', () => {
    const empty = (host: string) => reportOf(director(host), 'table-empty', 'the IPVS table is empty')
    expect(causesWith(refused(80), empty('d1'))).toEqual(['d1 table-empty'])
    expect(causesWith(refused(80), empty('d2'))).toEqual(['192.0.2.10 refused', 'd2 table-empty'])
  })

  test('a missing virtual server does not explain another service', () => {
    const missing = reportOf(
      drift('d1'),
      'virtual-server-missing',
      '192.0.2.10:8080 TCP is missing from the IPVS table',
    )
    expect(causesWith(missing, refused(8080), refused(80))).toEqual([
      'd1 virtual-server-missing',
      '192.0.2.10 refused',
    ])
  })

  test('a real server does not explain a service that it is not behind', () => {
    expect(causesWith(serviceDown('r4'), refused(80))).toEqual(['r4 service-down'])
    expect(causesWith(serviceDown('r4'), refused(8080))).toEqual(['192.0.2.10 refused', 'r4 service-down'])
  })

  test('one of four real servers does not explain why all connections fail', () => {
    const metrics = [{ label: 'failed', value: 100, unit: '%' }] as const
    expect(causesWith(serviceDown('r4'), { ...refused(80), metrics })).toHaveLength(2)
  })

  test('a statement about two real servers needs a cause for each', () => {
    const missing = reportOf(drift('d1'), 'real-server-missing', '192.0.2.21 and 192.0.2.22 are down')
    expect(causesWith(missing, serviceDown('r1'))).toEqual(['d1 real-server-missing', 'r1 service-down'])
    expect(causesWith(missing, serviceDown('r1'), serviceDown('r2'))).toEqual(['r1 service-down'])
  })

  test('an error in keepalived.conf does not explain each error in the log', () => {
    const typo = reportOf(
      { host: 'd1', check: 'check_keepalived_config' },
      'unknown-keyword',
      'unknown keyword',
    )
    const logged = (variant: string) => reportOf(director('d1'), 'log-errors', 'logged', { variant })
    expect(causesWith(typo, logged('config-error'))).toHaveLength(1)
    expect(causesWith(typo, logged('vip-removed'))).toHaveLength(2)
  })

  test('a stopped standby is not the cause while nobody knows whether the other director has the VIPs', () => {
    const stopped = recorded('standby-killed')
    const blind = { ...stopped, views: stopped.views.filter(({ host }) => host !== 'd1') }
    expect(causesOf(withReports(blind, silent('d1'), refused(80)))).toEqual([
      '192.0.2.10 refused',
      'd2 keepalived-not-running',
      'd1 agent-silent',
    ])
  })
})

test('a real server is not the cause of an outage while no director has the VIPs', () => {
  expect(diagnose(recorded('no-master+service-stopped')).causes.map(({ sentence }) => sentence)).toEqual([
    expect.stringMatching(/^keepalived on d1 and d2 .*, so no host answers/),
    expect.stringMatching(/^on r1, nothing listens (?!.*services fail)/),
  ])
})

test('without a cause, it says what is certain, and where to look in the order of work', () => {
  expect(
    show(withReports(healthy, refused(8080)))
      .split('\n')
      .slice(0, 5),
  ).toEqual([
    'shop is CRITICAL: 192.0.2.10:8080: connection refused. No check has found the cause',
    'look next on d1, as root: lvs-checks status',
    'then on r1 and r2, as root: lvs-checks status',
    "then in the VIP's network: lvs-checks check_vip_conflict 192.0.2.10",
    'then on a client: lvs-checks check_vip_service --tcp -H 192.0.2.10 -p 8080 --connections 10',
  ])
})

test('a WARNING that hurts users comes before a CRITICAL that does not', () => {
  const slow = reportOf(service(80), 'slow', '192.0.2.10:80 is slow', { state: 'WARNING' })
  const { state, causes } = diagnose(withReports(recorded('standby-killed'), slow))
  expect([state, ...causes.map(({ cause }) => cause.rule)]).toEqual([
    'CRITICAL',
    'slow',
    'keepalived-not-running',
  ])
})

test('services that fail in the same way are one sentence, and others are not', () => {
  const silentPort = reportOf(service(8000), 'no-answer', '192.0.2.10:8000: no answer within 10 s')
  expect(causesWith(refused(80), refused(8080), silentPort).toSorted()).toEqual([
    '192.0.2.10 no-answer',
    '192.0.2.10 refused',
  ])
})

test('agents that do not answer are one sentence, and not "down"', () => {
  expect(diagnose(withReports(healthy, silent('r1'), silent('r2')))).toMatchObject({
    state: 'UNKNOWN',
    sentence: 'NRPE gets no results from r1 and r2: connection refused',
  })
})

describe('check_lvs_cluster', () => {
  const argv = ['--site', 'shop.yaml']

  test('has the cause and its fix in the first line', async () => {
    expect(await judge(check, { argv, facts: recorded('keepalived-killed') })).toMatchObject({
      state: 'CRITICAL',
      rule: 'vip-bound-without-keepalived',
      text: expect.stringMatching(
        /^keepalived on d1 .*, so d1 and d2 both answer .*\. Fix it on d1: systemctl start keepalived$/,
      ),
    })
  })

  test('--state agent-silent=ok ignores hosts without an agent, but no other fault', async () => {
    const facts = withReports(healthy, silent('r1'))
    const lenient = [...argv, '--state', 'agent-silent=ok']
    expect(await judge(check, { argv: lenient, facts })).toMatchObject({ state: 'OK' })
    expect(await judge(check, { argv: lenient, facts: withReports(facts, refused(80)) })).toMatchObject({
      state: 'CRITICAL',
    })
  })
})

test.each([
  ['192.0.2.21:80 is missing from [2001:db8::10]:8080 TCP', ['192.0.2.21 80', '2001:db8::10 8080']],
  ['virtual server 192.0.2.10 80, fwmark 1 and FWM 2 IPv6', ['192.0.2.10 80', 'FWM 1', 'FWM 2 IPv6']],
  ['for 2001:db8::10: d1 (00:00:5e:00:53:d1) at 03:12:04', ['2001:db8::10']],
  ['192.0.2.21 192.0.2.22, keepalived 2.2.7', ['192.0.2.21', '192.0.2.22']],
])('mentions in "%s"', (text, expected) => {
  expect(findMentions(text)).toEqual(expected)
})
