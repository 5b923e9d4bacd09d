import { readdirSync, readFileSync } from 'node:fs'
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { parseJournal } from '../../../../lib/host/log/parse/parse-journal.ts'
import { parseText } from '../../../../lib/host/log/parse/parse-text.ts'
import { formats, type Message } from './formats.ts'
import { findLogErrors } from './support.ts'

const folder = new URL('../../../fixtures/log/formats/', import.meta.url)
const read = (name: string) => readFileSync(new URL(name, folder), 'utf8')
const clock = { now: Date.parse('2026-12-27T13:20:00Z'), offsets: [0] }
const role = '(VI_1) Entering MASTER STATE'
const crash = 'pid 31 exited due to segmentation fault (SIGSEGV).'
const messages: readonly Message[] = [role, crash, '(VI_1) Entering BACKUP STATE'].map((text, at) => ({
  time: clock.now - 60_000 + at * 10_000,
  tag: text === crash ? 'Keepalived' : 'Keepalived_vrrp',
  text,
}))
const write = (format: (message: Message) => string) => messages.map(each => `${format(each)}\n`).join('')
const parse = (...rows: readonly string[]) => parseText(`${rows.join('\n')}\n`, clock)

describe('what real programs have written', () => {
  const names = readdirSync(folder).filter(name => name.endsWith('.log'))
  const unreadable = /cat|monotonic|delta|Debug|Forward/

  test.each(names.filter(name => !unreadable.test(name)))('%s', name => {
    const { lines, unclear } = parseText(read(name), clock)
    expect(unclear).toBeUndefined()
    expect(lines).toMatchObject([
      { child: 'vrrp', pid: 31, text: role },
      { pid: 30, text: crash },
    ])
    expect(new Date(lines[0]?.time ?? 0).toISOString()).toMatch(/^2026-12-27T13:13:0/)
  })

  test.each(names.filter(name => unreadable.test(name)))('%s is unclear', name => {
    expect(parseText(read(name), clock).unclear).toBeDefined()
  })

  const widespread =
    /^(?:a[rz]_(?!IR)|(?:b[gn]|c[as]|d[ae]|e[lnstu]|f[aira]|h[eiruy]|i[dst]|ja|k[ako]|l[tv]|m[kns]|n[bl]|p[lt]|r[ou]|s[klqrvw]|t[ahr]|u[krz]|vi|zh)_)/
  test.each(Object.entries<string>(JSON.parse(read('months.json'))))('the months of %s', (locale, months) => {
    for (const [at, month] of months.split(';').entries()) {
      // June in Sesotho. hasOtherMonth notices that.
      if (locale === 'st_ZA' && month === 'Jan') continue
      const time = Date.UTC(2026, at, 5, 10)
      const { lines, unclear } = parseText(`${month} 05 10:00:00 d1 Keepalived[1]: x`, {
        now: time + 1,
        offsets: [0],
      })
      // A rare language may be unknown, and the log is then unclear. No name may get a wrong month.
      if (unclear === undefined || widespread.test(locale)) expect(lines, month).toMatchObject([{ time }])
      else expect(lines.map(line => line.time).filter(Boolean), month).toEqual([])
    }
  })
})

test.each(Object.entries(formats))('reads %s', (_, format) => {
  expect(parseText(write(format), clock)).toMatchObject({
    lines: messages.map(({ time, text }) => ({ time, text, source: 'keepalived' })),
    begins: messages[0]?.time,
    unclear: undefined,
  })
})

test('a fault in any format, cut or mangled, is found or reported as unclear', () => {
  const place = fc.double({ min: 0, max: 1, noNaN: true })
  const insert = fc.oneof(fc.string({ maxLength: 4 }), fc.constantFrom('\n', '\0', '\ufffd', '"', ' '))
  const edit = fc.record({ place, removed: fc.oneof(fc.nat(3), fc.nat(500)), insert })
  const property = fc.property(fc.constantFrom(...Object.values(formats)), edit, (format, change) => {
    const whole = write(format)
    const at = Math.trunc(change.place * whole.length)
    const text = whole.slice(0, at) + change.insert + whole.slice(at + change.removed)
    // Without its message, or under the name of another program, the fault is not in the log any more.
    const tags = (log: string) =>
      log.match(/(?<=[ "=])(?:Keepalived\w*|keepalived.service|3f2a9c1b77de)(?=[[" \n])/g)
    fc.pre(text.includes(crash) && String(tags(text)) === String(tags(whole)))
    const { lines, begins, unclear } = parseText(text, clock)
    expect(findLogErrors(lines).length > 0 || unclear !== undefined || begins === undefined, text).toBe(true)
  })
  fc.assert(property, { numRuns: 1_000 })
})

