import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Keywords, RootKeywords } from '../../../lib/host/keepalived-conf/keyword.ts'
import { parse } from '../../../lib/host/keepalived-conf/parse.ts'
import type { Statement } from '../../../lib/host/keepalived-conf/tree.ts'
import { formatHint } from '../../../lib/plugin/result/action.ts'
import { sourcesOf } from '../../support/config-sources.ts'

// With these small tables, the tests do not depend on the real keywords.
const line = {}
const realServer: Keywords = {
  weight: { missing: 'exits' },
  TCP_CHECK: { shape: 'block', children: { connect_timeout: line, connect_port: line } },
}
const virtualServer: Keywords = {
  lb_algo: line,
  lb_kind: line,
  protocol: line,
  ops_new: { since: '2.3.0' },
  real_server: {
    shape: 'block',
    children: realServer,
    refuse: words => (words.length < 3 ? { rule: 'invalid-real-server', text: 'no port' } : undefined),
  },
}
const vrrp: Keywords = {
  state: line,
  interface: line,
  priority: line,
  virtual_ipaddress: { shape: 'values' },
}
const keywords: RootKeywords = {
  global_defs: {
    shape: 'block',
    children: { router_id: line },
    processes: ['parent', 'vrrp', 'checker', 'bfd'],
  },
  vrrp_instance: { shape: 'block', children: vrrp, processes: ['vrrp'] },
  virtual_server: { shape: 'block', children: virtualServer, processes: ['checker'] },
}

const read = (text: string, version?: string) =>
  parse(sourcesOf(text), { configId: 'd1', keywords, ...(version === undefined ? {} : { version }) })

/** Converts `a b { c }` to `['a b', 'c']`: the words, then the content of the block. */
function show(statements: readonly Statement[]): unknown[] {
  return statements.map(({ words, block }) => {
    const text = words.map(word => word.text).join(' ')
    return block === undefined
      ? text
      : [text, ...(block.kind === 'skipped' ? ['skipped'] : show(block.statements))]
  })
}
const trees = (text: string) => {
  const { trees } = read(text)
  return { vrrp: show(trees.vrrp.statements), checker: show(trees.checker.statements) }
}
/** All diagnostics as `line rule`. */
const rulesOf = (text: string, version?: string) =>
  read(text, version).diagnostics.map(({ rule, mark }) => `${mark?.line ?? '-'} ${rule}`)

const good = `global_defs {
  router_id d1
}
vrrp_instance VI_1 {
  state MASTER
  virtual_ipaddress {
    192.0.2.10/24 dev eth0
    192.0.2.11
  }
}
virtual_server 192.0.2.10 80 {
  lb_algo rr
  real_server 192.0.2.21 80 {
    weight 1
    TCP_CHECK {
      connect_timeout 3
    }
  }
  real_server 192.0.2.22 80 {
    weight 2
  }
}
`

