import { getEventListeners } from 'node:events'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { makeReporter } from '../../../lib/checks/core/finding.ts'
import { type Check, defineMode } from '../../../lib/checks/runtime/check.ts'
import { defineCheck } from '../../../lib/checks/runtime/suite.ts'
import { version } from '../../../lib/checks/version.ts'
import { unknownCheck } from '../../../lib/cluster/load/options/command.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { flag, many, single } from '../../../lib/plugin/options/option.ts'
import { file, range, text } from '../../../lib/plugin/options/option-types.ts'
import { group, state } from '../../../lib/plugin/result/finding.ts'
import { run } from '../../../lib/plugin/run/run.ts'
import { parseOutput } from '../../support/output.ts'
import { deafProbes, probesThat, probesThatAnswer } from '../../support/probes.ts'

const rules = {
  'too-big': { state: 'range', basis: 'observed', when: 'a file is bigger than -w or -c allow' },
  unreadable: { state: 'UNKNOWN', basis: 'observed', when: 'a file cannot be read' },
} as const
const report = makeReporter(rules)

/** A check of file sizes. Its second mode repeats the value of an option. */
const check: Check = defineCheck({
  name: 'check_example',
  service: 'EXAMPLE',
  summary: 'Watches the size of files',
  rules,
  modes: [
    defineMode({
      flag: 'size',
      options: {
        file: many(file, { short: 'F', help: 'The file.' }),
        critical: single(range('bytes', '100'), { short: 'c', help: 'Critical range.' }),
      },
      positional: 'file',
      declined: { '--follow': 'links are always followed' },
      examples: [{ argv: ['/etc/hosts'], about: 'the size of a file' }],
      validate: ({ file }) => (file.length === 0 ? 'no file is given, use -F FILE' : undefined),
      gather: async ({ file }, probes) => {
        const path = file[0] ?? ''
        const outcome = await probes.readFile(path, 1000)
        return { path, outcome: outcome.ok ? success(outcome.value.length) : outcome }
      },
      judge: ({ path, outcome }, { critical }) => {
        if (!outcome.ok) return report('unreadable', `${path}: ${outcome.text}`)
        const size = { label: 'size', value: outcome.value, unit: 'B', critical } as const
        return group('no file is too big', [
          report('too-big', `${path} is ${outcome.value} bytes`, { metric: size }),
        ])
      },
    }),
    defineMode({
      flag: 'tell',
      options: {
        word: single(text('WORD', 'hello'), { short: 'F', help: 'What to tell.' }),
        loud: flag({ help: 'Louder.' }),
      },
      examples: [],
      gather: options => Promise.resolve({ word: options.word ?? 'nothing' }),
      judge: facts => state('OK', `told ${facts.word}`),
    }),
    defineMode({
      flag: 'loop',
      options: { loud: flag({ help: 'Louder.' }) },
      examples: [],
      gather: () => Promise.resolve({}),
      judge: () => state('OK', 'looped'),
    }),
  ],
})

const size = (bytes: number): Probes => ({
  ...deafProbes,
  readFile: () => Promise.resolve(success(Buffer.alloc(bytes))),
})

function call(argv: readonly string[], probes = size(50), signal = new AbortController().signal) {
  return run(check, argv, signal, { probes, colour: false })
}

