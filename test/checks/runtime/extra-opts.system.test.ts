import { chmodSync, chownSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from 'vitest'
import { usualPaths } from '../../../lib/plugin/options/extra-opts/section.ts'
import { makeHost } from '../../support/hosts/namespaces.ts'
import { need } from '../../support/need.ts'
import { makeDirectory } from '../../support/temporary.ts'

const binary = new URL('../../../dist/check_vip_service', import.meta.url).pathname
const withOwn = (folder: string) => `mkdir -p /run/own${folder}/upper /run/own${folder}/work
mount -t overlay overlay -o lowerdir=${folder},upperdir=/run/own${folder}/upper,workdir=/run/own${folder}/work ${folder}`

need(
  'netns',
  'busybox',
  'binaries',
  'sudo',
  'setpriv',
)('--extra-opts on a host', () => {
  // No comparison is possible: check_http 2.3.3 aborts when it finds one of these files.
  test('the check reads the first default file that exists', async () => {
    await using host = await makeHost('ini')
    const write = (path: string, at: number) =>
      `mkdir -p ${dirname(path)}; printf '[check_http]\\nport=${at + 1}\\n' >${path}`
    await host.shell([...['/etc', '/usr/local'].map(withOwn), ...usualPaths.map(write)].join('\n'))
    const words = ['-I', '127.0.0.1', '--extra-opts']
    for (const [at, path] of usualPaths.entries()) {
      expect((await host.check('check_vip_service', words)).stdout).toContain(`127.0.0.1:${at + 1}:`)
      await host.shell(`rm ${path}`)
    }
    expect((await host.check('check_vip_service', words)).stdout).toContain('found no INI file')
  })

  test('a user cannot add options to a fixed rule of sudo', async () => {
    using folder = makeDirectory()
    await using host = await makeHost('ini')
    const file = folder.write('plugins.ini', '[a]\nport=1\n', 0o600)
    const words = [binary, '-I', '127.0.0.1', `--extra-opts=a@${file}`]
    const rule = `Defaults !fqdn\\nnobody ALL=(root) NOPASSWD: ${words.join(' ').replace('=', '\\\\=')}`
    await host.shell(`${withOwn('/etc')}\nprintf '${rule}\\n' >/etc/sudoers.d/check`)
    const ask = async () => (await host.run(['sudo', '-n', ...words], { user: 'nobody' })).stdout
    expect(await ask()).toContain('127.0.0.1:1: connection refused')
    chmodSync(file, 0o606)
    expect(await ask()).toContain('the calling user may change')
    chmodSync(file, 0o400)
    chownSync(file, 65_534, 0)
    expect(await ask()).toContain('the calling user may change')
  })
})
