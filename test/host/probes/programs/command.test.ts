import { getEventListeners } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { findProgram, runCommand } from '../../../../lib/host/probes/programs/command.ts'
import type { Deadline } from '../../../../lib/plugin/run/deadline.ts'
import { hintWith } from '../../../support/hint.ts'
import { countResources, isAlive, leftBehind } from '../../../support/process.ts'
import { makeDirectory } from '../../../support/temporary.ts'

/** A deadline that passes when the test aborts it. */
function deadlineOf(controller = new AbortController()): Deadline & { signal: AbortSignal } {
  return { signal: controller.signal, seconds: 10, elapsed: () => 0, today: () => 0 }
}

/** Taken before any program has run. */
const idle = countResources()
/** The handles that remain in this process after a program. The timers belong to the test runner. */
const handlesLeft = () => Object.keys(leftBehind(idle)).filter(name => name.endsWith('Wrap'))

const sh = (script: string, ...argv: string[]) =>
  runCommand('sh', ['-c', script, 'sh', ...argv], deadlineOf())

describe('a program that ends', () => {
  test('returns its exit code and its whole output', async () => {
    expect(await sh('echo out; echo err >&2; exit 3')).toEqual({
      ok: true,
      value: { exitCode: 3, signal: undefined, stdout: 'out\n', stderr: 'err\n', cut: false },
    })
  })
  test('has no exit code if a signal ended it', async () => {
    expect(await sh('kill -9 $$')).toMatchObject({ value: { exitCode: undefined, signal: 'SIGKILL' } })
  })
  test('gets its arguments unchanged: no shell, no expansion', async () => {
    const words = ['$(id)', '`id`', '*', '$HOME', '; id', "it's", '', '-n', 'a\nb']
    const said = await runCommand('printf', ['%s|', ...words], deadlineOf())
    expect(said).toMatchObject({ value: { stdout: `${words.join('|')}|` } })
  })
  test('has an empty stdin', async () => {
    expect(await runCommand('cat', [], deadlineOf())).toMatchObject({ value: { exitCode: 0, stdout: '' } })
  })
  test('may print invalid UTF-8', async () => {
    expect(await sh("printf 'a\\377b'")).toMatchObject({ value: { stdout: 'a\ufffdb' } })
  })
  test('is not delayed by a child that it leaves, and the child is ended', async () => {
    const outcome = await sh('sleep 300 & echo $!')
    const pid = Number(outcome.ok ? outcome.value.stdout : 0)
    expect(pid).toBeGreaterThan(1)
    await expect.poll(() => isAlive(pid)).toBe(false)
  })
})

test('the environment is clean and the locale is C, whatever ours is', async () => {
  const before = { ...process.env }
  Object.assign(process.env, { LC_ALL: 'de_DE.UTF-8', LD_LIBRARY_PATH: '/tmp', IFS: 'x', SECRET: 'hunter2' })
  try {
    const outcome = await runCommand('env', [], deadlineOf())
    const lines = outcome.ok ? outcome.value.stdout.trim().split('\n').sort() : []
    expect(lines).toEqual(['LANG=C', 'LC_ALL=C', expect.stringMatching(/^PATH=(\/[a-z/]+:?)+$/)])
  } finally {
    process.env = before
  }
})

test('the PATH of the caller is not trusted', async () => {
  using folder = makeDirectory()
  folder.write('uname', '#!/bin/sh\necho evil\n', 0o755)
  const before = process.env.PATH
  process.env.PATH = `${folder.path}:${before}`
  try {
    expect(findProgram('uname')).toMatch(/^\/(usr\/)?bin\/uname$/)
    expect(await runCommand('uname', [], deadlineOf())).toMatchObject({ value: { stdout: 'Linux\n' } })
  } finally {
    process.env.PATH = before
  }
})

describe('output', () => {
  test('is cut at a limit, but the program can print the rest', async () => {
    const outcome = await runCommand('head', ['-c', '5000000', '/dev/zero'], deadlineOf())
    const value = outcome.ok ? outcome.value : undefined
    expect(value).toMatchObject({ exitCode: 0, cut: true })
    expect(value?.stdout).toHaveLength(1_000_000)
  })
  test('of exactly the limit is complete', async () => {
    const outcome = await runCommand('head', ['-c', '1000000', '/dev/zero'], deadlineOf())
    expect(outcome).toMatchObject({ value: { cut: false } })
  })
})

