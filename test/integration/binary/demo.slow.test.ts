import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { describe, expect, test } from 'vitest'
import { runProgram } from '../../support/binary.ts'
import { demo, expectDemo } from './run-demo.ts'

describe('npm start', () => {
  test('shows the six checks and the picture on two screens, also if its port is busy', async () => {
    await using busy = createServer().listen(8080, '127.0.0.22')
    // Another program may have the port already.
    await once(busy, 'listening').catch(() => busy.listen(0, '127.0.0.22'))
    expect(await expectDemo()).not.toContain('-p 8080')
  }, 120_000)

  test.each([
    ['Ctrl-C', 130],
    ['a closed pipe', 0],
  ])('ends quietly after %s', async (event, exitCode) => {
    const [program = '', ...words] = demo
    const child = spawn(program, words, { stdio: ['ignore', 'pipe', 'pipe'] })
    const ended = Promise.all([once(child, 'close'), text(child.stderr)])
    await once(child.stdout, 'data')
    if (event === 'Ctrl-C') child.kill('SIGINT')
    else child.stdout.destroy()
    expect(await ended).toEqual([[exitCode, null], ''])
  })

  test("with words, it runs the program in the user's directory, and returns its exit code", async () => {
    const env = { INIT_CWD: join(import.meta.dirname, '../../fixtures/status') }
    expect(await runProgram([...demo, 'status', '--from', 'web1-down.json'], { env })).toMatchObject({
      exitCode: 2,
      stdout: expect.stringMatching(/^shop is CRITICAL/),
      stderr: '',
    })
  })
})
