import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { findProgram } from '../../../lib/host/probes/programs/command.ts'
import { spawnOn } from '../../support/hosts/host.ts'
import { need } from '../../support/need.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { until } from '../../support/until.ts'
import { makeWire, nft, type Wire } from '../../support/wire.ts'
import { check } from './run-vip-service.ts'

const listAddresses = (name: string, length: number): string[] =>
  Array.from({ length }, (_, at) => `${name} A 203.0.113.${at}`)

const zone: string = [
  '$TTL 60',
  '@ SOA ns admin 7 3600 600 86400 60',
  '@ NS ns',
  '@ MX 10 mail',
  'www A 192.0.2.80',
  ...listAddresses('many', 50),
  ...listAddresses('most', 90),
  '',
].join('\n')

/** As with DR, the real server 192.0.2.10 has these VIPs on its loopback. */
const [vip, vip6] = ['198.51.100.53', '2001:db8:1::53']
const own: readonly string[] = [vip, vip6, '192.0.2.10', '2001:db8::10']

const config: string = ['UDP', 'TCP']
  .map(
    protocol => `virtual_server ${vip} 53 {
  lb_algo rr
  lb_kind DR
  protocol ${protocol}
  real_server 192.0.2.10 53 {
    ${protocol === 'UDP' ? 'DNS_CHECK {\ntype MX\nname example.com\n}' : 'TCP_CHECK {\n}'}
  }
}
`,
  )
  .join('')

need(
  'binaries',
  'root',
  'netns',
  'nft',
  'nsd',
)('NSD over a wire', () => {
  let wire: Wire
  let folder: ReturnType<typeof makeDirectory>
  let nsd: ChildProcess
  const from = (words: string) => check(words.split(' '), { inside: wire.here.enter })

  beforeAll(async () => {
    wire = await makeWire()
    folder = makeDirectory()
    for (const each of [vip, vip6]) wire.there.ip('address', 'add', each, 'dev', 'lo')
    const listeners: string[] = [
      ...[53, 55, 56].flatMap(port => own.map(each => `${each}@${port}`)),
      '0.0.0.0@54',
      '::0@54',
    ]
    const settings: string[] = [
      'server:',
      ...listeners.map(each => `ip-address: ${each}`),
      ...['username', 'database', 'pidfile', 'xfrdfile'].map(name => `${name}: ""`),
      ...['zonesdir', 'xfrdir'].map(name => `${name}: ${folder.path}`),
      'zonelistfile: zones',
      'rrl-ratelimit: 0',
      'remote-control:\ncontrol-enable: no',
      `zone:\nname: example.com\nzonefile: ${folder.write('zone', zone)}\n`,
    ]
    const file: string = folder.write('nsd.conf', settings.join('\n'))
    const words: string[] = [findProgram('nsd') ?? 'nsd', '-d', '-c', file]
    nsd = spawnOn(wire.there, words, { stdio: 'ignore' })
    nft(wire.there, 'input', 'tcp dport 55 reject with tcp reset')
    nft(wire.there, 'input', 'udp dport 56 limit rate 1/hour burst 1 packets drop')
    nft(wire.there, 'input', 'udp dport 57 reject with icmpx type admin-prohibited')
    nft(wire.here, 'output', 'udp dport 58 drop')
    const isReady = async () =>
      (await from(`--dns -H ${vip6} -l www.example.com`)).state === 'OK' || undefined
    await until('NSD answers', isReady, 60)
  }, 90_000)
  afterAll(async () => {
    if (nsd.kill()) await once(nsd, 'exit')
    await wire[Symbol.asyncDispose]()
    folder[Symbol.dispose]()
  })

  const www: string = '-l www.example.com -a 192.0.2.80'
  const rootQuery: string = '0001010000010000000000000000060001'

  test.each([
    [
      `-H ${vip} ${www} --transport both --connections 20 --realserver 192.0.2.10`,
      'OK 0',
      'all 20 connections',
    ],
    [
      `-H ${vip6} ${www} --transport both --realserver 2001:db8::10 --expect-authority`,
      'OK 0',
      'UDP and TCP',
    ],
    [`-H ${vip} -l example.com -T SOA -a 7`, 'OK 0', 'ns.example.com admin.example.com 7'],
    [`-H ${vip} -l old.example.com`, 'CRITICAL 2 dns-error', 'NXDOMAIN'],
    [`-H ${vip} -l example.org`, 'CRITICAL 2 dns-error', 'REFUSED'],
    [`-H ${vip} -l most.example.com -a 203.0.113.89`, 'OK 0', '87 more'],
    [`-H ${vip}:55 -l many.example.com -a 203.0.113.49`, 'OK 0', '47 more'],
    [`-H ${vip}:55 -l most.example.com`, 'CRITICAL 2 dns-truncated', 'connection refused'],
    [`-H ${vip}:56 ${www}`, 'OK 0', 'after 1 lost datagram'],
    [
      `-H ${vip}:54 ${www} --connections 4 --realserver 192.0.2.10`,
      'CRITICAL 2 wrong-source',
      'from 192.0.2.10:54',
    ],
    [`-H ${vip6} -p 54 ${www}`, 'CRITICAL 2 wrong-source', 'from [2001:db8::10]:54'],
    [`-H ${vip}:57 ${www}`, 'CRITICAL 2 unreachable', 'firewall'],
    [`-H ${vip6} -p 57 ${www}`, 'CRITICAL 2 unreachable', 'firewall'],
    [`-H ${vip}:58 ${www}`, 'UNKNOWN 3 cannot-ask', 'firewall'],
    [`-H ${vip6} -p 59 ${www}`, 'CRITICAL 2 refused', 'datagram refused'],
  ])('--dns %s', async (words, verdict, text) => {
    expect(await from(`--dns ${words}`)).toMatchObject({ verdict, sentence: expect.stringContaining(text) })
  })

  test('the DNS_CHECK of the virtual server for UDP is the question for TCP too', async () => {
    const file: string = folder.write('keepalived.conf', config)
    expect(await from(`--dns -H ${vip} --transport tcp --config ${file}`)).toMatchObject({
      verdict: 'OK 0',
      sentence: expect.stringMatching(/10 mail\.example\.com.* the real server answers directly/),
    })
  })

  test.each([
    [`-H ${vip6} -p 53 --send-hex ${rootQuery} --expect-hex 00018x`, 'OK 0'],
    [`-H ${vip}:54 --send-hex ${rootQuery}`, 'CRITICAL 2 wrong-source'],
    ['-H 192.0.2.99:514 -s test --no-reply-needed', 'CRITICAL 2 no-answer'],
  ])('--udp %s', async (words, verdict) => {
    expect(await from(`--udp ${words}`)).toMatchObject({ verdict })
  })
})
