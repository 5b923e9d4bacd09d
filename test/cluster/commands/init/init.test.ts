import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { runInit } from '../../../../lib/cluster/commands/init/init.ts'
import { readSite } from '../../../../lib/cluster/load/file/read-site.ts'
import { registry as checks } from '../../../../lib/cluster/registry.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { emptySite, type Site } from '../../../../lib/objects/site/site.ts'
import type { Result } from '../../../../lib/plugin/output/print.ts'
import { runBinary } from '../../../support/binary.ts'
import { startSite } from '../../../support/http-server.ts'
import { makeStateDirectory } from '../../../support/probes.ts'
import { makeDirectory } from '../../../support/temporary.ts'

const stack = new AsyncDisposableStack()
afterAll(() => stack.disposeAsync())
const { port } = stack.use(await startSite({ host: '127.0.0.10' }))
// With NAT, nothing connects to the real servers.
const servers: string = [21, 22, 23].map(end => `real_server 192.0.2.${end} 80 {\n}\n`).join('')
const config: string = stack
  .use(makeDirectory())
  .write('keepalived.conf', `virtual_server 127.0.0.10 ${port} {\nlb_kind NAT\nprotocol TCP\n${servers}}\n`)
const call = `check_lvs_director --config ${config}`
const description: string = (await runBinary('check_lvs_cluster', ['--agent', '--describe', '--call', call]))
  .stdout

const hosts =
  '192.0.2.21 web1.example.com web1\n192.0.2.22 web2 # second\n192.0.2.23 web3\n192.0.2.23 other\n'
/** The directors 127.0.0.2 and 127.0.0.3 answer by ssh. The VIP ignores ping. */
const probes: Probes = {
  ...realProbes,
  command: (_, argv, deadline) =>
    argv.some(word => /^127\.0\.0\.[23]$/.test(word))
      ? realProbes.command('printf', ['%s', description], deadline)
      : realProbes.command('sh', ['-c', 'echo Connection refused >&2; exit 255'], deadline),
  // The real servers are not on the loopback.
  tcp: async (request, deadline) =>
    request.target.host.startsWith('192.0.2.')
      ? failure('refused', 'connection refused')
      : realProbes.tcp(request, deadline),
  ping: async () =>
    success({ sent: 3, received: 0, duplicates: 0, damaged: 0, notices: [], redirects: [], times: [] }),
  readFile: async (path, ...rest) =>
    path === '/etc/hosts' ? success(Buffer.from(hosts)) : realProbes.readFile(path, ...rest),
  // An earlier answer of a silent director must not count.
  store: { ...makeStateDirectory(), read: async () => success({ text: description, time: Date.now() }) },
  findProgram: async () => failure('missing', 'not installed'),
}

const init = (siteDirectory: string, ...words: string[]): Promise<Result> =>
  runInit(words, new AbortController().signal, { checks, probes, siteDirectory })
const read = (path: string): Site => readSite(readFileSync(path, 'utf8'), path)
const pair = ['127.0.0.2', '127.0.0.3', '--ssh']

describe('lvs-checks init', () => {
  test('writes the site file of a cluster to a new directory, for everybody to read', async () => {
    using parent = makeDirectory()
    const folder = join(parent.path, 'etc/lvs-checks')
    const words = ['admin@127.0.0.2', '127.0.0.3', '--ssh', '--ssh-option', 'Port=2222', '--cluster', 'shop']
    const { exitCode, stdout } = await init(folder, ...words)
    expect([exitCode, readdirSync(folder)], stdout).toEqual([0, ['shop.yaml']])
    expect(stdout).toContain(': 2 directors, 1 VIP, 3 real servers and 1 service\n')
    expect(stdout).toContain('\ncheck the cluster: lvs-checks status\n')
    const site = read(join(folder, 'shop.yaml'))
    expect(site).toMatchObject({
      cluster: 'shop',
      mode: 'cluster',
      transport: 'ssh',
      ssh: { user: 'admin', options: ['Port=2222'] },
      monitoring: [],
      directors: [{ name: '127.0.0.2' }, { name: '127.0.0.3' }],
      vips: { '127.0.0.10': { ping: false } },
      'real-servers': { web1: ['192.0.2.21'], web2: ['192.0.2.22'], web3: ['192.0.2.23'] },
    })
    expect(Object.values(site.services)).toEqual([{ check: 'http' }])
    expect([folder, join(folder, 'shop.yaml')].map(each => statSync(each).mode & 0o777)).toEqual([
      0o755, 0o644,
    ])
  })

  test.each([
    [['ssh://jane@corp.example@127.0.0.2:2222,127.0.0.3:2222'], { user: 'jane@corp.example', port: 2222 }],
    [
      ['CORP\\jane@127.0.0.2:2222', '127.0.0.3', '--ssh'],
      { user: 'CORP\\jane', ports: { '127.0.0.2': 2222 } },
    ],
  ])('carries the login of %j into the file', async (words, expected) => {
    using folder = makeDirectory()
    const { stdout } = await init(folder.path, ...words)
    expect(read(join(folder.path, 'lvs.yaml')).ssh, stdout).toEqual({ ...emptySite.ssh, ...expected })
  })

  test('keeps an existing file, unless --replace is given; --nrpe names this host', async () => {
    using folder = makeDirectory()
    const path = folder.write('mail.yml', '# Mine.\n')
    expect((await init('/nowhere', ...pair, '-o', path)).stdout).toMatch(
      /UNKNOWN - .* exists already\n.*--replace/s,
    )
    expect(readFileSync(path, 'utf8')).toBe('# Mine.\n')
    const { stdout } = await init('/nowhere', ...pair, '--nrpe', '-o', path, '--replace')
    expect(stdout).toContain(`lvs-checks status --site ${path} --ssh\n`)
    expect(read(path)).toMatchObject({ cluster: 'mail', transport: 'nrpe', monitoring: ['127.0.0.1'] })
  })

  test.each([
    [
      ['127.0.0.2', '127.0.0.4', '--ssh'],
      /127\.0\.0\.4 does not report its configuration by ssh: connection refused\n.*ssh/,
    ],
    [['127.0.0.2'], /by NRPE: check_nrpe is not installed.*\n.*--ssh --nrpe/],
    [[config, '--ssh'], /is a file, expected the host name/],
    [[...pair, 'shop.yaml'], /use -o shop\.yaml/],
    [['--ssh'], /no director is given/],
    [[...pair, '--cluster', '../x'], /'\.\.\/x' is not a name/],
    [[...pair, '-o', '/dev/null', '--replace'], /not a regular file/],
    [['127.0.0.2', ...pair], /have the same name/],
  ])('refuses %j, and writes nothing', async (words, expected) => {
    using parent = makeDirectory()
    const folder = join(parent.path, 'sites')
    expect(await init(folder, ...words)).toEqual({ exitCode: 3, stdout: expect.stringMatching(expected) })
    expect(existsSync(folder)).toBe(false)
  })
})