describe('a program that cannot run', () => {
  test.each(['no-such-program', '/no/such/program', ''])('%j is missing', async program => {
    const outcome = await runCommand(program, [], deadlineOf())
    expect(outcome).toMatchObject({ ok: false, kind: program === '' ? 'denied' : 'missing' })
  })
  test('a file without execute permission is denied, and the hint shows its permissions', async () => {
    using folder = makeDirectory()
    const path = folder.write('ping', '#!/bin/sh\n', 0o644)
    expect(await runCommand(path, [], deadlineOf())).toMatchObject({
      ok: false,
      kind: 'denied',
      text: expect.stringContaining(path),
      hint: hintWith(`ls -l ${path}`),
    })
  })
  test('a directory is denied', async () => {
    expect(await runCommand('/usr', [], deadlineOf())).toMatchObject({ ok: false, kind: 'denied' })
  })
  test.each([
    ['a NUL in an argument', ['a\0b']],
    ['arguments that are too long', ['x'.repeat(3_000_000)]],
  ])('%s is a failure, not a crash', async (_, argv) => {
    expect(await runCommand('true', argv, deadlineOf())).toMatchObject({ ok: false, kind: 'malformed' })
  })
})

describe('at the deadline', () => {
  /** Runs a script that writes its process ids to a file. The deadline passes when the file is complete. */
  async function overrun(script: string): Promise<{ outcome: unknown; pids: number[] }> {
    using folder = makeDirectory()
    const controller = new AbortController()
    const file = `${folder.path}/pids`
    const running = runCommand('sh', ['-c', script, 'sh', file], deadlineOf(controller))
    await expect.poll(() => existsSync(file) && readFileSync(file, 'utf8').includes('ready')).toBe(true)
    const pids = [...readFileSync(file, 'utf8').matchAll(/\d+/g)].map(Number)
    controller.abort()
    return { outcome: await running, pids }
  }

  test('the whole group is killed, also a grandchild that ignores SIGTERM', async () => {
    const stubborn = "trap '' TERM HUP INT; sh -c 'trap \"\" TERM HUP INT; sleep 300; sleep 300' & "
    const { outcome, pids } = await overrun(`${stubborn} echo $$ $! ready > "$1"; sleep 300; sleep 300`)
    expect(outcome).toMatchObject({
      ok: false,
      kind: 'timeout',
      text: expect.stringMatching(/^sh .*\b10 s\b/),
    })
    expect(pids).toHaveLength(2)
    await expect.poll(() => pids.filter(isAlive)).toEqual([])
  })

  test('a program with endless output is killed, and its output until then is kept', async () => {
    const { outcome, pids } = await overrun('echo $$ ready > "$1"; exec yes')
    expect(outcome).toMatchObject({ kind: 'timeout', said: { stdout: expect.stringMatching(/^(y\n)*y?$/) } })
    await expect.poll(() => pids.filter(isAlive)).toEqual([])
  })

  test('this process does not wait for a grandchild that has left the group', async () => {
    const { outcome, pids } = await overrun(
      `setsid sh -c 'echo $$ ready > "$0"; exec sleep 300' "$1"; sleep 300`,
    )
    expect(outcome).toMatchObject({ kind: 'timeout' })
    await expect.poll(handlesLeft).toEqual([])
    for (const pid of pids) process.kill(pid, 'SIGKILL')
  })

  test('that has already passed, no program is started', async () => {
    using folder = makeDirectory()
    const controller = new AbortController()
    controller.abort()
    const outcome = await runCommand('touch', [`${folder.path}/started`], deadlineOf(controller))
    expect(outcome).toMatchObject({ ok: false, kind: 'timeout' })
    expect(existsSync(`${folder.path}/started`)).toBe(false)
  })
})

test('two hundred programs at the same time get their own answers, and no handle remains', async () => {
  const warnings: string[] = []
  const note = (warning: Error) => warnings.push(warning.message)
  process.on('warning', note)
  const deadline = deadlineOf()
  const numbers = Array.from({ length: 200 }, (_, at) => String(at))
  const outcomes = await Promise.all(numbers.map(number => runCommand('echo', [number], deadline)))
  expect(outcomes.map(each => (each.ok ? each.value.stdout.trim() : each.text))).toEqual(numbers)
  expect(getEventListeners(deadline.signal, 'abort')).toEqual([])
  await expect.poll(handlesLeft).toEqual([])
  process.off('warning', note)
  expect(warnings).toEqual([])
})

test('a program that gets no time is not called slow', async () => {
  const late = { ...deadlineOf(), signal: AbortSignal.abort(), seconds: 0 }
  expect(await runCommand('true', [], late)).toMatchObject({
    ok: false,
    text: 'no time was left for true',
  })
})
