import { describe, expect, test } from 'vitest'
import { check } from '../../../lib/checks/lvs-realserver/check.ts'
import { loadRanges, servicePort } from '../../../lib/checks/lvs-realserver/options.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { run } from '../../../lib/plugin/run/run.ts'
import { parseOutput } from '../../support/output.ts'
import { deafProbes } from '../../support/probes.ts'

const call = (argv: readonly string[], probes: Probes = deafProbes) =>
  run(check, argv, new AbortController().signal, { probes, colour: false })

describe('options that contradict each other', () => {
  const [vip, rip, file] = ['192.0.2.10', '192.0.2.11', '/etc/keepalived/keepalived.conf'] as const
  // argv, what the answer names
  const table: readonly [string[], string[]][] = [
    [[], ['--vip', '--config', '-H']],
    [
      ['--vip', vip, '--backup', '/srv/lvs_real'],
      ['--backup', '--vip-script'],
    ],
    [
      ['--vip', vip, '--vip-script', '/etc/init.d/lvs_real', '--backup-age', '7'],
      ['--backup-age', '--backup'],
    ],
    [
      ['-H', rip, '--vip-script', '/etc/init.d/lvs_real'],
      ['--vip-script', '-H'],
    ],
    [
      ['-p', '80'],
      ['--vip', '--config', '-H'],
    ],
    [
      ['--method', 'NAT'],
      ['-p PORT', '--config'],
    ],
    [
      ['--vip', vip, '-H', rip],
      ['--vip', '-H'],
    ],
    [
      ['--vip', vip, '-u', '/'],
      ['--url', '-H'],
    ],
    [
      ['--vip', vip, '-S'],
      ['--ssl', '-H'],
    ],
    [
      ['-H', rip, '-p', '53/udp'],
      ['-p', '53/udp', 'TCP'],
    ],
    [
      ['-H', rip, '-s', 'ok'],
      ['--string', '-u PATH'],
    ],
    [
      ['-H', rip, '-n', '0'],
      ['-n 0', '-p PORT', '-u PATH'],
    ],
    [
      ['--config', file, '--method', 'TUN'],
      ['--method', '--vip'],
    ],
    [
      ['--vip', vip, '--tunnel', 'gre'],
      ['--tunnel', '--method TUN'],
    ],
    [
      ['--vip', vip, '--method', 'TUN', '--tunnel', 'gue'],
      ['--tunnel', 'gue:6080'],
    ],
    [
      ['--vip', vip, '--gateway', '192.0.2.1'],
      ['--gateway', '--method NAT'],
    ],
    [
      ['--vip', vip, '-6'],
      [vip, 'IPv6', '-6'],
    ],
    [
      ['--vip', vip, '-w', '2,2,2', '-c', '3,1,3'],
      ['-w', '-c'],
    ],
    [
      ['--vip', vip, '--config-id', 'd1'],
      ['--config-id', '--config'],
    ],
  ]
  test.each(table)('%j', async (argv, names) => {
    const { exitCode, stdout } = await call(argv)
    expect(exitCode).toBe(3)
    const { sentence, more } = parseOutput(stdout)
    for (const name of names) expect(sentence).toContain(name)
    expect(more).toEqual([])
  })
})

describe('-H: what the real server is asked', () => {
  async function requestsOf(...argv: readonly string[]) {
    const asked: unknown[] = []
    const record = (request: unknown) => {
      asked.push(request)
      return Promise.resolve(failure('refused', 'connection refused'))
    }
    await call(['-H', 'r1.example.com', ...argv], { ...deafProbes, ping: record, tcp: record, http: record })
    return asked
  }

  test('ping as check_vip_ping, and each port once', async () => {
    expect(await requestsOf('-p', '80', '-p', '81', '-p', '80', '-4')).toMatchObject([
      { target: 'r1.example.com', family: 4, packets: 5, interval: 0.2, size: 56, seconds: 4 },
      { target: { host: 'r1.example.com', port: 80, family: 4 } },
      { target: { host: 'r1.example.com', port: 81, family: 4 } },
    ])
  })

  test('a page by another name, on the first port', async () => {
    const words = [
      '-n',
      '0',
      '-S',
      '--no-verify',
      '--vhost',
      'www.example.com',
      '-p',
      '8443',
      '-u',
      '/health',
    ]
    const [page, ...others] = await requestsOf(...words)
    expect(others).toEqual([])
    expect(page).toMatchObject({
      target: {
        host: 'r1.example.com',
        port: 8443,
        tls: { serverName: 'www.example.com', verify: false },
      },
      path: '/health',
      headers: expect.arrayContaining([['Host', 'www.example.com:8443']]),
    })
  })
})

describe('values', () => {
  test.each([
    ['80', { protocol: 'TCP', port: 80 }],
    ['53/udp', { protocol: 'UDP', port: 53 }],
    ['9899/SCTP', { protocol: 'SCTP', port: 9899 }],
    ['0', undefined],
    ['65536', undefined],
    ['80/http', undefined],
    ['192.0.2.10:80', undefined],
  ])('the port %s', (text, expected) => {
    expect(servicePort.parse(text)).toEqual(expected)
  })
  test.each([
    ['1.5', [1.5, 1.5, 1.5]],
    ['3,2,1', [3, 2, 1]],
    ['@1:2,3,4', [2, 3, 4]],
    ['3,2', undefined],
    ['3,2,1,0', undefined],
    ['a', undefined],
    ['', undefined],
  ])('the load %s', (text, ends) => {
    expect(loadRanges.parse(text)?.map(({ end }) => end)).toEqual(ends)
  })
})