describe('unclear rows', () => {
  const cron = 'Dec 27 13:19:00 d1 CRON[5]: (root) CMD (/usr/local/bin/check VIP)'

  test.each([
    ['an unknown month', `Xyz 27 13:18:00 d1 Keepalived_vrrp[31]: ${role}`],
    ['a number before the month', `6 Dec 27 13:18:00 d1 Keepalived_vrrp[31]: ${role}`],
    ['a date that does not exist', `Feb 30 13:18:00 d1 Keepalived_vrrp[31]: ${role}`],
    ['an unknown template', '27.12.2026 13:18:00|d1|Keepalived_vrrp|anything'],
    ['an unknown template after a known time', 'Dec 27 13:18:00 d1,daemon,Keepalived_vrrp,anything'],
    ['unknown words before the message', `Dec 27 13:18:00 d1 Keepalived_vrrp[31]: <info> ${role}`],
    ['JSON with unknown names', JSON.stringify({ when: 1, who: 'Keepalived', what: 'anything' })],
    ['a message without a time', role],
    ['binary data', '\u0001\u0002x'.repeat(20)],
  ])('%s lasts until the next line with a time', (_, row) => {
    expect(parse(cron, row, cron).unclear).toEqual({ count: 1, until: clock.now - 60_000 })
    expect(parse(cron, row).unclear).toEqual({ count: 1, until: undefined })
  })

  test('too many rows without a time end the reading', () => {
    expect(parse(cron, 'x\n'.repeat(99_990), cron).unclear).toBeUndefined()
    expect(parse(cron, 'x\n'.repeat(100_000), cron).unclear).toEqual({ count: 1, until: undefined })
  })

  test('other programs may write anything', () => {
    const rows = [
      cron,
      '\tat org.example.Main.run(Main.java:12)',
      '-- Boot 0123456789abcdef --',
      'Dec 27 13:19:00 d1 last message repeated 3 times',
      'Dec 27 13:19:00 d1 sudo: root : COMMAND=/usr/bin/grep Keepalived_vrrp /var/log/syslog',
      "2026-12-27T13:19:00Z stdout F Running command: '/usr/sbin/keepalived -nld'",
      `\0\0\0\0${cron}`,
    ]
    expect(parse(...rows)).toMatchObject({ lines: [], unclear: undefined })
  })
})

test('the name of a time zone counts, and the local meaning of an ambiguous one', () => {
  const timeOf = (zone: string, offsets: number[]) =>
    parseText(`Sun 2026-12-27 06:00:00 ${zone} d1 Keepalived[1]: x`, { ...clock, offsets }).lines[0]?.time
  expect(timeOf('JST', [0])).toBe(Date.parse('2026-12-27T06:00+09:00'))
  expect(timeOf('-03', [0])).toBe(Date.parse('2026-12-27T06:00-03:00'))
  expect(timeOf('CST', [480])).toBe(Date.parse('2026-12-27T06:00+08:00'))
  expect(timeOf('CST', [-360])).toBe(Date.parse('2026-12-27T06:00-06:00'))
})

test('reads journalctl --reverse', () => {
  const rows = messages.map(each => formats.syslog?.(each) ?? '').reverse()
  expect(parse(...rows).lines.map(({ text }) => text)).toEqual(messages.map(({ text }) => text))
})

test('counts the lines that rsyslog has joined, up to a limit', () => {
  const joined = (times: number) =>
    `Dec 27 13:19:00 d1 Keepalived[30]: message repeated ${times} times: [ ${crash}]`
  expect(parse(joined(3)).lines.map(({ text }) => text)).toEqual([crash, crash, crash])
  expect(parse(joined(3)).unclear).toBeUndefined()
  expect(parse(joined(999_999_999), joined(999_999_999)).lines).toHaveLength(10_002)
})

test('"last message repeated" repeats the line before it, with its own time', () => {
  const again = 'Dec 27 13:19:00 d1 last message repeated 2 times'
  const first = `Dec 27 10:00:00 d1 Keepalived[30]: ${crash}`
  const repeat = { text: crash, pid: 30, time: clock.now - 60_000 }
  expect(parse(first, again)).toMatchObject({ lines: [{ text: crash }, repeat, repeat], unclear: undefined })
  expect(parse(first, 'Dec 27 13:18:00 d1 cron[5]: x', again).lines).toHaveLength(1)
})

test('a line from the future is not newer than the next line', () => {
  const time = Date.parse('2026-12-27T09:00:00Z')
  const rows = [`Dec 27 18:00:00 d1 Keepalived[30]: ${crash}`, 'Dec 27 09:00:00 d1 cron[5]: x']
  expect(parse(...rows, 'Dec 27 13:19:00 d1 cron[5]: x')).toMatchObject({ lines: [{ time }], begins: time })
})

test.each([
  ['12:10:00 AM', '00:10'],
  ['12:10:00 PM', '12:10'],
  ['01:10:00 PM', '13:10'],
])('reads %s', (written, time) => {
  expect(parse(`Dec 27 ${written} Keepalived[30]: ${crash}`).begins).toBe(Date.parse(`2026-12-27T${time}Z`))
})

test('reads a date with dots, the day first', () => {
  expect(parse(`02.12.2026 13:19:00 d1 Keepalived[30]: ${crash}`).begins).toBe(
    Date.parse('2026-12-02T13:19Z'),
  )
})

test('a line that systemd has also logged from the console counts once', () => {
  const echo = `Dec 27 13:19:00 d1 keepalived[30]: Sun Dec 27 13:19:00 2026: ${role}`
  expect(parse(echo, `Dec 27 13:19:00 d1 Keepalived_vrrp[31]: ${role}`).lines).toMatchObject([{ pid: 31 }])
})

test('the journal has the lines of a container under its name, and all as errors', () => {
  const entry = { __REALTIME_TIMESTAMP: `${clock.now}000`, SYSLOG_IDENTIFIER: 'lb', PRIORITY: '3' }
  const stdout = JSON.stringify({ ...entry, MESSAGE: `Sun Dec 27 13:19:00 2026: ${role}\r` })
  expect(parseJournal(stdout)).toMatchObject([{ source: 'keepalived', priority: undefined, text: role }])
})
