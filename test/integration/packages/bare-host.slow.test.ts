import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { makeBareHost } from '../../support/bare-host.ts'
import { need } from '../../support/need.ts'
import { makePackages } from '../../support/packages.ts'
import { expectWorks } from './calls.ts'
import { expectPrintedCommandsWork, expectStatus, mustType, readInstallSteps } from './printed.ts'

const options: string[] = ['--arch', process.arch, '--fast', '--format']
const listOurs = "find /usr -name '*lvs-checks*' -o -name 'check_*' -o -name nagios-plugins-lvs"

need(
  'root',
  'packagers',
  'bareRoot',
)('on a bare Debian', () => {
  test('the archive installs, upgrades and vanishes with the printed commands', async () => {
    await using root = await makeBareHost()
    await makePackages(join(root.folder, 'root'), ...options, 'tar')
    await root.install('libatomic1', 'xz-utils')
    const before = await mustType(root, listOurs)
    const readme = await mustType(root, `cd\n${readInstallSteps('Other distributions').join('')}`)
    const steps = readme.match(/^ {4}\S.*\n/gm)?.join('')
    for (const _ of ['install', 'upgrade']) await mustType(root, `umask 077\ncd ~/nagios-*/\n${steps}`)
    await mustType(root, 'rm -r ~/nagios-*')

    await expectStatus(root)
    await expectPrintedCommandsWork(root)
    const asNobody = [...root.enter, 'setpriv', '--reuid=65534', '--regid=65534', '--clear-groups']
    await expectWorks('/usr/lib/nagios/plugins/check_vip_service', 'check_vip_service', asNobody)

    await mustType(root, `rm -r /usr/local/lib/nagios-plugins-lvs\n${readInstallSteps('Remove the links')}`)
    expect(await mustType(root, listOurs)).toBe(before)
  }, 600_000)

  test('after the installation of the .deb, every printed command works', async () => {
    await using root = await makeBareHost()
    await makePackages(join(root.folder, 'root'), ...options, 'deb')
    await root.install('libatomic1')
    await mustType(root, 'dpkg --force-depends --install ~/*.deb')
    await expectPrintedCommandsWork(root)
  }, 600_000)

  test('after the installation of the .rpm, every printed command works', async () => {
    await using root = await makeBareHost()
    const [rpm = ''] = await makePackages(join(root.folder, 'root'), ...options, 'rpm')
    await root.install('libatomic1')
    // The database of rpm does not know the libraries of Debian.
    await promisify(execFile)('rpm', ['--root', root.folder, '--nodeps', '--install', rpm])
    await expectStatus(root)
    await expectPrintedCommandsWork(root)
  }, 600_000)
})
