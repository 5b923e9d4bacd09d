import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { type Run, type RunOptions, runProgram } from '../../support/binary.ts'

const mainFile = fileURLToPath(new URL('../../../lib/checks/runtime/main.ts', import.meta.url))

/** The command that runs `main` with this function in a separate process. */
function wordsFor(start: string): [string, ...string[]] {
  const script = `import { main, ownProcess } from ${JSON.stringify(mainFile)}; await main(${start})`
  return [process.execPath, '--input-type=module', '--eval', script]
}

function runMain(start: string, options?: RunOptions): Promise<Run> {
  return runProgram(wordsFor(start), options)
}

test.each([0, 1, 2, 3])('prints the result and exits with its code %i', async exitCode => {
  expect(await runMain(`async () => ({ exitCode: ${exitCode}, stdout: 'X OK - well\\n' })`)).toEqual({
    exitCode,
    signal: null,
    stdout: 'X OK - well\n',
    stderr: '',
  })
})

describe('prints one line to stdout and nothing to stderr, and exits with 3, if', () => {
  const never = 'new Promise(() => undefined)'
  test.each([
    ['it throws', "() => { throw new TypeError('bo|om\\n') }", 'TypeError: bo¦om\\n'],
    ['it rejects', "async () => { throw new TypeError('boom') }", 'TypeError: boom'],
    ['it throws a value that is not an Error', "() => { throw 'boom' }", 'boom'],
    [
      'something else throws',
      `() => { setTimeout(() => { throw new Error('late') }); return ${never} }`,
      'Error: late',
    ],
    [
      'something else rejects',
      `() => { Promise.reject(new Error('stray')); return ${never} }`,
      'Error: stray',
    ],
    [
      'an event has no listener',
      `() => { new EventTarget(); process.emit('error', new Error('odd')); return ${never} }`,
      'Error: odd',
    ],
  ])('%s', async (_, start, text) => {
    expect(await runMain(start)).toEqual({
      exitCode: 3,
      signal: null,
      stdout: `LVS UNKNOWN - internal error: ${text}\n`,
      stderr: '',
    })
  })
})

test('a warning of the runtime does not reach stderr', async () => {
  const start = `async () => {
    process.emitWarning('odd'); process.emitWarning('old', 'DeprecationWarning'); new Buffer(1)
    await new Promise(setImmediate)
    return { exitCode: 0, stdout: 'X OK - well\\n' }
  }`
  expect(await runMain(start)).toMatchObject({ exitCode: 0, stdout: 'X OK - well\n', stderr: '' })
})

test('a running timer does not keep the process alive', async () => {
  const start = "() => { setInterval(() => 0, 1000); return { exitCode: 0, stdout: 'X OK - well\\n' } }"
  expect(await runMain(start)).toMatchObject({ exitCode: 0, stdout: 'X OK - well\n' })
})

test('a slow reader receives all of a long output', async () => {
  const start = "() => ({ exitCode: 1, stdout: 'x'.repeat(1_000_000) + '\\n' })"
  const [program, ...argv] = wordsFor(start)
  const child = spawn(program, argv, { stdio: ['ignore', 'pipe', 'inherit'] })
  // The stream stops reading when its buffer is full, so the program must wait.
  await once(child.stdout, 'readable')
  let length = 0
  for await (const part of child.stdout) length += part.length
  expect(length).toBe(1_000_001)
})

test('a reader that closes the pipe early does not change the exit code', async () => {
  const script = 'set -o pipefail; "$@" | true'
  const words = wordsFor("() => ({ exitCode: 2, stdout: 'x'.repeat(1_000_000) })")
  expect(await runProgram(['bash', '--norc', '-c', script, 'bash', ...words])).toMatchObject({
    exitCode: 2,
    stderr: '',
  })
})

test.each(['SIGTERM', 'SIGINT', 'SIGHUP'] as const)(
  '%s aborts the check, and its result is still printed',
  async name => {
    const start = `signal => new Promise(resolve => {
    const timer = setInterval(() => 0, 1000)
    signal.addEventListener('abort', () => resolve({ exitCode: 3, stdout: 'X UNKNOWN - stopped\\n' }))
    process.stdout.write('ready\\n')
  })`
    const [program, ...argv] = wordsFor(start)
    const child = spawn(program, argv, { stdio: ['ignore', 'pipe', 'inherit'] })
    const ended = new Promise(resolve => child.once('exit', (code, signal) => resolve({ code, signal })))
    let output = ''
    for await (const part of child.stdout) {
      output += String(part)
      if (output === 'ready\n') child.kill(name)
    }
    expect(output).toBe('ready\nX UNKNOWN - stopped\n')
    expect(await ended).toEqual({ code: 3, signal: null })
  },
)

test.each<[string, RunOptions]>([
  ['a pipe', {}],
  ['a pipe, and a terminal in the environment', { env: { TERM: 'xterm-256color', FORCE_COLOR: '1' } }],
])('%s gets no colour', async (_, options) => {
  const { stdout } = await runMain('() => ({ exitCode: 0, stdout: String(ownProcess().colour) })', options)
  expect(stdout).toBe('false')
})
