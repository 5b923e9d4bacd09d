import { describe, expect, test } from 'vitest'
import type { Context } from '../../../lib/cluster/agent/run-check.ts'
import { gatherSysctls } from '../../../lib/cluster/agent/settings/network.ts'
import { makeSection } from '../../../lib/cluster/agent/settings/section.ts'
import { makeStatus } from '../../../lib/cluster/commands/status/output/status.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { explainAll } from '../diagnose.ts'
import { show } from '../support.ts'
import { Monitor, readFilter, readKeepalived, section } from './support.ts'

const tuned = [section('sysctl', { 'net.a': '2' })]
const linesOf = (snapshot: Snapshot) =>
  explainAll(snapshot)[0]?.lines.filter(each => /chang|differ/.test(each))

/** r4 passes its health check, but its clients get errors. */
const fault = 'real-server-broken-behind-healthy-vip'

test('a change keeps its time while the fault lasts', async () => {
  const monitor = new Monitor()
  await monitor.look('reload')
  for (const _ of [1, 2, 3])
    expect(linesOf(await monitor.look(fault, { r4: tuned }))).toEqual([
      'changed at 03:11, on r4: net.a from 1 to 2',
    ])
})

test('status hides a reverted change, and does not call an unread source unchanged', async () => {
  const monitor = new Monitor()
  await monitor.look('reload')
  await monitor.look(fault, { r4: tuned })
  expect(
    linesOf(await monitor.look(fault, { r4: [{ name: 'filter', kind: 'filter', gap: 'denied' }] })),
  ).toEqual(['no setting has changed on d1 and r4 since 03:10:02 (not compared: filter)'])
})

test('a source that the good snapshot lacked is not called unchanged', async () => {
  const monitor = new Monitor()
  await monitor.look('reload')
  expect(
    linesOf(await monitor.look(fault, { r4: [section('filter', { policy: 'DROP' })] }))?.join(),
  ).toContain('not compared: filter')
})

test('a change raises no alarm, and a later alarm omits it, because the service has worked with it', async () => {
  const monitor = new Monitor()
  await monitor.look('reload')
  const good = await monitor.look('reload', { r4: tuned })
  expect(makeStatus(good).state).toBe('OK')
  expect(show(good, 3_600)).toContain('03:11:02 r4: found a change: net.a from 1 to 2')
  expect(linesOf(await monitor.look(fault, { r4: tuned }))?.[0]).toMatch(/^no setting has changed/)
})

test('a lasting warning does not hide the last good snapshot of a new fault', async () => {
  const monitor = new Monitor()
  await monitor.look('sync-daemon-stopped')
  expect(
    linesOf(await monitor.look('sync-daemon-stopped+slow-page', { d1: [section('route', {})] })),
  ).toEqual([expect.stringMatching(/^changed at 03:11/)])
})

test('it shows two changes on the path, and the command for the others', async () => {
  const monitor = new Monitor()
  await monitor.look('reload')
  const snapshot = await monitor.look(fault, {
    d2: tuned,
    r4: [section('sysctl', { 'net.a': '3', 'net.b': '1', 'net.c': '1' })],
  })
  expect(linesOf(snapshot)?.map(each => /on (\w+)/.exec(each)?.[1])).toEqual(['r4', 'r4'])
  // The site file exists only on the monitoring host.
  expect(
    explainAll(snapshot)[0]?.steps.filter(({ command }) => command?.includes('lvs-checks diff')),
  ).toMatchObject([
    {
      label: 'also',
      text: expect.stringMatching(/^On the monitoring host, see 1 more change: .*--since 03:10$/),
    },
  ])
})

test('a real server is compared with its siblings, unless it has worked with that difference', async () => {
  const monitor = new Monitor()
  expect(linesOf(await monitor.look(fault, { r4: tuned }))).toEqual([
    'a difference: net.a is 2 on r4, but 1 on r1',
  ])
  await monitor.look('reload', { r4: tuned })
  expect(linesOf(await monitor.look(fault, { r4: tuned }))).toEqual([
    expect.stringMatching(/^no setting has changed/),
  ])
})

test('of many differences, an alarm gives the number and the command', async () => {
  const r4 = [section('sysctl', { 'net.a': '3', 'net.b': '1', 'net.c': '1' })]
  expect(linesOf(await new Monitor().look(fault, { r4 }))).toEqual([
    expect.stringMatching(/^r4 differs from r1 in 3 settings: lvs-checks diff .*r1 r4$/),
  ])
})

test('a VIP comes and goes with its route, but a rule that names it is a setting', async () => {
  const monitor = new Monitor()
  await monitor.look('reload', { d1: [section('address', {}), section('route', {})] })
  const routes = {
    'route 192.0.2.0/24': 'dev eth1 src 192.0.2.10',
    'routing rule': '100: from 192.0.2.10 blackhole',
  }
  const d1 = [section('address', { address: '192.0.2.10/24 on eth1' }), section('route', routes)]
  const { settings } = makeStatus(await monitor.look('reload', { d1 })).cluster
  expect(settings.readJournal('d1')?.all).toMatchObject([{ name: 'routing rule' }])
})

