import { symlinkSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { runProgram } from './binary.ts'
import { makeDirectory } from './temporary.ts'

// If tests were skipped silently, a run would succeed on every machine. These tests verify that this cannot happen.

const root = fileURLToPath(new URL('../..', import.meta.url))

/** Runs one test file with our reporter and an empty LAB_BUILD. */
async function runTests(name: string, body: string) {
  using directory = makeDirectory()
  symlinkSync(`${root}node_modules`, `${directory.path}/node_modules`)
  directory.write(
    'vitest.config.mjs',
    `import { TallyReporter } from '${root}test/support/reporter.ts'
    export default { cacheDir: '${directory.path}/cache', test: { reporters: ['dot', new TallyReporter()] } }`,
  )
  directory.write(
    name,
    `import { expect, test } from 'vitest'
    test('runs', () => expect(1).toBe(1))
    ${body}`,
  )
  const words = [process.execPath, `${root}node_modules/vitest/vitest.mjs`, 'run', '--configLoader=native']
  const env = { LAB_BUILD: directory.path, HOME: directory.path, NO_COLOR: '1' }
  const { exitCode, stdout, stderr } = await runProgram(words, { env, cwd: directory.path })
  return { exitCode, stderr, lines: stdout.trimEnd().split('\n') }
}

describe('a run of tests fails', () => {
  const needy = `import { need } from '${root}test/support/need.ts'
    need('lab')('in the lab', () => test('answers', () => expect(1).toBe(1)))`

  test('if a requirement is missing, and shows the command that installs it', async () => {
    const { exitCode, stderr, lines } = await runTests('some.lab.test.ts', needy)
    expect(exitCode).toBe(1)
    expect(stderr).toContain('missing: lab\nfix (as root): npm run test:prepare\n')
    expect(lines.at(-1)).toBe('1 passed, 1 failed, 0 skipped')
  })

  test('if a file of npm test has a requirement', async () => {
    const { exitCode, stderr, lines } = await runTests('some.test.ts', needy)
    expect(exitCode).toBe(1)
    expect(stderr).toContain('npm test must need nothing')
    expect(lines.at(-1)).toBe('0 passed, 1 failed, 0 skipped')
  })

  test('if a file throws an error', async () => {
    const { exitCode, lines } = await runTests('some.test.ts', "throw new Error('boom')")
    expect(exitCode).toBe(1)
    expect(lines.at(-1)).toBe('0 passed, 1 failed, 0 skipped')
  })

  test('if a test is skipped in any way', async () => {
    const body = "test('a', context => context.skip()); test.skipIf(true)('b', () => {}); test.todo('c')"
    const { exitCode, lines } = await runTests('some.test.ts', body)
    expect(exitCode).toBe(1)
    expect(lines.slice(-4)).toEqual([
      ...['a', 'b', 'c'].map(title => `failed: a test was skipped: some.test.ts > ${title}`),
      '1 passed, 0 failed, 3 skipped',
    ])
  })
})
