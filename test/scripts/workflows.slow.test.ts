import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type Run, runProgram } from '../support/binary.ts'
import { need } from '../support/need.ts'
import { actionlint, shellcheck } from '../support/workflow-linters.ts'

const directory: string = join(import.meta.dirname, '../../.github/workflows')
const read = (name: string): string => readFileSync(join(directory, name), 'utf8')

function lint(workflow: string): Promise<Run> {
  return runProgram([actionlint, '-shellcheck', shellcheck, '-'], { stdin: workflow })
}

need('actionlint')('the workflows for GitHub', () => {
  test.each(globSync('*.yml', { cwd: directory }))('actionlint reports nothing in %s', async name => {
    expect(await lint(read(name))).toMatchObject({ exitCode: 0, stdout: '', stderr: '' })
  })

  // actionlint silently omits shellcheck if it cannot start it.
  test('a variable without quotes is reported', async () => {
    expect(await lint(read('release.yml').replace('"$GITHUB_WORKSPACE"', '$GITHUB_WORKSPACE'))).toMatchObject(
      {
        exitCode: 1,
        stdout: expect.stringContaining('SC2086'),
      },
    )
  })
})
