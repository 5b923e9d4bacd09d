import { basename } from 'node:path'
import { describe, expect, test } from 'vitest'
import type { FileEnd } from '../../../../lib/host/files/file-end.ts'
import type { FileFacts } from '../../../../lib/host/files/file-facts.ts'
import { advisePermissions } from '../../../../lib/host/files/grant-access.ts'
import { keepalivedArguments, kernelArguments } from '../../../../lib/host/log/probe/journal.ts'
import { type LogProbes, readLog } from '../../../../lib/host/log/probe/log.ts'
import type { LogRequest } from '../../../../lib/host/log/probe/log-request.ts'
import { failure, type Outcome, success } from '../../../../lib/host/probes/outcome.ts'
import type { CommandResult } from '../../../../lib/host/probes/programs/command.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import type { Deadline } from '../../../../lib/plugin/run/deadline.ts'
import { within } from '../../../support/deadline.ts'
import { hintWith } from '../../../support/hint.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { minute, now, request } from './log-request.ts'

const deadline: Deadline = {
  signal: new AbortController().signal,
  seconds: 10,
  elapsed: () => 0,
  today: () => now,
}

interface World {
  readonly journal?: Partial<CommandResult> | Outcome<never>
  readonly kernel?: Partial<CommandResult> | Outcome<never>
  readonly sudo?: Partial<CommandResult>
  readonly dmesg?: Partial<CommandResult>
  readonly files?: Readonly<Record<string, string | Outcome<never> | Partial<FileEnd>>>
  readonly names?: readonly string[]
}

/** A host with these programs and files. */
function host(about: World): { probes: LogProbes; asked: string[] } {
  const asked: string[] = []
  const answer = (given: Partial<CommandResult> | Outcome<never> | undefined, program: string) => {
    if (given === undefined) return failure('missing', `${program} is not installed`)
    if ('ok' in given) return given
    return success({ exitCode: 0, signal: undefined, stdout: '', stderr: '', cut: false, ...given })
  }
  const probes: LogProbes = {
    findProgram: program => Promise.resolve(success(`/usr/bin/${program}`)),
    command: (program, argv) => {
      asked.push([program, ...argv].join(' '))
      if (program === 'sudo') return Promise.resolve(answer(about.sudo ?? refusedBySudo, program))
      if (program === 'dmesg') return Promise.resolve(answer(about.dmesg ?? notPermitted, program))
      const isKernel = argv.includes('_TRANSPORT=kernel')
      return Promise.resolve(answer(isKernel ? (about.kernel ?? about.journal) : about.journal, program))
    },
    readFile: () => Promise.resolve(failure('missing', 'no such file')),
    readFileEnd: (path, bytes) => {
      asked.push(`${path} ${bytes}`)
      const given = about.files?.[path]
      if (given === undefined)
        return Promise.resolve(failure('missing', `cannot read '${path}': no such file`))
      if (typeof given !== 'string' && 'ok' in given) return Promise.resolve(given)
      const file = typeof given === 'string' ? { bytes: Buffer.from(given) } : given
      const whole = file.bytes ?? Buffer.alloc(0)
      const offset = file.offset ?? Math.max(0, whole.length - bytes)
      return Promise.resolve(
        success({ modified: now - minute, ...file, bytes: whole.subarray(-bytes), offset }),
      )
    },
    listDirectory: () =>
      Promise.resolve(success(about.names ?? Object.keys(about.files ?? {}).map(path => basename(path)))),
    describeFile: path =>
      Promise.resolve(
        about.files?.[path] === undefined ? failure('missing', 'no such file') : success(plainFile),
      ),
  }
  return { probes, asked }
}

const plainFile: FileFacts = {
  type: 'file',
  mode: 0o640,
  owner: 0,
  group: 0,
  size: 1,
  modified: now - minute,
  inode: 1,
  firstLine: '',
  changeable: [],
}
const refusedBySudo = { exitCode: 1, stderr: 'sudo: a password is required\n' }
const notPermitted = { exitCode: 1, stderr: 'dmesg: read kernel buffer failed: Operation not permitted\n' }
const closedJournal = {
  exitCode: 1,
  stderr: 'No journal files were opened due to insufficient permissions.\n',
}

