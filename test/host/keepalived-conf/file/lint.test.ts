import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { lintFiles, unreadableFiles } from '../../../../lib/host/keepalived-conf/file/lint.ts'
import { fileRules } from '../../../../lib/host/keepalived-conf/rules/file.ts'
import type { SourceFile } from '../../../../lib/host/keepalived-conf/sources.ts'
import { formatHint } from '../../../../lib/plugin/result/action.ts'

const path = '/etc/keepalived/keepalived.conf'

function fileOf(content: string | Buffer, status: SourceFile['status'] = 'read'): SourceFile {
  const text = Buffer.from(content).toString('latin1')
  return { path, status, text, folder: '/etc/keepalived', identity: path }
}

const good = `! Configuration of lvs1
global_defs {
    router_id lvs1        # this director
}
vrrp_script chk {
    script "/usr/local/bin/check #1!"
}
`

function lintFile(file: SourceFile, version = '2.2.7') {
  return lintFiles({ main: [file], includes: new Map() }, version)
}

/** Returns `rule line:column+length` for each diagnostic. */
function placesOf(content: string | Buffer, version?: string): string[] {
  return lintFile(fileOf(content), version).map(
    ({ rule, mark }) => `${rule} ${mark?.line}:${mark?.column}+${mark?.length}`,
  )
}

test('a correct file has no diagnostics', () => {
  expect(lintFile(fileOf(good))).toEqual([])
  expect(lintFile(fileOf(''))).toEqual([])
  expect(lintFile(fileOf(good.trimEnd()))).toEqual([])
})

describe('bytes', () => {
  test.each<[string, string | Buffer, string[]]>([
    ['a byte order mark before a comment', `\ufeff# d1\n${good}`, ['byte-order-mark-alone 1:1+3']],
    ['a byte order mark on its own line', `\ufeff\n${good}`, ['byte-order-mark-alone 1:1+3']],
    ['a byte order mark', '\ufeffglobal_defs {\n}\n', ['byte-order-mark 1:1+3']],
    ['UTF-16 LE', Buffer.from(`\ufeff${good}`, 'utf16le'), ['utf-16 1:1+1']],
    ['UTF-16 BE', Buffer.from(`\ufeff${good}`, 'utf16le').swap16(), ['utf-16 1:1+1']],
    ['UTF-16 LE without a mark', Buffer.from(good, 'utf16le'), ['utf-16 1:1+1']],
    ['UTF-16 BE without a mark', Buffer.from(good, 'utf16le').swap16(), ['utf-16 1:1+1']],
    ['a compressed file', Buffer.from('1f8b0800000000000003', 'hex'), ['not-text 1:1+1']],
    ['a program', Buffer.from('7f454c4602010100', 'hex'), ['not-text 1:1+1']],
    ['random bytes', Buffer.from(Array.from({ length: 256 }, (_, at) => at)), ['not-text 1:1+1']],
    ['a NUL', 'global_defs {\n    router_id a\0b\n}\n', ['nul-byte 2:16+1']],
    ['CR alone', good.replaceAll('\n', '\r'), ['carriage-return 1:24+1']],
    ['a CR in a line', 'global_defs {\n  router_id a\rfoo\n}\n', ['carriage-return 2:14+1']],
    ['CR LF', good.replaceAll('\n', '\r\n'), ['crlf 1:1+1']],
    ['CR LF on one line', good.replace('\n', '\r\n'), ['crlf 1:1+1']],
    ['a no-break space', 'global_defs {\n  router_id\u00a0a\n}\n', ['foreign-space 2:12+2']],
    ['a no-break space of latin1', Buffer.from('a\xa0b\n', 'latin1'), ['foreign-space 1:2+1']],
    ['a full-width space', 'weight\u30001\n', ['foreign-space 1:7+3']],
    ['a zero width space', '\u200bweight 1\n', ['invisible-character 1:1+3']],
    ['a zero width space in quotes', 'script "/bin/\u200bx"\n', ['invisible-character 1:14+3']],
    [
      'curly quotes',
      'script \u201c/bin/x\u201d\n',
      ['typographic-character 1:8+3', 'typographic-character 1:17+3'],
    ],
    ['a long dash', '192.0.2.1\u20135 80\n', ['typographic-character 1:10+3']],
    ['a line too long', `# ${'x'.repeat(1022)}\n`, ['long-line 1:1024+1']],
    ['a comment character in a path', '  path /a#b\n', ['comment-in-word 1:10+1']],
    ['a comment character in a password', '  auth_pass a!\n', ['comment-in-word 1:14+1']],
    ['a comment character after a backslash', '  script /bin/x\\#1\n', ['comment-in-word 1:16+2']],
  ])('%s', (_, content, expected) => {
    expect(placesOf(content)).toEqual(expected)
  })

  test.each([
    ['a line of the greatest length', `# ${'x'.repeat(1021)}\n`],
    ['foreign characters in a comment', '# caf\u00e9\u00a0\u201cx\u201d \u2013 \u3000\n'],
    [
      'letters of other languages',
      'notification_email_from "K\u00f6ln \u2013 \u00a0x" # \u00e4\nrouter_id \u6771\u4eac\n',
    ],
    ['comment characters in quotes', 'auth_pass "a#b!c"\n'],
    [
      'comments without a blank',
      'weight 1# two\nreal_server 192.0.2.11 80 {# first\n}#end\n}! end\npriority 100#\n',
    ],
    ['comment characters only', '#\n!!!\n ## x # y ! z\n'],
    ['a second comment character in a comment', 'weight 1 # a#b a!b\n'],
  ])('no diagnostics: %s', (_, content) => {
    expect(placesOf(content)).toEqual([])
  })
})

