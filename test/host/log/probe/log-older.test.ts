import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { readLog } from '../../../../lib/host/log/probe/log.ts'
import type { LastRun } from '../../../../lib/host/log/probe/log-request.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { within } from '../../../support/deadline.ts'
import { makeDirectory } from '../../../support/temporary.ts'

const hour = 3_600_000
const row = (hoursAgo: number, text: string): string =>
  `${new Date(Date.now() - hoursAgo * hour).toISOString()} d1 ${text}\n`
const [started, failed, succeeded] = [
  'Starting Keepalived v2.2.7',
  'VRRP_Script(chk) failed',
  'VRRP_Script(chk) succeeded',
]
const start = row(9, `Keepalived[30]: ${started}`)
const vrrp = (hoursAgo: number, text: string): string => row(hoursAgo, `Keepalived_vrrp[31]: ${text}`)
/** More than the check reads completely. */
const requests = row(1, `haproxy[40]: ${'GET / '.repeat(30)}`).repeat(25_000)

async function read(files: Readonly<Record<string, string | Buffer>>, run: Partial<LastRun> = {}) {
  using folder = makeDirectory()
  const [file] = Object.entries(files).map(([name, content]) => folder.write(name, content))
  const lastRun = { pids: [30, 31], since: 0, isSearched: true, ...run }
  const request = { since: Date.now() - hour / 4, kernel: false, file, lastRun }
  const log = await within(30, deadline => readLog(request, realProbes, deadline))
  return log.ok ? log.value.lines.map(({ text }) => text) : log
}

test('finds the states of the running keepalived behind the lines of a proxy', async () => {
  const earlier = row(20, `Keepalived[7]: ${started}`) + vrrp(19, succeeded)
  const syslog = earlier + start + requests + vrrp(8, failed) + vrrp(8, 'Sending gratuitous ARP') + requests
  expect(await read({ syslog })).toEqual([started, failed])
  expect(await read({ syslog }, { isSearched: false })).toEqual([])
})

test('ends the search in time on a slow disk', async () => {
  using folder = makeDirectory()
  const file = folder.write('syslog', start + vrrp(8, failed) + requests.repeat(3))
  const lastRun = { pids: [30, 31], since: 0, isSearched: true }
  const request = { since: Date.now() - hour / 4, kernel: false, file, lastRun }
  let elapsed = 0
  const readFileEnd: typeof realProbes.readFileEnd = (...given) => {
    elapsed += 2_000
    return realProbes.readFileEnd(...given)
  }
  const log = await within(10, deadline =>
    readLog(request, { ...realProbes, readFileEnd }, { ...deadline, elapsed: () => elapsed }),
  )
  expect(log.ok).toBe(true)
  expect(elapsed).toBeLessThan(10_000)
})

test('loses no line at the border of two pieces', async () => {
  const lines = Array.from({ length: 4_000 }, (_, at) => `VRRP_Script(${'x'.repeat(150)}) failed ${at}`)
  const padded = lines.map(text => vrrp(8, text) + row(8, `cron: ${'y'.repeat(400)}`)).join('')
  expect(await read({ syslog: start + padded + requests })).toEqual([started, ...lines])
})

test('follows the rotation, also into packed files', async () => {
  const files = {
    syslog: row(0, 'cron: x'),
    'syslog.1': vrrp(5, succeeded),
    'syslog.2.gz': gzipSync(start + vrrp(8, failed)),
  }
  expect(await read(files)).toEqual([started, failed, succeeded])
})

test.each([
  ['a missing file', { 'syslog.2': start + vrrp(8, failed) }],
  ['a broken file', { 'syslog.1.gz': 'broken', 'syslog.2': start + vrrp(8, failed) }],
  [
    'an unknown compression',
    { 'syslog-20260102.xz': 'x', 'syslog-20260101.gz': gzipSync(start + vrrp(8, failed)) },
  ],
])('ends at %s, which may contain the end of a fault', async (_, older) => {
  expect(await read({ syslog: row(0, 'cron: x'), ...older })).toEqual([])
})

test('knows the running keepalived although its start has the process id from before the fork', async () => {
  const forked =
    row(9, `Keepalived[29]: ${started}`) + row(9, 'Keepalived[30]: Starting VRRP child process, pid=31')
  expect(
    await read({ syslog: row(0, 'cron: x'), 'syslog.1.gz': gzipSync(forked + vrrp(8, failed)) }),
  ).toContain(failed)
})

test('ignores the old lines of another keepalived', async () => {
  expect(await read({ syslog: start + vrrp(8, failed) }, { pids: [30, 77] })).toEqual([])
})

test('a second keepalived that ends at once does not end the search', async () => {
  const vain = row(2, `Keepalived[90]: ${started}`) + row(2, 'Keepalived[90]: daemon is already running')
  expect(await read({ syslog: start + vrrp(8, failed) + requests + vain })).toContain(failed)
})

test("reads keepalived's own file, whose lines do not name it", async () => {
  const own = (text: string): string => `Thu Jan  1 00:00:00 2026: ${text}\n`
  const log = own(started) + own(failed) + own('Track script chk is already running').repeat(100_000)
  expect(((await read({ log }, { pids: [] })) as string[]).slice(0, 2)).toEqual([started, failed])
})
