import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { counter, flag, many, maybe, single, withDefault } from '../../../lib/plugin/options/option.ts'
import { choice, integer, port, range, text } from '../../../lib/plugin/options/option-types.ts'
import { containsFlag, parseOptions } from '../../../lib/plugin/options/parse.ts'
import { anyCharacter } from '../../support/any-character.ts'

const help = 'Help.'
const table = {
  port: many(port, { help }),
  hostname: many(text('HOST', 'vip'), { short: 'H', help }),
  warning: single(range('ms', '100'), { short: 'w', help, lastWins: true, mayBeEmpty: true }),
  'warning-share': single(range('%', '5'), { help }),
  packets: withDefault(integer(1, 20), '5', { short: 'p', help, aliases: ['how_many'] }),
  output: withDefault(choice('text', 'json'), 'text', { help }),
  ssl: maybe(choice('1.2', '1.3'), { short: 'S', help }),
  password: single(choice('right'), { short: 'a', help, secret: true }),
  'use-ipv4': flag({ short: '4', help }),
  'no-body': flag({ short: 'N', help }),
  verbose: counter({ short: 'v', help }),
  help: flag({ short: 'h', help }),
} as const

const nothing = {
  port: [],
  hostname: [],
  warning: undefined,
  'warning-share': undefined,
  packets: 5,
  output: 'text',
  ssl: undefined,
  password: undefined,
  'use-ipv4': false,
  'no-body': false,
  verbose: 0,
  help: false,
}
const from5to5 = { start: -5, end: 5, inside: false }

describe('accepts what getopt_long accepts', () => {
  test.each<[string, string[], Partial<Record<keyof typeof table, unknown>>]>([
    ['nothing', [], {}],
    ['a value in the next word', ['-H', 'a'], { hostname: ['a'] }],
    ['a value attached', ['-Ha'], { hostname: ['a'] }],
    ['a long name', ['--hostname', 'a'], { hostname: ['a'] }],
    ['a long name with =', ['--hostname=a'], { hostname: ['a'] }],
    ['= in a value', ['--hostname=a=b', '-H', '=c'], { hostname: ['a=b', '=c'] }],
    ['a prefix that fits one option', ['--host', 'a', '--pack=7'], { hostname: ['a'], packets: 7 }],
    ['an alias, which takes no prefix away', ['--how_many=7', '--ho', 'a'], { hostname: ['a'], packets: 7 }],
    ['a name that is also a prefix', ['--warning', '-5:5'], { warning: from5to5 }],
    ['a value that begins with -', ['-w', '-5:5'], { warning: from5to5 }],
    ['a value that looks like an option', ['-H', '-v', '-H', '--help'], { hostname: ['-v', '--help'] }],
    ['a value that is --', ['-H', '--'], { hostname: ['--'] }],
    ['letters together', ['-4vvN'], { 'use-ipv4': true, verbose: 2, 'no-body': true }],
    ['letters with a value at the end', ['-4vp7'], { 'use-ipv4': true, verbose: 1, packets: 7 }],
    ['the same value twice', ['-p7', '--packets=7'], { packets: 7 }],
    ['a limit that a later one replaces', ['-w', '9', '-w', '-5:5'], { warning: from5to5 }],
    ['a limit from an empty macro', ['-w', '-5:5', '-w', ''], { warning: from5to5 }],
    ['an optional value, and none', ['-S1.2', '-S'], { ssl: '1.2' }],
    ['a flag given twice', ['-4', '-4'], { 'use-ipv4': true }],
    ['a name that begins with no-', ['--no-body'], { 'no-body': true }],
    ['an option without its optional value', ['-S', '-v'], { ssl: true, verbose: 1 }],
    ['an optional value attached', ['-S1.2'], { ssl: '1.2' }],
    ['an optional value with =', ['--ssl=1.3'], { ssl: '1.3' }],
    ['words without an option', ['a', '-v', 'b', '-'], { hostname: ['a', 'b', '-'], verbose: 1 }],
    ['empty words', ['', '-v', ' ', '-H', 'a', '', '--', ''], { hostname: ['a'], verbose: 1 }],
    ['an option and its number in one word', ['-p 7'], { packets: 7 }],
    ['an option and its text in one word', ['-H a'], { hostname: [' a'] }],
    ['everything after --', ['-v', '--', '-v', '--help'], { hostname: ['-v', '--help'], verbose: 1 }],
    ['several values with commas', ['--port', '80,443', '--port=25, 587'], { port: [80, 443, 25, 587] }],
    ['a comma in a value', ['-H', 'a,b'], { hostname: ['a,b'] }],
    ['odd values, unchanged', ['-H', 'a b\n"$(id)"', '-H', '007'], { hostname: ['a b\n"$(id)"', '007'] }],
  ])('%s', (_, argv, expected) => {
    expect(parseOptions(table, argv, 'hostname')).toEqual({ ok: true, values: { ...nothing, ...expected } })
  })

  test('does not change its argument', () => {
    const argv = Object.freeze(['-w', '-5:5', '--', 'a'])
    parseOptions(table, argv, 'hostname')
    expect(argv).toEqual(['-w', '-5:5', '--', 'a'])
  })
})

