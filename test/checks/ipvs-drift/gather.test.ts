import { describe, expect, test } from 'vitest'
import { check } from '../../../lib/checks/ipvs-drift/check.ts'
import { inspect } from '../../../lib/host/findings/action.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import { gatherOn, type Host, makeHost } from '../../support/drift.ts'
import { judge } from '../../support/scenario.ts'
import { simulateClock } from '../../support/simulated-clock.ts'
import { problemsOf } from '../../support/verdict.ts'

simulateClock()

const config = `
virtual_server 192.0.2.10 80 {
    lb_algo rr
    lb_kind DR
    protocol TCP
    persistence_timeout 60
    real_server 192.0.2.11 80 {
        MISC_CHECK {
            misc_path "/usr/local/bin/check -p hunter2"
        }
    }
}
vrrp_instance VI_1 {
    interface eth0
    virtual_router_id 51
    authentication {
        auth_type PASS
        auth_pass hunter2
    }
    virtual_ipaddress {
        192.0.2.10
    }
}
`
const titles = `IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port Forward Weight ActiveConn InActConn
`
const good = `${titles}TCP  C000020A:0050 rr persistent 15000 FFFFFFFF
  -> C000020B:0050      Route   1      3          5
`
const save = `-A -t 192.0.2.10:80 -s rr -p 60
-a -t 192.0.2.10:80 -r 192.0.2.11:80 -g -w 1
`
/** As the kernel writes /proc/PID/stat. */
const stat = (pid: number, parent: number, name: string) =>
  `${pid} (${name}) S ${parent} ${'1 '.repeat(17)}4300\n`
const init = { '/proc/1/stat': stat(1, 0, 'systemd') }
const parent = {
  '/proc/29/stat': stat(29, 1, 'keepalived'),
  '/proc/29/cmdline': '/usr/sbin/keepalived\0-n\0',
}
const child = { '/proc/30/stat': stat(30, 29, 'lb_checkers'), '/proc/30/cmdline': 'keepalived\0-n\0' }
const running = {
  ...init,
  ...parent,
  ...child,
  '/run/keepalived.pid': '29\n',
  '/run/checkers.pid': '30\n',
  '/proc/29/task/29/children': '30 ',
}

/** What the check gathers on a host, the worst that it reports, and what it asked. */
async function lookAt(host: Host, ...argv: string[]) {
  const asking = makeHost({ config, ...host })
  const facts = await gatherOn(asking, argv)
  const result = await judge(check, { argv, facts })
  const [finding = result] = problemsOf(result)
  return { facts, finding, asked: asking.asked }
}

const readFrom = (from: string, pid?: number) => ({
  finding: { state: 'OK' },
  facts: { table: { ok: true, value: { from, ...(pid === undefined ? {} : { pid }) } } },
})

