import { expect, test } from 'vitest'
import { type Manual, renderHelp, usageOf } from '../../../lib/plugin/options/help.ts'
import { counter, flag, many, maybe, single, withDefault } from '../../../lib/plugin/options/option.ts'
import { choice, integer, text } from '../../../lib/plugin/options/option-types.ts'
import { quoteWord } from '../../../lib/plugin/text/shell-word.ts'

const manual: Manual = {
  name: 'check_vip_example',
  summary: 'Watches an example',
  rules: {
    'no-reply': { state: 'CRITICAL', when: 'nobody answers' },
    slow: {
      state: 'range',
      when: 'the answer takes longer than -w or -c allow, measured from the first packet',
    },
  },
  modes: [
    {
      flag: 'http',
      options: {
        hostname: many(text('HOST', 'vip'), {
          short: 'H',
          help: 'Whom to ask. Name the VIP here. Repeatable.',
          section: 'Target',
          main: true,
        }),
        packets: withDefault(integer(1, 20), '5', {
          short: 'p',
          help: 'How often to ask.',
          section: 'Request',
        }),
        'a-name-that-is-too-long-for-its-column': flag({ help: 'Comes on two lines.' }),
      },
      examples: [{ argv: ['-H', 'vip.example.com', '--text', "it's"], about: 'asks the VIP' }],
    },
    {
      flag: 'tcp',
      options: { ssl: maybe(choice('1.2', '1.3'), { short: 'S', help: 'Speak TLS.', section: 'TLS' }) },
      examples: [],
    },
  ],
}
const [http = { options: {}, examples: [] }, tcp = http] = manual.modes
const lines = renderHelp(manual, http, '1.2.3', 'all').split('\n')

test('begins with name, version and summary, as -V does', () => {
  expect(lines[0]).toBe('check_vip_example 1.2.3 - Watches an example')
})

test.each([
  "  check_vip_example -H vip.example.com --text 'it'\\''s'",
  '      asks the VIP',
  'Target (--http, the default)',
  '  -H, --hostname=HOST         Whom to ask. Name the VIP here. Repeatable.',
  '  -p, --packets=N             How often to ask. Default: 5.',
  '      --a-name-that-is-too-long-for-its-column',
  '                              Comes on two lines.',
  'TLS (--tcp)',
  '  -S, --ssl[=1.2|1.3]         Speak TLS.',
  '  -t, --timeout=SECONDS       Time limit of the check, in seconds. Default: 10.',
  '  no-reply                    critical: nobody answers',
  '  slow                        by thresholds: the answer takes longer than -w or',
])('has the line %j', expected => {
  expect(lines).toContain(expected)
})

test.each([
  [
    'without a word: the main options, each with its first sentence',
    http,
    undefined,
    [
      "  check_vip_example -H vip.example.com --text 'it'\\''s'",
      '      asks the VIP',
      '',
      '  -H, --hostname=HOST         Whom to ask.',
      '  -t, --timeout=SECONDS       Time limit of the check, in seconds. Default: 10.',
      '  -v, --verbose               Print more lines.',
      '',
      '  --help all, --help WORD     Show everything, or the options about a subject.',
      '  --tcp --help                Show the options for --tcp.',
    ],
  ],
  ['TLS', tcp, 'TLS', ['TLS (--tcp)', '  -S, --ssl[=1.2|1.3]         Speak TLS.']],
  [
    'pack',
    tcp,
    'pack',
    ['Request (--http, the default)', '  -p, --packets=N             How often to ask. Default: 5.'],
  ],
])('help %s', (_, mode, word, expected) => {
  const text = renderHelp(manual, mode, '1.2.3', word)
  expect(text).toBe(['check_vip_example 1.2.3 - Watches an example', '', ...expected, ''].join('\n'))
})

test('a word that no option has: the main options', () => {
  expect(renderHelp(manual, http, '1', '192.0.2.10')).toBe(renderHelp(manual, http, '1'))
})

test('fits a terminal of 80 columns', () => {
  expect(lines.filter(line => line.length > 79)).toEqual([])
})

test.each([
  ['verbose', counter({ short: 'v', help: '' }), '-v, --verbose'],
  ['output', single(choice('text', 'json'), { help: '' }), '    --output=text|json'],
  ['use-ipv4', flag({ short: '4', help: '' }), '-4, --use-ipv4'],
])('usage of %s', (name, option, expected) => {
  expect(usageOf(name, option)).toBe(expected)
})

test.each([
  ['plain-word_1.2:3/4,5%=@', 'plain-word_1.2:3/4,5%=@'],
  ['', "''"],
  ['two words', "'two words'"],
  ['$(id)', "'$(id)'"],
  ["it's", "'it'\\''s'"],
  ['~:10', "'~:10'"],
  ['a\nb', "'a\nb'"],
])('%j for a shell', (word, expected) => {
  expect(quoteWord(word)).toBe(expected)
})
