import { deflateSync } from 'node:zlib'
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { memoryLabel, readMemory } from '../../../lib/cluster/wire/alarm-state.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { renderText } from '../../../lib/plugin/output/render.ts'
import { state } from '../../../lib/plugin/result/finding.ts'
import { openSnapshot, readTexts } from '../../lab/runner/snapshot-files.ts'
import { healthy, recorded, reportOf, withReports, withSilentAgent } from '../support.ts'
import { Monitor } from './monitor.ts'
import { ask, type Trouble, withPorts } from './support.ts'

const starting = (...beginnings: readonly string[]) =>
  beginnings.map(each => expect.toSatisfy((mail: string) => mail.startsWith(each), each))

describe('clients', () => {
  test('a numbered service only reports an end when its own alarm ends', () => {
    const tell = (states: string) =>
      ask(healthy, '--about', 'clients', '--alarm', '2', '--previous', `HARD,0,${states},`).line
    // Nagios and Icinga also pass these states before the first check of the main service.
    expect(tell('OK,OK,OK')).toBe('No further alarm: the main service has no alarm')
    expect(tell('OK,CRITICAL,OK')).toBe('This alarm has ended, and the main service has none')
  })

  test('two outages that overlap each have their alarm and their end, whichever ends first', () => {
    for (const [ends, lasts] of [
      [80, 443],
      [443, 80],
    ] as const) {
      const monitor = new Monitor('clients')
      expect(monitor.settle(withPorts({ 80: 'refused' }))).toEqual(
        starting('PROBLEM 1 CRITICAL: Clients get no answer from 192.0.2.10:80. '),
      )
      monitor.acknowledge()
      expect(monitor.settle(withPorts({ 80: 'refused', 443: 'refused' }))).toEqual(
        starting('PROBLEM 2 CRITICAL: Clients get no answer from 192.0.2.10:443. '),
      )
      expect(monitor.settle(withPorts({ [lasts]: 'refused' }))).toEqual(
        starting(
          `RECOVERY 2: Clients get answers from 192.0.2.10:${ends} again. Still open: Clients get no answer from 192.0.2.10:${lasts}`,
        ),
      )
      expect(monitor.settle(healthy)).toEqual(starting('RECOVERY 1: Test requests succeed via d1. '))
    }
  })

  test.each(['slow', 'unasked'] as const)(
    'a user who only gets CRITICAL hears of an outage after %s',
    trouble => {
      const monitor = new Monitor('clients')
      monitor.isFiltered = true
      expect(monitor.settle(withPorts({ 80: 'refused' }))).toEqual(starting('PROBLEM 1 CRITICAL'))
      expect(monitor.settle(withPorts({ 80: trouble }))).toEqual([])
      expect(monitor.settle(withPorts({ 80: 'refused', 443: 'refused' }))).toEqual(
        starting('PROBLEM 2 CRITICAL: Clients get no answer from 192.0.2.10:'),
      )
    },
  )

  test('the memory of a long output is within the 4,096 bytes that Nagios always reads', () => {
    const { rest } = ask(withPorts({ 80: 'refused' }), '--about', 'clients', '--previous', 'HARD,0,OK,OK,OK,')
    const memory: string = rest.at(-1) ?? ''
    const children = Array.from({ length: 900 }, () =>
      state('OK', `a,b,c,d,e,${memoryLabel}${'x'.repeat(60)}`),
    )
    const output = renderText(
      { ...state('CRITICAL', 'down', { children }), memory },
      { service: 'LVS', verbosity: 0, colour: false },
    )
    for (const read of [output, output.slice(0, 4_096)]) {
      const long: string = read.split('\n').slice(1).join('\\n')
      expect(readMemory(`HARD,1,CRITICAL,OK,OK,${long}`)).toEqual(readMemory(memory) ?? 'a memory')
    }
  })

  test('services that fail before the first notification are one outage', () => {
    const monitor = new Monitor('clients')
    monitor.run(withPorts({ 80: 'refused' }))
    expect(monitor.settle(withPorts({ 80: 'refused', 443: 'refused' }))).toEqual(
      starting('PROBLEM 1 CRITICAL: Clients get no answer from 192.0.2.10:80 and :443. '),
    )
  })

  test.each([
    ['slow', false, 1],
    ['slow', true, 2],
    ['unasked', false, 1],
    ['unasked', true, 2],
  ] as const)(
    '%s becomes an outage, acknowledged %s: only service %d notifies',
    (trouble, isAcknowledged, at) => {
      const monitor = new Monitor('clients')
      expect(monitor.settle(withPorts({ 80: trouble }))).toHaveLength(1)
      if (isAcknowledged) monitor.acknowledge()
      expect(monitor.settle(withPorts({ 80: 'refused' }))).toEqual(
        starting(`PROBLEM ${at} CRITICAL: Clients get no answer from 192.0.2.10:80. `),
      )
    },
  )

  test.each([false, true])('a total outage is news after a partial one, acknowledged %s', isAcknowledged => {
    const monitor = new Monitor('clients')
    const partial = recorded('firewall-drops-vip')
    expect(monitor.settle(partial)).toEqual(
      starting('PROBLEM 1 CRITICAL: Some clients get no answer from 192.0.2.10:80. '),
    )
    if (isAcknowledged) monitor.acknowledge()
    expect(monitor.settle(withPorts({ 80: 'refused' }))).toEqual(
      starting('PROBLEM 2 CRITICAL: Clients get no answer from 192.0.2.10:80. '),
    )
    expect(monitor.settle(partial)).toEqual(
      starting('RECOVERY 2: Clients get answers from 192.0.2.10:80 again. Still open: Some clients'),
    )
  })

  test('an outage ends, although the acknowledged slowness of its service lasts', () => {
    const monitor = new Monitor('clients')
    monitor.settle(withPorts({ 80: 'slow' }))
    monitor.acknowledge()
    monitor.settle(withPorts({ 80: 'refused' }))
    expect(monitor.settle(withPorts({ 80: 'slow' }))).toEqual(
      starting(
        'RECOVERY 2: Clients get answers from 192.0.2.10:80 again. Still open: Clients wait too long for 192.0.2.10:80. ',
      ),
    )
  })

  test('an outage that replaces an acknowledged one between two checks notifies', () => {
    const monitor = new Monitor('clients')
    monitor.settle(withPorts({ 80: 'refused' }))
    monitor.acknowledge()
    expect(monitor.settle(withPorts({ 443: 'refused' }))).toEqual(
      starting(
        'PROBLEM 2 CRITICAL: Clients get no answer from 192.0.2.10:443. ',
        'RECOVERY 2: Clients get answers from 192.0.2.10:80 again',
      ),
    )
  })

  test('the news has its own command, although its symptom is that of the older outage', () => {
    const services = healthy.layout.services.map(each => ({ ...each, scheduler: undefined }))
    const proxy = { ...healthy, layout: { ...healthy.layout, services } }
    const monitor = new Monitor('clients')
    monitor.settle(withPorts({ 80: 'refused' }, proxy))
    expect(monitor.settle(withPorts({ 80: 'refused', 443: 'refused' }, proxy))[0]).toMatch(/^PROBLEM 2 /)
    expect(monitor.body).toMatch(/ sport = :443\b/)
  })

  test('one check alone sends nothing during an alarm', () => {
    const monitor = new Monitor('clients')
    monitor.settle(withPorts({ 80: 'refused' }))
    for (const blip of [{ 80: 'refused', 443: 'refused' }, { 80: 'slow' }] as const) {
      const before = monitor.mails.length
      monitor.run(withPorts(blip))
      monitor.settle(withPorts({ 80: 'refused' }))
      expect(monitor.mails.slice(before)).toEqual([])
    }
  })

  test('a service that cannot be asked has not recovered', () => {
    const monitor = new Monitor('clients')
    monitor.settle(withPorts({ 80: 'refused' }))
    monitor.settle(withPorts({ 80: 'refused', 443: 'refused' }))
    expect(monitor.settle(withPorts({ 80: 'refused', 443: 'unasked' }))).toEqual([])
    expect(monitor.settle(withPorts({ 80: 'refused', 443: 'unasked', 8000: 'unasked' }))).toEqual(
      starting('PROBLEM 3 UNKNOWN: The check cannot tell whether clients are served'),
    )
  })

  test('a fourth outage takes the service of the second one', () => {
    const monitor = new Monitor('clients')
    const ports: Record<number, Trouble> = {}
    const mails = [80, 443, 8000, 8080].map(port => {
      ports[port] = 'refused'
      monitor.acknowledge()
      return monitor.settle(withPorts(ports))
    })
    expect(mails[3]).toEqual(
      starting('RECOVERY 2: Still open', 'PROBLEM 2 CRITICAL: Clients get no answer from 192.0.2.10:8080. '),
    )
  })

  test('if the monitoring system has killed the check, a lasting outage notifies again', () => {
    const monitor = new Monitor('clients')
    monitor.settle(withPorts({ 80: 'refused' }))
    monitor.acknowledge()
    monitor.accept(1, 'CRITICAL', '(Service check timed out)')
    expect(monitor.settle(withPorts({ 80: 'refused', 443: 'refused' }))).toEqual(
      starting('PROBLEM 2 CRITICAL: Clients get no answer from 192.0.2.10:80 and :443. '),
    )
    monitor.accept(1, 'CRITICAL', '(Service check timed out)')
    monitor.run(healthy, [1])
    expect(monitor.services.map(({ state }) => state)).toEqual(['CRITICAL', 'UNKNOWN', 'OK'])
  })

  test('in any night, each lasting outage is named in a notification, and all services recover', () => {
    const ports = [80, 443, 8000, 8080, 8081]
    const step = fc.record({
      port: fc.constantFrom(...ports),
      trouble: fc.constantFrom<Trouble | undefined>('refused', 'refused', 'slow', 'unasked', undefined),
      acknowledges: fc.boolean(),
      rounds: fc.array(fc.subarray([2, 3]), { maxLength: 3 }),
    })
    fc.assert(
      fc.property(fc.array(step, { minLength: 4, maxLength: 14 }), steps => {
        const monitor = new Monitor('clients')
        const now: Record<number, Trouble | undefined> = {}
        /** For each port: the number of mails when two checks in a row last found no outage. */
        const since = new Map(ports.map(port => [port, { mails: 0, good: 0 }]))
        for (const { port, trouble, acknowledges, rounds } of steps) {
          now[port] = trouble
          if (acknowledges && monitor.services[0]?.isHard) monitor.acknowledge()
          for (const late of rounds) {
            monitor.run(withPorts(now), late)
            for (const [each, record] of since) {
              record.good = now[each] === 'refused' || now[each] === 'unasked' ? 0 : record.good + 1
              if (record.good > 1) record.mails = monitor.mails.length
            }
          }
        }
        monitor.settle(withPorts(now))
        for (const port of ports.filter(each => now[each] === 'refused'))
          expect(monitor.mails.slice(since.get(port)?.mails)).toContainEqual(
            expect.stringMatching(new RegExp(`^PROBLEM . CRITICAL.*:${port}\\b`)),
          )
        expect(monitor.settle(withPorts(now))).toEqual([])
        monitor.settle(healthy)
        expect(monitor.services.map(({ state }) => state)).toEqual(['OK', 'OK', 'OK'])
      }),
      { numRuns: Number(process.env.NIGHTS ?? 30) },
    )
  })
})

