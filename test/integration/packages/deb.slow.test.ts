import { execFile } from 'node:child_process'
import { appendFileSync, copyFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { registry } from '../../../lib/cluster/registry.ts'
import { type BareHost, makeBareHost } from '../../support/bare-host.ts'
import { makeHostPackage } from '../../support/host-package.ts'
import { need } from '../../support/need.ts'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'
import { expectWorks } from './calls.ts'
import { expectStatus } from './printed.ts'

const run = promisify(execFile)
const config = 'etc/nagios-plugins/config/lvs.cfg'
const change = '# A line of the administrator.\n'

/** Makes an older package. It contains only the configuration, with another text. */
const makeOlder = `mkdir --parents older/$(dirname ${config})
dpkg-deb --control "$0" older/DEBIAN
sed --in-place 's/^Version: .*/Version: 0.0.1-1/' older/DEBIAN/control
echo '# Older.' >older/${config}
dpkg-deb --build older older.deb`

need(
  'root',
  'deb',
  'bareRoot',
  'hostRoot',
)('the package for Debian', () => {
  let folder: TemporaryDirectory
  let root: BareHost
  let deb = ''
  let before: string[] = []

  /** All files, except for those in which apt and dpkg remember what they did. */
  const listFiles = async () => {
    const { stdout } = await root.run(['find', '/', '-xdev'])
    return stdout.split('\n').filter(path => !/^\/(?:tmp|var\/(?:cache|log|lib\/(?:apt|dpkg)))\//.test(path))
  }

  beforeAll(async () => {
    folder = makeDirectory()
    root = await makeBareHost()
    deb = (await makeHostPackage()).deb
    await run('sh', ['-ec', makeOlder, deb], { cwd: folder.path })
    copyFileSync(deb, join(root.folder, 'tmp/new.deb'))
    copyFileSync(join(folder.path, 'older.deb'), join(root.folder, 'tmp/older.deb'))
    before = await listFiles()
    await root.install('/tmp/older.deb')
    appendFileSync(join(root.folder, config), change)
    await root.install('-o', 'Dpkg::Options::=--force-confdef', '/tmp/new.deb')
  }, 900_000)
  afterAll(async () => {
    await root[Symbol.asyncDispose]()
    folder[Symbol.dispose]()
  })

  test('depends on the glibc that the program needs', async () => {
    const program = join(root.folder, 'usr/lib/nagios/plugins/lvs-checks')
    const symbols = await run('readelf', ['--version-info', program])
    const versions = [...symbols.stdout.matchAll(/GLIBC_2\.(\d+)/g)].map(([, minor]) => Number(minor))
    const { stdout } = await run('dpkg-deb', ['--field', deb, 'Depends'])
    expect(stdout).toContain(`libc6 (>= 2.${Math.max(...versions)})`)
  })

  test.each(Object.keys(registry))('%s works on a bare Debian, without Node.js', async check => {
    await expectWorks(`/usr/lib/nagios/plugins/${check}`, check, root.enter)
  })

  test('lvs-checks status works', () => expectStatus(root))

  test('an upgrade keeps a changed configuration', () => {
    expect(readFileSync(join(root.folder, config), 'utf8')).toBe(`# Older.\n${change}`)
  })

  test('an upgrade makes the directory that old CheckCommands of Icinga 2 list', async () => {
    const { stdout } = await root.run(['stat', '--format=%a', '/run/lvs-checks', '/run/lvs-checks/icinga'])
    expect(stdout).toBe('755\n755\n')
  })

  test('nothing remains after a purge', async () => {
    await root.run(['install', '-D', '/dev/null', '/var/cache/lvs-checks/lvs1.json'])
    await root.run(['apt-get', 'purge', '--autoremove', '--yes', 'nagios-plugins-lvs'])
    expect((await root.run(['ls', '/var/cache'])).stdout).not.toContain('lvs-checks')
    expect((await listFiles()).filter(path => !before.includes(path))).toEqual([])
  })
})
