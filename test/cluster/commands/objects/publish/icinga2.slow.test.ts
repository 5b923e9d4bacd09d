import { chmodSync, chownSync, mkdirSync, readdirSync, statSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import {
  aloneInItsZone,
  makeAuthority,
  writeNode,
} from '../../../../integration/monitoring-systems/icinga-config.ts'
import { runProgram } from '../../../../support/binary.ts'
import { hintWith } from '../../../../support/hint.ts'
import { need } from '../../../../support/need.ts'
import { makeDirectory, type TemporaryDirectory } from '../../../../support/temporary.ts'
import { host, icingaFiles, main, makeIcinga } from './icinga-folder.ts'
import { contentOf, ownTemporary, publicationOf, run } from './support.ts'

async function verify(icinga: TemporaryDirectory) {
  const at = (name: string) => join(icinga.path, name)
  const cache = join(icinga.path, 'cache')
  mkdirSync(cache, { recursive: true })
  chmodSync(cache, 0o777)
  const places = [`ConfigDir=${icinga.path}`, `ZonesDir=${at('zones.d')}`, `CacheDir=${cache}`]
  const words = places.flatMap(place => ['-D', `Configuration.${place}`])
  return await runProgram(['icinga2', 'daemon', '-C', '-c', at('icinga2.conf'), ...words])
}

need('icinga2', 'root')('Icinga 2 verifies the new files', () => {
  test('valid ones are written', async () => {
    using icinga = makeIcinga()
    const files = { 'conf.d/web.conf': host('director1'), 'zones.d/node1/web.conf': host('director2') }
    const report = await run(icingaFiles(icinga, files))
    expect(report).toMatchObject({
      written: Object.keys(files),
      refused: [],
      remarks: [],
      verification: { kind: 'verified', command: `icinga2 daemon -C -c ${icinga.path}/icinga2.conf` },
    })
    const { exitCode, stdout } = await verify(icinga)
    expect([exitCode, /Instantiated (\d+) Hosts/.exec(stdout)?.[1]]).toEqual([0, '3'])
  })

  test('if an earlier run has written the same objects to another directory, the command that removes them is shown', async () => {
    using icinga = makeIcinga()
    const folder = join(icinga.path, 'conf.d')
    await run({ ...icingaFiles(icinga, { 'web.conf': host('director1') }), folder })
    const again = icingaFiles(icinga, { 'zones.d/node1/web.conf': host('director1') })
    expect((await run(again)).refused).toMatchObject([
      { hint: hintWith(new RegExp(`rm ${folder}/web\\.conf$`)) },
    ])
  })

  test.each([
    ['a mistake', 'conf.d/web.conf', 'object Host "a" {', /syntax error/],
    [
      'an unknown name',
      'conf.d/web.conf',
      host('a', 'nosuch'),
      /Object 'nosuch' of type 'CheckCommand' does not exist/,
    ],
    ['a host of somebody else', 'conf.d/web.conf', host('mine'), /Object 'mine' of type 'Host' re-defined/],
    [
      'a mistake in a zone',
      'zones.d/node1/web.conf',
      host('a', 'nosuch'),
      /Object 'nosuch' of type 'CheckCommand'/,
    ],
  ])('%s is refused, and Icinga says why', async (_title, path, text, words) => {
    using icinga = makeIcinga()
    await run(icingaFiles(icinga, { [path]: host('director1') }))
    const before = contentOf(icinga.path)
    using temporary = ownTemporary()
    const report = await run(icingaFiles(icinga, { [path]: text }))
    const details = report.refused[0]?.details?.join('\n') ?? ''
    expect(details).toMatch(words)
    expect(details).toContain(`${icinga.path}/${path}`)
    expect(details).not.toMatch(/lvs-checks-/)
    expect(contentOf(icinga.path)).toEqual(before)
    expect(temporary.list()).toEqual([])
  })

  test('the configuration is verified without removed files', async () => {
    using icinga = makeIcinga()
    const service = 'object Service "a" { host_name = "director1"; check_command = "dummy" }\n'
    await run(
      icingaFiles(icinga, { 'conf.d/hosts.conf': host('director1'), 'conf.d/services.conf': service }),
    )
    const report = await run(icingaFiles(icinga, { 'conf.d/services.conf': service }))
    expect(report.refused[0]?.details?.join('\n')).toMatch(/Object 'director1' of type 'Host' does not exist/)
    expect(await run(icingaFiles(icinga, {}))).toMatchObject({
      removed: ['conf.d/hosts.conf', 'conf.d/services.conf'],
    })
    expect((await verify(icinga)).exitCode).toBe(0)
  })

  test('a file that Icinga cannot read is refused', async () => {
    using icinga = makeIcinga()
    const files = [{ path: 'conf.d/web.conf', text: host('director1'), mode: 0o600 }]
    const publication = { ...icingaFiles(icinga, {}), files }
    const { refused } = await run(publication)
    expect(refused[0]?.details?.join('\n')).toContain(`Cannot compile file '${icinga.path}/conf.d/web.conf'`)
    // In a folder of Icinga's user, the file belongs to this user.
    chownSync(join(icinga.path, 'conf.d'), statSync('/var/lib/icinga2').uid, statSync('/var/lib/icinga2').gid)
    expect(await run(publication)).toMatchObject({ written: ['conf.d/web.conf'], refused: [] })
  })

  test('a rule that matches nothing is written, with the warning of Icinga', async () => {
    using icinga = makeIcinga()
    const rule = 'apply Service "a" { check_command = "dummy"; assign where false }\n'
    const report = await run(icingaFiles(icinga, { 'conf.d/web.conf': host('director1') + rule }))
    expect(report).toMatchObject({ written: ['conf.d/web.conf'], refused: [] })
    expect(report.remarks).toEqual([
      expect.stringMatching(/^warning\/ApplyRule: .*web\.conf.* does not match anywhere!/),
    ])
  })

  test('a file that Icinga does not include is written, with a remark', async () => {
    using icinga = makeIcinga()
    mkdirSync(join(icinga.path, 'elsewhere'))
    const report = await run(icingaFiles(icinga, { 'elsewhere/web.conf': host('director1') }))
    expect(report).toMatchObject({
      written: ['elsewhere/web.conf'],
      remarks: [expect.stringContaining(`${icinga.path}/elsewhere/web.conf`)],
    })
  })

  test('a file that it includes by an absolute path is written with a remark too: the verification has read the old file', async () => {
    using icinga = makeIcinga()
    icinga.write(
      'icinga2.conf',
      main.replace('include_recursive "conf.d"', `include_recursive "${icinga.path}/conf.d"`),
    )
    const report = await run(icingaFiles(icinga, { 'conf.d/web.conf': host('director1') }))
    expect(report.remarks).toEqual([expect.stringContaining(`${icinga.path}/conf.d/web.conf`)])
  })

  test('the data of the running Icinga do not change', async () => {
    using icinga = makeIcinga()
    const kept = () =>
      ['/var/lib/icinga2', '/var/cache/icinga2', '/var/log/icinga2'].flatMap(folder =>
        readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(name => {
          const { ino, mtimeMs } = statSync(join(folder, name))
          return `${folder}/${name} ${ino} ${mtimeMs}`
        }),
      )
    const before = kept()
    await run(icingaFiles(icinga, { 'conf.d/web.conf': host('director1') }))
    expect(kept()).toEqual(before)
  })

  test('a node with an API keeps its certificates where they are', async () => {
    using folder = makeDirectory()
    const words = writeNode(
      folder,
      {
        name: 'master1',
        address: '127.0.0.1',
        port: 15_665,
        zones: aloneInItsZone,
        plugins: '/usr/lib/nagios/plugins',
        authority: makeAuthority(),
      },
      '/bin/true',
    )
    const constants = words.filter(word => /^Configuration\.(?:RunAs|DataDir)/.test(word))
    const publication = publicationOf(
      join(folder.path, 'etc'),
      { 'zones.d/master1/web.conf': host('director1') },
      { format: 'icinga2', main: join(folder.path, 'etc/icinga2.conf') },
    )
    expect(await run(publication, { constants })).toMatchObject({
      written: ['zones.d/master1/web.conf'],
      remarks: [],
      refused: [],
    })
  })
})

need('icinga2', 'root')('links in the configuration directory', () => {
  test('lead to the new files', async () => {
    using icinga = makeIcinga()
    symlinkSync('../generated', join(icinga.path, 'conf.d/generated'))
    mkdirSync(join(icinga.path, 'generated'))
    expect(await run(icingaFiles(icinga, { 'generated/web.conf': host('director1') }))).toMatchObject({
      refused: [],
    })
    const report = await run(icingaFiles(icinga, { 'generated/web.conf': host('a', 'nosuch') }))
    expect(report.refused).toHaveLength(1)
  })

  test('do not change if they are broken or lead to another directory', async () => {
    using icinga = makeIcinga()
    using other = makeDirectory()
    chmodSync(other.path, 0o755)
    other.write('other.conf', host('other'))
    symlinkSync(join(other.path, 'other.conf'), join(icinga.path, 'conf.d/other.conf'))
    symlinkSync('nowhere', join(icinga.path, 'conf.d/notes'))
    const report = await run(icingaFiles(icinga, { 'conf.d/web.conf': host('other') }))
    expect(report.refused[0]?.details?.join('\n')).toMatch(/Object 'other' of type 'Host' re-defined/)
  })
})