function entry(text: string, ago: number, more: Readonly<Record<string, unknown>> = {}): string {
  return JSON.stringify({
    __REALTIME_TIMESTAMP: String((now - ago) * 1000),
    MESSAGE: text,
    PRIORITY: '6',
    SYSLOG_IDENTIFIER: 'Keepalived_vrrp',
    _PID: '31',
    ...more,
  })
}

const kernelEntry = (text: string, ago: number) =>
  entry(text, ago, { _TRANSPORT: 'kernel', SYSLOG_IDENTIFIER: 'kernel', _PID: undefined })

const syslog = (minutesAgo: number, tag: string, text: string) =>
  `${new Date(now - minutesAgo * minute).toISOString()} d1 ${tag}: ${text}\n`

const read = (about: World, more: Partial<LogRequest> = {}) =>
  readLog({ ...request, ...more }, host(about).probes, deadline)

describe('the journal', () => {
  const journal = {
    stdout: [
      entry('(VI_1) Entering MASTER STATE', minute),
      entry('(VI_1) Entering BACKUP STATE', 20 * minute),
    ].join('\n'),
  }
  const kernel = { stdout: kernelEntry('eth0: Link is Down', 2 * minute) }

  test('the lines of keepalived and the kernel since the requested time, oldest first', async () => {
    expect(await read({ journal, kernel })).toEqual(
      success({
        from: 'the journal',
        cutAt: {},
        lines: [
          expect.objectContaining({ source: 'kernel', text: 'eth0: Link is Down', time: now - 2 * minute }),
          expect.objectContaining({ source: 'keepalived', pid: 31, priority: 6 }),
        ],
        completeSince: request.since,
        knowsKeepalived: true,
        unread: [],
        pids: [31],
      }),
    )
  })

  test('without recent lines, the log still knows keepalived', async () => {
    const quiet = { stdout: entry('Startup complete', 60 * minute) }
    expect(await read({ journal: quiet, kernel })).toMatchObject({
      ok: true,
      value: { knowsKeepalived: true, completeSince: request.since, lines: [{ source: 'kernel' }] },
    })
  })

  test('a journal that begins too late is complete since its beginning', async () => {
    const young = { stdout: entry('Startup complete', 5 * minute) }
    const outcome = await read({ journal: young, kernel: { stdout: kernelEntry('x', 6 * minute) } })
    expect(outcome).toMatchObject({ value: { completeSince: now - 6 * minute } })
  })

  test('a journal with too many lines is complete since the oldest one that was read', async () => {
    const flood = Array.from({ length: 2000 }, (_, at) => entry(`line ${at}`, at * 100)).join('\n')
    const outcome = await read({ journal: { stdout: flood }, kernel })
    expect(outcome).toMatchObject({ value: { completeSince: now - 1999 * 100 } })
    const cut = { stdout: `${entry('x', minute)}\n{"MESSAGE":"(VI_1) Ente`, cut: true }
    expect(await read({ journal: cut, kernel })).toMatchObject({ value: { completeSince: now - minute } })
  })

  test.each([
    [20_000, true],
    [20_001, false],
  ])('after a flood, the oldest of %i lines is read: %s', async (total, isRead) => {
    const command: LogProbes['command'] = (_, argv) => {
      const first = Number(argv.find(each => each.startsWith('--after-cursor='))?.split('=')[1] ?? -1) + 1
      const lines = Array.from({ length: Math.min(2000, total - first) }, (_, at) =>
        entry(first + at === total - 1 ? 'crash' : 'flood', first + at, { __CURSOR: `${first + at}` }),
      )
      return Promise.resolve(
        success({ exitCode: 0, signal: undefined, stdout: `${lines.join('\n')}\n`, stderr: '', cut: false }),
      )
    }
    const asked = { ...request, needed: request.since, kernel: false }
    const log = await readLog(asked, { ...host({}).probes, command }, deadline)
    expect(log.ok && [log.value.lines.length, log.value.lines[0]?.text === 'crash']).toEqual([20_000, isRead])
  })

  test('the arguments do not depend on the time, so that sudoers can contain them', () => {
    expect(keepalivedArguments(request)).toEqual(keepalivedArguments({ ...request, since: 0 }))
    expect(keepalivedArguments({ ...request, unit: 'keepalived@a.service' })).toContain(
      '_SYSTEMD_UNIT=keepalived@a.service',
    )
    expect(kernelArguments({ ...request, journal: '/mnt/journal' })).toContain('--directory=/mnt/journal')
  })

  test('messages that journald has dropped are a gap', async () => {
    const until = now - minute
    const MESSAGE = 'Suppressed 12 messages from keepalived.service'
    const notice = JSON.stringify({ __REALTIME_TIMESTAMP: `${until}000`, _TRANSPORT: 'driver', MESSAGE })
    const { probes, asked } = host({ journal: { stdout: `${notice}\n${journal.stdout}` } })
    expect(await readLog(request, probes, deadline)).toMatchObject({ value: { gap: { until } } })
    expect(asked[0]).toContain('OBJECT_SYSTEMD_UNIT=keepalived.service _TRANSPORT=driver + ')
  })

  test('with an old systemd, --output-fields is not used', async () => {
    const { probes } = host({ journal })
    const old: LogProbes = {
      ...probes,
      command: (program, argv, until) =>
        argv.some(each => each.startsWith('--output-fields'))
          ? Promise.resolve(
              success({
                exitCode: 1,
                signal: undefined,
                stdout: '',
                stderr: "journalctl: unrecognized option '--output-fields=MESSAGE'\n",
                cut: false,
              }),
            )
          : probes.command(program, argv, until),
    }
    expect(await readLog(request, old, deadline)).toMatchObject({
      ok: true,
      value: { from: 'the journal', knowsKeepalived: true },
    })
  })

  test('the lines of the kernel are read only if requested', async () => {
    const { probes, asked } = host({ journal })
    await readLog({ ...request, kernel: false }, probes, deadline)
    expect(asked).toHaveLength(1)
  })

  test('the messages of systemd about the unit are included', async () => {
    const notified = entry('keepalived.service: Failed with result', minute, {
      UNIT: 'keepalived.service',
      _PID: '1',
      SYSLOG_IDENTIFIER: 'systemd',
    })
    expect(await read({ journal: { stdout: `${notified}\n${journal.stdout}` }, kernel })).toMatchObject({
      value: { lines: [{}, { source: 'keepalived' }, { source: 'systemd' }] },
    })
  })
})