describe('where the table is read', () => {
  test('in the network namespace of keepalived, found by its pid file', async () => {
    const seen = await lookAt({ files: { ...running, '/proc/30/net/ip_vs': good } })
    expect(seen).toMatchObject(readFrom('/proc/30/net/ip_vs', 30))
    expect(seen.asked).not.toContain('/proc/net/ip_vs')
  })

  test.each<[string, Record<string, string>]>([
    ['/run/keepalived', { '/run/keepalived/keepalived.pid': '29\n', '/run/keepalived/checkers.pid': '30\n' }],
    ['no pid file of the parent', { '/run/checkers.pid': '30\n' }],
  ])('the same with %s', async (_, files) => {
    const host = { ...init, ...parent, ...child, ...files, '/proc/30/net/ip_vs': good }
    expect(await lookAt({ files: host })).toMatchObject(readFrom('/proc/30/net/ip_vs', 30))
  })

  test.each([
    ['no pid file', {}],
    [
      'a stale pid file',
      { '/run/keepalived.pid': '30\n', '/proc/30/stat': stat(30, 1, 'bash'), '/proc/30/cmdline': 'bash\0' },
    ],
    ['an invalid pid file', { '/run/keepalived.pid': 'x\n' }],
    ['a process whose network is hidden', running],
    ['hidden processes', { '/proc/1/stat': failure('missing', 'there is no file') }],
  ])('in that of the check, with %s', async (_, files) => {
    const seen = await lookAt({ files: { ...init, ...files, '/proc/net/ip_vs': good } })
    expect(seen).toMatchObject(readFrom('/proc/net/ip_vs'))
  })

  test('nowhere else if --pid-file leads to no process', async () => {
    const { finding } = await lookAt({ files: { '/proc/net/ip_vs': good } }, '--pid-file', '/run/x.pid')
    expect(finding).toMatchObject({ rule: 'table-unreadable', text: expect.stringContaining('/run/x.pid') })
  })

  test('nowhere if keepalived has its own network namespace but does not run', async () => {
    const files = { ...init, '/proc/net/ip_vs': good }
    const { finding } = await lookAt({ config: `net_namespace LB\n${config}`, files })
    expect(finding).toMatchObject({ rule: 'table-unreadable', text: expect.stringContaining('LB') })
    expect(finding.hint).toContain('--pid-file')
  })

  describe('with net_namespace_ipvs, where no process leads', () => {
    const apart = `net_namespace_ipvs LB\n${config}`
    const files = { ...running, '/proc/30/net/ip_vs': titles, '/proc/net/ip_vs': good }
    const inodes = { '/run/netns/LB': 7, '/proc/self/ns/net': 7 }

    test('nowhere from outside', async () => {
      for (const other of [{}, { ...inodes, '/proc/self/ns/net': 8 }]) {
        const { finding } = await lookAt({ config: apart, files, inodes: other })
        expect(finding).toMatchObject({ rule: 'table-unreadable', text: expect.stringContaining('LB') })
        expect(finding.hint).toContain('ip netns exec LB check_ipvs_drift')
      }
    })

    test('in /proc from inside', async () => {
      expect(await lookAt({ config: apart, files, inodes })).toMatchObject(readFrom('/proc/net/ip_vs'))
    })

    test('by ipvsadm from outside', async () => {
      const command = 'ip netns exec LB ipvsadm -Sn'
      const seen = await lookAt(
        { config: apart, files, commands: { [command]: { stdout: save } } },
        '--ipvsadm',
      )
      expect(seen).toMatchObject(readFrom(command))
    })

    test('nowhere without the kernel module, which is an outage', async () => {
      const { finding } = await lookAt({ config: apart, files: { '/proc/net/dev': 'x' } }, '--ipvsadm')
      expect(finding).toMatchObject({ state: 'CRITICAL', hint: expect.stringContaining('modprobe ip_vs') })
    })
  })

  test('until two readings agree', async () => {
    const many = (count: number) =>
      titles +
      Array.from(
        { length: count },
        (_, at) => `TCP  C0000200:${(at + 1).toString(16).padStart(4, '0').toUpperCase()} rr\n`,
      ).join('')
    const whole = many(200) + good.slice(titles.length)
    const { facts } = await lookAt({ files: { '/proc/net/ip_vs': [many(199), whole, whole] } })
    expect(facts.table).toMatchObject({ ok: true, value: { services: { length: 201 } } })
  })

  test('twice, although the number of connections changes', async () => {
    const busy = (connections: number) => good.replace('3          5', `${connections}          0`)
    const { asked } = await lookAt({ files: { '/proc/net/ip_vs': [busy(1), busy(2), busy(3)] } })
    expect(asked.filter(path => path === '/proc/net/ip_vs')).toHaveLength(2)
  })
})

