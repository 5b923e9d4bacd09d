import { describe, expect, test } from 'vitest'
import type { DiskSpace } from '../../../../lib/host/files/disk-space.ts'
import type { Keepalived } from '../../../../lib/host/keepalived/probe/process.ts'
import type { LogReadResult } from '../../../../lib/host/log/parse/event.ts'
import { findLoggingFailure } from '../../../../lib/host/log/probe/log-silence.ts'
import { type Outcome, success } from '../../../../lib/host/probes/outcome.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { within } from '../../../support/deadline.ts'
import { probesThatAnswer } from '../../../support/probes.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { line } from '../parse/support.ts'

const now = Date.now()
const hour = 3_600_000
const GiB = 2 ** 30
const room: DiskSpace = { total: 20 * GiB, free: 10 * GiB, available: 9 * GiB }

const journal: LogReadResult = {
  from: 'the journal',
  lines: [],
  completeSince: now - 5 * hour,
  knowsKeepalived: true,
  unread: [],
  pids: [30, 31],
}
const syslog: LogReadResult = {
  ...journal,
  from: '/var/log/syslog',
  file: { path: '/var/log/syslog', modified: now - hour },
}

const process = (pid: number) => ({ pid, name: 'keepalived', state: 'S', parent: 1, started: 0 })
const running: Keepalived = {
  parent: process(30),
  children: [{ ...process(31), role: 'vrrp' }],
  from: '/run/keepalived.pid',
  named: 30,
  arguments: { isErrand: false },
  network: 'same',
  contained: false,
  others: [],
}

interface World {
  readonly log?: LogReadResult
  readonly running?: Keepalived
  readonly started?: number
  readonly space?: DiskSpace
  /** Options of the file system of /var/log, and of its mount. */
  readonly mounted?: readonly [system: string, mount: string]
  /** The owner of the log file. */
  readonly owner?: number
  /** A program reads /dev/log; `missing` without this file. */
  readonly isRead?: boolean | 'missing'
  /** The check runs in a container. */
  readonly isContained?: boolean
  /** The state of syslog.service; undefined without systemd. */
  readonly daemon?: string
}

function explain({
  mounted = ['rw', 'rw'],
  isRead = true,
  isContained,
  space = room,
  owner = 0,
  daemon,
  ...about
}: World) {
  const missing: Outcome<never> = { ok: false, kind: 'missing', text: 'not installed' }
  const stdout = `LoadState=loaded\nActiveState=${daemon}\n`
  const probes = {
    ...probesThatAnswer(missing),
    command: async () =>
      daemon === undefined
        ? missing
        : success({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false }),
    describeFile: async (path: string) =>
      isContained === true && path === '/dev/kmsg' ? missing : success({ owner } as never),
    describeSpace: async () => success(space),
    readFile: async () => success(Buffer.from(mountsOf(...mounted))),
    hasReader: async () => (isRead === 'missing' ? missing : success(isRead)),
  }
  const { log = syslog, running: keepalived = running, started = now - 2 * hour } = about
  return within(5, deadline => findLoggingFailure(log, keepalived, started, probes, deadline))
}

/** As in /proc/self/mountinfo. */
const mountsOf = (system: string, mount: string) => `28 1 254:0 / / rw,relatime - ext4 /dev/vda ro
90 28 7:0 / /var/log ${mount},relatime - ext4 /dev/vdb ${system},errors=remount-ro
91 28 7:0 / /var/lo ro,relatime - ext4 /dev/vdb ro
`

const full: DiskSpace = { ...room, free: 0, available: 0 }
const ofUser: DiskSpace = { ...room, free: GiB, available: 0 }
const earlier = { pids: [7, 8] }
const withoutIds: LogReadResult = { ...syslog, pids: [], lines: [line('x', { time: now })] }
const withConsole = { ...running, arguments: { isErrand: false, logsToConsole: true } } as const

describe('nobody writes the log', () => {
  test.each<[string, World, RegExp]>([
    ['tmpfs or XFS is full', { space: full }, /\/var\/log is full/],
    ['ext4 is full, also for root', { space: { ...room, free: 2 ** 23, available: 0 } }, /is full/],
    ['ext4 is full for the user of rsyslogd', { space: ofUser, owner: 104 }, /is full/],
    ['ext4 is read-only after an error', { mounted: ['ro', 'ro'] }, /\/var\/log is read-only/],
    ['the same with Linux 6.18', { mounted: ['rw,emergency_ro', 'rw'] }, /read-only/],
    ['nobody reads /dev/log', { isRead: false }, /no program reads \/dev\/log/],
    ['the same with --log-console', { isRead: false, running: withConsole }, /no program reads/],
    ['rsyslogd has removed /dev/log', { isRead: 'missing' }, /no program reads \/dev\/log/],
    ['journald runs, but not rsyslogd', { daemon: 'failed' }, /\/var\/log\/syslog, is not running/],
    ['the file has only an earlier keepalived', { log: { ...syslog, ...earlier } }, /earlier keepalived/],
    ['the journal has only an earlier keepalived', { log: { ...journal, ...earlier } }, /earlier keepalived/],
  ])('%s', async (_, about, expected) => {
    expect((await explain(about))?.text).toMatch(expected)
  })
})

describe('a healthy log', () => {
  test.each<[string, World]>([
    ['a quiet keepalived', {}],
    ['the journal', { log: journal }],
    ['journald and rsyslogd', { daemon: 'active' }],
    ['ext4 is full, but not for root', { space: ofUser }],
    [
      'rsyslogd restarts',
      { daemon: 'inactive', log: { ...syslog, file: { path: '/var/log/x', modified: now } } },
    ],
    ['keepalived has just been started', { log: { ...syslog, ...earlier }, started: now - 5_000 }],
    ['the log has no process ids', { log: withoutIds }],
    ['the log begins later', { log: { ...syslog, ...earlier, completeSince: now - hour } }],
    ['keepalived writes the file itself', { isRead: false, running: withOwnLog() }],
    ['its console goes to the file', { isRead: false, running: withConsole, log: withoutIds }],
    ['keepalived runs in a container', { isRead: false, running: { ...running, contained: true } }],
    ['the check runs in a container without /dev/log', { isRead: 'missing', isContained: true }],
    ['systemd protects /var/log from the agent', { mounted: ['rw', 'ro'] }],
    ['journald continues in /run if the disk is full', { log: journal, space: full }],
    ['a file system without blocks', { space: { total: 0, free: 0, available: 0 } }],
  ])('%s', async (_, about) => {
    expect(await explain(about)).toBeUndefined()
  })
})

function withOwnLog(): Keepalived {
  return { ...running, arguments: { isErrand: false, ownLog: true } }
}

test('a directory has space, and a socket may be missing', async () => {
  using folder = makeDirectory()
  expect(await realProbes.describeSpace(folder.path)).toMatchObject({
    ok: true,
    value: { total: expect.any(Number) },
  })
  expect(await realProbes.describeSpace('/no/such/folder')).toMatchObject({ ok: false, kind: 'missing' })
  expect(await within(5, deadline => realProbes.hasReader(`${folder.path}/log`, deadline))).toMatchObject({
    kind: 'missing',
  })
})