describe('a journal that this user cannot read', () => {
  test.each([
    ['no file', closedJournal],
    [
      'only its own entries',
      { stderr: 'Hint: You are currently not seeing messages from other users and the system.\n' },
    ],
  ])('%s: denied, with the command that grants access', async (_, journal) => {
    expect(await read({ journal })).toMatchObject({
      ok: false,
      kind: 'denied',
      hint: advisePermissions(),
    })
  })

  test('is read with sudo if that is allowed, with the path of journalctl', async () => {
    const { probes, asked } = host({
      journal: closedJournal,
      sudo: { stdout: entry('(VI_1) Entering MASTER STATE', minute) },
    })
    expect(await readLog(request, probes, deadline)).toMatchObject({
      ok: true,
      value: { from: 'the journal', knowsKeepalived: true },
    })
    expect(asked.find(each => each.startsWith('sudo'))).toMatch(
      /^sudo -n \S+timeout -k 0.1 60 \/\S+\/journalctl --no-pager /,
    )
  })

  test('is not read with sudo if a file has messages of keepalived', async () => {
    const { probes, asked } = host({
      journal: closedJournal,
      files: {
        '/var/log/syslog':
          syslog(60, 'cron', 'x') + syslog(1, 'Keepalived_vrrp[31]', '(VI_1) Entering MASTER STATE'),
      },
    })
    expect(await readLog(request, probes, deadline)).toMatchObject({
      ok: true,
      value: { from: '/var/log/syslog', completeSince: request.since, unread: [] },
    })
    expect(asked.filter(each => each.startsWith('sudo'))).toEqual([])
  })

  test('a file without new messages does not replace it', async () => {
    const bytes = Buffer.from(syslog(3000, 'Keepalived_vrrp[31]', '(VI_1) Entering MASTER STATE'))
    const files = { '/var/log/syslog': { bytes, modified: now - 3000 * minute } }
    expect(await read({ journal: closedJournal, files })).toMatchObject({ ok: false, kind: 'denied' })
  })
})