describe('a run', () => {
  test.each([
    ['ok', ['/a', '-c', '100'], 0, /^EXAMPLE OK - no file is too big \| size=50B;;100\n\\_ \[OK\] no file/],
    [
      'critical',
      ['/a', '-c10'],
      2,
      /^EXAMPLE CRITICAL - the path \/a is 50 bytes, expected at most 10 B \| size=50B;;10\n/,
    ],
    [
      'with a rule set to WARNING',
      ['/a', '-c10', '--state', 'too-big=warning'],
      1,
      /^EXAMPLE WARNING - the path \/a is 50 bytes/,
    ],
    ['with a rule set to OK', ['/a', '-c10', '--state=too-big=ok'], 0, /^EXAMPLE OK - /],
    ['the other mode', ['--tell', '-F', 'x', '--loud'], 0, /^EXAMPLE OK - told x\n$/],
    ['a shortened mode', ['--tel', '-F', 'x'], 0, /^EXAMPLE OK - told x\n$/],
    ['an option of two other modes', ['/a', '--loud'], 3, / - --loud requires --tell or --loop\n$/],
    ['a mode named in a value', ['-F', '--tell'], 0, /^EXAMPLE OK - no file is too big/],
  ])('%s', async (_, argv, exitCode, stdout) => {
    expect(await call(argv)).toEqual({ exitCode, stdout: expect.stringMatching(stdout) })
  })

  test('has the same verdict as JSON', async () => {
    const result = await call(['/a', '-c10', '--output', 'json'])
    expect(result.exitCode).toBe(2)
    expect(JSON.parse(result.stdout)).toMatchObject({
      check: 'check_example',
      version,
      state: 'CRITICAL',
      exitCode: 2,
    })
  })

  test('-vvv shows the facts, -vv does not', async () => {
    const facts = 'facts: {"path":"/a","outcome":{"ok":true,"value":50}}\n'
    expect((await call(['/a', '-vvv'])).stdout).toContain(facts)
    expect((await call(['/a', '-vv'])).stdout).not.toContain('facts')
    expect(JSON.parse((await call(['/a', '-vvv', '--output=json'])).stdout)).toMatchObject({
      facts: { path: '/a' },
    })
  })

  test('is coloured only if the front end allows it', async () => {
    const surroundings = { probes: size(1), colour: true }
    const { stdout } = await run(check, ['/a'], new AbortController().signal, surroundings)
    expect(stdout).toMatch(/^EXAMPLE \x1b\[1;32mOK\x1b\[0m - /)
  })
})

describe('help and version', () => {
  test.each([
    ['-h'],
    ['--help'],
    ['--hel'],
    ['-vh'],
    ['/a', '-h'],
    ['--bogus', '--help'],
    ['-c', 'bad', '-h'],
  ])('%s %s %s shows the help', async (...argv) => {
    const result = await call(argv.filter(word => word !== undefined))
    expect(result.exitCode).toBe(3)
    expect(result.stdout).toMatch(/^check_example [\d.]+ - Watches the size of files\n/)
  })
  test.each([['-V'], ['--version'], ['--versi'], ['-vV'], ['/a', '-V']])(
    '%s %s shows the version',
    async (...argv) => {
      const result = await call(argv.filter(word => word !== undefined))
      expect(result).toEqual({ exitCode: 3, stdout: `check_example ${version}\n` })
    },
  )
})

test.each(['-h', '--help', '-V', '--version'])(
  '%s after an option is the value of this option',
  async word => {
    const result = await call(['--tell', '-F', word])
    expect(result).toMatchObject({ exitCode: 0, stdout: expect.stringContaining(`told ${word}`) })
  },
)

describe('bad input: one line, UNKNOWN, with the bad value', () => {
  test.each<[string[], string[]]>([
    [[], ['-F FILE']],
    [
      ['-c', 'x', '/a'],
      ['-c:', "'x'", 'a range in bytes such as 100, 10:20, ~:10 or @10:20'],
    ],
    [
      ['--fiel', '/a'],
      ["'--fiel'", '--file?'],
    ],
    [
      ['--follow', '/a'],
      ['--follow ', 'links are always followed'],
    ],
    [
      ['--loud', '/a'],
      ['--loud ', '--tell'],
    ],
    [
      ['--tell', '--file=/a'],
      ['--file ', '--size'],
    ],
    [
      ['--tell', '--size', '-F', 'a'],
      ['--size', '--tell'],
    ],
    [
      ['--state', 'to-big=ok', '/a'],
      ['--state:', "'to-big'", 'too-big?'],
    ],
    [
      ['--state', 'zzzzzz=ok', '/a'],
      ['--state:', "'zzzzzz'", 'too-big, unreadable'],
    ],
    [
      ['-t', '0', '/a'],
      ['-t:', "'0'", 'from 0.1 to 3600'],
    ],
    [['--bo|gus\n<b>'], ["'--bo¦gus\\n‹b›'"]],
  ])('%j', async (argv, names) => {
    const { exitCode, stdout } = await call(argv)
    expect(exitCode).toBe(3)
    const { state, sentence, more } = parseOutput(stdout)
    expect({ state, more }).toEqual({ state: 'UNKNOWN', more: [] })
    for (const name of names) expect(sentence).toContain(name)
  })
})

describe('a probe fails', () => {
  test('a failure is passed to the judge', async () => {
    const result = await call(['/a'], probesThatAnswer(failure('denied', 'permission denied')))
    expect(result).toEqual({
      exitCode: 3,
      stdout: 'EXAMPLE UNKNOWN - the path /a: permission denied\nmore: lvs-checks explain unreadable\n',
    })
  })

  test.each([
    ['rejects', () => Promise.reject(new Error('boom|\n'))],
    [
      'throws',
      () => {
        throw new RangeError('boom|\n')
      },
    ],
    ['rejects with a value that is not an Error', () => Promise.reject('boom|\n')],
  ])('a probe that %s is reported as an internal error, on one line', async (_, act) => {
    const result = await call(['/a'], probesThat(act))
    expect(result.exitCode).toBe(3)
    const output = parseOutput(result.stdout)
    expect(output).toMatchObject({ state: 'UNKNOWN', more: [] })
    expect(output.sentence).toMatch(/^internal error: .*boom¦\\n.*This is a bug in check_example/)
  })
})

describe('the deadline', () => {
  test('ends a check whose probes do not answer', async () => {
    const result = await call(['/a', '-t', '0.1'], deafProbes)
    expect(result.exitCode).toBe(3)
    expect(parseOutput(result.stdout)).toMatchObject({
      state: 'UNKNOWN',
      sentence: expect.stringMatching(/^check_example .* 0\.1 s$/),
      more: [],
    })
  })

  test('is passed to the probes, which can still report their result', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    onTestFinished(() => void vi.useRealTimers())
    const { promise: asked, resolve: noteQuestion } = Promise.withResolvers<void>()
    const honest: Probes = {
      ...deafProbes,
      readFile: () => {
        noteQuestion()
        return new Promise(resolve => setTimeout(resolve, 200, failure('timeout', 'no answer in 0.1 s')))
      },
    }
    const running = call(['/a', '-t', '0.1'], honest)
    await asked
    await vi.advanceTimersByTimeAsync(200)
    expect((await running).stdout).toBe(
      'EXAMPLE UNKNOWN - the path /a: no answer in 0.1 s\nmore: lvs-checks explain unreadable\n',
    )
  })

  test('a probe that fails after the end has no effect', async () => {
    const { promise, reject } = Promise.withResolvers<never>()
    const late: Probes = { ...deafProbes, readFile: () => promise }
    expect((await call(['/a', '-t', '0.1'], late)).exitCode).toBe(3)
    reject(new Error('too late'))
    // Node.js reports an unhandled rejection before its next turn, and Vitest then fails.
    await new Promise(setImmediate)
  })

  test.each(['before', 'during'])('a signal %s the run stops it, and no listener remains', async when => {
    const controller = new AbortController()
    if (when === 'before') controller.abort()
    const running = call(['/a'], deafProbes, controller.signal)
    controller.abort()
    const { exitCode, stdout } = await running
    expect(exitCode).toBe(3)
    expect(parseOutput(stdout)).toMatchObject({
      state: 'UNKNOWN',
      sentence: expect.stringContaining('stopped'),
    })
    expect(getEventListeners(controller.signal, 'abort')).toEqual([])
  })
})

test('a name that is not a check', () => {
  expect(unknownCheck('check_vip_pnig', ['check_vip_ping', 'check_vip_service'])).toEqual({
    exitCode: 3,
    stdout: expect.stringMatching(/^LVS UNKNOWN - .*'check_vip_pnig'.* check_vip_ping\?\n$/),
  })
  expect(unknownCheck('', ['check_vip_ping']).stdout).toContain('one of check_vip_ping')
})
