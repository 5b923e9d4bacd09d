import { describe, expect, test } from 'vitest'
import { includeKey } from '../../../../lib/host/keepalived-conf/sources.ts'
import { expand } from '../../../../lib/host/keepalived-conf/syntax/expand.ts'
import { sourceFile, sourcesOf } from '../../../support/config-sources.ts'

function linesOf(text: string, version = '2.2.7') {
  return expand(sourcesOf(text), 'd1', version).lines.map(line => line.text)
}
function rulesOf(text: string, includes = {}) {
  return expand(sourcesOf(text, includes), 'd1').diagnostics.map(
    ({ rule, mark }) => `${rule} ${mark?.file}:${mark?.line}:${mark?.column}`,
  )
}

describe('definitions', () => {
  test.each([
    ['in braces anywhere', '$A=1\na${A}b', ['a1b']],
    ['without braces before a blank, a comma, a bracket, the end', '$A=1\n$A $A,b $A) $A', ['1 1,b 1) 1']],
    ['without braces before another character: not replaced', '$A=1\nx $A/24 $A-b', ['x $A/24 $A-b']],
    ['a definition inside it is replaced where it is used', '$A=${B}\n$B=2\nx $A', ['x 2']],
    ['defined twice: the last one counts', '$A=1\n$A=2\nx $A', ['x 2']],
    ['a blank before =: not a definition', '$A = 1\nx', ['$A = 1', 'x']],
    ['indented', '  $A=1\nx $A', ['x 1']],
    ['with a comment after it', '$A=1 # one\nx $A', ['x 1']],
    ['between quotes too', '$A=1\nx "${A}"', ['x "1"']],
    [
      'as a keyword and a brace',
      '$A=real_server 192.0.2.11 80 {\n$A\n}',
      ['real_server 192.0.2.11 80', '{', '}'],
    ],
  ])('%s', (_, text, lines) => expect(linesOf(text)).toEqual(lines))

  test.each([
    ['several lines', '$M= \\\n one \\\n two\nx\n$M', ['x', 'one', 'two']],
    ['a comment with a backslash continues it', '$M= \\\n one \\\n # no \\\n two\n$M', ['one', 'two']],
    ['a blank line ends it', '$M= \\\n one \\\n\n two\n$M', ['two', 'one']],
    ['a comment ends it', '$M= \\\n one \\\n # no\n two\n$M', ['two', 'one']],
    ['inside each other', '$I= \\\n i1 \\\n i2\n$M= \\\n m1 \\\n $I \\\n m2\n$M', ['m1', 'i1', 'i2', 'm2']],
    ['not at the end of a line: not replaced', '$M= \\\n one \\\n two\n$M x', ['$M x']],
    ['after a brace', '$M= \\\n one \\\n two\nx { ${M}\n}', ['x', '{', 'one', 'two', '}']],
  ])('a definition of several lines: %s', (_, text, lines) => expect(linesOf(text)).toEqual(lines))

  test.each([
    ['${_PWD}/x', '/etc/keepalived/x'],
    ['a ${_INSTANCE}', 'a d1'],
    ['a${_HASH}b', 'a#b'],
    ['a${_BANG}b', 'a!b'],
    ['a ${_RANDOM 3 9}', 'a 3'],
  ])('a built-in definition: %s', (text, line) => expect(linesOf(text)).toEqual([line]))

  test.each([
    ['never defined', 'x ${NO}', ['undefined-definition keepalived.conf:1:3']],
    ['the wrong character after it', '$A=1\nx $A/24', ['undefined-definition keepalived.conf:2:3']],
    ['a definition that uses itself', '$A=$A\nx $A', ['definition-loop keepalived.conf:2:1']],
    ['a definition that uses itself and grows', '$A=x$A\nx $A', ['definition-loop keepalived.conf:2:1']],
    ['two definitions that use each other', '$A=$B\n$B=$A\nx $A', ['definition-loop keepalived.conf:3:1']],
    [
      'a definition of several lines that uses itself',
      '$A= \\\n a \\\n $A\n$A',
      ['definition-loop keepalived.conf:4:1'],
    ],
    ['a dollar that does not begin a name', 'regex "^a$" $1', []],
  ])('reports: %s', (_, text, rules) => expect(rulesOf(text)).toEqual(rules))
})

