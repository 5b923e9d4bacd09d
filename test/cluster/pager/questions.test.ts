import { describe, expect, test } from 'vitest'
import { emptyLayout } from '../../../lib/cluster/load/plan/layout.ts'
import { writeStep } from '../../../lib/cluster/report/notifications/format.ts'
import { fix } from '../../../lib/host/findings/action.ts'
import { diagnose, explainAll } from '../diagnose.ts'
import { healthy, recorded, reportOf, show, withReports } from '../support.ts'
import { ask, withPorts } from './support.ts'

const both = (facts: Parameters<typeof ask>[0], ...words: readonly string[]) =>
  ['clients', 'redundancy'].map(about => ask(facts, '--about', about, ...words))
const statesOf = (...given: Parameters<typeof both>) => both(...given).map(({ state }) => state)

describe('the two questions', () => {
  test.each([
    ['no-master', 'CRITICAL', 'OK'],
    ['firewall-drops-vip', 'CRITICAL', 'OK'],
    ['sorry-server-active', 'CRITICAL', 'OK'],
    ['slow-page', 'WARNING', 'OK'],
    ['keepalived-killed', 'WARNING', 'OK'],
    ['keepalived-stopped', 'OK', 'WARNING'],
    ['certificate-expires', 'OK', 'WARNING'],
    ['ping-filtered-on-director', 'OK', 'WARNING'],
    ['syslog-killed', 'OK', 'UNKNOWN'],
    ['standby-killed+nat-gateway-wrong', 'CRITICAL', 'WARNING'],
  ])('%s is %s for clients, and %s for redundancy', (name, ...states) => {
    expect(statesOf(recorded(name))).toEqual(states)
  })

  test('the first line names the services of a second fault too', () => {
    expect(ask(recorded('ip-forward-off+tunnel-down'), '--about', 'clients').line).toMatch(
      /^Clients get no answer from 192.0.2.10:8081\. .* \(and 1 more fault, for 192.0.2.10:8082\)$/,
    )
  })

  test('the first line names the host of a second fault, unless it is that of the first', () => {
    const tell = (host: string) => {
      const backup = reportOf({ host, check: 'check_keepalived_config' }, 'backup-age', 'the backup is old', {
        state: 'WARNING',
      })
      return ask(withReports(recorded('keepalived-stopped'), backup), '--about', 'redundancy').line
    }
    expect(tell('d2')).toMatch(/keepalived on d1 .*\(and 1 more fault, on d2\)/)
    expect(tell('d1')).toMatch(/keepalived on d1 .*\(and 1 more fault\)/)
  })

  test('no quote of a log reaches the next command line', () => {
    const events = [{ time: healthy.began, kind: 'note', subject: "it's $(x)" }] as const
    const views = healthy.views.map(each => ({ ...each, history: { events } }))
    expect(ask({ ...healthy, views }, '--about', 'clients', '--since', '1h').rest.join()).toContain(
      ': its (x)',
    )
  })

  test('a site file that cannot be read leaves both open', () => {
    const facts = {
      ...healthy,
      layout: emptyLayout('shop'),
      reports: [],
      views: [],
      problem: { text: 'cannot read x' },
    }
    for (const { state, line } of both(facts))
      expect(`${state} ${line}`).toMatch(
        /^UNKNOWN The check cannot tell whether clients are served. Cannot read x/,
      )
  })

  test('a service that was not asked is UNKNOWN, but does not hide an outage', () => {
    expect(statesOf(withPorts({ 80: 'unasked' }))).toEqual(['UNKNOWN', 'OK'])
    expect(statesOf(withPorts({ 80: 'unasked', 443: 'refused' }))[0]).toBe('CRITICAL')
  })

  test('without a connection, only the table of an active director speaks for its services', () => {
    const facts = {
      ...healthy,
      reports: healthy.reports.filter(({ check }) => check !== 'check_vip_service'),
    }
    expect(ask(facts, '--about', 'clients')).toMatchObject({
      state: 'OK',
      line: expect.stringContaining('No check connects to'),
    })
    expect(statesOf({ ...facts, views: [] })[0]).toBe('UNKNOWN')
    expect(statesOf({ ...facts, layout: { ...facts.layout, isOneHost: true } })[0]).toBe('UNKNOWN')
  })

  test('ping speaks for a VIP without a service', () => {
    const silent = reportOf(
      { host: '192.0.2.11', check: 'check_vip_ping' },
      'no-reply',
      '192.0.2.11 is silent',
    )
    const withoutService = (snapshot: typeof healthy) => ({
      ...snapshot,
      layout: {
        ...snapshot.layout,
        services: snapshot.layout.services.filter(({ vip }) => vip !== '192.0.2.11'),
      },
      reports: [...snapshot.reports.filter(({ host }) => host !== '192.0.2.11'), silent],
    })
    expect(ask(withoutService(healthy), '--about', 'clients')).toMatchObject({
      state: 'CRITICAL',
      line: expect.stringMatching(/^Clients may get no answer from 192.0.2.11\. /),
    })
    expect(statesOf({ ...withoutService(recorded('host-gone')), views: [] })[0]).toBe('CRITICAL')
  })

  test('the gateway of the real servers is no service for clients', () => {
    const silent = reportOf(
      { host: '198.51.100.1', check: 'check_vip_ping' },
      'no-reply',
      '198.51.100.1 is silent',
    )
    expect(ask(withReports(healthy, silent), '--about', 'clients').state).toBe('OK')
  })
})

