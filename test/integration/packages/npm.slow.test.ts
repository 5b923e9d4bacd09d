import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { BareHost } from '../../support/bare-host.ts'
import { need } from '../../support/need.ts'
import { npmVersions } from '../../support/npm-downloads.ts'
import {
  expectInstalled,
  installSeconds,
  makeNpmRoot,
  packQuickly,
  pathOf,
  typeWithNpm,
} from './npm-install.ts'
import { mustType, readInstallSteps, type } from './printed.ts'

vi.setConfig({ testTimeout: 4000 * installSeconds, hookTimeout: 1000 * installSeconds })

const ways = npmVersions.flatMap(version => (['git', 'file'] as const).map(way => [version, way] as const))

need(
  'root',
  'npm',
  'bareRoot',
)('npm install -g, on a bare Debian', () => {
  let root: BareHost

  beforeAll(async () => {
    root = await makeNpmRoot()
  })
  afterAll(() => root[Symbol.asyncDispose]())

  test('fails with --ignore-scripts, and installs nothing', async () => {
    const command = 'npm install -g --ignore-scripts --prefix /opt/none git+file:///src/origin'
    const { exitCode, stderr } = await type(root, command, pathOf('11'), installSeconds)
    expect(stderr).toContain('not-built--run-npm-without--ignore-scripts')
    expect(exitCode).not.toBe(0)
    expect(existsSync(join(root.folder, 'opt/none/lib/node_modules/nagios-plugins-lvs'))).toBe(false)
  })

  test('succeeds with the commands of docs/install.md', async () => {
    const [fromFile = '', fromGit = ''] = readInstallSteps('npm')
    const installFromGit = async () => {
      for (const version of npmVersions) {
        const command = `${fromGit.trim()} --prefix /opt/git-${version}`
        await typeWithNpm(root, version, `${packQuickly}\ncd /src/origin\n${command}`)
      }
    }
    // Only the first npm finds a fresh clone, and compresses as npm does by itself.
    const installFromFile = async () => {
      await mustType(root, 'git clone --quiet /src/origin /src/clone')
      for (const version of npmVersions) {
        const settings = `export npm_config_prefix=/opt/file-${version}\n${version === npmVersions[0] ? '' : packQuickly}`
        await typeWithNpm(root, version, `${settings}\ncd /src/clone\nrm -f *.tgz\n${fromFile}`)
      }
      // An upgrade.
      await typeWithNpm(root, '11', `npm install -g --prefix /opt/file-${npmVersions[0]} /src/clone/*.tgz`)
    }
    const results = await Promise.allSettled([installFromGit(), installFromFile()])
    for (const result of results) if (result.status === 'rejected') throw result.reason
    await mustType(root, 'rm -r /src /npm/cache')
  })

  test.each(ways)('npm %s, from %s: the binary works without the checkout and Node.js', (version, way) =>
    expectInstalled(root, `/opt/${way}-${version}`),
  )
})
