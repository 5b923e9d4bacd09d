import { afterAll, beforeAll, expect, test } from 'vitest'
import { replaceFile } from '../../support/hosts/host.ts'
import { need } from '../../support/need.ts'
import { loseFirst, makeWire, nft, startWebIn, type Wire } from '../../support/wire.ts'
import { check } from './run-vip-service.ts'

need(
  'binaries',
  'root',
  'netns',
  'nft',
  'tc',
)('over a wire', () => {
  let wire: Wire
  let web: AsyncDisposable
  beforeAll(async () => {
    wire = await makeWire()
    web = await startWebIn(wire.there, 80)
    nft(wire.there, 'input', 'tcp dport 81 reject with tcp reset')
    nft(wire.there, 'input', 'tcp dport 82 reject with icmpx type admin-prohibited')
    nft(wire.there, 'input', 'tcp dport 83 drop')
    for (const [kind, last] of [
      ['unreachable', '1'],
      ['prohibit', '2'],
      ['blackhole', '3'],
    ] as const) {
      wire.there.ip('route', 'add', kind, `198.51.100.${last}`)
      wire.there.ip('route', 'add', kind, `2001:db8:1::${last}`)
      wire.here.ip('route', 'add', kind, `203.0.113.${last}`)
    }
  })
  afterAll(async () => {
    await web[Symbol.asyncDispose]()
    await wire[Symbol.asyncDispose]()
  })
  const from = (...argv: readonly string[]) => check(argv, { inside: wire.here.enter })

  test.each<[string, string[], string, string]>([
    ['a VIP', ['-H', '192.0.2.10', '-s', 'Welcome'], 'OK 0', '192.0.2.10:80'],
    ['a VIP over IPv6', ['-H', '2001:db8::10', '-s', 'Welcome'], 'OK 0', '[2001:db8::10]:80'],
    ['refused by a firewall', ['-H', '192.0.2.10', '-p', '81'], 'CRITICAL 2 refused', '192.0.2.10:81'],
    ['refused over IPv6', ['-H', '2001:db8::10', '-p', '81'], 'CRITICAL 2 refused', '[2001:db8::10]:81'],
    ['prohibited by the server', ['-H', '192.0.2.10', '-p', '82'], 'CRITICAL 2 unreachable', '192.0.2.10:82'],
    [
      'prohibited by the server, IPv6',
      ['-H', '2001:db8::10', '-p', '82'],
      'CRITICAL 2 unreachable',
      '[2001:db8::10]:82',
    ],
    ['dropped by the server', ['-H', '192.0.2.10', '-p', '83', '-t', '1.5'], 'CRITICAL 2 no-answer', '1.5 s'],
    ['a router reports unreachable', ['-H', '198.51.100.1'], 'CRITICAL 2 unreachable', '198.51.100.1:80'],
    [
      'a router reports unreachable, IPv6',
      ['-H', '2001:db8:1::1'],
      'CRITICAL 2 unreachable',
      '[2001:db8:1::1]:80',
    ],
    ['a router prohibits it', ['-H', '198.51.100.2'], 'CRITICAL 2 unreachable', '198.51.100.2:80'],
    ['a router prohibits it, IPv6', ['-H', '2001:db8:1::2'], 'CRITICAL 2 unreachable', '[2001:db8:1::2]:80'],
    ['a router drops it', ['-H', '198.51.100.3', '-t', '1.5'], 'CRITICAL 2 no-answer', '1.5 s'],
    ['no route', ['-H', '203.0.113.9'], 'UNKNOWN 3 own-network', 'no route to 203.0.113.9'],
    ['a prohibit route on this host', ['-H', '203.0.113.2'], 'UNKNOWN 3 cannot-ask', '203.0.113.2:80'],
    ['a blackhole route on this host', ['-H', '203.0.113.3'], 'UNKNOWN 3 cannot-ask', '203.0.113.3:80'],
  ])('%s', async (_, argv, verdict, name) => {
    expect(await from(...argv)).toMatchObject({ verdict, sentence: expect.stringContaining(name) })
  })

  test('unknown: the firewall of this host drops the packets', async () => {
    nft(wire.here, 'output', 'ip daddr 192.0.2.10 tcp dport 84 drop')
    const output = await from('-H', '192.0.2.10', '-p', '84', '-t', '2')
    expect(output.verdict).toBe('UNKNOWN 3 cannot-ask')
    expect(output.more[0]).toContain('nft list ruleset')
  })

  test.each([
    ['-w', '0.5', 'WARNING'],
    ['-c', '0.5', 'CRITICAL'],
    ['-c', '5', 'OK'],
  ])('a lost first packet costs a second: %s %s is %s', async (option, seconds, state) => {
    using _loss = loseFirst(wire.there, 80)
    expect(await from('-H', '192.0.2.10', option, seconds)).toMatchObject({ state })
  })

  test.each([
    ['HTTP', ['-H', 'vip.example.com']],
    ['TCP', ['--tcp', '-H', 'vip.example.com', '-p', '80']],
    ['many connections', ['-H', 'vip.example.com', '--connections', '9']],
  ])(
    'unknown: the name server does not answer, and the check exits before the resolver gives up: %s',
    async (_, argv) => {
      // If the check waited for the resolver, its exit would take 30 s, and the test would kill it.
      using _resolver = replaceFile(
        wire.here,
        '/etc/resolv.conf',
        'nameserver 198.51.100.3\noptions timeout:30 attempts:1\n',
      )
      const output = await from(...argv, '-t', '0.5')
      expect(output.verdict).toBe('UNKNOWN 3 cannot-ask')
      expect(output.sentence).toMatch(/^vip\.example\.com:80.* 0\.5 s$/)
    },
  )

  test('unknown: a name server that refuses', async () => {
    using _resolver = replaceFile(wire.here, '/etc/resolv.conf', 'nameserver 192.0.2.10\n')
    expect((await from('-H', 'vip.example.com')).verdict).toBe('UNKNOWN 3 cannot-ask')
  })
})