describe('files', () => {
  const notified = syslog(1, 'Keepalived_vrrp[31]', '(VI_1) Entering MASTER STATE')

  test('keepalived from its own file, the kernel from dmesg', async () => {
    const files = { '/var/log/keepalived.log': syslog(60, 'Keepalived[30]', 'Startup complete') + notified }
    const dmesg = {
      stdout: `${new Date(now - minute).toISOString().replace('Z', '+00:00')} eth0: Link is Down\n`,
    }
    expect(await read({ files, dmesg })).toMatchObject({
      ok: true,
      value: {
        from: '/var/log/keepalived.log',
        lines: [{ source: 'keepalived' }, { source: 'kernel', text: 'eth0: Link is Down' }],
        unread: [],
      },
    })
  })

  test('if only the lines of the kernel cannot be read, the others are', async () => {
    const files = { '/var/log/keepalived.log': notified }
    expect(await read({ files })).toMatchObject({
      ok: true,
      value: { unread: [{ what: "the kernel's log", hint: advisePermissions() }] },
    })
    expect(await read({ files }, { kernel: false })).toMatchObject({ value: { unread: [] } })
  })

  test('after a rotation, the previous file is read too', async () => {
    const before = syslog(60, 'cron', 'x') + syslog(10, 'Keepalived[30]', 'Starting Keepalived v2.2.7')
    const files = { '/var/log/syslog': notified, '/var/log/syslog.1': before }
    expect(await read({ files })).toMatchObject({
      ok: true,
      value: {
        from: '/var/log/syslog and /var/log/syslog.1',
        lines: [{ text: 'Starting Keepalived v2.2.7' }, { text: '(VI_1) Entering MASTER STATE' }],
        completeSince: request.since,
      },
    })
  })

  test('the previous file may have a date in its name', async () => {
    const files = {
      '/var/log/messages': notified,
      '/var/log/messages-20261125': syslog(60, 'Keepalived[30]', 'Startup complete'),
    }
    const names = ['messages', 'messages-20261118', 'messages-20261125', 'messages-20261125.gz']
    expect(await read({ files, names })).toMatchObject({
      value: { from: '/var/log/messages and /var/log/messages-20261125' },
    })
  })

  test('a log that begins too late is complete since its beginning', async () => {
    const outcome = await read({ files: { '/var/log/messages': notified } })
    expect(outcome).toMatchObject({ value: { completeSince: now - minute } })
  })

  test('if the end is too short, more is read, up to a limit', async () => {
    const noise = syslog(1, 'app[1]', 'x'.repeat(200)).repeat(2000)
    const files = { '/var/log/syslog': syslog(60, 'Keepalived[30]', 'Startup complete') + noise + notified }
    const { probes, asked } = host({ files })
    expect(await readLog(request, probes, deadline)).toMatchObject({
      value: { completeSince: request.since, knowsKeepalived: true },
    })
    expect(asked.filter(each => /^\/var\/log\/syslog \d{3}/.test(each))).toEqual([
      '/var/log/syslog 262144',
      '/var/log/syslog 4194304',
    ])
  })

  test('an empty file is complete since its last change', async () => {
    const files = { '/var/log/messages': '' }
    expect(await read({ files })).toMatchObject({ value: { knowsKeepalived: false, lines: [] } })
    expect(await read({ files })).toHaveProperty('value.completeSince', now - minute)
  })

  test('with a requested file, no other log is read', async () => {
    const { probes, asked } = host({ files: { '/srv/k.log': notified } })
    const named = { ...request, file: '/srv/k.log' }
    expect(await readLog(named, probes, deadline)).toMatchObject({ value: { from: '/srv/k.log' } })
    expect(asked.every(each => each.startsWith('/srv/k.log'))).toBe(true)
    expect(await read({}, { file: '/srv/none.log' })).toMatchObject({ kind: 'missing' })
    const closed = { '/srv/k.log': failure('denied', "cannot read '/srv/k.log': permission denied") }
    expect(await read({ files: closed }, { file: '/srv/k.log' })).toMatchObject({
      kind: 'denied',
      hint: advisePermissions(),
    })
  })
})