test('a damaged store starts again', async () => {
  const monitor = new Monitor()
  await monitor.look('reload')
  for (const file of monitor.files.values()) file.text = file.text.slice(0, 20)
  expect(linesOf(await monitor.look(fault))).toEqual([])
})

describe('the gateway of a real server', () => {
  const directors = (lines: string) => {
    const own = [
      makeSection(
        'keepalived.conf',
        'keepalived',
        readKeepalived(`virtual_server 192.0.2.10 8081 {\n${lines}\n}`),
      ),
    ]
    return { d1: own, d2: own }
  }
  const play = async (lines: string, more = {}) => {
    const monitor = new Monitor()
    await monitor.look('reload', directors('lb_kind DR'))
    return show(await monitor.look('nat-gateway-wrong', { ...directors(lines), ...more }))
  }

  test('is not the cause after a change of lb_kind', async () => {
    const output = await play('lb_kind NAT')
    expect(output.split('\n').slice(0, 3)).toEqual([
      expect.stringMatching(
        /is CRITICAL: clients get no answer from 192.0.2.10:8081. The cause is unknown, but a setting has changed on d1 and d2$/,
      ),
      '  changed at 03:11, on d1 and d2: lb_kind of 192.0.2.10:8081 from DR to NAT (keepalived.conf:2)',
      expect.stringContaining('this setting was the same while it worked'),
    ])
    expect(output).not.toMatch(/^fix it/m)
  })

  test('stays the cause if it has changed too, or beside an unrelated change', async () => {
    expect(await play('lb_kind NAT', { n1: [section('route', {})] })).toContain('fix it on n1')
    expect(await play('lb_kind DR\ndelay_loop 3')).toContain('fix it on n1')
  })
})

test.each([
  ['-s 198.51.100.0/24', 'the same', '0', 'net.ipv4.ip_forward is 0 on d2, but 1 on d1'],
  ['-o eth0', 'the same', '0', 'net.ipv4.ip_forward is 0 on d2, but 1 on d1'],
  ['-s 198.51.100.0/24', 'no', '1', 'MASQUERADE" is missing on d2'],
  ['-s 198.51.100.0/24', 'the same', '1', undefined],
  ['-s 172.17.0.0/16 ! -o docker0', 'no', '0', undefined],
  ['-o eth0', 'no', '0', undefined],
])(
  'the MASTER translates %s, and its standby has %s rule and ip_forward %s',
  async (match, rule, forwards, reason) => {
    const describeHost = (hasRule: boolean, value: string) => [
      section('sysctl', { 'net.ipv4.ip_forward': value }),
      makeSection(
        'filter',
        'filter',
        hasRule ? readFilter(`*nat\n:POSTROUTING ACCEPT [0:0]\n-A POSTROUTING ${match} -j MASQUERADE`) : [],
      ),
    ]
    const snapshot = await new Monitor().look('reload', {
      d1: describeHost(true, '1'),
      d2: describeHost(rule !== 'no', forwards),
    })
    const own = makeStatus(snapshot).outlook?.weaknesses.filter(
      ({ values }) => values?.reason === 'gateway differs',
    )
    expect(own?.map(({ because }) => because)).toEqual(reason ? [expect.stringContaining(reason)] : [])
  },
)

test.each([
  ['FORWARD -i br-3fa91c07be52 -j DROP', false],
  ['FORWARD -i br-lan -j DROP', true],
  ['INPUT -i br-3fa91c07be52 -j DROP', true],
])('the new rule %s is a change: %s', async (rule, expected) => {
  const describeHost = (line: string) => [
    makeSection('filter', 'filter', readFilter(`*filter\n:INPUT ACCEPT [0:0]\n:FORWARD ACCEPT [0:0]${line}`)),
  ]
  const monitor = new Monitor()
  await monitor.look('reload', { r4: describeHost('') })
  const snapshot = await monitor.look(fault, { r4: describeHost(`\n-A ${rule}`) })
  expect(`${linesOf(snapshot)}`.includes('br-')).toBe(expected)
})

test('the limits that follow the memory may differ between hosts, but their change counts', async () => {
  const names: string[] = ['tcp_syncookies', 'tcp_max_syn_backlog', 'tcp_max_tw_buckets'].map(
    each => `net.ipv4.${each}`,
  )
  const describeHost = async (host: string, value: string) => {
    const probes = { readSysctls: async () => new Map(names.map(name => [name, value])) }
    return { host, sections: await gatherSysctls([], false, { probes } as unknown as Context) }
  }
  const { settings } = makeStatus(await new Monitor().look('reload')).cluster
  const compare = async (host: string) =>
    settings
      .compare(await describeHost('d1', '1'), await describeHost(host, '2'))
      .differences.map(({ name }) => name)
  expect([await compare('d2'), await compare('d1')]).toEqual([names.slice(0, 1), names])
})
