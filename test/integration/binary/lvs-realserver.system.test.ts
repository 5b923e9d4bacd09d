import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { exitCodes, type State } from '../../../lib/plugin/result/state.ts'
import { type Run, runBinary } from '../../support/binary.ts'
import { runSync, spawnOn } from '../../support/hosts/host.ts'
import { type NamespaceHost, namespaces } from '../../support/hosts/namespaces.ts'
import { Network } from '../../support/hosts/network.ts'
import { need } from '../../support/need.ts'
import { parseOutput } from '../../support/output.ts'
import { makeDirectory } from '../../support/temporary.ts'

// A real server runs in a namespace. Each test causes one fault, and runs the check as nobody, as NRPE does.
// ARP requests from a neighbour show the real effect of the fault.

const name = 'check_lvs_realserver'
const vip = '192.0.2.10'
const vip6 = '2001:db8::10'

/** Listens until it is killed. An argument is `tcp,192.0.2.10,80`, for example. */
const listener = `
const [net, dgram] = [require('net'), require('dgram')]
const jobs = process.argv.slice(1).map(word => new Promise(done => {
  const [kind, host, port, only] = word.split(',')
  if (kind === 'tcp') net.createServer(s => { s.on('error', () => {}); s.end('here') }).listen({ host, port: +port, ipv6Only: only === 'only' }, done)
  else dgram.createSocket({ type: host.includes(':') ? 'udp6' : 'udp4', ipv6Only: only === 'only' }).bind(+port, host, done)
}))
Promise.all(jobs).then(() => console.log('ready'))
setInterval(() => {}, 1e6)
`

