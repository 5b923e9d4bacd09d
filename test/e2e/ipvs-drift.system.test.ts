import { chmodSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { need } from '../support/need.ts'
import { makeFolder, type TemporaryFolder } from '../support/temporary.ts'
import { fixtures, look } from './run-ipvs-drift.ts'

let folder: TemporaryFolder
beforeAll(() => {
  folder = makeFolder()
})
afterAll(() => folder[Symbol.dispose]())

need('root', 'setpriv')('a user who is not root', () => {
  test('unknown: the configuration is not readable, and the hint shows the command that grants access', async () => {
    const path = folder.write(
      'keepalived.conf',
      readFileSync(join(fixtures, 'running', 'keepalived.conf')),
      0o600,
    )
    chmodSync(folder.path, 0o755)
    const { exitCode, sentence, more } = await look(['--config', path], { user: 'nobody' })
    expect(exitCode).toBe(3)
    expect(sentence).toContain(path)
    expect(more.join('\n')).toMatch(/hint: .*setfacl/)
  })
})
