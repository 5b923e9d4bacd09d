import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { BareHost } from '../../support/bare-host.ts'
import { need } from '../../support/need.ts'
import { expectWorks } from './calls.ts'
import { expectInstalled, installSeconds, makeNpmRoot, packQuickly, typeWithNpm } from './npm-install.ts'
import { expectPrintedCommandsWork, mustType, readInstallSteps } from './printed.ts'

vi.setConfig({ testTimeout: 1000 * installSeconds, hookTimeout: 1000 * installSeconds })

// npm.slow.test.ts has the other ways and versions.
need(
  'root',
  'npm',
  'bareRoot',
)('the installation of docs/install.md, with the npm of a bare Debian', () => {
  let root: BareHost
  const npm = (lines: string) => typeWithNpm(root, '9.2.0', lines)

  beforeAll(async () => {
    root = await makeNpmRoot()
    await npm(`${packQuickly}\ncd /src/origin\n${readInstallSteps('npm')[0]}`)
    await mustType(root, 'rm -r /src /npm/cache')
  })
  afterAll(() => root[Symbol.asyncDispose]())

  test('the binary works without the checkout and Node.js', () => expectInstalled(root, '/usr/local'))

  test('after the steps for Nagios and NRPE, their user runs the checks, and every printed command works', async () => {
    await npm(readInstallSteps('Let Nagios and NRPE find the checks').join(''))
    await npm(readInstallSteps('After an installation with npm', 'serve').join(''))
    const asNobody = [...root.enter, 'setpriv', '--reuid=65534', '--regid=65534', '--clear-groups']
    await expectWorks('/usr/lib/nagios/plugins/check_vip_service', 'check_vip_service', asNobody)
    await expectPrintedCommandsWork(root)
  })

  test('nothing remains after the removal', async () => {
    await npm(`npm uninstall -g nagios-plugins-lvs\n${readInstallSteps('Remove the links')}`)
    const list = "find /usr/local /usr/lib/nagios -name '*lvs*' -o -name 'check_*'"
    expect(await mustType(root, list)).toBe('')
  })
})
