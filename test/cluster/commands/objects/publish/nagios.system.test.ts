import { appendFileSync, mkdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { removeFiles } from '../../../../../lib/cluster/commands/objects/objects.ts'
import { objectsOptions } from '../../../../../lib/cluster/commands/objects/options.ts'
import { realProbes } from '../../../../../lib/host/probes/real-probes.ts'
import { defaultsOf } from '../../../../../lib/plugin/options/assign.ts'
import { within } from '../../../../support/deadline.ts'
import { need } from '../../../../support/need.ts'
import {
  contentOf,
  host,
  type LiveNagios,
  makeNagios,
  nagiosFilesOf,
  ownTemporary,
  run,
  service,
} from './support.ts'

const good = host('director1') + service('IPVS table', 'director1')

need('nagios4', 'root')('Nagios verifies the new files', () => {
  test('valid ones are written', async () => {
    using live = makeNagios()
    const report = await run(
      nagiosFilesOf(live, { 'web.cfg': good, 'more/sub.cfg': host('director2') + service('a', 'director2') }),
    )
    expect(report).toMatchObject({
      written: ['web.cfg', 'more/sub.cfg'],
      refused: [],
      remarks: [],
      verification: { kind: 'verified', command: `nagios4 -v ${live.main}` },
    })
    expect(live.verify()).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(/Checked 3 services/) })
  })

  test('a Nagios that would forget the memory of the pager gets a hint', async () => {
    using live = makeNagios()
    const publish = (note: string) => run(nagiosFilesOf(live, { 'web.cfg': `${good}# --previous ${note}\n` }))
    expect((await publish('one')).remarks).toContain(`hint: Set retain_state_information=1 in ${live.main}`)
    appendFileSync(live.main, 'retain_state_information=1\n')
    expect(await publish('two')).toMatchObject({ written: ['web.cfg'], remarks: [] })
  })

  test.each([
    [
      'a mistake',
      host('director1').replace('contacts', 'contcats'),
      /Invalid host object directive 'contcats'/,
    ],
    [
      'an unknown name',
      host('director1', { check_period: 'never' }),
      /check_period 'never' for host 'director1'/,
    ],
    ['a host of somebody else', host('base'), /Duplicate definition found for host 'base'/],
  ])('%s is refused, and Nagios says why', async (_title, text, words) => {
    using live = makeNagios()
    await run(nagiosFilesOf(live, { 'web.cfg': good, 'old.cfg': host('old') + service('a', 'old') }))
    const before = contentOf(live.folder)
    using temporary = ownTemporary()
    const report = await run(nagiosFilesOf(live, { 'web.cfg': text, 'new.cfg': host('new') }))
    expect(temporary.list()).toEqual([])
    const details = report.refused[0]?.details.join('\n')
    expect(details).toMatch(words)
    // The text contains the final paths, but not the general advice of Nagios.
    expect(details).not.toMatch(/lvs-checks-|Check your configuration/)
    expect(contentOf(live.folder)).toEqual(before)
    expect(live.verify().exitCode).toBe(0)
  })

  test('a duplicate service is refused, although Nagios exits with 0', async () => {
    using live = makeNagios()
    const report = await run(nagiosFilesOf(live, { 'web.cfg': good + service('base', 'base') }))
    expect(report.refused[0]?.details).toEqual([
      expect.stringMatching(/^Warning: Duplicate definition found for service 'base' on host 'base'/),
    ])
    expect(contentOf(live.folder)).toEqual({})
  })

  test('a new warning is refused, an old one is not', async () => {
    using live = makeNagios()
    const silent = (name: string) =>
      `${host(name)}${service('a', name)}`.replaceAll(/ *notification_period.*\n/g, '')
    const warning = (name: string) =>
      `Warning: Service 'a' on host '${name}' has no notification time period defined!`
    writeFileSync(join(live.folder, 'mine.cfg'), silent('mine'))
    expect(live.verify().stdout).toContain(warning('mine'))
    const report = await run(nagiosFilesOf(live, { 'web.cfg': silent('ours') }))
    expect(report.refused[0]?.details).toEqual([warning('ours')])
    expect(await run(nagiosFilesOf(live, { 'web.cfg': good }))).toMatchObject({ written: ['web.cfg'] })
  })

  test('the configuration is verified without removed files', async () => {
    using live = makeNagios()
    await run(
      nagiosFilesOf(live, { 'hosts.cfg': host('director1'), 'services.cfg': service('a', 'director1') }),
    )
    const report = await run(nagiosFilesOf(live, { 'services.cfg': service('a', 'director1') }))
    expect(report.refused).toHaveLength(1)
    expect(Object.keys(contentOf(live.folder))).toEqual(['hosts.cfg', 'services.cfg'])
    expect(await run(nagiosFilesOf(live, {}))).toMatchObject({ removed: ['hosts.cfg', 'services.cfg'] })
    expect(live.verify().exitCode).toBe(0)
  })

  test('a removal names the object or the line that needs the files', async () => {
    using live = makeNagios()
    await run(nagiosFilesOf(live, { 'web.cfg': good }))
    const remove = () => run(nagiosFilesOf(live, {}))
    live.write('conf.d/own.cfg', service('mine', 'director1'))
    const [refusal] = (await remove()).refused
    expect(refusal?.message).toBe('Nagios rejects its configuration without the generated files')
    expect(refusal?.details.join('\n')).toContain('own.cfg')

    live.write('conf.d/own.cfg', '')
    const main: string = readFileSync(live.main, 'utf8')
    writeFileSync(live.main, main.replace('cfg_dir=conf.d', 'cfg_file=conf.d/web.cfg'))
    expect((await remove()).refused[0]?.details).toEqual(['cfg_file=conf.d/web.cfg'])
    writeFileSync(live.main, main)
    expect(await remove()).toMatchObject({ removed: ['web.cfg'] })
  })

  test('--remove reports that it keeps the commands for a service of the user', async () => {
    using live = makeNagios()
    const text: string = 'define command {\n  command_name ours\n  command_line /bin/true\n}\n'
    const files = [{ path: 'lvs-commands.cfg', text, isShared: true }]
    await run({ ...nagiosFilesOf(live, {}), files })
    live.write('conf.d/own.cfg', service('mine', 'base', { check_command: 'ours' }))
    const options = { ...defaultsOf(objectsOptions), out: live.folder, main: live.main, cluster: 'web' }
    const { details } = await within(25, deadline => removeFiles('nagios', options, realProbes, deadline))
    expect(details?.join('\n')).toMatch(/^kept: lvs-commands.cfg.*'ours'/s)
    expect(live.verify().exitCode).toBe(0)
  })

  test('a host can move from one file to another', async () => {
    using live = makeNagios()
    await run(nagiosFilesOf(live, { 'a.cfg': good }))
    expect(await run(nagiosFilesOf(live, { 'b.cfg': good }))).toMatchObject({
      written: ['b.cfg'],
      removed: ['a.cfg'],
    })
    expect(live.verify().exitCode).toBe(0)
  })

  test('a file that Nagios cannot read is refused', async () => {
    using live = makeNagios()
    const publication = nagiosFilesOf(live, {})
    const secret = { ...publication, files: [{ path: 'web.cfg', text: good, mode: 0o600 }] }
    const report = await run(secret)
    expect(report.refused[0]?.details?.join('\n')).toMatch(
      `Cannot open config file '${live.folder}/web.cfg' for reading: Permission denied`,
    )
    expect(contentOf(live.folder)).toEqual({})
  })

  test('a configuration that is broken already is reported', async () => {
    using live = makeNagios()
    writeFileSync(join(live.folder, 'mine.cfg'), 'define nonsense {\n}\n')
    const report = await run(nagiosFilesOf(live, { 'web.cfg': good }))
    expect(report.refused[0]?.message).toContain('current')
  })

  test('new files can repair a broken configuration', async () => {
    using live = makeNagios()
    await run(nagiosFilesOf(live, { 'web.cfg': good }))
    writeFileSync(join(live.folder, 'mine.cfg'), service('ssh', 'director2'))
    expect(live.verify().exitCode).toBe(1)
    expect(await run(nagiosFilesOf(live, { 'web.cfg': good + host('director2') }))).toMatchObject({
      written: ['web.cfg'],
      refused: [],
    })
    expect(live.verify().exitCode).toBe(0)
  })
})

