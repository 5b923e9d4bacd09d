import { symlinkSync, utimesSync } from 'node:fs'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { gzipSync, zstdCompressSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { unpackEnd } from '../../../../lib/host/files/packed-end.ts'
import { readLog } from '../../../../lib/host/log/probe/log.ts'
import { success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { within } from '../../../support/deadline.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { minute, now, request } from './log-request.ts'

const row = (minutesAgo: number, text: string, tag = 'Keepalived[30]') =>
  `${new Date(now - minutesAgo * minute).toISOString()} d1 ${tag}: ${text}\n`
const old = row(60, 'x', 'cron[5]')
const crashed = old + row(5, 'crash')
const found = {
  ok: true,
  value: { lines: [{ text: 'crash' }], completeSince: request.since, gap: undefined },
}

/** A content, and the minutes since its last change. */
type File = string | Buffer | readonly [string | Buffer, number]

/** Reads the first of these files. */
async function read(files: Readonly<Record<string, File>>, probes: Probes = realProbes) {
  using folder = makeDirectory()
  const [file] = Object.entries(files).map(([name, given]) => {
    const [content, age] = typeof given === 'string' || Buffer.isBuffer(given) ? [given, 1] : given
    const path = folder.write(name, content)
    utimesSync(path, new Date(now), new Date(now - age * minute))
    return path
  })
  const asked = { ...request, needed: request.since, file }
  return await within(60, deadline => readLog(asked, probes, { ...deadline, today: () => now }))
}

describe('the file that --log names', () => {
  const wide = Buffer.from(`\ufeff${crashed}`, 'utf16le')

  test.each([
    ['gzip', gzipSync(crashed)],
    ['gzip with two members', Buffer.concat([gzipSync(old), gzipSync(row(5, 'crash'))])],
    ['zstd', zstdCompressSync(crashed)],
    ['zstd with two frames', Buffer.concat([zstdCompressSync(old), zstdCompressSync(row(5, 'crash'))])],
    ['UTF-8 with a byte order mark', `\ufeff${crashed}`],
    ['UTF-16', wide],
    ['UTF-16, big-endian', Buffer.from(wide).swap16()],
    ['UTF-16 without a byte order mark', wide.subarray(2)],
    ['a long one in UTF-16', Buffer.from(`\ufeff${old.repeat(4_000)}${crashed}`, 'utf16le')],
    ['a hole after copytruncate', Buffer.concat([Buffer.alloc(300_000), Buffer.from(crashed)])],
  ])('%s', async (_, log) => {
    expect(await read({ log })).toMatchObject(found)
  })

  test.each([
    ['no dates', 'Startup complete\n', 'no line with a date'],
    ['only zeros', Buffer.alloc(100), 'no line with a date'],
    ['binary data', Buffer.from('LPKSHHRH\x01\x02\x03\x04\x05\x06\x07\x08'), 'not a text file'],
    ['a cut gzip', gzipSync(crashed).subarray(0, -12), 'damaged or incomplete'],
    ['a cut zstd', zstdCompressSync(crashed).subarray(0, -4), 'damaged or incomplete'],
  ])('%s is a failure with a way out', async (_, log, text) => {
    expect(await read({ log })).toMatchObject({
      kind: 'malformed',
      text: expect.stringContaining(text),
      hint: [{}],
    })
  })

  test('is complete only since its last unclear line', async () => {
    const log = `${old}Keepalived_vrrp: no time\n${row(5, 'crash')}`
    const until = now - 5 * minute
    expect(await read({ log })).toMatchObject({ value: { gap: { until }, completeSince: until } })
    expect(await read({ log: `Keepalived_vrrp: no time\n${crashed}` })).toMatchObject(found)
  })

  test('is not understood if its last line is exactly some months older than its last change', async () => {
    const line = (month: string) => `2026-${month}-25T09:59:00Z d1 Keepalived[30]: crash\n`
    const gap = { until: now - minute, text: expect.stringContaining('months older') }
    expect(await read({ log: line('06') })).toMatchObject({ value: { gap } })
    expect(await read({ log: [line('06'), 2] })).toMatchObject({ value: { gap: undefined } })
  })

  test('may be a central one', async () => {
    const log = crashed.replaceAll(' d1 ', ` ${hostname()} `)
    const peer = row(4, 'peer').replace(' d1 ', ' peer.example.org ')
    expect(await read({ log: log + peer })).toMatchObject(found)
    expect(await read({ log: peer + row(3, 'x') + peer })).toMatchObject({ kind: 'malformed', hint: [{}] })
  })

  test.each([
    ['systemd-journald[3]', 'Suppressed 12 messages from keepalived.service', true],
    ['systemd-journal[3]', 'Suppressed 12 messages from /system.slice/keepalived.service', true],
    ['systemd-journald[3]', 'Suppressed 12 messages from haproxy.service', false],
    ['systemd-journald[3]', 'Suppressed 12 messages from keepalived@other.service', false],
    ['rsyslogd[4]', 'imjournal: 12 messages lost due to rate-limiting', true],
    [
      'rsyslogd',
      'imuxsock[pid: 9, name: keepalived] from <d1:x>: begin to drop messages due to rate-limiting',
      true,
    ],
    ['rsyslogd-2177', 'imuxsock lost 12 messages from pid 30 due to rate-limiting', true],
    ['rsyslogd-2177', 'imuxsock lost 12 messages from pid 9 due to rate-limiting', false],
  ])('%s: %s', async (tag, notice, isLost) => {
    const gap = isLost ? { until: now - 3 * minute, text: expect.stringContaining('rate limit') } : undefined
    expect(await read({ log: crashed + row(3, notice, tag) })).toMatchObject({
      value: { ...found.value, gap },
    })
    expect(await read({ log: old + row(16, notice, tag) + row(5, 'crash') })).toMatchObject(found)
  })

  test('of --log-file is joined with the files of the child processes', async () => {
    const stamp = (text: string) =>
      `${new Date(now).toString().replace(/^(.{10}) (\d{4}) (\S+).*/, '$1 $3 $2')}: ${text}\n`
    const files = {
      'k_a.log': stamp('parent'),
      'k_vrrp_a.log': stamp('child'),
      'k_vrrp_b.log': stamp('other'),
    }
    expect(await read(files)).toMatchObject({
      value: { lines: [{ text: 'parent' }, { text: 'child', child: 'vrrp' }] },
    })
  })
})

describe('after a rotation', () => {
  test.each([
    ...[
      'k.log.1',
      'k.log.0',
      'k.log.old',
      'k.1.log',
      'k.log-20261125',
      'k.log-2026112509',
      'k.log-2026-11-25',
    ],
    ...[
      'k.log-25112026',
      'k.log-2026-W48',
      'k.log-20261125-1795600000',
      'k.log.20261125-095900',
      'k-2026-11-25T09-59-00.000.log',
    ],
  ])('an empty file is continued by %s, compressed or not', async name => {
    expect(await read({ 'k.log': '', [name]: crashed })).toMatchObject(found)
    expect(await read({ 'k.log': '', [`${name}.gz`]: gzipSync(crashed) })).toMatchObject(found)
  })

  test('all files within --since are read', async () => {
    const other = (ago: number) => row(ago, 'x', 'cron[5]')
    expect(await read({ log: other(1), 'log.1': other(2), 'log.2.gz': gzipSync(crashed) })).toMatchObject(
      found,
    )
  })

  test('the files of an earlier kind of rotation, and other files, are ignored', async () => {
    const stale = [row(9, 'stale'), 9] as const
    const files = { log: '', 'log.1': stale, 'log-20261125': crashed, 'log.bak': stale, 'log2.1': stale }
    expect(await read(files)).toMatchObject(found)
  })

  test('a file that cannot be read is a gap until its last change', async () => {
    const gap = { until: now - 3 * minute, text: expect.stringContaining('log.1.gz') }
    const broken = gzipSync(crashed).subarray(0, 30)
    expect(await read({ log: '', 'log.1.gz': [broken, 3] })).toMatchObject({ value: { gap } })
    expect(await read({ log: row(5, 'crash'), 'log.1.gz': [broken, 16] })).toMatchObject(found)
  })

  test('olddir of logrotate names the directory of the rotated files', async () => {
    using archive = makeDirectory()
    utimesSync(archive.write('log.1', crashed), new Date(now), new Date(now))
    const config = Buffer.from(`/var/log/log {\n  # olddir x\n  olddir "${archive.path}"\n}\n`)
    const readFile = async () => success(config)
    expect(await read({ log: '' }, { ...realProbes, readFile })).toMatchObject(found)
  })

  test('a rotated file that ended more than a day earlier does not cover the time since', async () => {
    const readAfter = (pause: number) =>
      read({ log: row(5, 'crash'), 'log.1': [row(9_000, 'x', 'cron[5]'), 5 + pause] })
    expect(await readAfter(24 * 60)).toMatchObject(found)
    expect(await readAfter(24 * 60 + 1)).toMatchObject({ value: { completeSince: now - 5 * minute } })
  })

  test('a link leads to the directory of the rotated files', async () => {
    using folder = makeDirectory()
    folder.write('0.log.20261125-095900', crashed)
    const file = join(folder.path, 'link')
    symlinkSync(folder.write('0.log', ''), file)
    const log = await within(60, deadline =>
      readLog({ ...request, file }, realProbes, { ...deadline, today: () => now }),
    )
    expect(log).toMatchObject(found)
  })
})

describe('the limits of docs/rules/log-unreadable.md', () => {
  const hasCrash = async (files: Parameters<typeof read>[0]) => {
    const log = await read(files)
    return log.ok && log.value.lines.some(({ text }) => text === 'crash')
  }

  test.each([
    ['plain', (text: string) => text],
    ['compressed', (text: string) => gzipSync(text, { level: 1 })],
  ])('a flood of 16 MiB in a %s file', async (_, pack) => {
    const flood = (bytes: number) => {
      const noise = row(4, 'x'.repeat(4000), 'cron[5]')
      const text = row(5, 'crash') + noise.repeat(Math.floor(bytes / noise.length) - 1)
      return pack(text + row(4, 'x'.repeat(bytes - text.length - row(4, '', 'cron[5]').length), 'cron[5]'))
    }
    const max = 16 * 1024 * 1024
    expect([await hasCrash({ log: flood(max) }), await hasCrash({ log: flood(max + 1) })]).toEqual([
      true,
      false,
    ])
  })

  test('eight rotated files', async () => {
    const rotated = (total: number) =>
      Object.fromEntries(
        Array.from({ length: total + 1 }, (_, at): [string, File] => [
          at === 0 ? 'log' : `log.${at}`,
          [row(at + 1, at === total ? 'crash' : 'x'), at + 1],
        ]),
      )
    expect([await hasCrash(rotated(8)), await hasCrash(rotated(9))]).toEqual([true, false])
  })
})

test('unpacks up to its limit, and keeps only the end', async () => {
  const limits = { kept: 10, total: 1_048_576 }
  const unpack = (size: number) =>
    within(60, deadline => unpackEnd('gzip', gzipSync(Buffer.alloc(size)), limits, deadline))
  expect(await unpack(limits.total)).toEqual({
    ok: true,
    value: { bytes: Buffer.alloc(10), offset: limits.total - 10 },
  })
  expect(await unpack(limits.total + 1)).toMatchObject({ text: 'it contains more than the limit of 1 MiB' })
})