need(
  'root',
  'netns',
  'ip',
  'ipv6',
  'setpriv',
  'arping',
)('a real server', () => {
  let real: NamespaceHost
  let neighbour: NamespaceHost
  const network = new Network(namespaces, {
    real: { links: [{ addresses: ['192.0.2.11/24', '2001:db8::11/64'] }] },
    neighbour: { links: [{ addresses: ['192.0.2.1/24', '2001:db8::1/64'] }] },
  })
  beforeAll(async () => {
    ;({ real, neighbour } = await network.bootAll({ isolate: 'network' }))
    quiet()
  })
  afterAll(() => network[Symbol.asyncDispose]())

  const set = (...settings: readonly string[]) => runSync(real, ['sysctl', '-qw', ...settings])
  const quiet = () => set('net.ipv4.conf.all.arp_ignore=1', 'net.ipv4.conf.all.arp_announce=2')

  /** Adds an address to an interface, until the end of a test. */
  function bind(address: string, device = 'lo', ...more: readonly string[]): Disposable {
    real.ip('address', 'add', address, 'dev', device, ...more)
    return { [Symbol.dispose]: () => real.ip('address', 'del', address, 'dev', device) }
  }

  async function listen(...words: readonly string[]): Promise<AsyncDisposable> {
    const argv = [process.execPath, '-e', listener, '--', ...words]
    const child: ChildProcess = spawnOn(real, argv, { stdio: ['ignore', 'pipe', 'inherit'] })
    if (child.stdout !== null) await once(child.stdout, 'data')
    return {
      [Symbol.asyncDispose]: async () => {
        const ended = once(child, 'exit')
        child.kill('SIGKILL')
        await ended
      },
    }
  }

  async function check(...argv: readonly string[]): Promise<Report> {
    return read(await runBinary(name, argv, { inside: real.enter, user: 'nobody' }))
  }

  /** The number of replies to an ARP request of the neighbour. */
  function answersTo(address: string): number {
    const argv = ['arping', '-c', '1', '-w', '1', '-I', 'eth0', address]
    try {
      return (runSync(neighbour, argv).match(/reply from/g) ?? []).length
    } catch {
      return 0
    }
  }

  test('ok: it has its VIPs, listens on them, and does not answer ARP requests for them', async () => {
    using _four = bind(`${vip}/32`)
    using _six = bind(`${vip6}/128`)
    await using _ = await listen('tcp,::,80', `udp,${vip},53`, `udp,${vip6},53`)
    const report = await check('--vip', vip, '--vip', vip6, '-p', '80', '-p', '53/udp')
    expectReport(report, 'OK', [], vip, vip6, 'lo', '80', '53/udp', 'eth0')
    expect(answersTo(vip)).toBe(0)
    expect(answersTo('192.0.2.11')).toBe(1)
  })

  test('critical: only the VIP or only the service is removed; warning: both are removed', async () => {
    {
      await using _ = await listen('tcp,0.0.0.0,80')
      expectReport(await check('--vip', vip, '-p', '80'), 'CRITICAL', ['vip-not-bound'], vip)
    }
    {
      using _ = bind(`${vip}/32`)
      expectReport(await check('--vip', vip, '-p', '80'), 'CRITICAL', ['service-down'], vip, '80')
    }
    expectReport(await check('--vip', vip, '-p', '80'), 'WARNING', ['drained'], vip, '80')
  })

  describe('listening', () => {
    // title, listening sockets, expected rules, a value in the message
    const table: readonly [string, string[], string[], string][] = [
      ['on the VIP only', [`tcp,${vip},80`], [], '80'],
      ['on all addresses of both families', ['tcp,::,80'], [], '80'],
      ['on the real server only', ['tcp,192.0.2.11,80'], ['service-not-on-vip'], '192.0.2.11'],
      ['on the loopback only', ['tcp,127.0.0.1,80'], ['service-not-on-vip'], '127.0.0.1'],
      ['on all IPv6 addresses only', ['tcp,::,80,only'], ['service-not-on-vip'], 'IPv6'],
      ['with another protocol', ['udp,0.0.0.0,80'], ['service-down'], '80'],
    ]
    test.each(table)('%s: %s', async (_, words, rules, named) => {
      using _vip = bind(`${vip}/32`)
      await using _listening = await listen(...words)
      const report = await check('--vip', vip, '-p', '80')
      expectReport(report, rules.length === 0 ? 'OK' : 'CRITICAL', rules, named)
    })

    need('nft')('forwarded by a firewall', () => {
      test('ok: to another port, as for containers', async () => {
        using _vip = bind(`${vip}/32`)
        await using _listening = await listen('tcp,0.0.0.0,8080')
        const nft = (...words: readonly string[]) => runSync(real, ['nft', ...words])
        nft('add', 'table', 'ip', 'published')
        try {
          nft('add chain ip published out { type nat hook output priority -100; }')
          nft(`add rule ip published out ip daddr ${vip} tcp dport 80 redirect to :8080`)
          expect(await check('--vip', vip, '-p', '80')).toMatchObject({ state: 'OK' })
        } finally {
          nft('delete', 'table', 'ip', 'published')
        }
      })
    })
  })

  describe('ARP', () => {
    // title, sysctls, number of ARP replies, values in the message
    const table: readonly [string, string[], number, string[]][] = [
      ['off', ['all.arp_ignore=0', 'all.arp_announce=0'], 1, ['arp_ignore is 0', 'arp_announce is 0']],
      [
        'set for lo only',
        ['all.arp_ignore=0', 'all.arp_announce=0', 'lo.arp_ignore=1', 'lo.arp_announce=2'],
        1,
        ['arp_ignore is 0', 'arp_announce is 0', 'lo'],
      ],
      ['arp_ignore 3', ['all.arp_ignore=3'], 1, ['arp_ignore is 3']],
      ['arp_ignore 4', ['all.arp_ignore=4'], 1, ['arp_ignore is 4']],
      ['arp_announce 1', ['all.arp_announce=1'], 0, ['arp_announce is 1']],
      ['for the interface only', ['all.arp_ignore=0', 'eth0.arp_ignore=1'], 0, []],
      ['arp_ignore 2', ['all.arp_ignore=2'], 0, []],
    ]
    test.each(table)('%s', async (_, settings, answers, names) => {
      using _vip = bind(`${vip}/32`)
      await using _listening = await listen('tcp,0.0.0.0,80')
      try {
        set(...settings.map(each => `net.ipv4.conf.${each}`))
        expect(answersTo(vip)).toBe(answers)
        const report = await check('--vip', vip, '-p', '80')
        if (names.length === 0) expectReport(report, 'OK', [], vip, 'eth0')
        else expectReport(report, 'CRITICAL', ['arp-answers'], vip, 'eth0', ...names)
      } finally {
        for (const each of ['lo', 'eth0']) {
          set(`net.ipv4.conf.${each}.arp_ignore=0`, `net.ipv4.conf.${each}.arp_announce=0`)
        }
        quiet()
      }
    })

    test('critical: the VIP is on the interface itself', async () => {
      using _vip = bind(`${vip}/32`, 'eth0')
      await using _listening = await listen('tcp,0.0.0.0,80')
      expect(answersTo(vip)).toBe(1)
      expectReport(await check('--vip', vip, '-p', '80'), 'CRITICAL', ['arp-answers'], vip, 'eth0')
    })

    test('critical: the same over IPv6', async () => {
      using _vip = bind(`${vip6}/64`, 'eth0', 'nodad')
      await using _listening = await listen('tcp,::,80')
      expectReport(await check('--vip', vip6, '-p', '80'), 'CRITICAL', ['arp-answers'], vip6, 'eth0')
    })

    test('ok: a local route for a whole network; critical: the same without arp_ignore', async () => {
      real.ip('route', 'add', 'local', '192.0.2.8/30', 'dev', 'lo')
      try {
        await using _listening = await listen('tcp,0.0.0.0,80')
        expectReport(await check('--vip', vip, '-p', '80'), 'OK', [], vip, '192.0.2.8/30')
        expect(answersTo(vip)).toBe(0)
        set('net.ipv4.conf.all.arp_ignore=0')
        expect(answersTo(vip)).toBe(1)
        expectReport(await check('--vip', vip, '-p', '80'), 'CRITICAL', ['arp-answers'], vip)
      } finally {
        quiet()
        real.ip('route', 'del', 'local', '192.0.2.8/30', 'dev', 'lo')
      }
    })
  })

  test('warning: a wide prefix on lo, and its hint fixes it', async () => {
    await using _listening = await listen('tcp,::,80')
    for (const [address, wide] of [
      [vip, `${vip}/24`],
      [vip6, `${vip6}/64`],
    ] as const) {
      real.ip('address', 'add', wide, 'dev', 'lo')
      const report = await check('--vip', address, '-p', '80')
      expectReport(report, 'WARNING', ['vip-netmask'], address, 'lo')
      followHint(report)
      expect(await check('--vip', address, '-p', '80')).toMatchObject({ state: 'OK' })
      real.ip('address', 'del', `${address}/${address === vip ? 32 : 128}`, 'dev', 'lo')
    }
  })

  test('the hint for a missing VIP adds it again', async () => {
    await using _listening = await listen('tcp,0.0.0.0,80')
    followHint(await check('--vip', vip, '-p', '80'))
    try {
      expect(await check('--vip', vip, '-p', '80')).toMatchObject({ state: 'OK' })
    } finally {
      real.ip('address', 'del', `${vip}/32`, 'dev', 'lo')
    }
  })

  test('ok: the virtual servers of this host in keepalived.conf; unknown: a host without any', async () => {
    using folder = makeDirectory()
    chmodSync(folder.path, 0o755)
    const server = (address: string, port: number) => `real_server ${address} ${port} {\nweight 1\n}\n`
    const config = folder.write(
      'keepalived.conf',
      `virtual_server ${vip} 80 {\nlb_kind DR\nprotocol TCP\n${server('192.0.2.11', 80)}${server('192.0.2.12', 80)}}
virtual_server 192.0.2.20 80 {\nlb_kind DR\nprotocol TCP\n${server('192.0.2.12', 80)}}
virtual_server 192.0.2.30 80 {\nlb_kind NAT\nprotocol TCP\n${server('192.0.2.11', 8080)}}
`,
    )
    using _vip = bind(`${vip}/32`)
    await using _listening = await listen('tcp,0.0.0.0,80', 'tcp,0.0.0.0,8080')
    real.ip('route', 'add', 'default', 'via', '192.0.2.1')
    try {
      expectReport(await check('--config', config), 'OK', [], vip, 'lo', '80', '8080', 'eth0')
    } finally {
      real.ip('route', 'del', 'default')
    }
    const elsewhere = read(
      await runBinary(name, ['--config', config], { inside: neighbour.enter, user: 'nobody' }),
    )
    expectReport(elsewhere, 'UNKNOWN', ['no-entry'], config, '192.0.2.1')
  })

  test('warning: with NAT, the default route does not lead to the director', async () => {
    await using _listening = await listen('tcp,0.0.0.0,8080')
    const argv = ['--method', 'NAT', '-p', '8080', '--gateway', '192.0.2.254']
    expectReport(await check(...argv), 'WARNING', ['gateway'], 'IPv4')
    real.ip('route', 'add', 'default', 'via', '192.0.2.1')
    try {
      expectReport(await check(...argv), 'WARNING', ['gateway'], '192.0.2.1 ', 'eth0', '192.0.2.254')
      expect(await check(...argv.slice(0, -1), '192.0.2.1')).toMatchObject({ state: 'OK' })
      // A table only counts while a rule selects it.
      real.ip('route', 'add', 'default', 'via', '192.0.2.254', 'table', '100')
      expectReport(await check(...argv), 'WARNING', ['gateway'], '192.0.2.1 ')
      real.ip('rule', 'add', 'fwmark', '1', 'lookup', '100')
      const withRule = await check(...argv)
      real.ip('rule', 'del', 'fwmark', '1')
      expect(withRule).toMatchObject({ state: 'OK' })
    } finally {
      real.ip('route', 'del', 'default')
    }
  })

  test('critical: the service listens only on the VIP, but the health checks connect to the own address', async () => {
    using _vip = bind(`${vip}/32`)
    await using _listening = await listen(`tcp,${vip},80`, 'tcp,0.0.0.0,8080')
    const ask = (...ports: string[]) =>
      check('--vip', vip, '-p', '80', ...ports.map(each => `--health-port=${each}`))
    expect(await ask()).toMatchObject({ state: 'OK' })
    expect(await ask('8080')).toMatchObject({ state: 'OK' })
    expectReport(await ask('80'), 'CRITICAL', ['health-port-closed'], '192.0.2.11:80')
  })

  test('critical: the tunnel interface for TUN is missing', async () => {
    using _vip = bind(`${vip}/32`)
    await using _listening = await listen('tcp,0.0.0.0,80')
    const report = await check('--method', 'TUN', '--vip', vip, '-p', '80')
    expectReport(report, 'CRITICAL', ['tunnel-down'], 'tunl0', vip)
  })

  describe('from the monitoring host', () => {
    const ask = async (...argv: readonly string[]) =>
      read(await runBinary(name, argv, { inside: neighbour.enter }))

    test('ok: it answers; critical: a port does not', async () => {
      await using _listening = await listen('tcp,0.0.0.0,80')
      expectReport(await ask('-H', '192.0.2.11', '-p', '80'), 'OK', [], '192.0.2.11', '0 %', '80')
      const closed = await ask('-H', '192.0.2.11', '-p', '80', '-p', '81')
      expectReport(closed, 'CRITICAL', ['refused'], '192.0.2.11:81')
    })

    test('critical: a host that is down is one problem', async () => {
      const report = await ask('-H', '192.0.2.99', '-p', '80', '-p', '443', '-t', '8')
      expect(report).toMatchObject({
        state: 'CRITICAL',
        rules: [expect.stringMatching(/^(unreachable|no-reply)$/)],
      })
      expect(report.sentence).toContain('192.0.2.99')
    })
  })

  /** Runs the ip commands of the first hint. The others are for the next boot. */
  function followHint({ hints }: Report): void {
    expect(hints.join()).toContain('next boot')
    const commands = /\bip address .*$/.exec(hints[0] ?? '')?.[0].split(/ \(\d\) |; /) ?? []
    expect(commands).not.toEqual([])
    for (const command of commands) real.ip(...command.split(' ').slice(1))
  }
})

/** The parts of the output. */
interface Report {
  readonly state: State
  readonly sentence: string
  readonly rules: readonly string[]
  readonly hints: readonly string[]
}

/** Reads the output as a monitoring daemon does. */
function read(run: Run): Report {
  expect(run).toMatchObject({ signal: null, stderr: '' })
  const { state, sentence, more } = parseOutput(run.stdout)
  expect(run.exitCode).toBe(exitCodes[state])
  const after = (words: string) => more.flatMap(line => line.split(words)[1] ?? [])
  // The tree has the whole sentence of a first line that was cut.
  const whole = more.find(line => line.startsWith('  \\_ ') && line.includes(sentence.slice(0, 40))) ?? ''
  return {
    state,
    sentence: `${sentence}\n${whole}`,
    rules: after('more: lvs-checks explain '),
    hints: after('hint: '),
  }
}

function expectReport(
  report: Report,
  state: State,
  rules: readonly string[],
  ...names: readonly string[]
): void {
  expect(report, report.sentence).toMatchObject({ state, rules })
  for (const name of names) expect(report.sentence).toContain(name)
}
