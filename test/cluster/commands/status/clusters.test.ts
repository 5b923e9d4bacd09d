import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { parts } from '../../../../lib/checks/registry.ts'
import { runStatus } from '../../../../lib/cluster/commands/status/command.ts'
import { failure } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import type { Result } from '../../../../lib/plugin/output/print.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { type Cluster, startCluster } from './loopback/cluster.ts'

const stack = new AsyncDisposableStack()
afterAll(() => stack.disposeAsync())
const [healthy, broken] = [stack.use(await startCluster()), stack.use(await startCluster())]
broken.broken.add('127.0.0.12')

/** The site file of a cluster, for any folder. */
function siteOf({ folder }: Cluster, name: string, director = 'lvs1'): string {
  const plugins = stack.use(makeDirectory())
  const agent = join(import.meta.dirname, 'loopback/check_nrpe')
  plugins.write('check_nrpe', `#!/bin/sh\ncd '${folder}' && exec '${agent}' "$@"\n`, 0o755)
  return readFileSync(join(folder, 'shop.yaml'), 'utf8')
    .replace('cluster: shop', `cluster: ${name}`)
    .replace('name: lvs1', `name: ${director}`)
    .replace('config: keepalived.conf', `config: ${folder}/keepalived.conf`)
    .replace(/plugins: "[^"]+"/, `plugins: ${plugins.path}`)
}

const missing = async () => failure('missing', 'not on this host')
/** A host that has neither keepalived nor NRPE, whatever machine runs the tests. */
const monitor: Probes = {
  ...realProbes,
  readFile: (path, ...rest) => (path.startsWith('/etc/') ? missing() : realProbes.readFile(path, ...rest)),
  listDirectory: (path, limit) => (path === '/proc' ? missing() : realProbes.listDirectory(path, limit)),
  configFiles: (path, ...rest) =>
    path.startsWith('/etc/') ? missing() : realProbes.configFiles(path, ...rest),
  command: (program, ...rest) => (program === 'ip' ? missing() : realProbes.command(program, ...rest)),
}

async function status(
  files: Readonly<Record<string, string>>,
  words: readonly string[] = [],
  probes: Probes = monitor,
): Promise<Result> {
  using folder = makeDirectory()
  for (const [name, text] of Object.entries(files)) folder.write(name, text)
  const program = { checks: parts, probes, colour: false, siteDirectory: folder.path }
  return await runStatus(words, new AbortController().signal, program)
}

const verdictsOf = ({ stdout }: Result): string[] => stdout.match(/^\S+ is [A-Z]+(?=:)/gm) ?? []
const unreadable = { 'b.yaml': 'directors: [', 'c.yml': 'clusters: mail' }

describe('lvs-checks status on a monitoring host', () => {
  test('shows all clusters, the worst first, and a broken file hides none', async () => {
    using output = makeDirectory()
    const page = join(output.path, 'lvs.html')
    const files = {
      'a.yaml': siteOf(healthy, 'mail', 'mx1'),
      'b.yaml': 'directors: [',
      'c.yml': siteOf(broken, 'shop'),
      '.#a.yaml': '[',
      'a.yaml.old': '[',
    }
    const result = await status(files, ['--html', page, '--planned', 'mx1'])
    expect(verdictsOf(result), result.stdout).toEqual(['shop is CRITICAL', 'b is UNKNOWN', 'mail is OK'])
    expect(result.exitCode).toBe(2)
    expect(result.stdout).toMatch(/^b is UNKNOWN: invalid YAML/m)
    expect(result.stdout.match(/^clients$/gm)).toHaveLength(1)
    expect(result.stdout).toMatch(/ 127\.0\.0\.12 +weight 1 +fails /)
    expect(readFileSync(page, 'utf8')).toContain('127.0.0.12</b> <span>fails</span>')
    expect(readFileSync(page, 'utf8').match(/(?<=<title>|<h1>)[^<]+/g)).toEqual([
      'shop is CRITICAL',
      '3 clusters',
      'shop',
      'b',
      'mail',
    ])
  })

  test('prints one JSON object: the worst cluster, with the others in it', async () => {
    const answer = JSON.parse((await status(unreadable, ['--output', 'json'])).stdout)
    expect(answer).toMatchObject({ cluster: 'b', exitCode: 3, otherClusters: [{ cluster: 'c' }] })
    expect([...Object.keys(answer.otherClusters[0]), 'otherClusters']).toEqual(Object.keys(answer))
  })

  test('prints each metric family once, and tells clusters with the same name apart', async () => {
    const { stdout } = await status({ 'a.yaml': '[', 'a.yml': '[' }, ['--output', 'prometheus'])
    expect(stdout.match(/^(?:# TYPE )?lvs_cluster_state.*/gm)).toEqual([
      '# TYPE lvs_cluster_state gauge',
      'lvs_cluster_state{cluster="a.yaml"} 3',
      'lvs_cluster_state{cluster="a.yml"} 3',
    ])
  })

  test('--cluster chooses by the name of the cluster, or of its file', async () => {
    const files = { ...unreadable, 'a.yaml': 'cluster: mail' }
    expect(verdictsOf(await status(files, ['--cluster', 'mail']))).toEqual(['a is UNKNOWN'])
    expect(verdictsOf(await status(files, ['--cluster', 'c', '--ssh']))).toEqual(['c is UNKNOWN'])
    expect((await status(files, ['--cluster', 'mall'])).stdout).toMatch(/unknown cluster 'mall', .*mail/)
  })

  test('--planned refuses a host that no cluster has', async () => {
    const { stdout } = await status({ 'a.yaml': siteOf(healthy, 'mail') }, ['--planned', 'mx9'])
    expect(stdout).toMatch(/^LVS STATUS UNKNOWN - --planned: unknown host 'mx9'/)
  })

  test('an unreadable directory is UNKNOWN, with the way out', async () => {
    const listDirectory: Probes['listDirectory'] = (path, limit) =>
      path.includes('lvs-test-')
        ? Promise.resolve(failure('denied', 'cannot read the directory'))
        : monitor.listDirectory(path, limit)
    const { exitCode, stdout } = await status({}, [], { ...monitor, listDirectory })
    expect([exitCode, stdout]).toEqual([3, expect.stringMatching(/cannot read the directory\n.*as root/)])
  })

  test('a director answers about itself, and mentions its site files', async () => {
    const command = `command[lvs_config]=check_keepalived_config --copy ${healthy.folder}/keepalived.conf\n`
    const readFile: Probes['readFile'] = async (path, ...rest) =>
      path === '/etc/nagios/nrpe.cfg'
        ? { ok: true, value: Buffer.from(command) }
        : monitor.readFile(path, ...rest)
    const director = { ...monitor, readFile }
    const result = await status(unreadable, [], director)
    expect(verdictsOf(result), result.stdout).toEqual([expect.stringMatching(/ is OK$/)])
    expect(result.stdout).toMatch(/^this host also has the site files \S+b\.yaml and \S+c\.yml/m)
    expect(verdictsOf(await status(unreadable, ['--cluster', 'b'], director))).toEqual(['b is UNKNOWN'])
  })
})
