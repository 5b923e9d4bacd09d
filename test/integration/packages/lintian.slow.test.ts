import { expect, test } from 'vitest'
import { runProgram } from '../../support/binary.ts'
import { need } from '../../support/need.ts'
import { makePackages } from '../../support/packages.ts'
import { makeDirectory } from '../../support/temporary.ts'

need('packagers')('the package for Debian', () => {
  test('lintian reports nothing', async () => {
    using folder = makeDirectory()
    const [deb = ''] = await makePackages(folder.path, '--arch', process.arch, '--format', 'deb', '--fast')
    // This part takes half of the time, but lintian does not show its results by default.
    const words = ['lintian', '--allow-root', '--dont-check-part', 'binaries/spelling', deb]
    expect(await runProgram(words, { seconds: 500 })).toMatchObject({ exitCode: 0, stdout: '' })
  }, 600_000)
})
