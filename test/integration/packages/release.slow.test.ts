import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { root } from '../../../scripts/build/bundle.ts'
import { readRelease } from '../../../scripts/package/release.ts'
import { runProgram } from '../../support/binary.ts'
import { need } from '../../support/need.ts'
import { makeDirectory } from '../../support/temporary.ts'

const seconds = 1800

need(
  'git',
  'xz',
  'packagers',
  'qemu',
)('a trial of npm run release', () => {
  test(
    'makes all files, with working binaries and checksums',
    async () => {
      using output = makeDirectory()
      const words = [process.execPath, join(root, 'scripts/release.ts'), '--fast', '--to', output.path]
      const { exitCode, stderr } = await runProgram(words, { seconds })
      expect(exitCode, stderr).toBe(0)

      const { version } = readRelease()
      const names: string[] = readdirSync(output.path).map(name => name.replace(version, 'V'))
      expect(names.sort()).toEqual([
        'LICENSE.txt',
        'NOTES.md',
        'SHA256SUMS',
        'basket-1.11.json',
        'basket.json',
        'lvs-checks-V-linux-arm64',
        'lvs-checks-V-linux-arm64.cdx.json',
        'lvs-checks-V-linux-x64',
        'lvs-checks-V-linux-x64.cdx.json',
        'nagios-plugins-lvs-V-1.aarch64.rpm',
        'nagios-plugins-lvs-V-1.x86_64.rpm',
        'nagios-plugins-lvs-V-linux-arm64.tar.xz',
        'nagios-plugins-lvs-V-linux-x64.tar.xz',
        'nagios-plugins-lvs_V-1_amd64.deb',
        'nagios-plugins-lvs_V-1_arm64.deb',
      ])
      const verified = await runProgram(['sha256sum', '-c', '--ignore-missing', 'SHA256SUMS'], {
        cwd: output.path,
      })
      expect(verified.stdout.match(/: OK$/gm)).toHaveLength(names.length - 1)
      expect(readFileSync(join(output.path, 'NOTES.md'), 'utf8')).toMatch(/^\*\*This is a trial/)

      const launchers = { x64: [], arm64: ['qemu-aarch64-static', '-L', '/usr/aarch64-linux-gnu'] }
      for (const [arch, launcher] of Object.entries(launchers)) {
        const binary: string = join(output.path, `lvs-checks-${version}-linux-${arch}`)
        const { stdout } = await runProgram([...launcher, binary, '--version'], { seconds })
        expect(stdout, arch).toContain(`lvs-checks ${version}`)
      }
    },
    1000 * seconds,
  )
})
