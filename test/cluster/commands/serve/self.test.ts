import { expect, test } from 'vitest'
import { runProgram } from '../../../support/binary.ts'
import { makeDirectory } from '../../../support/temporary.ts'

test('a thread keeps its own limit for young objects, although the executable sets a larger one', async () => {
  using folder = makeDirectory()
  folder.write(
    'program.mjs',
    `import { getHeapStatistics } from 'node:v8'
    import { isMainThread } from 'node:worker_threads'
    import { startThread } from '${import.meta.resolve('../../../../lib/cluster/commands/serve/self.ts')}'
    if (isMainThread) startThread({ resourceLimits: { maxOldGenerationSizeMb: 64, maxYoungGenerationSizeMb: 6 } })
    else console.log(String(getHeapStatistics().heap_size_limit / 2 ** 20))`,
  )
  const flags = ['--min-semi-space-size=16', '--max-semi-space-size=16']
  const { stdout } = await runProgram([process.execPath, ...flags, `${folder.path}/program.mjs`])
  expect(stdout).toBe(`${64 + 6}\n`)
})
