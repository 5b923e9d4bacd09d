import { describe, expect, test } from 'vitest'
import type { LocalDirectorFacts } from '../../lib/checks/lvs-director/facts.ts'
import { summarizeDirectorLog } from '../../lib/checks/lvs-director/log/summarize.ts'
import { describePast } from '../../lib/cluster/agent/instance-past.ts'
import type { Report } from '../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { success } from '../../lib/host/probes/outcome.ts'
import { clock, timed } from '../host/log/parse/support.ts'
import { describeFirst, diagnose } from './diagnose.ts'
import { healthy, recorded, reportOf, withReports } from './support.ts'

type Logs = Readonly<Record<string, readonly string[] | undefined>>

/** Each instance of a director gets the past of `X` in its log. The check runs at second 600. */
function withLogs(facts: Snapshot, logs: Logs): Snapshot {
  const now = clock.now + 600_000
  const views = facts.views.map(view => {
    const texts = logs[view.host]
    if (texts === undefined)
      return { ...view, instances: view.instances?.map(each => ({ ...each, past: undefined })) }
    const reading = {
      from: 'a log',
      lines: timed(...texts),
      completeSince: 0,
      knowsKeepalived: true,
      unread: [],
    }
    const log = success(summarizeDirectorLog(reading, now - 900_000, clock.now, { now }))
    const keepalived = success({ running: view.instances?.[0]?.role === 'stopped' ? undefined : {} })
    const past = describePast('X', { now, log, keepalived } as LocalDirectorFacts)
    return { ...view, instances: view.instances?.map(each => ({ ...each, past })) }
  })
  return { ...facts, views }
}

const start = ['0 Starting Keepalived v2.2.7', '0 (X) Entering BACKUP STATE (init)']
const master = [...start, '4 (X) Entering MASTER STATE']
const thrice = (round: (second: number) => string[]): string[] => [100, 200, 300].flatMap(round)
const standby = [
  ...start,
  ...thrice(at => [
    `${at + 3} (X) Entering MASTER STATE`,
    `${at + 40} (X) Master received advert from 192.0.2.2 with higher priority 150, ours 100`,
    `${at + 40} (X) Entering BACKUP STATE`,
  ]),
]
const failing = thrice(at => [
  `${at} VRRP_Script(chk) failed (exited with status 7)`,
  `${at} (X) Entering FAULT STATE`,
  `${at + 36} VRRP_Script(chk) succeeded`,
  `${at + 36} (X) Entering BACKUP STATE`,
  `${at + 40} (X) Entering MASTER STATE`,
])
const flapping = (host: string): Report =>
  reportOf({ host, check: 'check_lvs_director' }, 'flapping', 'its own words', {
    state: 'WARNING',
    about: { instances: ['VI_WEB'] },
    values: { instance: 'VI_WEB', changes: 6, window: '15 min' },
  })
const result = ', so VI_WEB changed its role 6 times within 15 min'

describe('a role that comes and goes', () => {
  test.each([
    ['a script', failing, 'd1', 'the tracked script chk failed 3 times on d1 (exited with status 7)'],
    [
      'restarts',
      thrice(at => [
        `${at} Stopping`,
        ...master.map(text => text.replace(/^\d+/, more => `${at + 36 + Number(more)}`)),
      ]),
      'd1',
      'keepalived stopped 3 times on d1',
    ],
    [
      'stalls, which are logged at their end',
      thrice(at => [`${at + 40} A thread timer expired 39.5 seconds ago`]),
      'd1',
      'keepalived stalled 3 times on d1 (its timer was 39.5 s late)',
    ],
    ['nothing in the log of the MASTER', [], 'd2', 'd2 missed the adverts of d1 3 times'],
    [
      'two causes',
      failing.slice(0, 5),
      'd2',
      'd2 missed the adverts of d1 2 times, and the tracked script chk failed once on d1 (exited with status 7)',
    ],
  ])('%s', (_, texts, host, why) => {
    const facts = withLogs(withReports(healthy, flapping('d2')), { d1: [...master, ...texts], d2: standby })
    expect(diagnose(facts).causes).toMatchObject([{ cause: { host } }])
    expect(describeFirst(facts)).toBe(why + result)
  })

  test('is one fault, although both directors report it', () => {
    const facts = withReports(healthy, flapping('d1'), flapping('d2'))
    const { causes, explain } = diagnose(withLogs(facts, { d1: [...master, ...failing], d2: standby }))
    expect(causes).toMatchObject([{ alike: [{ host: 'd1' }] }])
    expect(causes.map(explain)).toMatchObject([{ steps: [{ label: 'next step on d1' }, {}] }])
  })

  test('without the log of the MASTER, the network is not blamed', () => {
    expect(describeFirst(withLogs(withReports(healthy, flapping('d2')), { d2: standby }))).toBe(
      `the adverts of the MASTER stopped 3 times on d2${result}`,
    )
  })

  test('a present fault of the other director does not hide the cause', () => {
    const stopped = reportOf({ host: 'd2', check: 'check_lvs_director' }, 'keepalived-not-running', 'stopped')
    const facts = withReports(healthy, flapping('d2'), stopped)
    const { causes } = diagnose(withLogs(facts, { d1: [...master, ...failing], d2: standby }))
    expect(causes.map(({ cause }) => `${cause.host} ${cause.rule}`)).toEqual([
      'd2 keepalived-not-running',
      'd1 flapping',
    ])
  })
})

describe('no director is MASTER', () => {
  const ending = (logs: Logs): string | undefined =>
    describeFirst(withLogs(recorded('no-master'), logs))
      .split('. ')
      .at(-1)
  const d1 = [...master, '60 Stopping']

  test('since the last one gave up', () => {
    expect(ending({ d1, d2: [...start, '61 (X) Entering MASTER STATE', '420 Stopping'] })).toBe(
      'No director has been MASTER for 3 min: keepalived stopped on d1 9 min ago, and keepalived stopped on d2 3 min ago',
    )
  })

  test('after the same cause on both', () => {
    expect(ending({ d1, d2: [...start, '60 Stopping'] })).toBe(
      'No director has been MASTER for 9 min: keepalived stopped on d1 and d2 9 min ago',
    )
  })

  test('a director that was killed has not logged when', () => {
    expect(ending({ d1, d2: [...start, '61 (X) Entering MASTER STATE'] })).toBe(
      'According to the log, keepalived stopped on d1 9 min ago',
    )
  })
})
