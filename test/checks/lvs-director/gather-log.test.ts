import { utimesSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { gatherLog } from '../../../lib/checks/lvs-director/log/gather.ts'
import { summarizeDirectorLog } from '../../../lib/checks/lvs-director/log/summarize.ts'
import type { DirectorOptions } from '../../../lib/checks/lvs-director/options.ts'
import type { LogLine, LogReadResult } from '../../../lib/host/log/parse/event.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { within } from '../../support/deadline.ts'
import { makeDirectory } from '../../support/temporary.ts'

const now = 1_700_000_000_000
const minutes = 60_000
const line = (minutesAgo: number | undefined, text: string): LogLine => ({
  time: minutesAgo === undefined ? undefined : now - minutesAgo * minutes,
  source: 'keepalived',
  pid: 31,
  priority: undefined,
  text,
})
const reading = (...lines: readonly LogLine[]): LogReadResult => ({
  from: '/var/log/syslog',
  lines,
  completeSince: now - 600 * minutes,
  knowsKeepalived: true,
  unread: [],
})
/** keepalived was started two hours ago; the check uses --since 15m. */
const digestOf = (...lines: readonly LogLine[]) =>
  summarizeDirectorLog(reading(...lines), now - 15 * minutes, now - 120 * minutes, { now })

describe('the last role of an instance', () => {
  test('comes from the whole log, but only changes within --since count', () => {
    expect(
      digestOf(
        line(119, '(VI_1) Entering BACKUP STATE (init)'),
        line(118, '(VI_1) Entering MASTER STATE'),
        line(10, '(VI_1) Entering BACKUP STATE'),
        line(9, '(VI_1) Entering MASTER STATE'),
        line(118, '(VI_2) Entering FAULT STATE'),
      ).instances,
    ).toMatchObject([
      { instance: 'VI_1', last: { to: 'MASTER', time: now - 9 * minutes }, changes: 2 },
      { instance: 'VI_2', last: { to: 'FAULT', time: now - 118 * minutes }, changes: 0 },
    ])
  })
  test('does not come from an earlier run of keepalived', () => {
    expect(digestOf(line(150, '(VI_1) Entering MASTER STATE')).instances).toEqual([])
  })
  test('does not come from a line without a time', () => {
    expect(digestOf(line(undefined, '(VI_1) Entering MASTER STATE')).instances).toEqual([])
  })
  test('is not a change at the start', () => {
    expect(
      digestOf(
        line(3, 'Starting Keepalived v2.2.7 (01/16,2022)'),
        line(3, '(VI_1) Entering BACKUP STATE (init)'),
      ).instances,
    ).toMatchObject([{ changes: 0 }])
  })
})

describe('real servers that come and go within --since', () => {
  const service = (host: number, port: number) => `[192.0.2.${host}]:tcp:${port}`
  const removed = (host: number, port = 80) =>
    `Removing service ${service(host, port)} from VS [192.0.2.10]:tcp:${port}`
  const added = (host: number, port = 80) =>
    `Adding service ${service(host, port)} to VS [192.0.2.10]:tcp:${port}`

  test('all services of a host are one entry', () => {
    const times = [14, 11, 8, 5]
    const lines = times.flatMap(ago => [
      line(ago, removed(12)),
      line(ago, removed(12, 443)),
      line(ago - 0.5, added(12)),
      ...(ago > 8 ? [line(ago - 0.5, added(12, 443))] : []),
    ])
    expect(
      digestOf(line(60, removed(12)), line(50, added(12)), line(14, removed(13)), ...lines).restless,
    ).toEqual([
      { address: '192.0.2.12', removals: 4, virtualServers: ['[192.0.2.10]:tcp:80', '[192.0.2.10]:tcp:443'] },
    ])
  })
  test('inhibit_on_failure: keepalived disables and enables it', () => {
    const say = (verb: string) => `${verb} service ${service(12, 80)} of VS [192.0.2.10]:tcp:80`
    const lines = [line(9, say('Disabling')), line(8, say('Enabling')), line(7, say('Disabling'))]
    expect(digestOf(...lines).restless).toMatchObject([{ address: '192.0.2.12', removals: 2 }])
  })
  const twice = (before: string, after: string) =>
    [12, 6].flatMap(ago => [
      line(ago, before),
      line(ago - 0.1, removed(12)),
      line(ago - 3, after),
      line(ago - 3, added(12)),
    ])
  test.each([
    ['Netlink reports eth0 down', 'Netlink reports eth0 up'],
    ['Stopping', 'Starting Keepalived v2.2.7 (01/16,2022)'],
  ])('a removal after "%s" is caused by the director', (before, after) => {
    expect(digestOf(...twice(before, after)).restless).toEqual([])
  })
  test.each([
    ['is back', [line(14, 'Netlink reports eth0 down'), line(13, 'Netlink reports eth0 up')]],
    ['has been down for long', [line(30, 'Netlink reports eth1 down')]],
  ])('a link that %s explains no removal', (_, lines) => {
    expect(digestOf(...lines, ...twice('', '')).restless).toMatchObject([{ removals: 2 }])
  })
  test('an old removal does not count, and a removed real server stays away during restarts of keepalived', () => {
    expect(digestOf(line(60, removed(12)), line(5, removed(12))).restless).toEqual([])
    expect(digestOf(...[14, 10, 5].map(ago => line(ago, removed(12)))).restless).toEqual([])
  })
})

test('a second keepalived that ends at once ends no fault', () => {
  const second = ['Starting Keepalived v2.2.7', 'daemon is already running'].map(text => ({
    ...line(50, text),
    pid: 90,
  }))
  expect(digestOf(line(100, 'VRRP_Script(chk) failed'), ...second).lasting).toMatchObject([
    { id: 'script-failed' },
  ])
})

test('reloads come from the whole log', () => {
  expect(digestOf(line(100, 'Reloading ...'), line(100, 'Reload complete')).reloads).toMatchObject([
    { kind: 'reload', time: now - 100 * minutes },
  ])
})

test.each([
  [5, ['the earlier log']],
  [20, []],
])('an empty file of --log that is %i min old: not checked is %j', async (age, expected) => {
  using folder = makeDirectory()
  const options = { log: folder.write('log', '') } as DirectorOptions
  utimesSync(options.log ?? '', new Date(now), new Date(now - age * minutes))
  const subjects: string[] = []
  const probes = { ...realProbes, noteGap: ({ subject }: { subject: string }) => void subjects.push(subject) }
  await within(60, deadline =>
    gatherLog(
      options,
      { now },
      now - 120 * minutes,
      { running: undefined, manager: undefined },
      undefined,
      async () => [],
      probes,
      deadline,
    ),
  )
  expect(subjects).toEqual(expected)
})
