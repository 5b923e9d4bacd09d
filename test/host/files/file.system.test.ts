import { chmodSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readFile } from '../../../lib/host/files/file.ts'
import { hintWith } from '../../support/hint.ts'
import { need } from '../../support/need.ts'
import { makeDirectory } from '../../support/temporary.ts'

need('root')('a user without permission', () => {
  test('gets the command that grants it', () => {
    using folder = makeDirectory()
    chmodSync(folder.path, 0o755)
    const path = folder.write('keepalived.conf', 'auth_pass secret\n', 0o600)
    process.seteuid?.(65_534)
    try {
      expect(readFile(path, 1000)).toEqual({
        ok: false,
        kind: 'denied',
        text: expect.stringContaining(`'${path}'`),
        hint: hintWith(`setfacl -m u:nagios:r,m::r ${path}`),
      })
    } finally {
      process.seteuid?.(0)
    }
  })
})
