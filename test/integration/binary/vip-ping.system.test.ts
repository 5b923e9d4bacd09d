import { copyFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { findProgram } from '../../../lib/host/probes/programs/command.ts'
import { type Run, runBinary, runProgram } from '../../support/binary.ts'
import { type Host, replaceFile } from '../../support/hosts/host.ts'
import { need } from '../../support/need.ts'
import { type Output, parseOutput } from '../../support/output.ts'
import { makeDirectory } from '../../support/temporary.ts'
import {
  blackhole,
  dropEvery,
  filtered,
  holdTwice,
  makeRoutedNetwork,
  nowhere,
  type RoutedNetwork,
  slowDown,
  vacant,
} from './routed-network.ts'

const name = 'check_vip_ping'
const root = fileURLToPath(new URL('../../..', import.meta.url))

need(
  'root',
  'netns',
  'ipv6',
  'ip',
  'ping',
)('pings over a real network', () => {
  let network: RoutedNetwork
  beforeAll(async () => {
    network = await makeRoutedNetwork()
  })
  afterAll(() => network[Symbol.asyncDispose]())

  async function pingFrom(host: Host, ...argv: readonly string[]) {
    return read(await runBinary(name, argv, { inside: host.enter }))
  }

  test('ok: a VIP answers', async () => {
    const { state, sentence, values } = await pingFrom(network.client, '-H', network.vip)
    expect(state).toBe('OK')
    expect(sentence).toMatch(/^198\.51\.100\.10 .*[\d.]+ ms.* 0 %$/)
    expect(values).toMatchObject({ pl: 0, rta: expect.any(Number) })
  })

  test('ok: all VIPs of a keepalived.conf; critical: no host has one of them', async () => {
    using folder = makeDirectory()
    const config = (vip: string, excluded: string) =>
      folder.write(
        'keepalived.conf',
        `vrrp_instance VI_1 {
           virtual_ipaddress {
             ${vip}
           }
           virtual_ipaddress_excluded {
             ${excluded}
           }
         }`,
      )
    const both = await pingFrom(network.client, '--config', config(network.vip, network.vip6), '-p', '1')
    expect(both).toMatchObject({ state: 'OK', sentence: expect.stringMatching(/^2 targets/) })
    const one = await pingFrom(network.client, '--config', config(network.vip, vacant), '-p', '1')
    expect(one).toMatchObject({ state: 'CRITICAL', sentence: expect.stringContaining(vacant) })
    const none = await pingFrom(network.client, '--config', folder.write('other.conf', 'global_defs {\n}\n'))
    expect(none).toMatchObject({ state: 'UNKNOWN', sentence: expect.stringContaining('other.conf') })
  })
  test('ok: IPv6, and a name that has both', async () => {
    const hosts = `127.0.0.1 localhost\n${network.vip} vip.example.com\n${network.vip6} vip.example.com\n`
    using _names = replaceFile(network.client, '/etc/hosts', hosts)
    expect(await pingFrom(network.client, network.vip6)).toMatchObject({ state: 'OK' })
    const six = await pingFrom(network.client, '-6', 'vip.example.com')
    expect(six.sentence).toContain('vip.example.com (2001:db8:2::10)')
    const four = await pingFrom(network.client, '-4', 'vip.example.com')
    expect(four.sentence).toContain('vip.example.com (198.51.100.10)')
  })

  test('critical: a router drops the packets', async () => {
    const { state, rule, sentence, values } = await pingFrom(network.client, '-H', blackhole)
    expect({ state, rule }).toEqual({ state: 'CRITICAL', rule: 'no-reply' })
    expect(sentence).toMatch(/^203\.0\.113\.1 .*5 packets/)
    expect(values).toEqual({ rta: undefined, pl: 100, rtmin: undefined, rtmax: undefined })
  })

  test('critical: no host has the address, and the router reports it', async () => {
    const { state, rule, sentence } = await pingFrom(network.client, '-H', vacant)
    expect({ state, rule }).toEqual({ state: 'CRITICAL', rule: 'unreachable' })
    expect(sentence).toMatch(/^198\.51\.100\.99 .*192\.0\.2\.1 .*Destination Host Unreachable/)
  })

  test('critical: the router refuses, or has no route', async () => {
    const refused = await pingFrom(network.client, '-H', filtered)
    expect(refused.sentence).toMatch(/192\.0\.2\.1 .*Packet filtered/)
    const lost = await pingFrom(network.client, '-H', nowhere)
    expect(lost.sentence).toMatch(/192\.0\.2\.1 .*Destination Net Unreachable/)
    const hops = await pingFrom(network.client, '-H', network.vip, '-l', '1')
    expect(hops.sentence).toMatch(/192\.0\.2\.1 .*Time to live exceeded/)
    const six = await pingFrom(network.client, '-H', '2001:db8:3::10')
    expect(six.sentence).toMatch(/2001:db8:1::1 .*Destination unreachable: No route/)
    for (const { state, rule } of [refused, lost, hops, six])
      expect({ state, rule }).toEqual({ state: 'CRITICAL', rule: 'unreachable' })
  })

  test('unknown: this host has no route', async () => {
    const { state, rule, more } = await pingFrom(network.island, '-H', network.vip)
    expect({ state, rule }).toEqual({ state: 'UNKNOWN', rule: 'own-network' })
    expect(more[0]).toContain('ip route')
  })

  test('several targets at once', async () => {
    const output = await pingFrom(network.client, network.vip, network.vip6, vacant, blackhole)
    expect(output.state).toBe('CRITICAL')
    expect(output.perfdata).toHaveLength(16)
    expect(output.values).toMatchObject({ [`${network.vip}_pl`]: 0, [`${blackhole}_pl`]: 100 })
    expect(output.more[0]).toContain('2 of 4 targets')
  })

  test('unknown: an address of another host cannot be the source', async () => {
    const { state, rule, more } = await pingFrom(network.client, network.vip, '--source', '203.0.113.77')
    expect({ state, rule }).toEqual({ state: 'UNKNOWN', rule: 'ping-failed' })
    expect(more[0]).toContain('ip -brief address')
  })

  test('unknown: a broadcast address is not pinged', async () => {
    const { state, rule } = await pingFrom(network.client, '192.0.2.255')
    expect({ state, rule }).toEqual({ state: 'UNKNOWN', rule: 'not-permitted' })
  })

  test('unknown: the name server does not answer, ping hangs and is killed', async () => {
    using _names = replaceFile(network.client, '/etc/resolv.conf', `nameserver ${blackhole}\n`)
    const output = await pingFrom(network.client, '-H', 'www.example.com', '-t', '3')
    expect(output).toMatchObject({ state: 'UNKNOWN', rule: 'ping-hung' })
    expect(output.sentence).toContain('3 s')
    expect(output.more[0]).toContain('getent hosts www.example.com')
  })

  test('unknown: there is no name server', async () => {
    using _names = replaceFile(network.island, '/etc/resolv.conf', 'nameserver 127.0.0.1\n')
    const output = await pingFrom(network.island, '-H', 'www.example.com')
    expect(output).toMatchObject({ state: 'UNKNOWN', rule: 'name-not-resolved' })
    expect(output.sentence).toContain('Temporary failure in name resolution')
  })

  need('nft')('lost packets', () => {
    test('warning: every fourth packet is lost', async () => {
      using _loss = dropEvery(4, network.first)
      const output = await pingFrom(network.client, '-H', network.vip, '-p', '8', '-w', '200,25%')
      expect(output).toMatchObject({ state: 'WARNING', rule: 'loss' })
      expect(output.values).toMatchObject({ pl: 25 })
    })

    test('ok: the same loss below the threshold', async () => {
      using _loss = dropEvery(4, network.first)
      const output = await pingFrom(network.client, '-H', network.vip, '-p', '8', '-w', '200,26%')
      expect(output).toMatchObject({ state: 'OK', values: { pl: 25 } })
    })

    test('critical: loss and round trip time are both too high', async () => {
      using _loss = dropEvery(2, network.first)
      const limits = ['-w', '0.001ms,20%', '-c', '0.002ms,50%']
      const output = await pingFrom(network.client, '-H', network.vip, '-p', '4', ...limits)
      expect(output).toMatchObject({ state: 'CRITICAL', rule: 'loss' })
      expect(output.sentence).toMatch(/50 %.*\(and 1 more\)$/)
    })
  })

  need('tc')('late packets', () => {
    test('critical: slow answers are slow, not lost, though ping itself counts them as lost', async () => {
      using _queue = slowDown(network.first)
      const limits = ['-w', '20,20%', '-c', '100,80%']
      const output = await pingFrom(network.client, '-H', network.vip, ...limits)
      expect(output).toMatchObject({ state: 'CRITICAL', rule: 'slow', values: { pl: 0 } })
      expect(output.values.rta).toBeGreaterThan(100)
    })
  })

  test('warning: two hosts have the VIP', async () => {
    using _conflict = holdTwice(network)
    const output = await pingFrom(network.client, '-H', network.vip)
    expect(output).toMatchObject({ state: 'WARNING', rule: 'duplicates' })
    expect(output.more[0]).toContain('check_vip_conflict -H 198.51.100.10')
  })

  need('setpriv')('as nobody', () => {
    test('ok: the capability of the system ping is enough', async () => {
      const run = await runBinary(name, ['-H', network.vip], { inside: network.client.enter, user: 'nobody' })
      expect(read(run).state).toBe('OK')
    })

    test('unknown: a ping without the capability, and the command that gives it', async () => {
      const output = read(await runWithoutCapability(network))
      expect(output).toMatchObject({ state: 'UNKNOWN', rule: 'not-permitted' })
      expect(output.more[0]).toContain('setcap cap_net_raw+ep $(command -v ping)')
    })
  })
})

/** Runs the check as nobody, and replaces ping by a copy, which has no file capabilities. */
async function runWithoutCapability(network: RoutedNetwork): Promise<Run> {
  using folder = makeDirectory()
  const ping = findProgram('ping') ?? ''
  copyFileSync(ping, `${folder.path}/ping`)
  const words = [`${root}dist/${name}`]
  const nobody = ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups', '--inh-caps=-all']
  // A separate mount namespace: the rest of the machine keeps its ping.
  const script = 'mount --bind "$0" "$1" && shift && exec "$@"'
  const argv = ['sh', '-c', script, `${folder.path}/ping`, ping, ...nobody, ...words, '-H', network.vip]
  return await runProgram(['unshare', '--mount', ...argv], { inside: network.client.enter })
}

interface Reading extends Output {
  /** The rule of the first problem. */
  readonly rule?: string
  /** The performance data by its labels. */
  readonly values: Readonly<Record<string, number | undefined>>
}

/** Reads the output as a monitoring daemon does. */
function read(run: Run): Reading {
  expect(run).toMatchObject({ signal: null, stderr: '' })
  const output = parseOutput(run.stdout)
  expect(run.exitCode).toBe(['OK', 'WARNING', 'CRITICAL', 'UNKNOWN'].indexOf(output.state))
  const [, rule] = /more: lvs-checks explain (\S+)/.exec(output.more.join('\n')) ?? []
  const values = Object.fromEntries(output.perfdata.map(({ label, value }) => [label, value]))
  return { ...output, rule, values }
}
