import { describe, expect, test } from 'vitest'
import { check } from '../../lib/cluster/checks/lvs-cluster.ts'
import type { Report, SentProblem } from '../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { thisHost } from '../../lib/host/findings/phrase.ts'
import { say } from '../../lib/plugin/result/phrase.ts'
import { judge } from '../support/scenario.ts'
import { describeFirst, describeWhole, diagnose, explainAll } from './diagnose.ts'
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
    { state: 'UNKNOWN', phrase: say`NRPE gets no results from ${thisHost}: connection refused` },
  )

const causesOf = (facts: Snapshot) => diagnose(facts).causes.map(({ cause }) => `${cause.host} ${cause.rule}`)
const causesWith = (...reports: readonly Report[]) => causesOf(withReports(healthy, ...reports))

/** No director has these VIPs. */
function withoutVips(...lost: readonly string[]): Snapshot {
  const views = healthy.views.map(view => ({
    ...view,
    instances: view.instances?.map(({ held, notHeld, ...instance }) => ({
      ...instance,
      held: held.filter(vip => !lost.includes(vip)),
      notHeld: [...notHeld, ...held.filter(vip => lost.includes(vip))],
    })),
  }))
  return { ...healthy, views }
}

describe('a cause explains only what it can cause', () => {
  test('an empty table affects clients on the director with the VIPs, but not on the other one', () => {
    const empty = (host: string) => reportOf(director(host), 'table-empty', 'the IPVS table is empty')
    expect(causesWith(refused(80), empty('d1'))).toEqual(['d1 table-empty'])
    expect(causesWith(refused(80), empty('d2'))).toEqual(['192.0.2.10 refused', 'd2 table-empty'])
  })

  test('a disabled VIP on the standby does not explain an outage', () => {
    const disabled = (host: string) =>
      reportOf(director(host), 'log-errors', 'logged', { variant: 'duplicate-address' })
    expect(causesWith(refused(80), disabled('d1'))).toEqual(['d1 log-errors'])
    expect(causesWith(refused(80), disabled('d2'))).toEqual(['192.0.2.10 refused', 'd2 log-errors'])
  })

  test('a missing virtual server does not explain another service', () => {
    const missing = reportOf(
      drift('d1'),
      'virtual-server-missing',
      '192.0.2.10:8080 TCP is missing from the IPVS table',
      { about: { services: ['TCP 192.0.2.10:8080'] } },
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
    const outage = reportOf(service(80), 'connections-failed', 'all fail', {
      clients: 'all fail',
      values: { connections: 8 },
    })
    expect(explainAll(withReports(healthy, serviceDown('r4'), outage)).map(describeWhole)).toEqual([
      'all fail. No check has found the cause',
      'on r4, nothing listens on port 80',
    ])
  })

  test('a statement about two real servers needs a cause for each', () => {
    const missing = reportOf(drift('d1'), 'real-server-missing', '192.0.2.21 and 192.0.2.22 are down', {
      about: { realServers: ['192.0.2.21', '192.0.2.22'] },
    })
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

  test.each([
    ['unknown-keyword', 'code=killed, status=9/KILL', 2],
    ['unknown-keyword', 'code=exited, status=1/FAILURE', 2],
    ['missing-brace', 'code=killed, status=9/KILL', 2],
    ['missing-parameter', 'code=exited, status=2/INVALIDARGUMENT', 1],
  ] as const)('%s and a service that has ended with %s are %i faults', (rule, logged, faults) => {
    const state = rule === 'unknown-keyword' ? 'WARNING' : 'CRITICAL'
    const mistake = reportOf({ host: 'd1', check: 'check_keepalived_config' }, rule, 'a mistake', { state })
    const end = reportOf(director('d1'), 'log-errors', 'the service has failed', {
      variant: 'service-failed',
      values: { logged },
    })
    expect(causesWith(mistake, end)).toHaveLength(faults)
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

test('a certain consequence does not hide an outage that is only a possible one', () => {
  const broken = reportOf(
    { host: 'd1', check: 'check_keepalived_config' },
    'missing-brace',
    'a brace is missing',
  )
  const stray = reportOf(drift('d1'), 'real-server-stray', 'stray', {
    about: { services: ['TCP 192.0.2.10:80'] },
  })
  expect(describeFirst(withReports(healthy, broken, stray, refused(80), refused(8080)))).toBe(
    'on d1, a brace is missing. This may also be why 192.0.2.10:8080 fails',
  )
})

test('a VIP that the file of the MASTER lacks is lost because of that', () => {
  const lost = '192.0.2.11'
  const differs = {
    ...reportOf({ host: 'd1', check: 'check_keepalived_config' }, 'pair-vips', 'differs', {
      about: { vips: [lost] },
    }),
    peer: 'd2',
  }
  const silentVip = reportOf({ host: lost, check: 'check_vip_ping' }, 'no-reply', 'no reply')
  expect(causesWith(differs, silentVip)).toHaveLength(2)
  expect(causesOf(withReports(withoutVips(lost), differs, silentVip))).toEqual(['d1 pair-vips'])
})

test('a real server is not the cause of an outage while no director has the VIPs', () => {
  expect(explainAll(recorded('no-master+service-stopped')).map(describeWhole)).toEqual([
    expect.stringMatching(/^keepalived on d1 and d2 .*\. As a result, no host answers/),
    expect.stringMatching(/^on r1, nothing listens (?!.*services fail)/),
  ])
})

test('without a cause, it says what is certain, and advises only what sees more than this run', () => {
  const facts = withReports(healthy, refused(8080))
  const steps = [
    'on d1, as root: Watch whether requests arrive and answers leave: tcpdump -ni any host 192.0.2.10 and port 8080',
    'on r1 and r2, as root: Find the program, and read its log: ss -lntp',
  ]
  expect(show(facts).split('\n').slice(1, 4)).toEqual([
    '  No check has found the cause',
    `next step ${steps[0]}`,
    `then ${steps[1]}`,
  ])
  const reports = facts.reports.map(each => (each.host === 'r2' ? { ...each, filterGrant: '' } : each))
  expect(
    show({ ...facts, reports })
      .split('\n')
      .slice(2, 5),
  ).toEqual(['next step on r2, as root: lvs-checks status', ...steps.map(step => `then ${step}`)])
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
    sentence: 'test requests succeed via d1. NRPE gets no results from r1 and r2: connection refused',
  })
})

describe('check_lvs_cluster', () => {
  const argv = ['--site', 'shop.yaml']

  test('has the clients and the cause in the first line, and the fix if it has room', async () => {
    expect((await judge(check, { argv, facts: recorded('keepalived-stopped') })).text).toMatch(
      /^keepalived on d1 .*\. Test requests still succeed via d2\. Fix it on d1: systemctl start keepalived$/,
    )
    expect(await judge(check, { argv, facts: recorded('keepalived-killed') })).toMatchObject({
      state: 'CRITICAL',
      rule: 'vip-bound-without-keepalived',
      explanation: [expect.stringContaining('d1 and d2 both answer')],
      text: expect.stringMatching(/^some clients .*\. keepalived on d1 has ended and left its VIPs behind$/),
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

describe('a rule that says nothing about its links', () => {
  const later = (host: string, more: Partial<SentProblem>, check = 'check_lvs_director') =>
    reportOf({ host, check }, 'later-rule', 'something is odd', { state: 'WARNING', ...more })
  const sentencesWith = (...reports: readonly Report[]) =>
    explainAll(withReports(healthy, ...reports)).map(describeWhole)

  test.each([
    ['the owner', later('d1', {})],
    ['its VIP', later('d1', { about: { vips: ['192.0.2.10'] } })],
    ['its instance', later('d1', { about: { instances: ['VI_WEB'] } })],
    ['its interface', later('d1', { about: { interfaces: ['eth0'] } })],
    ['its virtual server', later('d1', { about: { services: ['TCP 192.0.2.10:8080'] } })],
    ['the way to its real server', later('d1', { about: { realServers: ['192.0.2.21'] } })],
    ['its real server', later('r1', {}, 'check_lvs_realserver')],
  ])('may explain a service if it is about %s', (_, report) => {
    expect(sentencesWith(refused(8080), report)).toEqual([
      `Probably the cause: on ${report.host}, something is odd. That lies on the path of these clients, but no check proves that it is the cause`,
    ])
  })

  test.each([
    ['the standby', later('d2', {})],
    ['no block of keepalived.conf', later('d1', {}, 'check_keepalived_config')],
    ['another VIP', later('d1', { about: { vips: ['192.0.2.11'] } })],
    ['another instance', later('d1', { about: { instances: ['VI_WEB6'] } })],
    ['another virtual server', later('d1', { about: { services: ['TCP 192.0.2.10:80'] } })],
    ['the way to another real server', later('d1', { about: { realServers: ['192.0.2.24'] } })],
    ['another real server', later('r4', {}, 'check_lvs_realserver')],
  ])('stays a second fault if it is about %s', (_, report) => {
    expect(sentencesWith(refused(8080), report)).toEqual([
      '192.0.2.10:8080: connection refused. No check has found the cause',
      `on ${report.host}, something is odd`,
    ])
  })

  test('leads before the symptoms that a director sees', () => {
    const unanswered = reportOf(director('d1'), 'clients-unanswered', 'no answer', {
      about: { services: ['TCP 192.0.2.10:8080'] },
    })
    expect(causesWith(refused(8080), unanswered, later('d1', {}))).toEqual(['d1 later-rule'])
    const missing = reportOf(drift('d1'), 'real-server-missing', 'missing', {
      about: { realServers: ['192.0.2.21'] },
    })
    expect(causesWith(missing, later('r1', {}, 'check_lvs_realserver'))).toEqual(['r1 later-rule'])
  })

  test('is the cause if it says that clients fail', () => {
    expect(sentencesWith(refused(8080), later('d1', { clients: 'all fail' }))).toEqual([
      'on d1, something is odd',
    ])
  })

  test('stays a second fault beside a certain cause', () => {
    expect(causesWith(refused(8080), later('d1', {}), serviceDown('r1'))).toEqual([
      'r1 service-down',
      'd1 later-rule',
    ])
  })
})