describe('conditions', () => {
  test.each([
    ['@d1 a', ['a']],
    ['@d2 a', []],
    ['@^d2 a', ['a']],
    ['@^d1 a', []],
    ['  @d1   a', ['a']],
    ['@d1', []],
    ['@d a', []],
    ['@d1 $A=1\nx $A', ['x 1']],
    ['$I=@d1\n$I a', ['a']],
    ['x { @d1 a\n}', ['x', '{', 'a', '}']],
  ])('%j', (text, lines) => expect(linesOf(text)).toEqual(lines))
  test('the result lists each condition and whether it was met', () => {
    expect([...expand(sourcesOf('@d1 a\n@d2 b\n@^d2 c'), 'd1').conditions]).toEqual([
      ['@d1', true],
      ['@d2', false],
      ['@^d2', true],
    ])
  })
})

describe('sequences', () => {
  test.each([
    ['~SEQ(i,3) w$i x', ['w1 x', 'w2 x', 'w3 x']],
    ['~SEQ(i,3) w${i}', ['w1', 'w2', 'w3']],
    ['~SEQ(i,2,4) w $i', ['w 2', 'w 3', 'w 4']],
    ['~SEQ(i,4,-2,0) w $i', ['w 4', 'w 2', 'w 0']],
    ['~SEQ(i,-2) w $i', ['w -1', 'w -2']],
    ['~SEQx(i,9,11) w $i', ['w 9', 'w a', 'w b']],
    ['~SEQ(i,0x10,0x11) w $i', ['w 16', 'w 17']],
    ['$N=2\n~SEQ(i,$N) w $i', ['w 1', 'w 2']],
    ['~SEQ(i,2) ~SEQ(j,2) w${i}${j}', ['w11', 'w12', 'w21', 'w22']],
    ['~LST(n,a,b) w $n', ['w a', 'w b']],
    ['~LST({n,m},{1,2},{3,4}) w${n}${m}', ['w12', 'w34']],
    ['~SEQ(i,2) rs $i {\nw\n}', ['rs 1', '{', 'rs 2', '{', 'w', '}']],
    ['$B= \\\n rs $i { \\\n }\n~SEQ(i,2) ${B}', ['rs 1', '{', '}', 'rs 2', '{', '}']],
  ])('%j', (text, lines) => {
    expect(linesOf(text)).toEqual(lines)
  })
  test.each([
    '~SEQ',
    '~SEQ(',
    '~SEQ(i) x',
    '~SEQ(i,a) x',
    '~SEQ(i,1,0,3) x',
    '~SEQ(i,1,-1,3) x',
    '~SEQx(i,-1) x',
    '~LST(n) x',
    '~SEQ(i,1,2,3,4) x',
  ])('%j is reported as invalid', text => {
    expect(rulesOf(text)).toEqual(['bad-sequence keepalived.conf:1:1'])
    expect(linesOf(text)).toEqual([])
  })
})

describe('includes', () => {
  test('are read in their place, inside a block too', () => {
    const includes = { 'b.conf': [sourceFile('b.conf', 'inner\n')] }
    const { lines } = expand(sourcesOf('a {\n include b.conf\n}', includes), 'd1')
    expect(lines.map(line => line.text)).toEqual(['a', '{', 'inner', '}'])
  })
  test('each line has the name of its file', () => {
    const { lines } = expand(
      sourcesOf('include b.conf\nx', { 'b.conf': [sourceFile('b.conf', '\ninner')] }),
      'd1',
    )
    expect(lines.map(({ file, line }) => [file, line])).toEqual([
      ['b.conf', 2],
      ['keepalived.conf', 2],
    ])
  })
  test('unread files are requested, relative to the directory of the including file', () => {
    const inner = { ...sourceFile('/srv/lvs/b.conf', 'include c/*.conf\n') }
    const { wanted } = expand(
      sourcesOf('include b.conf\n@d1 include ${_PWD}/d.conf # x', { 'b.conf': [inner] }),
      'd1',
    )
    expect(wanted).toEqual([
      { folder: '/srv/lvs', pattern: 'c/*.conf' },
      { folder: '/etc/keepalived', pattern: '/etc/keepalived/d.conf' },
    ])
  })
  test.each(['include', 'includer', 'includem', 'includew', 'includeb', 'includea'])('%s', word => {
    expect(expand(sourcesOf(`${word} b.conf`), 'd1').wanted).toEqual([
      { folder: '/etc/keepalived', pattern: 'b.conf' },
    ])
  })
  test.each(['includet b.conf', 'include', 'included b.conf', '"include" b.conf'])(
    '%j is not an include',
    text => {
      expect(expand(sourcesOf(text), 'd1').wanted).toEqual([])
    },
  )
  test.each([
    ['missing', [], ['include-missing keepalived.conf:1:9']],
    ['executable', [sourceFile('b.conf', '', 'executable')], ['include-skipped keepalived.conf:1:9']],
    ['a directory', [sourceFile('b.conf', '', 'directory')], ['include-skipped keepalived.conf:1:9']],
    ['unreadable', [sourceFile('b.conf', '', 'unreadable')], ['include-unreadable keepalived.conf:1:9']],
    ['itself', [sourceFile('keepalived.conf', 'x')], ['include-cycle keepalived.conf:1:9']],
    ['a FIFO', [sourceFile('b.conf', '', 'irregular')], ['include-skipped keepalived.conf:1:9']],
    ['a link to /dev/null', [{ ...sourceFile('b.conf', '', 'irregular'), identity: '/dev/null' }], []],
    ['a readable file', [sourceFile('b.conf', 'x')], []],
  ] as const)('%s', (_, files, rules) =>
    expect(rulesOf('include b.conf', { 'b.conf': files })).toEqual(rules),
  )
  test('a pattern without a match has a different rule than a missing file', () => {
    expect(rulesOf('include *.conf', { '*.conf': [] })).toEqual(['include-no-match keepalived.conf:1:9'])
  })
  test('the hint for quotes or several paths shows the correct line', () => {
    const { diagnostics } = expand(
      sourcesOf('include "b.conf"\ninclude b c', { '"b.conf"': [], 'b c': [] }),
      'd1',
    )
    expect(diagnostics.map(each => each.hint?.[0]?.text)).toEqual([
      expect.stringMatching(/: include b\.conf$/),
      expect.stringContaining('one include for each file'),
    ])
  })
})

