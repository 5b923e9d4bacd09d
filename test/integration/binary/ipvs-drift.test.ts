import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, truncateSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { runBinary } from '../../support/binary.ts'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'
import { fixtures, look, name } from './run-ipvs-drift.ts'

let folder: TemporaryDirectory
beforeAll(() => {
  folder = makeDirectory()
})
afterAll(() => folder[Symbol.dispose]())

describe('saved files', () => {
  const scenario = (name: string, table: string) => [
    '--config',
    join(fixtures, name, 'keepalived.conf'),
    '--config-id',
    'd1',
    '--table',
    join(fixtures, name, table),
  ]

  test('ok: as configured, except for what --ignore names', async () => {
    const { exitCode, sentence } = await look([
      ...scenario('running', 'proc.txt'),
      '--ignore',
      '10.99.0.100:25',
    ])
    expect(exitCode).toBe(0)
    for (const name of ['8 virtual servers', '13 real servers', 'keepalived.conf'])
      expect(sentence).toContain(name)
  })

  test('critical: a real server has failed', async () => {
    const { exitCode, sentence, more } = await look(scenario('server-failed', 'proc.txt'))
    expect(exitCode).toBe(2)
    for (const name of ['10.99.0.100:8082 TCP', '10.99.0.22:8082', '(and 3 more)'])
      expect(sentence).toContain(name)
    expect(more.join('\n')).toContain('lvs-checks explain real-server-missing')
  })

  test('critical: --output json contains the whole tree', async () => {
    const { stdout } = await runBinary(name, [...scenario('server-failed', 'save.txt'), '--output', 'json'])
    expect(JSON.parse(stdout)).toMatchObject({ state: 'CRITICAL', exitCode: 2, finding: { kind: 'group' } })
  })

  test('unknown: a closing brace is missing', async () => {
    const { exitCode, sentence } = await look(scenario('reload-missing-brace', 'list.txt'))
    expect(exitCode).toBe(3)
    expect(sentence).toContain('global_defs')
  })
})

describe('files that are not a configuration or a table', () => {
  const config = join(fixtures, 'running', 'keepalived.conf')

  const makeFifo = () => {
    const path = join(folder.path, 'fifo')
    execFileSync('mkfifo', [path])
    return path
  }
  const makeHuge = () => {
    const path = folder.write('huge', '')
    truncateSync(path, 2 ** 31)
    return path
  }
  test.each([
    ['a directory', () => folder.path],
    ['a device', () => '/dev/zero'],
    ['a FIFO', makeFifo],
    ['a file of 2 GB', makeHuge],
    ['a missing file', () => '/no/such/file'],
  ])('unknown: %s', async (_, make) => {
    const path = make()
    for (const argv of [
      ['--config', path],
      ['--config', config, '--table', path],
    ]) {
      const { exitCode, sentence, more } = await look(argv)
      expect({ exitCode, sentence }).toEqual({ exitCode: 3, sentence: expect.stringContaining(path) })
      expect(more.join('\n')).toContain('hint: ')
    }
  })

  test('unknown: a table that ends in the middle of a line', async () => {
    const whole = readFileSync(join(fixtures, 'running', 'proc.txt'))
    const cut = folder.write('cut', whole.subarray(0, whole.length - 25))
    const { exitCode, sentence } = await look(['--config', config, '--table', cut])
    expect({ exitCode, sentence }).toMatchObject({ exitCode: 3, sentence: expect.stringContaining(cut) })
  })
})

test.each([
  ['1.3.5', 80, 0],
  ['1.3.5', 0, 1],
  ['2.0.19', 80, 1],
  ['2.0.19', 0, 0],
])('keepalived %s, a firewall mark with DR, and port %i in the table', async (version, port, exitCode) => {
  const config = folder.write(
    'mark.conf',
    'virtual_server fwmark 1 {\nlb_kind DR\nreal_server 192.0.2.11 80 {\n}\n}\n',
  )
  const table = folder.write('mark', `-A -f 1 -s wlc\n-a -f 1 -r 192.0.2.11:${port} -g -w 1\n`)
  const argv = ['--config', config, '--table', table, '--keepalived-version', version]
  expect(await look(argv)).toMatchObject({ exitCode })
})

describe('a configuration in several files', () => {
  const config =
    'virtual_server 192.0.2.10 80 {\nlb_kind DR\nprotocol TCP\nreal_server 192.0.2.11 80 {\n}\n}\n'

  test('includes are read as keepalived reads them', async () => {
    mkdirSync(join(folder.path, 'conf.d'))
    folder.write('conf.d/web.conf', config)
    const path = folder.write('main.conf', 'include conf.d/*.conf\n')
    const table = folder.write(
      'table',
      '-A -t 192.0.2.10:80 -s wlc\n-a -t 192.0.2.10:80 -r 192.0.2.11:80 -g -w 1\n',
    )
    expect(await look(['--config', path, '--table', table])).toMatchObject({ exitCode: 0 })
  })

  test('with a saved table, an include of /etc/keepalived is found beside the copy', async () => {
    mkdirSync(join(folder.path, 'copied.d'))
    folder.write('copied.d/web.conf', config)
    const path = folder.write('copy.conf', 'include /etc/keepalived/copied.d/*.conf\n')
    const table = folder.write(
      'copied-table',
      '-A -t 192.0.2.10:80 -s wlc\n-a -t 192.0.2.10:80 -r 192.0.2.11:80 -g -w 1\n',
    )
    expect(await look(['--config', path, '--table', table])).toMatchObject({ exitCode: 0 })
  })
})
