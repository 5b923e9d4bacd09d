/** What a program has run out of, and which packets get lost. resources.system.test.ts lets real programs decide. */

import { describe, expect, test } from 'vitest'
import { parseNginxFile } from '../../lib/balancers/nginx/config.ts'
import { listNeeds, parseComplaints } from '../../lib/balancers/nginx/needs.ts'
import type { LocalServerFacts } from '../../lib/checks/lvs-realserver/facts.ts'
import { gatherShortages } from '../../lib/cluster/agent/resources/gather.ts'
import { judgeShortages } from '../../lib/cluster/agent/resources/judge.ts'
import { parsePeerSegments, parseWritableMounts } from '../../lib/cluster/agent/resources/parse.ts'
import { watchSegments } from '../../lib/cluster/agent/segments.ts'
import { makeStatus } from '../../lib/cluster/commands/status/output/status.ts'
import type { Finding } from '../../lib/cluster/rules/findings.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { toOwnReport } from '../../lib/cluster/wire/summarize.ts'
import type { Segments } from '../../lib/cluster/wire/traffic.ts'
import type { DiskSpace } from '../../lib/host/files/disk-space.ts'
import type { FileFacts } from '../../lib/host/files/file-facts.ts'
import { findFrequentError } from '../../lib/host/log/probe/unit-log.ts'
import { failure, success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import type { StoredText } from '../../lib/host/state/state-directory.ts'
import { formatHint } from '../../lib/plugin/result/action.ts'
import { state } from '../../lib/plugin/result/finding.ts'
import { formatPhrase } from '../../lib/plugin/result/phrase.ts'
import { makeManualDeadline } from '../support/deadline.ts'
import { makeTimedStateDirectory, probesThatAnswer } from '../support/probes.ts'
import { ask } from './pager/support.ts'
import { afterOutage, healthy, reportOf, show, withReports } from './support.ts'

const missing = failure('missing', 'it does not exist')

/** A host as its files and programs show it. A program has its first two words as its key. */
function makeHost(texts: Record<string, string>, space?: DiskSpace) {
  const memory = new Map<string, StoredText>()
  const clock = { time: 1e12 }
  const probes: Probes = {
    ...probesThatAnswer(missing),
    readFile: async path => (path in texts ? success(Buffer.from(texts[path] ?? '')) : missing),
    command: async (program, [first]) =>
      success({
        exitCode: 0,
        signal: undefined,
        stdout: texts[`${program} ${first}`] ?? '',
        stderr: '',
        cut: false,
      }),
    describeFile: async () => success({ inode: 1 } as FileFacts),
    describeSpace: async () => (space ? success(space) : missing),
    store: makeTimedStateDirectory(memory, () => clock.time),
  }
  return {
    clock,
    context: { checks: {}, probes, deadline: { ...makeManualDeadline(), today: () => clock.time } },
  }
}

describe('the program of a real server', () => {
  const target = { method: 'DR', vip: '192.0.2.10', service: { protocol: 'TCP', port: 80 } }
  const facts = {
    expected: success({ targets: [target] }),
    path: { listeners: [{ port: 80, pid: 7, name: 'node', unit: 'app.service' }] },
  } as unknown as LocalServerFacts
  const group: string = '/sys/fs/cgroup/system.slice/app.service'
  const usual = {
    '/proc/uptime': '9999.00 0.00\n',
    '/proc/7/cgroup': '0::/system.slice/app.service\n',
    '/proc/7/mountinfo': '1 0 8:1 / / rw,relatime - ext4 /dev/sda1 rw\n',
    '/proc/self/mountinfo': '1 0 8:1 / / rw,relatime - ext4 /dev/sda1 rw\n',
  }
  const write = (each: Finding): string =>
    `${each.state} ${formatPhrase(each.text)}. ${formatHint(each.actions) ?? ''}`

  /** The result of the last look. Each one changes some files, and comes a minute later. */
  async function play(changes: readonly Record<string, string>[], space?: DiskSpace): Promise<string> {
    const texts: Record<string, string> = { ...usual }
    const { clock, context } = makeHost(texts, space)
    let found: Finding[] = []
    for (const each of changes) {
      Object.assign(texts, each)
      clock.time += 60_000
      found = judgeShortages(await gatherShortages([facts], undefined, context))
    }
    return found.map(write).join('\n')
  }

  test.each([
    ['89', '100', /^$/],
    ['9999', 'max', /^$/],
    ['90', '100', /^WARNING app.service on this host uses 90 of 100 /],
    ['100', '100', /^CRITICAL .* set-property app.service TasksMax=200/],
  ])('has %s of %s tasks', async (used, limit, expected) => {
    expect(
      await play([{ [`${group}/pids.current`]: `${used}\n`, [`${group}/pids.max`]: `${limit}\n` }]),
    ).toMatch(expected)
  })

  test('is killed for lack of memory, until it gets a new limit', async () => {
    const kills = (number: number) => ({ [`${group}/memory.events`]: `oom 9\noom_kill ${number}\n` })
    const limit = (mebibytes: number) => ({ [`${group}/memory.max`]: `${mebibytes * 2 ** 20}\n` })
    const before = { ...kills(5), ...limit(100) }
    expect(await play([before, {}])).toBe('')
    expect(await play([before, kills(7)])).toMatch(/^WARNING .* killed 2 of .* MemoryMax=200M/)
    expect(await play([before, kills(7), limit(200)])).toBe('')
  })

  const GB: number = 1e9
  const row = {
    MESSAGE: 'Error: ENOSPC: write',
    PRIORITY: '6',
    __REALTIME_TIMESTAMP: `${(1e12 + 50_000) * 1000}`,
  }
  const logged = { 'journalctl --no-pager': JSON.stringify(row) }
  test.each([
    ['a large disk at 99 %', 1000 * GB, 10 * GB, logged, /^$/],
    ['a full disk without an error', 20 * GB, 0, {}, /^OK the file system \/ is full/],
    ['a full disk with an error', 20 * GB, 0, logged, /^CRITICAL app.service on this host cannot write/],
  ])('has %s', async (_, total, available, journal, expected) => {
    expect(await play([journal], { total, available, free: available })).toMatch(expected)
  })

  test.each([
    ['/data', 0, '', /^CRITICAL .* is full. app.service needs it for new data.* Never delete/s],
    ['/data', 0.1 * GB, '', /^WARNING .* nearly full/],
    ['/data', 0, '/data/standby.signal', /^WARNING .* the data of its primary/],
    ['/other', 0, '/other/pg_wal', /^CRITICAL/],
    ['/other', 0, '', /^OK/],
  ])('is a database in %s, with %i bytes left for /data %s', async (folder, free, file, expected) => {
    const { context } = makeHost({ ...usual, '/proc/7/cmdline': `/usr/bin/postgres\0-D\0${folder}\0` })
    const describeSpace: Probes['describeSpace'] = async path =>
      ['/', '/data', file].some(each => path === `/proc/7/root${each}`)
        ? success({ total: 20 * GB, free, available: free })
        : missing
    const shortages = await gatherShortages([facts], undefined, {
      ...context,
      probes: { ...context.probes, describeSpace },
    })
    expect(judgeShortages(shortages).map(write).join()).toMatch(expected)
  })

  test.each([
    ['ESTAB', 100, 2, /^CRITICAL .* no local port left for connections to 192.0.2.30:5432/],
    ['ESTAB', 92, 2, /^WARNING .* 92 % .*ip_local_port_range/],
    ['ESTAB', 80, 2, /^$/],
    ['TIME-WAIT', 100, 2, /^CRITICAL .*tcp_tw_reuse=1/],
    ['TIME-WAIT', 100, 1, /^$/],
  ])(
    'has ports in the state %s: %i of 100, with tcp_tw_reuse %i',
    async (status, length, reuse, expected) => {
      const lines = Array.from(
        { length },
        (_, at) => `${status} 0 0 192.0.2.21:${40_000 + at} 192.0.2.30:5432\n`,
      )
      const texts = {
        '/proc/net/sockstat': 'TCP: inuse 500 orphan 0 tw 0 alloc 1 mem 2\n',
        '/proc/sys/net/ipv4/ip_local_port_range': '40000\t40099\n',
        '/proc/sys/net/ipv4/tcp_tw_reuse': `${reuse}\n`,
        'ss -Htan': lines.join(''),
      }
      expect(await play([texts])).toMatch(expected)
    },
  )

  const queue = (overflows: number, accepted: number, port = 80) => ({
    '/proc/net/netstat': `TcpExt: ListenOverflows\nTcpExt: ${overflows}\n`,
    '/proc/net/snmp': `Tcp: PassiveOpens\nTcp: ${accepted}\n`,
    'ss -Hlntm': `LISTEN 0 128 0.0.0.0:${port} 0.0.0.0:*\n\t skmem:(r0,rb131072,t0,tb16384,f0,w0,o0,bl0,d${overflows})\n`,
  })
  test.each([
    ['a burst', [queue(101, 500)], /^WARNING .* dropped 100 attempts/],
    ['a burst before the last snapshot', [queue(101, 500), {}], /^$/],
    ['a few drops', [queue(10, 20)], /^$/],
    ['a tiny share', [queue(101, 90_000)], /^$/],
    ['another port', [queue(101, 500, 9100)], /^$/],
  ])('has a listen queue with %s', async (_, looks, expected) => {
    expect(await play([queue(1, 1), ...looks])).toMatch(expected)
  })
})

test('a full disk is only mentioned beside a fault of its host', () => {
  const note = toOwnReport(
    'r1',
    state('OK', '', { observed: { fullDisks: ['the file system /data is full'] } }),
  )
  const fail = (host: string) =>
    reportOf({ host, check: 'check_lvs_realserver' }, 'service-down', 'nothing listens on port 80')
  expect(show(withReports(healthy, note))).not.toContain('/data')
  expect(show(withReports(healthy, note, fail('r2')))).not.toContain('/data')
  expect(show(withReports(healthy, note, fail('r1')))).toContain(
    'A possible cause: on r1, the file system /data',
  )
})

test('only local file systems that a process may write to are asked for their space', () => {
  const text: string = `1 0 8:1 / / ro - ext4 /dev/sda1 rw
2 1 8:1 /var/lib/app /var/lib/app rw - ext4 /dev/sda1 rw
3 1 0:9 / /files rw - nfs4 192.0.2.9:/ rw
4 1 0:10 / /covered rw - tmpfs none rw
5 4 0:11 / /covered rw - nfs4 192.0.2.9:/ rw
6 1 0:12 / /run/user/0 rw - tmpfs none rw
`
  expect(parseWritableMounts(text).map(({ place }) => place)).toEqual(['/var/lib/app'])
})

describe('nginx', () => {
  const line = (message: string, level = 'crit'): string =>
    `2026/01/02 03:04:05 [${level}] 7#7: *9 ${message}, client: 192.0.2.66, request: "GET /secret HTTP/1.1"`

  test('needs the directories that its file names', () => {
    const text: string = `events { worker_connections 768; } http { client_body_temp_path /up; proxy_temp_path /down;
      proxy_cache_path /cache keys_zone=a:1m; access_log /logs/a.log; error_log /dev/stderr; }`
    const expected = { temporary: ['/up', '/down'], logs: ['/logs'], caches: ['/cache'], connections: 768 }
    expect(listNeeds(parseNginxFile(text) ?? [])).toEqual(expected)
  })

  test.each([
    ['pwrite() "/var/lib/nginx/body/0000000001" failed (28: No space left on device)', 'disk'],
    ['accept4() failed (24: Too many open files)', 'files'],
    ['100 worker_connections are not enough while connecting to upstream', 'connections'],
    ['connect() to 192.0.2.21:80 failed (99: Cannot assign requested address)', 'ports'],
    ['write() to "/var/log/nginx/access.log" failed (28: No space left on device)', undefined],
    ['stat() "/www/accept4() failed (24: " failed (13: Permission denied)', undefined],
  ])('logs %s', (message, lacks) => {
    expect(parseComplaints(line(message))[0]?.lacks).toBe(lacks)
  })

  test('is quoted with its most frequent error, without the path of a client', () => {
    const denied = (name: string): string => line(`stat() "/www/${name}.conf" failed (13: Permission denied)`)
    const texts = [line('accept4() failed (24: Too many open files)'), denied('secret'), denied('other')]
    const errors = texts.map((text, at) => ({ text, time: 9_000 - 1_000 * at }))
    expect(findFrequentError(errors, 10_000)).toEqual({ text: '(13: Permission denied)', seconds: 2 })
  })
})

describe('resent segments', () => {
  test('do not contain handshakes and needless copies, and a first snapshot does not wait', async () => {
    const counters = (factor: number) => ({
      '/proc/net/snmp': `Tcp: RetransSegs\nTcp: ${900 * factor}\n`,
      '/proc/net/netstat': `TcpExt: TCPSynRetrans TCPDSACKRecvSegs TCPOrigDataSent\nTcpExt: ${[800, 90, 900].map(each => each * factor).join(' ')}\n`,
    })
    const texts: Record<string, string> = counters(1)
    const { clock, context } = makeHost(texts)
    const follow = await watchSegments(context)
    Object.assign(texts, counters(2))
    clock.time += 500
    const segments: Segments | undefined = await follow([])
    expect(segments?.traffic.buckets).toMatchObject([{ requests: 1_000, failed: 10 }])
    expect(segments?.pings).toBeUndefined()
  })

  test('are counted for each peer', () => {
    const text: string = `ESTAB 0 0 [::ffff:192.0.2.10]:80 [::ffff:192.0.2.66]:4000
\t cubic rto:204 data_segs_out:40 retrans:1/9 rcv_space:1
FIN-WAIT-1 0 1 192.0.2.10:80 192.0.2.66:4001
\t cubic data_segs_out:10 bytes_retrans:99 retrans:0/1
SYN-SENT 0 1 192.0.2.2:4000 192.0.2.21:80
\t cubic segs_out:5 retrans:1/4
`
    expect(parsePeerSegments(text)).toEqual([{ address: '192.0.2.66', sent: 50, resent: 10 }])
  })

  const resend = (requests: number, failed: number, more: Partial<Segments>, minutes = 1): Segments => {
    const buckets = Array.from({ length: minutes }, (_, at) => ({
      age: 60 * at,
      seconds: 60,
      requests,
      failed,
    }))
    return { traffic: { source: 'segments', buckets }, ...more }
  }
  const pings = (...lost: number[]) => ({ pings: lost.map(each => ({ sent: 150, lost: each })) })
  const wide = { ...pings(0), others: { peers: 40, sent: 5_000, resent: 400 } }
  const lookWith = (byHost: Record<string, Segments>, more: Partial<Snapshot> = {}): Snapshot => ({
    ...healthy,
    views: healthy.views.map(view => ({ ...view, segments: byHost[view.host] })),
    ...more,
  })
  const lossy: Segments = resend(5_000, 500, pings(14, 17))

  test('name the server whose pings alone get lost, once', () => {
    const own = [
      { sent: 150, lost: 60, server: '192.0.2.21' },
      { sent: 150, lost: 0 },
    ]
    const segments: Segments = resend(200, 40, { pings: own })
    const { line, rest } = ask(lookWith({ d1: segments, d2: segments }))
    expect(line).toContain('r1 loses packets: it has not answered 60 of 150 pings of d1')
    expect([line, ...rest].join()).not.toContain('more fault')
  })

  test('affect the clients if they get lost to a backend that only a real server knows', () => {
    const own = [
      { sent: 150, lost: 60, server: '192.0.2.99' },
      { sent: 150, lost: 0 },
    ]
    const { state, line } = ask(lookWith({ r1: resend(200, 40, { pings: own }) }), '--about', 'clients')
    expect([state, line]).toEqual(['WARNING', expect.stringContaining('192.0.2.99 loses packets')])
  })

  test.each<[string, Snapshot, RegExp]>([
    ['a director', lookWith({ d1: lossy }), /clients may wait .* d1 loses packets: it has resent 10 %/],
    ['a standby', lookWith({ d2: lossy }), /succeed via d1\. d2 loses packets/],
    ['a real server', lookWith({ r1: lossy, r2: resend(5_000, 0, {}) }), /r1 loses packets/],
    ['the way to many clients', lookWith({ d1: resend(5_000, 500, wide) }), /between d1 and others/],
    ['a way that loses 5 %', lookWith({ d1: resend(5_000, 240, wide) }), /between d1 and others/],
    [
      'the way of all real servers',
      lookWith({ r1: lossy, r2: resend(5_000, 450, wide) }),
      /path that they share/,
    ],
  ])('show a loss of %s', (_, snapshot, expected) => {
    expect(makeStatus(snapshot).state).toBe('WARNING')
    expect(show(snapshot)).toMatch(expected)
  })

  test.each<[string, Snapshot]>([
    ['clients on the Internet', lookWith({ d1: resend(500_000, 10_000, { ...wide, ...pings(9) }) })],
    [
      'one client with a bad line',
      lookWith({ d1: resend(5_000, 900, { ...wide, others: { peers: 40, sent: 5_000, resent: 60 } }) }),
    ],
    ['many mobile clients', lookWith({ d1: resend(500_000, 17_000, wide) })],
    ['an idle host', lookWith({ d1: resend(30, 9, pings(14)) })],
    [
      'an outage that has just ended',
      lookWith({ d1: resend(5_000, 500, wide) }, afterOutage(healthy, 20, '')),
    ],
    ['traffic: off', lookWith({ d1: lossy }, { trafficSettings: [{ isOff: true }] })],
  ])('stay quiet for %s', (_, snapshot) => {
    expect(makeStatus(snapshot).state).toBe('OK')
  })

  test('only notify if they last', () => {
    const notify = (minutes: number) =>
      ask(
        lookWith({ d1: resend(5_000, 500, pings(14), minutes) }),
        '--about',
        'clients',
        '--previous',
        'HARD,1,OK,OK,OK,',
      ).state
    expect([notify(1), notify(3)]).toEqual(['OK', 'WARNING'])
  })
})