describe('messages', () => {
  const only = (content: string | Buffer) => {
    const [first, ...more] = lintFile(fileOf(content))
    if (first === undefined || more.length > 0) throw new Error('not one diagnostic')
    return first
  }

  test('the hint is a command with the path of the file', () => {
    expect(formatHint(only(good.replaceAll('\n', '\r\n')).hint)).toBe(`Run: sed -i 's/\\r$//' ${path}`)
    expect(formatHint(only(Buffer.from(good, 'utf16le')).hint)).toContain(
      `iconv -f UTF-16LE -t UTF-8 -o ${path}.new ${path} && cp `,
    )
    expect(formatHint(only('weight\u00a01\n').hint)).toContain(`sed -i '1s/\\xC2\\xA0/ /g' ${path}`)
  })
  test('a command for a pasted character spares comments, quoted texts and passwords', () => {
    const [code, quoted, bare] = ['status_code 200\u2013299', 'auth_pass "a\u2013b"', 'auth_pass a\u2013b']
    const lines = [code, '}', code, quoted, code, '# a\u2013b', code, bare, code]
    const addresses = lintFile(fileOf(lines.join('\n'))).map(
      ({ hint }) => /'([\d,]*)s/.exec(hint?.[0]?.command ?? '')?.[1],
    )
    expect(addresses).toEqual(['1,3', '1,3', '5', '7', '8', '9'])
  })
  test('the message counts the lines that end in CR LF', () => {
    expect(only(good.replace('\n', '\r\n')).text).toContain('1 of 7 lines')
    expect(only(good.replaceAll('\n', '\r\n')).text).toContain('all lines')
  })
  test('the message shows the part of a path that keepalived uses', () => {
    expect(only('path /a#b\n').text).toContain("'/a'")
  })
  test('a message never contains a password', () => {
    expect(JSON.stringify(only('auth_pass hunter2#x\n'))).not.toContain('hunter2')
    expect(JSON.stringify(only(`auth_pass ${'x'.repeat(1100)}\n`))).toContain('1110 bytes')
    expect(JSON.stringify(only(`${' '.repeat(1020)} auth_pass hunter2\n`))).not.toContain('hunter2')
  })
  test.each([
    ['2.3.4', 1022, undefined],
    ['2.3.4', 1023, undefined],
    ['2.3.4', 1030, "reads the rest after 1023, 'xxxxxxx', as a new line"],
    ['2.4.0', 1022, undefined],
    ['2.4.0', 1023, 'ignores it'],
    ['2.4.0', 1030, "ignores the first 1023 and reads the rest, 'xxxxxxx', as a new line"],
    ['2.4.0', 2050, "ignores the first 2046 and reads the rest, 'xxxx', as a new line"],
  ])('keepalived %s and a line of %d bytes', (version, length, effect) => {
    const [found] = lintFile(fileOf(`${'x'.repeat(length)}\n`), version)
    expect(found?.text).toBe(effect && `the line has ${length} bytes: keepalived ${effect}`)
  })
  test('after 20 places, the others are only counted', () => {
    const found = lintFile(fileOf('path /a#b\n'.repeat(1000)))
    expect(found).toHaveLength(20)
    expect(found.at(-1)?.text).toMatch(/\(and 980 places more like it\)$/)
  })
})

test('an executable main file is reported', () => {
  const file = fileOf('', 'executable')
  expect(lintFile(file)).toMatchObject([
    { rule: 'main-executable', hint: [{ command: `chmod a-x ${path}` }] },
  ])
})

test('a file that is included twice is checked once', () => {
  const file = fileOf('path /a#b\n')
  const includes = new Map([['x', [file, file, fileOf('', 'directory')]]])
  expect(lintFiles({ main: [file], includes }, '2.2.7')).toHaveLength(1)
})

test('reports about the lines of a UTF-16 file are useless', () => {
  const file = fileOf(Buffer.from(good, 'utf16le'))
  expect(unreadableFiles(lintFile(file))).toEqual(new Set([path]))
  expect(unreadableFiles(lintFile(fileOf('path /a#b\n')))).toEqual(new Set())
})

test('for any bytes, rules are known and marks are inside the file', () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 300 }), bytes => {
      const text = Buffer.from(bytes).toString('latin1')
      const lines = text.split('\n')
      for (const { rule, mark } of lintFile(fileOf(Buffer.from(bytes)))) {
        expect(Object.keys(fileRules)).toContain(rule)
        const line = lines[(mark?.line ?? 0) - 1]
        expect(line).toBeDefined()
        expect(mark?.column).toBeGreaterThan(0)
        expect((mark?.column ?? 0) - 1).toBeLessThanOrEqual(line?.length ?? 0)
      }
    }),
  )
})

test.each([
  ['CR', `${'\r'.repeat(2_000_000)}x`],
  ['one word', 'x'.repeat(2_000_000)],
  ['comment characters', 'a#'.repeat(1_000_000)],
  ['blanks', `${' '.repeat(2_000_000)}x`],
  ['NUL', 'xy\0'.repeat(700_000)],
  ['passwords', 'auth_pass auth_pass'.repeat(100_000)],
])('a line of millions of %s is read in linear time', (_, text) => {
  expect(Array.isArray(lintFile(fileOf(`a\n${text}`)))).toBe(true)
})
