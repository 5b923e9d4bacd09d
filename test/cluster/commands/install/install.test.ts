import {
  chmodSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
} from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { installLinks } from '../../../../lib/cluster/commands/install/install.ts'
import { parseOutput } from '../../../support/output.ts'
import { makeDirectory } from '../../../support/temporary.ts'

const names = ['check_vip_ping', 'check_vip_service']
const target = '/opt/lvs/lvs-checks'

function install(...words: string[]) {
  const { exitCode, stdout } = installLinks(words, names, target)
  return { exitCode, ...parseOutput(stdout) }
}

/** The files in a folder: the target of each link, and the content of each other file. */
function contentOf(path: string): Record<string, string> {
  const entry = (name: string) => {
    const file = join(path, name)
    return lstatSync(file).isSymbolicLink() ? `-> ${readlinkSync(file)}` : readFileSync(file, 'utf8')
  }
  return Object.fromEntries(readdirSync(path).map(name => [name, entry(name)]))
}

const linked = { check_vip_ping: `-> ${target}`, check_vip_service: `-> ${target}` }

test('makes a link for each check', () => {
  using folder = makeDirectory()
  expect(install(folder.path)).toMatchObject({
    exitCode: 0,
    sentence: expect.stringContaining(`${folder.path}: check_vip_ping, check_vip_service`),
  })
  expect(contentOf(folder.path)).toEqual(linked)
})

test('replaces the links of an older version, keeps other files, and can run again', () => {
  using folder = makeDirectory()
  symlinkSync('../gone/lvs-checks', join(folder.path, 'check_vip_ping'))
  folder.write('check_http', 'not ours')
  expect(install(folder.path).exitCode).toBe(0)
  expect(install(folder.path).exitCode).toBe(0)
  expect(contentOf(folder.path)).toEqual({ ...linked, check_http: 'not ours' })
})

test('names a directory that keeps the user of Nagios from the program', () => {
  using folder = makeDirectory()
  const run = () => installLinks([folder.path], names, join(folder.path, 'lvs-checks')).stdout
  const text = `'${folder.path}', which is closed to other users`
  chmodSync(folder.path, 0o700)
  expect(run()).toContain(text)
  chmodSync(folder.path, 0o755)
  expect(run()).not.toContain(text)
})

describe('changes nothing if', () => {
  test('a file has the name of a check', () => {
    using folder = makeDirectory()
    folder.write('check_vip_service', 'somebody made this')
    expect(install(folder.path)).toMatchObject({
      exitCode: 3,
      sentence: expect.stringContaining(`'${folder.path}/check_vip_service'`),
    })
    expect(contentOf(folder.path)).toEqual({ check_vip_service: 'somebody made this' })
  })

  test('a link leads to another program', () => {
    using folder = makeDirectory()
    symlinkSync('/usr/bin/true', join(folder.path, 'check_vip_service'))
    expect(install(folder.path).exitCode).toBe(3)
    expect(contentOf(folder.path)).toEqual({ check_vip_service: '-> /usr/bin/true' })
  })

  test('a directory has the name of a check', () => {
    using folder = makeDirectory()
    mkdirSync(join(folder.path, 'check_vip_ping'))
    expect(install(folder.path).exitCode).toBe(3)
    expect(readdirSync(folder.path)).toEqual(['check_vip_ping'])
  })
})

test.each([
  [[], 'lvs-checks install DIR'],
  [['a', 'b'], 'lvs-checks install DIR'],
  [['/no/such/folder'], 'mkdir -p /no/such/folder'],
  [['/etc/hosts'], "'/etc/hosts'"],
])('%j is refused', (words, name) => {
  expect(install(...words)).toMatchObject({ exitCode: 3, sentence: expect.stringContaining(name) })
})

test('makes no links to node itself', () => {
  using folder = makeDirectory()
  expect(installLinks([folder.path], names, '/usr/bin/node').exitCode).toBe(3)
  expect(readdirSync(folder.path)).toEqual([])
})
