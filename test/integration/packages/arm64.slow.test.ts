import { execFile } from 'node:child_process'
import { globSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { root as project } from '../../../scripts/build/bundle.ts'
import { runProgram } from '../../support/binary.ts'
import { need } from '../../support/need.ts'
import { makePackages } from '../../support/packages.ts'
import { say, startTcp } from '../../support/tcp-server.ts'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'

const run = promisify(execFile)

vi.setConfig({ testTimeout: 600_000, hookTimeout: 1_800_000 })

need(
  'root',
  'packagers',
  'qemu',
)('the packages for arm64, unpacked and emulated', () => {
  let folder: TemporaryDirectory
  let packages: string[] = []
  beforeAll(async () => {
    // This fails unless the emulated Node.js makes and accepts all code caches.
    await run(process.execPath, [join(project, 'scripts/build.ts'), '--arch', 'arm64', '--release'])
    folder = makeDirectory()
    packages = await makePackages(folder.path, '--arch', 'arm64', '--fast')
  })
  afterAll(() => folder[Symbol.dispose]())

  test.each<[end: string, unpack: (path: string, to: string) => Promise<unknown>]>([
    ['_arm64.deb', (path, to) => run('dpkg-deb', ['--extract', path, to])],
    [
      '.aarch64.rpm',
      (path, to) => run('rpm', ['--root', to, '--nodeps', '--noscripts', '--ignorearch', '--install', path]),
    ],
    ['-linux-arm64.tar.xz', (path, to) => run('tar', ['--extract', '--file', path, '--directory', to])],
  ])('%s contains a working program', async (end, unpack) => {
    const root = join(folder.path, end)
    mkdirSync(root)
    await unpack(packages.find(path => path.endsWith(end)) ?? '', root)
    const [program = ''] = globSync(join(root, '{usr/lib*/nagios/plugins/,*linux*/}lvs-checks'))
    await using server = await startTcp(say('220 vip.example.com ESMTP\r\n'))
    const emulated = ['qemu-aarch64-static', '-L', '/usr/aarch64-linux-gnu', program]
    const call = ['check_vip_service', '--tcp', '-H', server.host, '-p', String(server.port), '-e', '220']
    expect(await runProgram([...emulated, ...call, '-t', '120'], { seconds: 300 })).toMatchObject({
      exitCode: 0,
      stdout: expect.stringMatching(/^VIP SERVICE OK - /),
    })
  })
})