describe('lines of the file', () => {
  test.each([
    ['CRLF', 'a\r\nb\r\n', ['a', 'b']],
    ['CR alone: one line', 'a\rb', ['a\rb']],
    ['a NUL ends its line', 'a\0b\nc', ['a', 'c']],
    ['no newline at the end', 'a\nb', ['a', 'b']],
    ['an empty file', '', []],
    ['a line is cut after 1023 bytes', `#${'x'.repeat(1022)} tail\nb`, ['tail', 'b']],
  ])('%s', (_, text, lines) => expect(linesOf(text)).toEqual(lines))
  test('all main files are read', () => {
    const sources = { main: [sourceFile('a.conf', 'a'), sourceFile('b.conf', 'b')], includes: new Map() }
    expect(expand(sources, 'd1').lines.map(line => line.text)).toEqual(['a', 'b'])
  })
})

describe('since 2.4.0', () => {
  const nul = 'a\0b\nc\0d'
  const long = `${'x'.repeat(1023)} tail`
  test.each([
    ['@id out of a definition is not a condition', '$I=@d1\n$I a', ['a'], ['@d1 a']],
    ['a definition in another one is replaced', '$A=${B}\n$B=2\nx $A', ['x 2'], ['x 2']],
    ['a definition does not become a definition', '$A=$B=2\n$A\nx $B', ['x 2'], ['$B=2', 'x $B']],
    [
      'a comment ends a definition of several lines',
      '$M= \\\n one \\\n # no \\\n two\n$M',
      ['one', 'two'],
      ['two', 'one'],
    ],
    ['a line with a NUL is ignored, but not the last one', nul, ['a', 'c'], ['c']],
    ['the first 1023 bytes of a longer line are ignored', long, ['x'.repeat(1023), 'tail'], ['tail']],
    ['so is a line of 1023 bytes', `${'x'.repeat(1023)}\na`, ['x'.repeat(1023), 'a'], ['a']],
    ['a line of 1022 bytes is read', 'x'.repeat(1022), ['x'.repeat(1022)], ['x'.repeat(1022)]],
  ])('%s', (_, text, before, after) => {
    expect(linesOf(text, '2.3.4')).toEqual(before)
    expect(linesOf(text, '2.4.0')).toEqual(after)
  })
})

describe('the line limit stops', () => {
  test('nested sequences', () => {
    const { diagnostics, lines } = expand(sourcesOf('~SEQ(a,1000) ~SEQ(b,1000) ~SEQ(c,1000) x'), 'd1')
    expect(diagnostics.map(each => each.rule)).toEqual(['too-much'])
    expect(lines.length).toBeLessThanOrEqual(400_000)
  })
  test('files that each include the next one ten times', () => {
    const files = Array.from({ length: 9 }, (_, at) =>
      sourceFile(`${at}.conf`, `include ${at + 1}.conf\n`.repeat(10)),
    )
    const includes = new Map(
      files.map(file => [includeKey({ folder: '/etc/keepalived', pattern: file.path }), [file]]),
    )
    includes.set(includeKey({ folder: '/etc/keepalived', pattern: '9.conf' }), [sourceFile('9.conf', 'x\n')])
    const { diagnostics } = expand(
      { main: [sourceFile('keepalived.conf', 'include 0.conf')], includes },
      'd1',
    )
    expect(diagnostics.map(each => each.rule)).toEqual(['too-much'])
  })
})
