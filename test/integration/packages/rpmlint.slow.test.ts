import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { need } from '../../support/need.ts'
import { makePackages } from '../../support/packages.ts'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'

const run = promisify(execFile)
const makeRpm = (path: string) => makePackages(path, '--arch', process.arch, '--format', 'rpm', '--fast')

need('packagers')('the package for Red Hat', () => {
  let folder: TemporaryDirectory
  let rpm = ''

  beforeAll(async () => {
    folder = makeDirectory()
    ;[rpm = ''] = await makeRpm(folder.path)
  }, 300_000)
  afterAll(() => folder[Symbol.dispose]())

  test('the same program always gives the same package', async () => {
    using again = makeDirectory()
    await makeRpm(again.path)
    await run('sha256sum', ['--check', join(folder.path, 'SHA256SUMS')], { cwd: again.path })
  }, 300_000)

  test('rpmlint reports nothing', async () => {
    const rules = new URL('../../../packaging/rpm/rpmlint.toml', import.meta.url).pathname
    const { stdout } = await run('rpmlint', ['--config', rules, rpm])
    expect(stdout).toContain(' 0 errors, 0 warnings,')
  }, 300_000)
})
