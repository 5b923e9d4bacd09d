import { globSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { root } from '../../../scripts/build/bundle.ts'
import { largestDeb } from '../../../scripts/package/deb.ts'
import { runProgram } from '../../support/binary.ts'
import { need } from '../../support/need.ts'
import { makeDirectory } from '../../support/temporary.ts'

const seconds = 1800

// xz needs about two minutes, so the other tests of the package use --fast.
need('packagers')('the package for Debian, compressed as in a release', () => {
  test(
    'is small enough, and dpkg reads it',
    async () => {
      using folder = makeDirectory()
      const options = ['--to', folder.path, '--arch', process.arch, '--format', 'deb']
      const words = [process.execPath, join(root, 'scripts/package.ts'), ...options]
      const { exitCode, stderr } = await runProgram(words, { seconds })
      expect(exitCode, stderr).toBe(0)
      const [deb = ''] = globSync(join(folder.path, '*.deb'))
      expect(statSync(deb).size).toBeLessThanOrEqual(largestDeb)
      const listed = await runProgram(['dpkg-deb', '--contents', deb], { seconds })
      expect(listed).toMatchObject({ exitCode: 0, stdout: expect.stringContaining('plugins/lvs-checks\n') })
    },
    1000 * seconds,
  )
})