describe.concurrent('while keepalived may be loading a new file', () => {
  // A file that is described at all was written at the time of the test.
  const written = { 'keepalived.conf': 4 }
  const other = good.replace('Route   1', 'Route   7')
  const loading = [other, other, good]

  test('a difference is looked at again, and has gone', async () => {
    const { finding } = await lookAt({ files: { '/proc/net/ip_vs': loading }, inodes: written })
    expect(finding.state).toBe('OK')
  })
  test('a difference is looked at again, and stays', async () => {
    const { finding, asked } = await lookAt({ files: { '/proc/net/ip_vs': other }, inodes: written })
    expect(finding.rule).toBe('weight-differs')
    expect(asked.filter(path => path === '/proc/net/ip_vs')).toHaveLength(4)
  })
  test('nothing is read again if there is no difference', async () => {
    const { asked } = await lookAt({ files: { '/proc/net/ip_vs': good }, inodes: written })
    expect(asked.filter(path => path === '/proc/net/ip_vs')).toHaveLength(2)
  })
  test('nothing is read again if the file is old', async () => {
    const { finding } = await lookAt({ files: { '/proc/net/ip_vs': loading } })
    expect(finding.rule).toBe('weight-differs')
  })
  test('a saved table is not read again', async () => {
    const { finding } = await lookAt({ files: { '/table': loading }, inodes: written }, '--table', '/table')
    expect(finding.rule).toBe('weight-differs')
  })
})

describe('no table', () => {
  test('the module is not loaded, and ipvsadm is not run, which would load it', async () => {
    const { finding, asked } = await lookAt(
      { files: { '/proc/net/dev': 'x' }, commands: { 'ipvsadm -Sn': { stdout: save } } },
      '--ipvsadm',
    )
    expect(finding).toMatchObject({
      ...{ state: 'CRITICAL', rule: 'virtual-server-missing' },
      text: expect.stringContaining('192.0.2.10:80 TCP'),
      hint: expect.stringContaining('modprobe ip_vs'),
    })
    expect(asked).not.toContain('ipvsadm -Sn')
  })

  test('/proc is missing', async () => {
    const { finding } = await lookAt({})
    expect(finding).toMatchObject({
      ...{ state: 'UNKNOWN', rule: 'table-unreadable' },
      hint: expect.stringContaining('/proc/mounts'),
    })
  })

  test('the user may not read it', async () => {
    const denied = failure('denied', 'cannot read /proc/net/ip_vs: permission denied', [
      inspect('Show its permissions', 'ls -l'),
    ])
    const { finding } = await lookAt({ files: { '/proc/net/ip_vs': denied, '/proc/net/dev': 'x' } })
    expect(finding).toMatchObject({
      state: 'UNKNOWN',
      rule: 'table-unreadable',
      hint: 'Show its permissions: ls -l',
    })
  })

  test.each([
    ['runs', running, 'systemctl restart keepalived'],
    ['does not run', {}, 'systemctl start keepalived'],
  ])('it is empty, and keepalived %s', async (_, processes, hint) => {
    const tables = { '/proc/30/net/ip_vs': titles, '/proc/net/ip_vs': titles }
    const { finding } = await lookAt({ files: { ...processes, ...tables } })
    expect(finding).toMatchObject({ state: 'CRITICAL', rule: 'virtual-server-missing' })
    expect(finding.hint).toContain(hint)
  })

  test('it ends in the middle of a line', async () => {
    const { finding } = await lookAt({ files: { '/proc/net/ip_vs': good.slice(0, -20) } })
    expect(finding).toMatchObject({
      rule: 'table-unreadable',
      text: expect.stringContaining('/proc/net/ip_vs:5'),
    })
  })
})

