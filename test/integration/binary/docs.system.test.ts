import { copyFileSync, globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { root } from '../../../scripts/build/bundle.ts'
import { runProgram } from '../../support/binary.ts'
import { makeDirectory } from '../../support/temporary.ts'

const read = (path: string): string => readFileSync(join(root, path), 'utf8')

test('a copy of the binary alone prints each page that a hint names', async () => {
  using directory = makeDirectory()
  const program: string = join(directory.path, 'lvs-checks')
  copyFileSync(join(root, 'dist/lvs-checks'), program)
  const sources: string[] = globSync(['lib/**/*.ts', 'docs/rules/*.md'], { cwd: root }).map(read)
  const names = new Set(sources.join('\n').match(/(?<=lvs-checks docs )[a-z][\w/-]*/g))
  expect(names).toContain('firewalls')
  for (const name of names)
    expect(await runProgram([program, 'docs', name]), name).toMatchObject({
      exitCode: 0,
      stdout: expect.stringMatching(/^##? /m),
    })
  expect((await runProgram([program, 'docs', 'classic.zh-CN'])).stdout).toBe(read('docs/classic.zh-CN.md'))
})