describe('each process has its own tree', () => {
  test('of a good configuration', () => {
    expect(rulesOf(good)).toEqual([])
    expect(trees(good)).toEqual({
      vrrp: [
        ['global_defs', 'router_id d1'],
        ['vrrp_instance VI_1', 'state MASTER', ['virtual_ipaddress', '192.0.2.10/24 dev eth0', '192.0.2.11']],
      ],
      checker: [
        ['global_defs', 'router_id d1'],
        [
          'virtual_server 192.0.2.10 80',
          'lb_algo rr',
          ['real_server 192.0.2.21 80', 'weight 1', ['TCP_CHECK', 'connect_timeout 3']],
          ['real_server 192.0.2.22 80', 'weight 2'],
        ],
      ],
    })
  })
  test.each([
    ['braces on lines of their own', good.replace(/ \{/g, '\n{')],
    ['all on few lines', good.replace(/\{\n\s*/g, '{ ').replace(/\n\s*\}/g, ' }')],
    ['CRLF', good.replace(/\n/g, '\r\n')],
    ['comments', good.replace(/\n/g, ' # x\n! y\n')],
    ['braces without blanks', good.replace(/ \{/g, '{')],
  ])('the trees do not change with %s', (_, text) => {
    expect(rulesOf(text)).toEqual([])
    expect(trees(text)).toEqual(trees(good))
  })
  test('words and blocks have a line and a column', () => {
    const [, server] = read(good).trees.checker.statements
    expect(server?.words[1]?.mark).toEqual({ file: 'keepalived.conf', line: 11, column: 16, length: 10 })
    expect(server?.block?.close).toMatchObject({ line: 22, column: 1 })
  })
})

describe('a missing brace', () => {
  test('of global_defs: a start ignores all later blocks, but a reload only the first', () => {
    const text = `global_defs {\nrouter_id d1\n\nvrrp_script A {\nscript "/bin/true"\n}\nvrrp_script B {\nscript "/bin/true"\n}\n`
    expect(parse(sourcesOf(text), { configId: 'd1' }).diagnostics[0]).toMatchObject({
      rule: 'missing-brace',
      hint: [{ text: 'Add } before line 4' }, { text: expect.stringMatching(/ reload .*vrrp_script A/) }],
    })
  })

  const lose = (number: number) =>
    good
      .split('\n')
      .filter((_, at) => at !== number - 1)
      .join('\n')

  test.each([
    [3, 'global_defs', 1, 'vrrp_instance VI_1 on line 3'],
    [9, 'virtual_ipaddress', 6, 'virtual_server 192.0.2.10 80 on line 10'],
    [10, 'vrrp_instance VI_1', 4, 'virtual_server 192.0.2.10 80 on line 10'],
    [17, 'TCP_CHECK', 15, 'line 17'],
    [18, 'real_server 192.0.2.21 80', 13, 'real_server 192.0.2.22 80 on line 18'],
    [21, 'real_server 192.0.2.22 80', 19, 'line 21'],
    [22, 'virtual_server 192.0.2.10 80', 11, 'the end of the configuration'],
  ])('on line %i has one cause: %s', (number, block, begin, swallowed) => {
    const [cause, ...others] = read(lose(number)).diagnostics
    expect(others).toEqual([])
    expect(cause).toMatchObject({ rule: 'missing-brace', mark: { line: begin } })
    expect(cause?.text).toContain(`${block} on line ${begin} `)
    expect(cause?.text).toContain(swallowed)
  })
  test('hides the same blocks from each process as in keepalived', () => {
    expect(trees(lose(10)).checker).toEqual([['global_defs', 'router_id d1']])
    expect(trees(lose(10)).vrrp).toHaveLength(2)
    expect(trees(lose(22)).checker).toEqual(trees(good).checker)
  })
  test('is found without indentation, because each keyword belongs to a certain block', () => {
    const flat = lose(18).replace(/^ +/gm, '')
    expect(rulesOf(flat)).toEqual(['13 missing-brace'])
    expect(read(flat).diagnostics[0]?.text).toContain('real_server 192.0.2.22 80 on line 18')
  })
  test('lists the swallowed lines with their places', () => {
    const [found] = read(lose(3)).diagnostics
    expect(formatHint(found?.hint)).toBe('Add } before line 3')
    expect(found?.related?.map(({ mark, text }) => [mark.line, text])).toEqual(
      expect.arrayContaining([
        [3, expect.stringContaining('vrrp_instance VI_1')],
        [4, expect.stringMatching(/'state' .*global_defs/)],
      ]),
    )
  })
})

describe('other mistakes', () => {
  test.each([
    ['a brace too many', `${good}}\n`, '23 no-effect', []],
    [
      'an opening brace lost',
      good.replace('80 {\n  lb', '80\n  lb'),
      '11 missing-open-brace',
      ['192.0.2.10 80'],
    ],
    [
      'a word mistyped',
      good.replace('lb_algo', 'lb_allgo'),
      '12 unknown-keyword',
      ["'lb_allgo'", '192.0.2.10 80'],
    ],
    [
      'a block mistyped',
      good.replace('TCP_CHECK', 'TCP_CHEK'),
      '15 unknown-block',
      ["'TCP_CHEK'", '192.0.2.21 80'],
    ],
    [
      'two statements on a line',
      good.replace('weight 1\n    TCP', 'weight 1 TCP'),
      '14 unexpected-brace',
      ["'weight 1 TCP_CHECK'"],
    ],
    ['a value missing', good.replace('weight 2', 'weight'), '20 missing-parameter', ['weight']],
    ['a quote lost', good.replace('MASTER', '"MASTER'), '5 unmatched-quote', []],
  ])('%s', (_, text, rule, named) => {
    expect(rulesOf(text)).toEqual([rule])
    for (const each of named) expect(read(text).diagnostics[0]?.text).toContain(each)
  })

  test.each([
    ['lb_allgo rr', ['lb_algo']],
    ['LB_ALGO rr', ['lb_algo', 'case']],
    ['weight 1', ['in real_server']],
    ['router_id x', ['in global_defs']],
    ['conect_port 80', ['connect_port', 'in TCP_CHECK']],
    ['qqqqqqqq', ['man keepalived.conf']],
  ])('%j in a virtual server: a hint with %j', (text, named) => {
    const [found, ...others] = read(`virtual_server 192.0.2.10 80 {\n${text}\n}`).diagnostics
    expect(others).toEqual([])
    for (const each of named) expect(formatHint(found?.hint)).toContain(each)
  })
  test('skips a refused block and reads the next one', () => {
    const text = good.replace('192.0.2.21 80', '192.0.2.21')
    expect(read(text).diagnostics.map(each => each.rule)).toEqual(['invalid-real-server'])
    expect(trees(text).checker[1]).toEqual([
      'virtual_server 192.0.2.10 80',
      'lb_algo rr',
      ['real_server 192.0.2.21', 'skipped'],
      ['real_server 192.0.2.22 80', 'weight 2'],
    ])
  })
  test('an earlier version does not know a later keyword', () => {
    const text = good.replace('lb_algo rr', 'ops_new')
    expect(rulesOf(text)).toEqual([])
    expect(rulesOf(text, '2.3.0')).toEqual([])
    expect(rulesOf(text, '2.2.7')).toHaveLength(1)
    expect(formatHint(read(text, '2.2.7').diagnostics[0]?.hint)).toContain('keepalived 2.3.0')
  })
})

describe('any text', () => {
  const fragment = fc.constantFrom(
    ...[
      'global_defs',
      'vrrp_instance VI',
      'virtual_server 192.0.2.1 80',
      'real_server 192.0.2.2 80',
      'virtual_ipaddress',
    ],
    ...[
      ' {',
      '{',
      '}',
      '\n',
      ' ',
      '"',
      '\\\n',
      '#',
      '!',
      '$A=',
      '$A',
      '${A}',
      '@d1 ',
      '@^x ',
      '~SEQ(i,3) ',
      '~LST(i,a,b) ',
    ],
    ...['weight', 'TCP_CHECK', 'include x.conf', '\0', '\r', '\u00ff', 'lb_algo rr', 'state X'],
  )
  test('parses without an exception, and each diagnostic has a place in the text', () => {
    fc.assert(
      fc.property(fc.array(fragment, { maxLength: 60 }), parts => {
        const text = parts.join('')
        const lines = text.split('\n')
        for (const { mark } of read(text).diagnostics) {
          if (mark === undefined) continue
          expect(mark.line).toBeLessThanOrEqual(lines.length)
          expect(mark.column + mark.length - 1).toBeLessThanOrEqual((lines[mark.line - 1]?.length ?? 0) + 1)
        }
      }),
      { numRuns: 1000 },
    )
  })
  test('parses any bytes', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 400 }), bytes => {
        expect(read(Buffer.from(bytes).toString('latin1')).lines).toBeGreaterThanOrEqual(0)
      }),
    )
  })
  test.each([
    ['nested blocks', 'a {\n'.repeat(100_000)],
    ['closing braces', '}'.repeat(300_000)],
    ['opening braces', '{'.repeat(300_000)],
    ['one word', 'x'.repeat(1_000_000)],
    ['quotes', '"'.repeat(1_000_000)],
    ['dollars', '${A'.repeat(300_000)],
    ['virtual servers that never end', 'virtual_server 192.0.2.1 80 {\n'.repeat(40_000)],
    ['unknown lines', 'foo bar\n'.repeat(130_000)],
  ])('a megabyte of %s ends', (_, text) => {
    expect(read(text).diagnostics.length).toBeGreaterThan(0)
  })
})