describe('--table', () => {
  const table: readonly (readonly [string, Host['files'], string])[] = [
    ['missing', {}, '/t'],
    ['binary', { '/t': '\x7fELF\x02\x01\0\0' }, '/t: '],
    ['empty', { '/t': '' }, '/t: '],
    ['cut off', { '/t': good.slice(0, -30) }, '/t:5: '],
    ['keepalived.conf', { '/t': config }, 'keepalived.conf'],
    [
      'what ipvsadm prints if the user is not root',
      { '/t': "Can't initialize ipvs: Permission denied (you must be root)\n" },
      'root',
    ],
  ]
  test.each(table)('%s', async (_, files = {}, name) => {
    const { finding } = await lookAt({ files }, '--table', '/t')
    expect(finding).toMatchObject({ state: 'UNKNOWN', rule: 'table-unreadable' })
    expect(finding.text).toContain(name)
  })
  test.each([good, save])('each form of a table', async text => {
    const seen = await lookAt({ files: { '/t': text } }, '--table', '/t', '--config', '/c')
    expect(seen).toMatchObject(readFrom('/t'))
    expect(seen.asked).toEqual(['/t'])
  })
})

describe('--ipvsadm', () => {
  const files = { ...running, '/proc/30/net/ip_vs': good }
  const denied = { exitCode: 2, stderr: "Can't initialize ipvs: Permission denied (you must be root)\n" }
  const sudo = 'sudo -n /usr/bin/timeout -k 0.1 60 /usr/sbin/ipvsadm -Sn'

  test.each<[string, string, NonNullable<Host['commands']>]>([
    ['as root', 'ipvsadm -Sn', { 'ipvsadm -Sn': { stdout: save } }],
    ['by sudo', 'ipvsadm -Sn', { 'ipvsadm -Sn': denied, [sudo]: { stdout: save } }],
  ])('%s', async (_, from, commands) => {
    expect(await lookAt({ files, commands }, '--ipvsadm')).toMatchObject(
      readFrom(`/proc/30/net/ip_vs and ${from}`),
    )
  })
  test('a hint leads into the network namespace of the table', async () => {
    const changed = { ...running, '/proc/30/net/ip_vs': good.replace('Route   1', 'Route   7') }
    const undo = async (host: Host) =>
      (await lookAt({ files: changed, ...host })).finding.actions?.at(-1)?.command
    const command = 'ipvsadm -e -t 192.0.2.10:80 -r 192.0.2.11:80 -g -w 1'
    expect(await undo({})).toBe(command)
    expect(await undo({ config: `net_namespace LB\n${config}` })).toBe(`ip netns exec LB ${command}`)
    const inodes = { '/proc/30/net/dev': 1, '/proc/self/net/dev': 2 }
    expect(await undo({ inodes })).toBe(`nsenter --net=/proc/30/ns/net ${command}`)
  })
  test('in the network namespace of keepalived', async () => {
    const command = 'ip netns exec LB ipvsadm -Sn'
    const host = { config: `net_namespace LB\n${config}`, files, commands: { [command]: { stdout: save } } }
    expect(await lookAt(host, '--ipvsadm')).toMatchObject(readFrom(`/proc/30/net/ip_vs and ${command}`))
  })
  test.each([
    ['sudo asks for a password', { exitCode: 1, stderr: 'sudo: a password is required\n' }],
    ['sudo is not installed', failure('missing', 'sudo is not installed')],
  ])('%s: the hint is the line for sudoers', async (_, answer) => {
    const { finding } = await lookAt(
      { files, commands: { 'ipvsadm -Sn': denied, [sudo]: answer } },
      '--ipvsadm',
    )
    expect(finding).toMatchObject({ state: 'UNKNOWN', rule: 'table-unreadable' })
    expect(finding.hint).toContain(
      'nagios ALL=(root) NOPASSWD: /usr/bin/timeout -k 0.1 60 /usr/sbin/ipvsadm -Sn',
    )
  })
  test('ipvsadm is not installed', async () => {
    expect((await lookAt({ files }, '--ipvsadm')).finding.hint).toContain('apt-get install ipvsadm')
  })
  test('ipvsadm fails', async () => {
    const commands = { 'ipvsadm -Sn': { exitCode: 255, stderr: 'Protocol not available\n' } }
    const { finding } = await lookAt({ files, commands }, '--ipvsadm')
    for (const name of ['ipvsadm', '255', 'Protocol not available']) expect(finding.text).toContain(name)
  })
})