describe('no log', () => {
  test('is missing, and the hint shows --log', async () => {
    expect(await read({})).toMatchObject({
      ok: false,
      kind: 'missing',
      hint: hintWith('--log FILE'),
    })
  })

  test('an empty journal is missing', async () => {
    expect(await read({ journal: {} })).toMatchObject({ kind: 'missing' })
  })

  test('a journal without lines of keepalived does not know it', async () => {
    const kernel = { stdout: kernelEntry('eth0: Link is Up', 60 * minute) }
    expect(await read({ journal: {}, kernel })).toMatchObject({
      ok: true,
      value: { knowsKeepalived: false, completeSince: request.since },
    })
  })

  test('a file of syslog without permission is denied', async () => {
    const files = { '/var/log/syslog': failure('denied', "cannot read '/var/log/syslog': permission denied") }
    expect(await read({ files })).toMatchObject({
      kind: 'denied',
      hint: advisePermissions(),
    })
  })

  test('output of journalctl in another format is not an empty journal', async () => {
    const journal = { stdout: `${entry('x', minute)}\n${syslog(2, 'Keepalived[30]', 'x')}` }
    expect(await read({ journal })).toMatchObject({ ok: false, kind: 'malformed' })
  })

  test('a syslog in an unknown format is not hidden by a journal without lines of keepalived', async () => {
    const kernel = { stdout: kernelEntry('eth0: Link is Up', 60 * minute) }
    const files = { '/var/log/syslog': 'd1|Keepalived|x\n' }
    expect(await read({ journal: {}, kernel, files })).toMatchObject({ ok: false, kind: 'malformed' })
  })

  test('a journalctl that does not end is a timeout', async () => {
    const journal = failure('timeout', 'journalctl did not finish within 10 s and was killed')
    expect(await read({ journal })).toMatchObject({ kind: 'timeout' })
  })
})

test('times without a zone are local time', async () => {
  using folder = makeDirectory()
  const at = new Date(Date.now() - minute)
  const stamp = at.toString().slice(4, 10).replace(/ 0/, '  ')
  const line = `${stamp} ${at.toTimeString().slice(0, 8)} d1 Keepalived_vrrp[31]: (VI_1) Entering MASTER STATE\n`
  const file = folder.write('syslog', line)
  const outcome = await within(5, until =>
    readLog({ since: Date.now() - 15 * minute, kernel: true, file }, realProbes, until),
  )
  const time = Math.trunc(at.getTime() / 1000) * 1000
  expect(outcome).toMatchObject({ value: { lines: [{ time }] } })
})

describe('a journal that has deleted the lines of keepalived', () => {
  const oldest = { stdout: entry('ran', 5 * minute, { SYSLOG_IDENTIFIER: 'CRON' }) }
  const readWith = (first: Partial<CommandResult>, about: World) => {
    const [usual, other] = [host(about).probes, host({ journal: first }).probes]
    const command: LogProbes['command'] = (program, argv, until) =>
      (argv.includes('--boot') && program !== 'sudo' ? other : usual).command(program, argv, until)
    return readLog({ ...request, parent: 30 }, { ...usual, command }, deadline)
  }

  test.each<[string, World]>([
    ['no line', { journal: {} }],
    ['only a new line', { journal: { stdout: entry('x', minute) }, kernel: {} }],
    [
      'only an earlier boot',
      { journal: { stdout: entry('Starting Keepalived v2', 999 * minute) }, kernel: {} },
    ],
  ])('is complete since its oldest entry: %s', async (_, about) => {
    expect(await readWith(oldest, about)).toMatchObject({ value: { completeSince: now - 5 * minute } })
  })

  test('is denied if this user can only open the journals of users', async () => {
    expect(await readWith(closedJournal, { journal: {}, sudo: refusedBySudo })).toMatchObject({
      kind: 'denied',
    })
  })
})