describe('rejects invalid arguments, and names them in the message', () => {
  test.each<[string[], string[]]>([
    [
      ['--warnign', '5'],
      ["'--warnign'", '--warning?'],
    ],
    [['--zzzzzz'], ["'--zzzzzz'"]],
    [['--'.concat('x'.repeat(500))], [`'--${'x'.repeat(70)}`, "…'"]],
    [['--=5'], ["'--'"]],
    [['--__proto__=5'], ["'--__proto__'"]],
    [['--constructor'], ["'--constructor'"]],
    [
      ['--w', '5'],
      ["'--w'", '--warning', '--warning-share'],
    ],
    [
      ['-W', '5'],
      ["'-W'", '-w?'],
    ],
    [['-x'], ["'-x'"]],
    [
      ['--vip', 'a'],
      ["'--vip'", 'did you mean --hostname?'],
    ],
    [
      ['--port', '80,x'],
      ['--port:', "'x'", 'a port from 1 to 65535'],
    ],
    [
      ['-warning', '5'],
      ["'-warning'", 'did you mean --warning?'],
    ],
    [
      ['-warn', '5'],
      ['-w:', "'arn'", 'a range in ms such as 100, 10:20, ~:10 or @10:20'],
    ],
    [
      ['-outp', 'json'],
      ["'-o'", '--output?'],
    ],
    [['-w'], ['-w ', 'a range in ms such as 100, 10:20, ~:10 or @10:20']],
    [
      ['-v', '--packets'],
      ['--packets ', 'a whole number from 1 to 20'],
    ],
    [
      ['-p', ''],
      ['-p:', "''", 'a whole number from 1 to 20'],
    ],
    [
      ['-w', 'x', '-w', '5'],
      ['-w:', "'x'"],
    ],
    [['-p 7 -v'], ['-p and other options', 'remove the quotes']],
    [['--packets='], ['--packets:', "''"]],
    [['--ssl='], ['--ssl:', "''", 'one of 1.2, 1.3']],
    [
      ['-p', '21'],
      ['-p:', "'21'"],
    ],
    [
      ['-p', '5', '--packets=6'],
      ['-p ', '2 times', "'5', '6'"],
    ],
    [
      ['-S1.3', '-S1.2'],
      ['-S ', '2 times'],
    ],
    [['--use-ipv4=yes'], ['--use-ipv4 ', "'yes'"]],
    [
      ['-H', 'a|\u202eb\n', '-p', 'x|<b>\n'],
      ['-p:', "'x¦‹b›\\n'"],
    ],
  ])('%j', (argv, names) => {
    const problem = problemOf(argv, 'hostname')
    for (const name of names) expect(problem).toContain(name)
  })

  test('a word without an option', () => {
    expect(problemOf(['vip'])).toContain("'vip'")
  })

  test.each([[['-a', 'hunter2']], [['--password=hunter2']], [['-a', 'hunter2', '-a', 'hunter3']]])(
    'a secret is not repeated: %j',
    argv => {
      const parsed = parseOptions(table, argv)
      expect(parsed.ok).toBe(false)
      expect(JSON.stringify(parsed)).not.toContain('hunter')
    },
  )
})

function problemOf(argv: readonly string[], positional?: string): string {
  const parsed = parseOptions(table, argv, positional, ['hostname vip'])
  return parsed.ok ? 'it was accepted' : parsed.problem
}

const word = fc.oneof(
  fc.string({ unit: anyCharacter, maxLength: 12 }),
  fc.string({ unit: fc.constantFrom(...'-=HwpSvN4ha15:~@.'), maxLength: 8 }),
  fc.constantFrom('--', '-', '--help', '--warning', '--host=', '--__proto__', '--no-body', '--ssl=1.2'),
)

test('any words are accepted, or rejected with one sentence', () => {
  fc.assert(
    fc.property(fc.array(word, { maxLength: 8 }), fc.boolean(), (argv, positional) => {
      const parsed = parseOptions(table, argv, positional ? 'hostname' : undefined)
      if (parsed.ok) expect(Object.keys(parsed.values)).toEqual(Object.keys(table))
      else expect(parsed.problem).toMatch(/^[^\n]{10,400}$/)
    }),
  )
})

test.each([
  [['-h'], true],
  [['--help'], true],
  [['--bogus', '--help'], true],
  [['-H', 'a', '-h'], true],
  [[], false],
  [['--', '-h'], false],
  [['--help=yes'], false],
])('%j asks for help: %s', (argv, expected) => {
  expect(containsFlag(table, argv, 'help')).toBe(expected)
})
