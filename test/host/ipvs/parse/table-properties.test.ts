import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { parseTable } from '../../../../lib/host/ipvs/parse/parse-table.ts'
import type { Table } from '../../../../lib/host/ipvs/parse/table.ts'
import { anyCharacter } from '../../../support/any-character.ts'
import { table } from './arbitrary.ts'
import { renderList, renderProc, renderSave } from './render.ts'
import { shownBy } from './shown.ts'

interface Format {
  readonly name: string
  readonly source: Table['source']
  readonly titles: number
  render(value: Table): string
  shown(value: Table): Table
}

/** render.ts writes this tunnel. */
const gue = { type: 'gue', port: 6080 } as const

const formats: readonly Format[] = [
  {
    ...{ name: '/proc/net/ip_vs', source: 'proc', titles: 3 },
    render: value => renderProc(value),
    shown: value => shownBy(value, 'proc'),
  },
  {
    ...{ name: 'ipvsadm -Sn', source: 'save', titles: 0 },
    render: renderSave,
    shown: value => shownBy(value, 'save', gue),
  },
  {
    ...{ name: 'ipvsadm -Ln', source: 'list', titles: 3 },
    render: value => renderList(value),
    shown: value => shownBy(value, 'list'),
  },
  {
    ...{ name: 'ipvsadm -Ln --tun-info', source: 'list', titles: 3 },
    render: value => renderList(value, true),
    shown: value => shownBy(value, 'list', gue),
  },
]

describe.each(formats)('$name', ({ source, titles, render, shown }) => {
  test('parses any table back to the same table', () => {
    fc.assert(
      fc.property(table, value => {
        expect(parseTable(render(value), source)).toEqual({ table: shown(value) })
      }),
    )
  })

  test('accepts Windows line ends', () => {
    fc.assert(
      fc.property(table, value => {
        const text = render(value)
        expect(parseTable(text.replaceAll('\n', '\r\n'), source)).toEqual(parseTable(text, source))
      }),
    )
  })

  test('reports truncated text, unless the cut is at a line end: then it returns the first services', () => {
    fc.assert(
      fc.property(table, fc.nat(), (value, where) => {
        const text = render(value)
        const start = text.slice(0, where % (text.length + 1))
        const { table: found } = parseTable(start, source)
        const whole = start === '' ? titles === 0 : start.endsWith('\n') && start.split('\n').length > titles
        expect(found === undefined).toBe(!whole)
        if (found === undefined) return
        const all = [...shown(value).services.values()]
        for (const [at, { servers }] of [...found.services.values()].entries()) {
          expect(servers).toEqual(all[at]?.servers.slice(0, servers.length))
        }
      }),
    )
  })

  test('reports a line that occurs twice', () => {
    fc.assert(
      fc.property(table, fc.nat(), (value, where) => {
        const lines = render(value).split('\n').slice(0, -1)
        fc.pre(lines.length > titles)
        const at = titles + (where % (lines.length - titles))
        const text = [...lines.slice(0, at + 1), ...lines.slice(at)].map(line => `${line}\n`).join('')
        // A second mark without real servers looks like the same mark for the other family.
        const isMark = source === 'proc' && lines[at]?.startsWith('FWM') === true
        expect(parseTable(text, source).problem === undefined && !isMark).toBe(false)
      }),
    )
  })
})

describe('any text', () => {
  const piece = fc.constantFrom(
    ...[
      'TCP  ',
      'FWM  ',
      '  -> ',
      '-A ',
      '-a ',
      '-t ',
      '-r ',
      '-f ',
      '[',
      ']',
      ':',
      '\n',
      '\r\n',
      ' ',
      '\t',
      '\0',
    ],
    ...[
      '192.0.2.1:80',
      '[2001:db8::1]:80',
      'C0000201:0050',
      'Route',
      'persistent',
      '1',
      '-p',
      '-M',
      'ops',
      '=',
      '#',
    ],
    'IP Virtual Server version 1.2.1 (size=4096)\nProt LocalAddress:Port Scheduler Flags\n',
    '  -> RemoteAddress:Port Forward Weight ActiveConn InActConn\n',
    '  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn\n',
  )
  const text = fc.oneof(
    fc.string({ unit: anyCharacter, maxLength: 300 }),
    fc.array(piece, { maxLength: 40 }).map(pieces => pieces.join('')),
  )

  test('is a table or has a problem', () => {
    const sources = fc.constantFrom('proc' as const, 'save' as const, 'list' as const, undefined)
    fc.assert(
      fc.property(text, sources, (words, source) => {
        const { table: found, problem } = parseTable(words, source)
        expect(found === undefined).toBe(problem !== undefined)
        expect(problem?.text ?? '').not.toMatch(/[\n\r\0]|undefined/)
        expect(problem?.line ?? 1).toBeGreaterThan(0)
      }),
      { numRuns: 1_000 },
    )
  })
})