describe('redundancy', () => {
  const oldBackup = reportOf(
    { host: 'd2', check: 'check_keepalived_config' },
    'backup-age',
    'the backup is old',
    {
      state: 'WARNING',
    },
  )

  test('an acknowledged trifle does not hide a dead standby', () => {
    const monitor = new Monitor('redundancy')
    expect(monitor.settle(withReports(healthy, oldBackup))).toHaveLength(1)
    monitor.acknowledge()
    expect(monitor.settle(withReports(recorded('standby-killed'), oldBackup))).toEqual(
      starting('PROBLEM 2 WARNING: Test requests succeed via d1. keepalived on d2 was killed'),
    )
    expect(monitor.settle(withReports(healthy, oldBackup))).toEqual(
      starting(
        'RECOVERY 2: Test requests succeed via d1. A fault of d2 has ended, but more is broken. On d2, the backup',
      ),
    )
  })

  test('a late downtime ends the alarm, but not the fault', () => {
    const monitor = new Monitor('redundancy')
    const facts = withReports(recorded('keepalived-stopped'), oldBackup)
    monitor.settle(withReports(healthy, oldBackup))
    monitor.settle(facts)
    monitor.words = ['--planned', 'd1']
    expect(monitor.settle(facts)).toEqual(
      starting('RECOVERY 2: Test requests succeed via d2. d1 is in maintenance, but'),
    )
  })

  test('a fault does not recover when clients begin to feel it', () => {
    const monitor = new Monitor('redundancy')
    expect(monitor.settle(recorded('keepalived-stopped'))).toHaveLength(1)
    expect(monitor.settle(recorded('no-master'))).toEqual([])
    expect(monitor.settle(healthy)).toEqual(starting('RECOVERY 1'))
  })

  test.each([
    ['another rule of the same check', 'conntrack-nearly-full', 'sync-daemon-stopped'],
    ['another real server', 'real-server-inhibited', 'real-server-of-mark-fails'],
  ])('%s is news', (_, first, second) => {
    const monitor = new Monitor('redundancy')
    // With its occurrences, a snapshot is too young for a lost real server to notify.
    const before: Snapshot = { ...recorded(first), occurrences: undefined }
    monitor.settle(before)
    const more = recorded(second).reports.filter(({ state }) => state !== 'OK')
    expect(monitor.settle(withReports(before, ...more))).toEqual(starting('PROBLEM 2 WARNING'))
  })

  test('an outage sends nothing here, even if its check has an older fault', () => {
    const monitor = new Monitor('redundancy')
    monitor.settle(recorded('conntrack-nearly-full'))
    const old = recorded('conntrack-nearly-full').reports.filter(({ state }) => state !== 'OK')
    expect(monitor.settle(withReports(recorded('ip-forward-off'), ...old))).toEqual([])
  })

  test('a fault that may be the cause of an outage is still a fault', () => {
    const monitor = new Monitor('redundancy')
    expect(monitor.settle(withPorts({ 8000: 'refused' }, recorded('keyword-mistyped')))).toEqual(
      starting('PROBLEM 1 WARNING: Clients get no answer from 192.0.2.10:8000. Probably the cause: on d1, '),
    )
  })

  test('a stopped director belongs to the outage if the other one keeps the VIP without its service', () => {
    const about = { vips: ['192.0.2.10'], trackers: ['watch_shop'] }
    const dead = reportOf({ host: 'd2', check: 'check_lvs_director' }, 'no-takeover', 'watch_shop fails', {
      about,
    })
    const facts = withPorts({ 80: 'refused' }, withReports(recorded('keepalived-stopped'), dead))
    expect(new Monitor('clients').settle(facts)).toHaveLength(1)
    expect(new Monitor('redundancy').settle(facts)).toEqual([])
  })

  test('a stopped standby belongs to the outage of a proxy that keeps the VIP', () => {
    const saved = readTexts(new URL('../../fixtures/docs/looks.txt.zst', import.meta.url))
    const [dead, stopped] = ['vip-stays', 'standby-stopped'].map(name =>
      openSnapshot(saved.get(name) ?? ''),
    ) as [Snapshot, Snapshot]
    const isStandby = ({ host }: { host: string }) => host === 'lvs2'
    // Without a standby, the agent on the MASTER reports its failed script with this rule.
    const reports = dead.reports.map(report => ({
      ...report,
      problems: report.problems.map(problem =>
        problem.rule === 'script-failed'
          ? {
              ...problem,
              rule: 'no-takeover',
              state: 'CRITICAL',
              clients: 'unknown',
              values: { ...problem.values, holder: 'this host' },
            }
          : problem,
      ),
    }))
    const facts = {
      ...dead,
      reports: [
        ...reports.filter(each => !isStandby(each)),
        ...stopped.reports.filter(each => isStandby(each) && each.check === 'check_lvs_director'),
      ],
      views: [...dead.views.filter(each => !isStandby(each)), ...stopped.views.filter(isStandby)],
    } as Snapshot
    expect(new Monitor('clients').settle(facts)).toHaveLength(1)
    expect(new Monitor('redundancy').settle(facts)).toEqual([])
  })

  describe('if the cause of an outage outlasts the notified fault', () => {
    const about = { vips: ['192.0.2.10'], trackers: ['watch_shop'] }
    const fail = (rule: string) =>
      reportOf({ host: 'd2', check: 'check_lvs_director' }, rule, 'watch_shop fails', { about })
    const stopped = recorded('keepalived-stopped')
    const outage = withPorts({ 80: 'refused' }, withReports(stopped, fail('no-takeover')))
    const repaired = withReports(healthy, fail('script-failed'))
    const play = (first: Snapshot, second: Snapshot, last: Snapshot): string[][] => {
      const monitor = new Monitor('redundancy')
      expect([first, second].flatMap(each => monitor.settle(each))).toHaveLength(1)
      return [1, 2, 3].map(() => {
        const { length } = monitor.mails
        monitor.run(last)
        return monitor.mails.slice(length)
      })
    }

    test('the end of that fault takes two runs, as any other end', () => {
      expect(play(stopped, outage, repaired)).toEqual([
        [expect.stringMatching(/^PROBLEM 2 WARNING: .*watch_shop/)],
        [expect.stringMatching(/^RECOVERY 2: .*A fault of d1 has ended/)],
        [],
      ])
    })

    test('but a new fault still waits for a second run', () => {
      expect(play(stopped, stopped, repaired).slice(0, 2)).toEqual([[], starting('PROBLEM 2')])
    })

    test('and so does that cause if the notified fault lasts too', () => {
      expect(play(stopped, outage, withReports(stopped, fail('script-failed')))).toEqual([
        [],
        starting('PROBLEM 2'),
        [],
      ])
    })
  })

  describe('if all agents are silent during an outage', () => {
    const silence = (answersPing: boolean, ...hosts: readonly string[]): Snapshot => {
      const pings = hosts.map(host => ({
        ...reportOf({ host, check: 'check_lvs_director' }, '', '', { state: 'OK' }),
        problems: [],
        observed: { answersPing },
      }))
      return withPorts({ 80: 'refused' }, withReports(hosts.reduce(withSilentAgent, healthy), ...pings))
    }

    test('the second agent has its own alarm and its own end', () => {
      const monitor = new Monitor('redundancy')
      expect(monitor.settle(silence(true, 'd2'))).toEqual(starting('PROBLEM 1 UNKNOWN'))
      expect(monitor.settle(silence(true, 'd1', 'd2'))).toEqual([
        expect.stringMatching(/^PROBLEM 2 UNKNOWN: .*\bd1\b/),
      ])
      expect(monitor.settle(silence(true, 'd2'))).toEqual(starting('RECOVERY 2: A fault of d1 has ended'))
    })

    test('a dead director notifies, unless it has a downtime, although it may be the cause', () => {
      const saved = readTexts(new URL('../../fixtures/saved-looks/night.txt.zst', import.meta.url))
      const facts: Snapshot = openSnapshot(saved.get('slow-silent-and-dead') ?? '')
      expect(ask(facts, '--about', 'clients').line).toContain('Probably the cause: lvs2 is down')
      expect(new Monitor('redundancy').settle(facts)).toEqual(starting('PROBLEM 1 WARNING'))
      const monitor = Object.assign(new Monitor('redundancy'), { words: ['--planned', 'lvs2'] })
      expect(monitor.settle(facts)).toEqual([expect.stringMatching(/^PROBLEM 1 UNKNOWN: .* from lvs1:/)])
    })

    test('only Clients notifies if no director answers ping', () => {
      expect(new Monitor('redundancy').settle(silence(false, 'd1', 'd2'))).toEqual([])
    })
  })

  test('a downtime ends the alarm of a silent agent', () => {
    const monitor = new Monitor('redundancy')
    monitor.settle(withReports(healthy, oldBackup))
    const facts = withReports(recorded('real-server-gone'), oldBackup)
    monitor.settle(facts)
    monitor.words = ['--planned', 'r1']
    expect(monitor.settle(facts)).toEqual(
      starting('RECOVERY 2: Test requests succeed via d1. r1 is in maintenance'),
    )
  })

  test('a fault after a doubt sends one mail', () => {
    const monitor = new Monitor('redundancy')
    monitor.settle(recorded('syslog-killed'))
    const doubt = recorded('syslog-killed').reports.filter(({ state }) => state !== 'OK')
    expect(monitor.settle(withReports(recorded('service-stopped'), ...doubt))).toEqual(
      starting('PROBLEM 1 WARNING'),
    )
  })

  test('an outage alone sends nothing', () => {
    expect(new Monitor('redundancy').settle(recorded('no-master'))).toEqual([])
  })

  test.each([
    ['director', 'keepalived-stopped', 'host-gone', 'keepalived-stopped'],
    ['real server', 'service-stopped', 'real-server-gone', 'removed-in-right-order'],
  ])('a %s that is stopped and then switched off is one incident', (_, ...scenes) => {
    const monitor = new Monitor('redundancy')
    expect(scenes.flatMap(name => monitor.settle(recorded(name)))).toHaveLength(1)
  })
})

