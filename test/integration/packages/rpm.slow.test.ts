import { execFile } from 'node:child_process'
import { appendFileSync, mkdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { registry } from '../../../lib/cluster/registry.ts'
import { noCache, runBinary } from '../../support/binary.ts'
import type { Host } from '../../support/hosts/host.ts'
import { makeHost } from '../../support/hosts/namespaces.ts'
import { need } from '../../support/need.ts'
import { makePackages } from '../../support/packages.ts'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'
import { expectWorks } from './calls.ts'
import { copyLibraries, copyPrograms, keepalivedConf, layOutDirector, startAgent } from './rpm-agent.ts'
import { commonSpec, foreignFolders } from './rpm-neighbours.ts'

const run = promisify(execFile)
const plugins = '/usr/lib64/nagios/plugins'
const config = '/etc/nagios/conf.d/lvs.cfg'
const change = '# A line of the administrator.\n'
/** The scripts of the package need these. */
const tools: readonly string[] = ['/bin/sh', '/bin/mkdir', '/bin/rm']

/** An older package. It contains only the configuration, with another text. */
const older = `Name: nagios-plugins-lvs
Version: 0.0.1
Release: 1
Summary: Older
License: MIT
BuildArch: noarch
%description
%install
mkdir -p %{buildroot}$(dirname ${config})
echo '# Older.' >%{buildroot}${config}
%files
%config(noreplace) ${config}
`

need('root', 'packagers')('the package for Red Hat, in an empty root', () => {
  let folder: TemporaryDirectory
  let root = ''
  let rpm = ''

  /** No package in this root provides glibc, so rpm must ignore dependencies. */
  const manage = (...words: string[]) => run('rpm', ['--root', root, '--nodeps', ...words])

  beforeAll(async () => {
    folder = makeDirectory()
    root = join(folder.path, 'root')
    for (const name of ['dev', 'proc']) mkdirSync(join(root, name), { recursive: true })
    ;[rpm = ''] = await makePackages(folder.path, '--arch', process.arch, '--format', 'rpm', '--fast')
    const macros = ['--define', `_topdir ${folder.path}`, '--define', `_rpmdir ${folder.path}`]
    await run('rpmbuild', ['-bb', ...macros, folder.write('older.spec', older)])
    await copyPrograms(root, ...tools)
    await manage('--install', join(folder.path, 'noarch/nagios-plugins-lvs-0.0.1-1.noarch.rpm'))
    appendFileSync(join(root, config), change)
    await manage('--upgrade', rpm)
    await run('rpmbuild', ['-bb', ...macros, folder.write('common.spec', commonSpec)])
    await copyLibraries(root, join(root, plugins, 'lvs-checks'))
  }, 300_000)
  afterAll(() => folder[Symbol.dispose]())

  test('requires the libraries that are missing on a bare host', async () => {
    const { stdout } = await run('rpm', ['--query', '--package', '--requires', rpm])
    for (const name of ['libatomic.so.1', 'libstdc++.so.6']) expect(stdout).toContain(`${name}()(64bit)\n`)
  })

  test.each(Object.keys(registry))('%s works', async check => {
    await using host = await makeHost('redhat', { root, isolate: 'mounts' })
    await expectWorks(`${plugins}/${check}`, check, host.enter)
  })

  test.each([
    ['before', (common: string) => [common, rpm]],
    ['after', (common: string) => [rpm, common]],
  ])('installs and uninstalls if nagios-common is installed %s it', async (when, sort) => {
    const other: string = join(folder.path, when)
    const manageOther = (...words: string[]) => run('rpm', ['--root', other, '--nodeps', ...words])
    await copyPrograms(other, ...tools)
    for (const each of sort(join(folder.path, 'noarch/nagios-common-4-1.noarch.rpm')))
      await manageOther('--install', each)
    await manageOther('--erase', 'nagios-plugins-lvs')
    expect(foreignFolders.filter(path => (statSync(join(other, path)).mode & 0o777) !== 0o775)).toEqual([])
    const { stdout } = await run('find', ['etc', 'run', 'usr', '-name', '*lvs*'], { cwd: other })
    expect(stdout).toBe('')
  })

  test('an upgrade makes the directory that old CheckCommands of Icinga 2 list, for each boot too', () => {
    expect(statSync(join(root, 'run/lvs-checks/icinga')).mode & 0o777).toBe(0o755)
    expect(readFileSync(join(root, 'usr/lib/tmpfiles.d/lvs-checks.conf'), 'utf8')).toContain(
      '/run/lvs-checks/icinga',
    )
  })

  test('owns only directories with its name', async () => {
    const format = '[%{FILEMODES:perms} %{FILENAMES}\\n]'
    const { stdout } = await run('rpm', ['--query', '--package', '--queryformat', format, rpm])
    const folders: readonly string[] = stdout.split('\n').filter(line => line.startsWith('d'))
    expect(folders.length).toBeGreaterThan(1)
    expect(folders.filter(line => !line.includes('/nagios-plugins-lvs'))).toEqual([])
  })

  test('lvs-checks status runs', async () => {
    await using host = await makeHost('redhat', { root })
    const { stdout, stderr } = await host.run(['lvs-checks', 'status'])
    expect(stdout + stderr).toMatch(/^\S+ is UNKNOWN: this host is neither a director nor a real server/)
  })

  need(
    'netns',
    'nrpe',
    'ping',
    'binaries',
  )('on a director', () => {
    let director = ''
    let host: Host
    const runThere = (...words: string[]) => host.run(words)
    /** Runs the built program with the files of this machine, in the network of the director. */
    const runBeside = (words: string[]) =>
      runBinary('lvs-checks', words, {
        inside: ['nsenter', '--target', `${host.pid}`, '--net', '--'],
        env: noCache,
      })
    const writeSite = (more = ''): string =>
      folder.write('site.yaml', `directors: [{ name: lvs1, address: 127.0.0.1, config: lvs1.conf }]\n${more}`)
    const askCluster = (site: string) => runBeside(['status', '--site', site, '-v'])

    beforeAll(async () => {
      director = join(folder.path, 'director')
      await run('cp', ['-al', root, director])
      await layOutDirector(director)
      folder.write('lvs1.conf', keepalivedConf)
      host = await makeHost('lvs1', { root: director, isolate: 'network' })
      const words = ['objects', 'nrpe', '--site', writeSite(), '-o', join(director, 'etc/nrpe.d')]
      expect(await runBeside(words)).toMatchObject({ exitCode: 0 })
    })
    afterAll(() => host[Symbol.asyncDispose]())

    test('NRPE runs the files of a site that names no system, and the hints are for Red Hat', async () => {
      await using _agent = await startAgent(host)
      const { stdout } = await askCluster(writeSite())
      expect(stdout).toContain('keepalived is not running')
      expect(stdout).toContain('dnf install iproute')
      expect(stdout).not.toMatch(/NRPE gets no results|apt-get/)
    })

    test.each([
      ['', 'systemctl restart nagios-nrpe-server (Debian) or systemctl restart nrpe (Red Hat)'],
      ['system: debian', 'there: systemctl restart nagios-nrpe-server'],
      ['system: debian\nsystems: { lvs1: redhat }', 'there: systemctl restart nrpe'],
    ])('without NRPE and with %j, the hint is %s', async (yaml, hint) => {
      expect((await askCluster(writeSite(yaml))).stdout).toContain(hint)
    })

    test('permissions installs with dnf', async () => {
      const { stdout } = await runThere('lvs-checks', 'permissions')
      expect(stdout).toMatch(/^dnf install -y .*\biproute\b/m)
      expect(stdout).toMatch(/^# .*ip is not installed/m)
    })

    test('the help names the directory of Nagios on this host', async () => {
      expect((await runThere('lvs-checks', 'objects', '--help')).stdout).toContain('-o /etc/nagios/conf.d ')
    })
  })

  test('an upgrade keeps a changed configuration', () => {
    expect(readFileSync(join(root, config), 'utf8')).toBe(`# Older.\n${change}`)
  })

  test('after the removal, rpm keeps only the configuration that was changed', async () => {
    await manage('--erase', 'nagios-plugins-lvs')
    const { stdout } = await run('find', ['etc', 'usr', '-not', '-type', 'd'], { cwd: root })
    const kept = ['.rpmnew', '.rpmsave'].map(end => `${config.slice(1)}${end}`)
    expect(stdout.trim().split('\n').sort()).toEqual(kept)
  })
})
