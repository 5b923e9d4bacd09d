import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { Starter } from '../../lib/cluster/agent/starter.ts'
import { startDeadline } from '../../lib/plugin/run/clock.ts'
import { readOrNothing } from '../integration/monitoring-systems/daemon.ts'
import { makeDirectory } from '../support/temporary.ts'
import { until } from '../support/until.ts'

/** Runs scripts. Each prints the pid of its parent first. */
function makeStarter() {
  const starter = new Starter(/^sh /)
  return async (script: string, words: readonly string[] = [], seconds: number = 60) => {
    using deadline = startDeadline(seconds, new AbortController().signal)
    const outcome = await starter.run('sh', ['-c', `echo $PPID; ${script}`, 'sh', ...words], deadline)
    const [, parent, stdout] = /^(\d+)\n(.*)/s.exec(outcome.ok ? outcome.value.stdout : '') ?? []
    return { ...(outcome.ok ? outcome.value : outcome), stdout, isOwnChild: Number(parent) === process.pid }
  }
}

test('the shell passes each word as it is, and separates the outputs of its programs', async () => {
  const run = makeStarter()
  const words: string[] = [' a  b ', '$(id)', '`id`', '\\n', '*', "'", '"', ';']
  expect(await run('printf "<%s>" "$@"; echo note >&2', words)).toMatchObject({
    stdout: words.map(word => `<${word}>`).join(''),
    stderr: 'note\n',
    exitCode: 0,
    isOwnChild: false,
  })
  expect(await run('cat')).toMatchObject({ stdout: '', stderr: '', isOwnChild: false })
  expect(await run('head -c 3000000 /dev/zero | tr "\\0" a')).toMatchObject({ cut: true, isOwnChild: false })
  expect(await run('echo end')).toMatchObject({ stdout: 'end\n', cut: false, isOwnChild: false })
})

test.each(['', 'two\nlines', 'é'])('the word %j does not reach the shell', async word => {
  expect(await makeStarter()('printf "<%s>" "$1"', [word])).toMatchObject({
    stdout: `<${word}>`,
    isOwnChild: true,
  })
})

test.each([
  ['exit 2', { exitCode: 2 }],
  ['kill -TERM $$', { signal: 'SIGTERM' }],
])(
  'a program that ends with %s runs again as a child, and so do all later ones',
  async (script, expected) => {
    const run = makeStarter()
    expect(await run(script)).toMatchObject({ ...expected, stderr: '', isOwnChild: true })
    expect(await run('echo next')).toMatchObject({ stdout: 'next\n', isOwnChild: true })
  },
)

test('a program that hangs holds up no other, and is killed at its deadline', async () => {
  using folder = makeDirectory()
  const run = makeStarter()
  const hanging = run('echo $$ >"$1"; exec sleep 600', [`${folder.path}/pid`], 2)
  expect(await run('echo other')).toMatchObject({ stdout: 'other\n', isOwnChild: true })
  expect(await hanging).toMatchObject({ kind: 'timeout' })
  const pid: string = readFileSync(`${folder.path}/pid`, 'utf8').trim()
  await until('its end', () => !readOrNothing(`/proc/${pid}/cmdline`).includes('sleep') || undefined)
})