need('nagios4', 'root')('the copy of nagios.cfg', () => {
  test('includes linked files and directories, but no hidden files', async () => {
    using live = makeNagios()
    mkdirSync(join(live.path, 'other/deep'), { recursive: true })
    writeFileSync(join(live.path, 'other/linked'), host('linked') + service('a', 'linked'))
    writeFileSync(join(live.path, 'other/deep/in.cfg'), host('deep') + service('a', 'deep'))
    symlinkSync('../other/linked', join(live.folder, 'linked.cfg'))
    symlinkSync('../other/deep', join(live.folder, 'deep'))
    for (const name of ['.hidden.cfg', 'notes.txt']) writeFileSync(join(live.folder, name), 'nonsense')
    // The new service needs all these hosts, and the copy must not contain any others.
    const text = host('director1') + service('b', 'linked,deep,director1')
    expect(await run(nagiosFilesOf(live, { 'web.cfg': text }))).toMatchObject({ written: ['web.cfg'] })
    expect(live.verify()).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(/Checked 6 services/) })
  })

  test('replaces a cfg_file', async () => {
    using live = makeNagios()
    const main = live.write(
      'single.cfg',
      [...readMain(live)].join('').replace('cfg_dir=conf.d', 'cfg_file=conf.d/web.cfg'),
    )
    const publication = { ...nagiosFilesOf(live, { 'web.cfg': good }), main }
    expect((await run(publication)).verification).toEqual({ kind: 'verified', command: `nagios4 -v ${main}` })
    const broken = { ...nagiosFilesOf(live, { 'web.cfg': 'nonsense' }), main }
    expect((await run(broken)).refused).toHaveLength(1)
  })

  test('follows a link to the directory', async () => {
    using live = makeNagios()
    renameSync(live.folder, join(live.path, 'real.d'))
    symlinkSync('real.d', live.folder)
    const report = await run(nagiosFilesOf(live, { 'web.cfg': good }))
    expect(report).toMatchObject({ written: ['web.cfg'], verification: { kind: 'verified' } })
    expect((await run(nagiosFilesOf(live, { 'web.cfg': 'nonsense' }))).refused).toHaveLength(1)
  })
})

function readMain(live: LiveNagios): string {
  return contentOf(live.path)['nagios.cfg'] ?? ''
}
