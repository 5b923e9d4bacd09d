import { chmodSync, cpSync, mkdirSync } from 'node:fs'
import { machine } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { registry } from '../../../lib/cluster/registry.ts'
import manifest from '../../../package.json' with { type: 'json' }
import { runProgram } from '../../support/binary.ts'
import { makeDirectory } from '../../support/temporary.ts'

const names: string[] = [...Object.keys(registry), 'lvs-checks'].sort()

test('package.json has a command and a man page for each check', () => {
  expect(manifest.bin).toEqual(Object.fromEntries(names.map(name => [name, 'dist/lvs-checks'])))
  expect(manifest.man).toEqual(names.map(name => `docs/man/${name}.1`))
})

test.each([
  ['a library is missing', machine(), 'apt install libatomic1'],
  ['the processor differs', 'mips', `the program for mips, but this host is ${machine()}`],
])('the installation fails if %s', async (_, builtOn, text) => {
  using folder = makeDirectory()
  cpSync(new URL('../../../packaging/npm', import.meta.url), join(folder.path, 'packaging/npm'), {
    recursive: true,
  })
  mkdirSync(join(folder.path, 'dist'))
  folder.write('dist/MACHINE', `${builtOn}\n`)
  chmodSync(folder.write('dist/lvs-checks', '#!/bin/sh\nexit 127\n'), 0o755)
  const result = await runProgram(['sh', '-c', manifest.scripts.postinstall], { cwd: folder.path })
  expect(result).toMatchObject({ exitCode: 1, stderr: expect.stringContaining(text) })
})