describe('the jiffies of persistence timeouts', () => {
  const release = { '/proc/sys/kernel/osrelease': '6.1.0-9-amd64\n' }

  test('their length is read from the configuration of the kernel', async () => {
    const files = { ...release, '/boot/config-6.1.0-9-amd64': '# CONFIG_HZ_100 is not set\nCONFIG_HZ=100\n' }
    const { finding } = await lookAt({ files: { ...files, '/proc/net/ip_vs': good } })
    expect(finding).toMatchObject({ state: 'WARNING', rule: 'persistence-differs' })
    for (const name of ['150 s', '60 s']) expect(finding.text).toContain(name)
  })
  test('their length follows from the table if that configuration cannot be read', async () => {
    const seen = await lookAt({ files: { ...release, '/proc/net/ip_vs': good } })
    expect(seen).toMatchObject(readFrom('/proc/net/ip_vs'))
  })
  test('their length is not read if nothing is persistent', async () => {
    const plain = config.replace(/ +persistence_timeout.*\n/, '')
    const { asked } = await lookAt({ config: plain, files: { ...release, '/proc/net/ip_vs': good } })
    expect(asked).not.toContain('/proc/sys/kernel/osrelease')
  })
})

describe('secrets', () => {
  test('facts contain no password and no command line', async () => {
    const { facts } = await lookAt({ files: { '/proc/net/ip_vs': good } })
    expect(JSON.stringify(facts)).not.toContain('hunter2')
    expect(facts.expected).toMatchObject({ ok: true, value: { virtualServers: [{ name: '192.0.2.10 80' }] } })
  })

  test('an error about a line with a password does not quote it', async () => {
    const broken = `auth_pass "hunter2\n${config}`
    const { facts, finding } = await lookAt({ config: broken, files: { '/proc/net/ip_vs': good } })
    expect(facts.expected).toMatchObject({ value: { errors: [{ rule: 'unmatched-quote' }] } })
    expect(JSON.stringify([facts, finding])).not.toContain('hunter2')
  })
})

test('a service gets one connection, even if its answer contradicts the table', async () => {
  const { asked, finding } = await lookAt({
    config: config.replace(/MISC_CHECK \{\n.*/, 'HTTP_GET {\nurl {\npath /\n}\ndelay_loop 0.01\nretry 0'),
    files: { ...init, '/proc/net/ip_vs': good },
    answers: { '192.0.2.11:80': 'HTTP/1.0 500 Oops\r\n\r\n' },
  })
  expect(finding.rule).toBe('failed-server-used')
  expect(asked.filter(each => each === '192.0.2.11:80')).toHaveLength(1)
})

test('after a refusal, keepalived also gets the time in which its own attempts may stay unanswered', async () => {
  const tcpCheck = 'TCP_CHECK {\ndelay_loop 0.01\nretry 0\nconnect_timeout 0.1\n}'
  const block = (port: number) =>
    `virtual_server 192.0.2.10 ${port} {\nlb_algo rr\nlb_kind DR\nprotocol TCP\nreal_server 192.0.2.11 ${port} {\n${tcpCheck}\n}\n}\n`
  const removed = `${titles}TCP  C000020A:0051 rr\n  -> C000020B:0051 Route 1 0 0\nTCP  C000020A:0050 rr\n`
  const used = `${removed}  -> C000020B:0050 Route 1 0 0\n`
  const removeAfter = async (looks: number) => {
    const { finding } = await lookAt({
      config: block(80) + block(81),
      files: { ...init, '/proc/net/ip_vs': [...Array(2 * looks).fill(used), removed] },
      answers: { '192.0.2.11:81': '' },
    })
    return finding.rule
  }
  // The check looks at once, after the reaction time, after its grace, and after the time-out. Each look reads the table twice.
  expect(await Promise.all([removeAfter(3), removeAfter(4)])).toEqual([
    'no-real-server',
    'failed-server-used',
  ])
})
