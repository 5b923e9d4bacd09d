import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { quoteWord } from '../../../lib/core/shell-word.ts'
import {
  icingaString,
  macroFree,
  nagiosArgument,
  nagiosText,
  nrpeLine,
} from '../../../lib/objects/call/escape.ts'
import { need } from '../../support/need.ts'
import { makeFolder } from '../../support/temporary.ts'

/** Characters with a special meaning for one of the programs, and ordinary ones. */
const characters = [
  ...'!;$\\\'"`|&<>(){}[]*?~#%=, :\t',
  '$$',
  '\\!',
  '\\;',
  '$HOME',
  '$ARG1$',
  'a',
  'B',
  '7',
  'ä',
  '€',
]
const texts = fc
  .array(fc.constantFrom(...characters), { minLength: 1, maxLength: 12 })
  .map(each => each.join(''))
const some = fc.sample(texts, { numRuns: 300, seed: 1 })

describe('a shell', () => {
  test('reads quoted words unchanged', () => {
    expect(shellWords(some.map(quoteWord).join(' '))).toEqual(some)
  })

  test('reads the words of an NRPE line unchanged, after NRPE has replaced its macros', () => {
    expect(shellWords(nrpeLine(some).replaceAll('$$', '$'))).toEqual(some)
  })
})

describe('control characters', () => {
  test.each(['two\nlines', 'a\rb', 'nul\0', 'escape\x1b[m'])('%j is refused', text => {
    expect(() => nagiosArgument(text)).toThrow(RangeError)
    expect(() => nagiosText(text)).toThrow(RangeError)
    expect(() => nrpeLine(['true', text])).toThrow(RangeError)
  })

  test('an empty Nagios directive and NUL in an Icinga string are refused too', () => {
    expect(() => nagiosText(' ')).toThrow(RangeError)
    expect(() => icingaString('a\0')).toThrow(RangeError)
  })
})

test('! and ; in an argument get a backslash, and every $ is doubled', () => {
  expect(nagiosArgument('/a;b!c$d')).toBe("'/a\\;b\\!c$$d'")
  expect(macroFree('$address$')).toBe('$$address$$')
})

need('nagios4', 'root')('directives of Nagios', () => {
  test('do not change, except for spaces around them', () => {
    const expected = some.map(text => text.trim()).filter(text => text !== '')
    expect(readByNagios(expected.map(nagiosText))).toEqual(expected)
  })
})

need('icinga2')('strings of Icinga 2', () => {
  test('do not change, not even control characters', () => {
    const expected = [...some, 'two\nlines\r\n', 'tab\t', '\x01\x1b[m\x7f', '\b\f']
    const { stdout } = spawnSync('icinga2', [
      'console',
      '--eval',
      `Json.encode([ ${expected.map(icingaString).join(', ')} ])`,
    ])
    // The output is JSON inside a JSON string.
    const printed: unknown = JSON.parse(String(stdout))
    expect(typeof printed === 'string' ? JSON.parse(printed) : printed).toEqual(expected)
  })
})

function shellWords(line: string): string[] {
  const { stdout } = spawnSync('sh', ['-c', `printf '%s\\0' ${line}`], { encoding: 'utf8' })
  return stdout.split('\0').slice(0, -1)
}

/** Nagios needs these objects before it writes anything. */
const besides = `define command {
  command_name c
  command_line c
}
define service {
  host_name h0000
  service_description s
  check_command c
  max_check_attempts 1
}
define timeperiod {
  timeperiod_name t
  alias t
}
define contact {
  contact_name c
  host_notification_commands c
  service_notification_commands c
  host_notification_period t
  service_notification_period t
}
`

/** Gives each text to Nagios as the notes of a host, and returns what Nagios has read. */
function readByNagios(notes: readonly string[]): string[] {
  using folder = makeFolder()
  const hosts = notes.map(
    (text, at) =>
      `define host {\n host_name h${String(at).padStart(4, '0')}\n max_check_attempts 1\n notes ${text}\n}\n`,
  )
  folder.write('objects.cfg', hosts.join('') + besides)
  const main = {
    cfg_file: 'objects.cfg',
    precached_object_file: 'precached',
    object_cache_file: 'cache',
    log_file: 'log',
    temp_path: '',
    check_result_path: '',
  }
  const lines = Object.entries(main).map(([name, file]) => `${name}=${join(folder.path, file)}`)
  const file = folder.write('nagios.cfg', `${lines.join('\n')}\nnagios_user=root\nnagios_group=root\n`)
  spawnSync('nagios4', ['-vp', file])
  const found = readFileSync(join(folder.path, 'precached'), 'utf8').matchAll(/^\tnotes\t(.*)$/gm)
  return [...found].map(([, text = '']) => text)
}