describe('planned work', () => {
  test.each([
    ['keepalived-stopped', 'd1'],
    ['host-gone', 'd1'],
    ['tracked-script-fails', 'd1'],
    ['roles-exchanged', 'd1'],
    ['unexpected-owner', 'd1'],
    ['standby-killed', 'd2'],
    ['service-stopped', 'r1'],
    ['real-server-gone', '192.0.2.21'],
    ['removed-in-right-order', 'r1'],
    ['real-server-drained-by-hand', 'r4'],
    ['real-server-inhibited', 'r1'],
  ])('%s is shown, but only alarms without --planned %s', (name, host) => {
    const facts = recorded(name)
    expect(statesOf(facts, '--planned', host)).toEqual(['OK', 'OK'])
    const whole = ask(facts, '--planned', host)
    expect(whole.state).toBe('OK')
    const [{ reason } = expect.fail()] = explainAll(facts)
    expect(reason.some(each => whole.rest.join().includes(`planned: ${each.slice(0, 30)}`))).toBe(true)
    expect(statesOf(facts, '--planned', 'n1')).toEqual(['OK', 'WARNING'])
  })

  test('a fault of another host still alarms, and names only that host', () => {
    const { state, line } = ask(
      recorded('keepalived-stopped+service-stopped'),
      '--about',
      'redundancy',
      '--planned',
      'd1',
    )
    expect(`${state} ${line}`).toMatch(/^WARNING Test requests succeed via d2. On r1, nothing listens[^(]*$/)
  })

  test('the same fault is planned on one host, but not on the other', () => {
    const old = ['d1', 'd2'].map(host =>
      reportOf({ host, check: 'check_keepalived_config' }, 'backup-age', 'the backup is old'),
    )
    const { causes, planned, explain } = diagnose({ ...withReports(healthy, ...old), planned: ['d1'] })
    expect([causes, planned].map(all => all.map(each => explain(each).sentence))).toEqual([
      ['on d2, the backup is old. Test requests still succeed via d1'],
      ['on d1, the backup is old'],
    ])
  })

  test.each(['keepalived-stopped', 'host-gone'])(
    'after %s, the last director alarms even in its own downtime',
    name => {
      const trouble = reportOf(
        { host: 'd2', check: 'check_lvs_director' },
        'child-respawning',
        'VRRP has crashed',
      )
      const { state, line } = ask(
        withReports(recorded(name), trouble),
        '--about',
        'redundancy',
        '--downtimes',
        '1,2,0 d1,d2,r1',
      )
      expect(`${state} ${line}`).toMatch(/^WARNING Test requests succeed via d2. On d2, VRRP has crashed/)
    },
  )

  test('the last director is known while the agent of the other one starts', () => {
    const gone = recorded('host-gone')
    const booting = {
      ...gone,
      reports: gone.reports.filter(({ problems }) => problems[0]?.rule !== 'host-down'),
    }
    const both = ['--about', 'redundancy', '--planned', 'd1', '--planned', 'd2']
    expect(ask(booting, ...both).state).toBe('OK')
    const trouble = reportOf(
      { host: 'd2', check: 'check_lvs_director' },
      'child-respawning',
      'VRRP has crashed',
    )
    expect(ask(withReports(booting, trouble), ...both).line).toContain('On d2, VRRP has crashed')
  })

  test('restarts of a director excuse the flapping of the other one, but its absence does not', () => {
    expect(statesOf(recorded('flapping'), '--planned', 'd1')).toEqual(['OK', 'OK'])
    const flapping = reportOf({ host: 'd2', check: 'check_lvs_director' }, 'flapping', 'VI_WEB flaps', {
      state: 'WARNING',
    })
    const { line, rest } = ask(
      withReports(recorded('host-gone'), flapping),
      '--about',
      'redundancy',
      '--planned',
      'd1',
    )
    expect(line).toMatch(/^Test requests succeed via d2. On d2, VI_WEB flaps\. /)
    expect(rest.join()).toContain('Planned: d1 at 192.0.2.2 is down')
  })

  test('a downtime names a real server as the generated host does, and may name a former host', () => {
    const host = `${healthy.layout.name}-rs-192.0.2.21`
    expect(statesOf(recorded('service-stopped'), '--downtimes', `1,1 ${host},gone`)).toEqual(['OK', 'OK'])
    expect(statesOf(recorded('service-stopped'), '--downtimes', `0,1 ${host},gone`)).toEqual([
      'OK',
      'WARNING',
    ])
  })

  test('a mistyped name is UNKNOWN', () => {
    expect(ask(healthy, '--planned', 'd11')).toMatchObject({
      state: 'UNKNOWN',
      line: expect.stringMatching(/^--planned: unknown host 'd11', .*d1/),
    })
  })

  test('status shows it', () => {
    const text = show({ ...recorded('keepalived-stopped'), planned: ['d1'] })
    expect(text).toMatch(
      / is OK: d2 holds .*\n.*\nd1 is in maintenance\nplanned: keepalived on d1 was stopped/,
    )
    expect(text).toContain('no keepalived, planned')
  })
})

test.each([
  ['ping a; arping a', 'Run: (1) ping a (2) arping a'],
  ['ip a del x && ip a add y', 'Run: (1) ip a del x (2) ip a add y'],
  ["sed -i 's/a; b/c/' f", 'To see what to do, run on the monitoring host: lvs-checks status --site s'],
  ['du | sort', 'To see what to do, run on the monitoring host: lvs-checks status --site s'],
  ['ip a add x; …', 'To see what to do, run on the monitoring host: lvs-checks status --site s'],
  [`rm ${'x'.repeat(300)}`, 'To see what to do, run on the monitoring host: lvs-checks status --site s'],
])('the command %s arrives whole, or not at all', (command, step) => {
  expect(writeStep(fix('Run', command), 'lvs-checks status --site s')).toBe(step)
})