describe('the memory', () => {
  const line =
    ask(withPorts({ 80: 'refused' }), '--about', 'clients', '--previous', 'HARD,0,OK,OK,OK,').rest.at(-1) ??
    ''
  const pack = (text: string) => memoryLabel + deflateSync(text).toString('base64url')

  test('is only printed during a problem', () => {
    expect(readMemory(line)?.seen.get('TCP 192.0.2.10:80')).toBe('CRITICAL')
    expect(ask(healthy, '--about', 'clients', '--previous', `HARD,1,CRITICAL,OK,OK,${line}`).rest).toEqual([])
  })

  test.each([
    ['cut off', line.slice(0, -8)],
    ['of another shape', pack('["",[["a","BAD"]],"OK","OK",[],[],[]]')],
    ['too large', pack(`["${' '.repeat(50_000_000)}",[],"OK","OK",[],[],[]]`)],
  ])('is ignored if it is %s', (_, text) => {
    expect(readMemory(text)).toBeUndefined()
  })

  test.each([
    [['--previous', 'HARD,0,OK,OK,OK,'], '--previous requires --about'],
    [['--about', 'clients', '--alarm', '2'], '--alarm requires --previous'],
    [['--about', 'clients', '--previous', '$,$,$,$,$,$'], 'is not a state type'],
    [['--about', 'clients', '--previous', 'HARD,0,OK,OK,OK,', '-vvv'], 'requires plain output'],
    [['--downtimes', '1,0 d1'], 'is not a list of numbers'],
  ])('%j is refused', (words, problem) => {
    expect(() => ask(healthy, ...words)).toThrow(problem)
  })
})
