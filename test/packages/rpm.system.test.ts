import { execFile } from 'node:child_process'
import { appendFileSync, mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { registry } from '../../plugins/index.ts'
import { enterRoot } from '../support/bare-root.ts'
import { need } from '../support/need.ts'
import { makePackages } from '../support/packages.ts'
import { makeFolder, type TemporaryFolder } from '../support/temporary.ts'
import { expectWorks } from './calls.ts'

const run = promisify(execFile)
const plugins = '/usr/lib64/nagios/plugins'
const config = '/etc/nagios/conf.d/lvs.cfg'
const change = '# A line of the administrator.\n'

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
  let folder: TemporaryFolder
  let root = ''
  let rpm = ''

  /** No package in this root provides glibc, so rpm must ignore dependencies. */
  const manage = (...words: string[]) => run('rpm', ['--root', root, '--nodeps', ...words])

  beforeAll(async () => {
    folder = makeFolder()
    root = join(folder.path, 'root')
    for (const name of ['dev', 'proc']) mkdirSync(join(root, name), { recursive: true })
    ;[rpm = ''] = await makePackages(folder.path, '--arch', process.arch, '--format', 'rpm', '--fast')
    const macros = ['--define', `_topdir ${folder.path}`, '--define', `_rpmdir ${folder.path}`]
    await run('rpmbuild', ['-bb', ...macros, folder.write('older.spec', older)])
    await manage('--install', join(folder.path, 'noarch/nagios-plugins-lvs-0.0.1-1.noarch.rpm'))
    appendFileSync(join(root, config), change)
    await manage('--upgrade', rpm)
    // The libraries come from this host.
    const { stdout } = await run('ldd', [join(root, plugins, 'lvs-checks')])
    await run('cp', ['--parents', '--dereference', ...(stdout.match(/\/\S+/g) ?? []), root])
  }, 300_000)
  afterAll(() => folder[Symbol.dispose]())

  test('requires the libraries that are missing on a bare host', async () => {
    const { stdout } = await run('rpm', ['--query', '--package', '--requires', rpm])
    for (const name of ['libatomic.so.1', 'libstdc++.so.6']) expect(stdout).toContain(`${name}()(64bit)\n`)
  })

  test('the same program always gives the same package', async () => {
    const again = join(folder.path, 'again')
    mkdirSync(again)
    await makePackages(again, '--arch', process.arch, '--format', 'rpm', '--fast')
    await run('sha256sum', ['--check', join(folder.path, 'SHA256SUMS')], { cwd: again })
  }, 300_000)

  test('rpmlint reports nothing', async () => {
    const rules = new URL('../../packaging/rpm/rpmlint.toml', import.meta.url).pathname
    const { stdout } = await run('rpmlint', ['--config', rules, rpm])
    expect(stdout).toContain(' 0 errors, 0 warnings,')
  }, 300_000)

  test.each(Object.keys(registry))('%s works', async check => {
    await expectWorks(`${plugins}/${check}`, check, enterRoot(root))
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
