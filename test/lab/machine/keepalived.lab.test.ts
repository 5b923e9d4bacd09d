import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { need } from '../../support/need.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { built } from './build.ts'
import { examine } from './keepalived.ts'

need('lab')('LAB_KEEPALIVED', () => {
  const debian = () => readFileSync(join(built.root, 'usr/sbin/keepalived'))

  test('a keepalived of this machine replaces that of the guest', async () => {
    using folder = makeDirectory()
    const program = folder.write('keepalived', debian(), 0o755)
    const { version } = await examine()
    expect(version).toMatch(/^\d+\.\d+\.\d+$/)
    expect(await examine(program)).toEqual({ version, files: [program] })
  })

  test.each([
    { title: 'a missing file', make: () => undefined, reason: 'does not exist' },
    { title: 'a directory', make: () => undefined, name: '.', reason: 'is not an executable file' },
    { title: 'a file without permission', make: debian, mode: 0o644, reason: 'is not an executable file' },
    {
      title: 'another program',
      make: () => readFileSync(join(built.root, 'usr/bin/dash')),
      reason: "is not keepalived: --version prints '.*Illegal option",
    },
    {
      title: 'a keepalived for a newer C library',
      make: () => Buffer.from(debian().toString('latin1').replace('GLIBC_2.34', 'GLIBC_9.34'), 'latin1'),
      reason: "cannot run in the guest: .*version `GLIBC_9.34' not found",
    },
  ])('$title is refused with the reason', async ({ make, name = 'keepalived', mode = 0o755, reason }) => {
    using folder = makeDirectory()
    const contents = make()
    if (contents !== undefined) folder.write(name, contents, mode)
    await expect(examine(join(folder.path, name))).rejects.toThrow(
      new RegExp(`^LAB_KEEPALIVED: ${folder.path}.* ${reason}`),
    )
  })
})
