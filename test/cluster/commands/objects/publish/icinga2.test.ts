import { describe, expect, test } from 'vitest'
import { makeDirectory } from '../../../../support/temporary.ts'
import { icingaFiles, makeIcinga } from './icinga-folder.ts'
import { run } from './support.ts'

describe('if Icinga 2 does not read the directory', () => {
  test('the files are written, with the command to verify them', async () => {
    using icinga = makeIcinga()
    using other = makeDirectory()
    const publication = { ...icingaFiles(icinga, { 'web.conf': 'nonsense' }), folder: other.path }
    expect(await run(publication, { program: '/bin/true' })).toMatchObject({
      written: ['web.conf'],
      verification: {
        kind: 'unverified',
        reason: expect.stringContaining(other.path),
        command: expect.stringContaining(`/bin/true daemon -C -c ${icinga.path}/icinga2.conf`),
      },
    })
  })
})
