import { statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Publication } from '../../../../../lib/cluster/commands/objects/publish/publication.ts'
import { need } from '../../../../support/need.ts'
import { makeDirectory } from '../../../../support/temporary.ts'
import { contentOf, publicationOf, run } from './support.ts'

function sudoersFiles(folder: string, files: Readonly<Record<string, string>>): Publication {
  const generated = Object.entries(files).map(([path, text]) => ({ path, text, mode: 0o440 }))
  return publicationOf(folder, {}, { format: 'sudoers', files: generated })
}

const valid = 'nagios ALL=(root) NOPASSWD: /usr/sbin/ipvsadm -Sn\n'

need('sudo', 'root')('visudo verifies the new files', () => {
  test('a valid one belongs to root and has the mode 0440', async () => {
    using folder = makeDirectory()
    expect(await run(sudoersFiles(folder.path, { 'lvs-web': valid }))).toMatchObject({
      written: ['lvs-web'],
      verification: { kind: 'verified', command: `visudo -cf ${folder.path}/lvs-web` },
    })
    const { mode, uid, gid } = statSync(join(folder.path, 'lvs-web'))
    expect([(mode & 0o7777).toString(8), uid, gid]).toEqual(['440', 0, 0])
  })

  test('a mistake in one of them refuses all', async () => {
    using folder = makeDirectory()
    await run(sudoersFiles(folder.path, { 'lvs-web': valid }))
    const before = contentOf(folder.path)
    const report = await run(
      sudoersFiles(folder.path, {
        'lvs-web': `${valid}# more\n`,
        'lvs-b': 'nagios ALL=(root NOPASSWD: /bin/x\n',
      }),
    )
    expect(report.refused[0]?.details?.[0]).toBe(`${folder.path}/lvs-b:3:18: syntax error`)
    expect(contentOf(folder.path)).toEqual(before)
  })
})
