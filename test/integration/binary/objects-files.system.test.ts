import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { directorConfig } from '../../lab/topologies/lvs/config.ts'
import { runBinary } from '../../support/binary.ts'
import { makeDirectory } from '../../support/temporary.ts'

const objects = (...words: readonly string[]) => runBinary('lvs-checks', ['objects', ...words])

/** A folder with keepalived.conf of both directors. */
function makePair() {
  const folder = makeDirectory()
  for (const name of ['d1', 'd2'] as const) folder.write(`${name}.conf`, directorConfig(name))
  // The command would ask a name server for the directors, so their names are addresses.
  const pair = [`192.0.2.2=${folder.path}/d1.conf`, `192.0.2.3=${folder.path}/d2.conf`]
  const out = join(folder.path, 'out')
  mkdirSync(out)
  return { folder, pair, out, [Symbol.dispose]: () => folder[Symbol.dispose]() }
}

describe('lvs-checks objects', () => {
  test('writes files once, and reports if they are out of date', async () => {
    using made = makePair()
    const { pair, out, folder } = made
    const first = await objects('nagios', ...pair, '-o', out)
    expect(first.stdout).toMatch(/^LVS OBJECTS OK - .* 2 directors, 5 real servers and 6 VIPs/)
    expect(readdirSync(out).filter(name => !name.startsWith('.'))).toEqual([
      'lvs-commands.cfg',
      'lvs-lvs.cfg',
    ])
    expect((await objects('nagios', ...pair, '-o', out)).stdout).not.toContain('written')
    expect(await objects('nagios', ...pair, '-o', out, '--check')).toMatchObject({ exitCode: 0 })
    for (const name of ['d1', 'd2'] as const)
      folder.write(`${name}.conf`, directorConfig(name).replaceAll('192.0.2.24', '192.0.2.25'))
    const changed = await objects('nagios', ...pair, '-o', out, '--check')
    expect(changed.exitCode).toBe(1)
    expect(changed.stdout).toMatch(/^LVS OBJECTS WARNING - .*lvs-lvs\.cfg/)
  })
  test('--remove keeps the commands until the last cluster goes, and refuses a changed file', async () => {
    using made = makePair()
    const { pair, out, folder } = made
    await objects('nagios', ...pair, '-o', out)
    const other: string = folder.write(
      'other.conf',
      'vrrp_instance A {\ninterface eth0\nvirtual_router_id 9\nvirtual_ipaddress {\n198.51.100.9\n}\n}\n',
    )
    await objects('nagios', `198.51.100.2=${other}`, '--cluster', 'blog', '-o', out)
    const remove = (cluster: string) => objects('nagios', '--remove', '--cluster', cluster, '-o', out)
    const list = () => readdirSync(out).filter(name => !name.startsWith('.'))
    expect(await remove('lvs')).toMatchObject({ exitCode: 0 })
    expect(list()).toEqual(['lvs-blog.cfg', 'lvs-commands.cfg'])
    const text: string = readFileSync(join(out, 'lvs-blog.cfg'), 'utf8')
    writeFileSync(join(out, 'lvs-blog.cfg'), `${text}# mine\n`)
    expect((await remove('blog')).stdout).toMatch(/^LVS OBJECTS UNKNOWN - .*changed by hand/)
    writeFileSync(join(out, 'lvs-blog.cfg'), text)
    await remove('blog')
    expect(list()).toEqual([])
  })
  // With this variable, a check closes its stderr.
  test.each<Record<string, string>>([{}, { NODE_EXTRA_CA_CERTS: '/dev/null' }])(
    'prints objects to stdout, and advice to stderr, with %j',
    async env => {
      using made = makePair()
      const { stdout, stderr } = await runBinary('lvs-checks', ['objects', 'nagios', ...made.pair], { env })
      expect(stdout).toMatch(/^define host \{$/m)
      expect(stdout).not.toContain('site.yaml')
      expect(stderr).toMatch(/site\.yaml.*\n\n(?:.*\n)*services:\n/)
    },
  )
  test.each(['nagios', 'icinga2'])(
    '%s: only connects if a health check has a query, and reports that',
    async format => {
      using made = makePair()
      for (const name of ['d1', 'd2'] as const)
        made.folder.write(`${name}.conf`, directorConfig(name).replaceAll('/health', '/health?k=hunter2'))
      const { stdout, stderr } = await objects(format, ...made.pair)
      expect(stdout + stderr).not.toMatch(/hunter2|\/health/)
      expect(stderr).toContain('Only the directors request the health page')
    },
  )
  test.each(['nagios', 'icinga2', 'prometheus'])(
    '%s: the services name the directors, not the copies',
    async format => {
      using made = makePair()
      const { stdout } = await objects(
        format,
        ...made.pair.map((word, at) => (at ? word : word.replace(/.*=/, ''))),
      )
      expect(stdout).not.toContain(made.folder.path)
      expect(stdout).toMatch(/(?:--config |_config = \[ ")d1\b.*192\.0\.2\.3/)
    },
  )
  test('does not touch the files of others', async () => {
    using made = makePair()
    writeFileSync(join(made.out, 'lvs-lvs.cfg'), 'mine\n')
    const { exitCode, stdout } = await objects('nagios', ...made.pair, '-o', made.out)
    expect(exitCode).toBe(3)
    expect(stdout).toMatch(/^LVS OBJECTS UNKNOWN - .*lvs-lvs\.cfg/)
    expect(readdirSync(made.out)).toEqual(['lvs-lvs.cfg'])
    expect(readFileSync(join(made.out, 'lvs-lvs.cfg'), 'utf8')).toBe('mine\n')
  })
  test('removes the file of a removed real server, and no other file', async () => {
    using made = makePair()
    const { pair, out, folder } = made
    await objects('nrpe', ...pair, '-o', out)
    writeFileSync(join(out, 'mine.cfg'), 'mine\n')
    const before = readdirSync(out)
    for (const name of ['d1', 'd2'] as const)
      folder.write(`${name}.conf`, directorConfig(name).replaceAll('192.0.2.24', '192.0.2.23'))
    await objects('nrpe', ...pair, '-o', out, '--anyway')
    expect(before.filter(name => !readdirSync(out).includes(name))).toEqual(['lvs-rs-192.0.2.24.cfg'])
  })
  test('writes nothing if keepalived.conf lacks a brace', async () => {
    using made = makePair()
    made.folder.write('d1.conf', directorConfig('d1').replace('}\n', ''))
    const { exitCode, stdout } = await objects('nagios', ...made.pair, '-o', made.out)
    expect(exitCode).toBe(3)
    expect(stdout).toMatch(/^LVS OBJECTS UNKNOWN - .*d1\.conf:\d+:\d+/)
    expect(readdirSync(made.out)).toEqual([])
  })
  test('reports a mistake in one sentence', async () => {
    const { exitCode, stdout, stderr } = await objects('nagios', '/no/such.conf')
    expect({ exitCode, stderr }).toEqual({ exitCode: 3, stderr: '' })
    expect(stdout).toMatch(/^LVS OBJECTS UNKNOWN - .*\/no\/such\.conf.*\n$/)
  })
  test('the help names every format', async () => {
    const { stdout } = await objects('--help')
    for (const format of ['nagios', 'icinga2', 'nrpe', 'sudoers'])
      expect(stdout).toMatch(new RegExp(`^  ${format} `, 'm'))
  })
})
