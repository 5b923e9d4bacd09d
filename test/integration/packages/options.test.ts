import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { runProgram } from '../../support/binary.ts'

const script = fileURLToPath(new URL('../../../scripts/package.ts', import.meta.url))

test.each([
  [['--format', 'apk'], 'package: --format apk: use one of deb, rpm, tar'],
  [['--arch', 'mips'], 'package: --arch mips: use one of x64, arm64'],
  [['--quick'], "Unknown option '--quick', see --help"],
])('npm run package -- %j is refused in one line', async (words, line) => {
  const { exitCode, stderr } = await runProgram([process.execPath, script, ...words])
  expect({ exitCode, stderr }).toEqual({ exitCode: 2, stderr: `${line}\n` })
})
