import { readFileSync } from 'node:fs'
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Diagnostic } from '../../../lib/host/keepalived-conf/diagnostic.ts'
import { readConfig } from '../../../lib/host/keepalived-conf/read.ts'
import { sourcesOf } from '../../support/config-sources.ts'

const names = ['checkers', 'dr-pair', 'ipv6', 'nat-groups', 'vrrp'] as const

function linesOf(name: string): string[] {
  const path = new URL(`../../fixtures/keepalived/valid/${name}.conf`, import.meta.url)
  return readFileSync(path, 'latin1').split('\n')
}

function read(lines: readonly string[]): readonly Diagnostic[] {
  return readConfig(sourcesOf(lines.join('\n')), { configId: 'lvs1' }).diagnostics
}

/** Finds lines with only a closing brace, and the first line of their block. Line numbers start at 0. */
function findBraces(lines: readonly string[]): { at: number; begin: number }[] {
  const open: number[] = []
  const found: { at: number; begin: number }[] = []
  for (const [at, line] of lines.entries()) {
    for (const character of line.replace(/[#!].*$/, '')) {
      // An opening brace alone on its line belongs to the previous line.
      if (character === '{') open.push(line.trim() === '{' ? at - 1 : at)
      if (character !== '}') continue
      const begin = open.pop()
      if (line.trim() === '}' && begin !== undefined) found.push({ at, begin })
    }
  }
  return found
}

describe.each(names)('%s', name => {
  const lines = linesOf(name)
  const usual = new Set(read(lines).map(each => each.rule))

  test('for each missing closing brace, one diagnostic names its block and line', () => {
    for (const { at, begin } of findBraces(lines)) {
      const lost = `line ${at + 1} lost`
      const critical = read(lines.filter((_, line) => line !== at)).filter(
        ({ rule }) => rule === 'missing-brace',
      )
      expect(
        critical.map(({ mark }) => mark?.line),
        lost,
      ).toEqual([begin + 1])
      expect(critical[0]?.text, lost).toContain(`on line ${begin + 1} `)
    }
  })

  test('a closing brace that is not indented is not a missing one', () => {
    const others = findBraces(lines).flatMap(({ at }) =>
      read(lines.with(at, '}')).filter(({ rule }) => !usual.has(rule)),
    )
    expect(others).toEqual([])
  })

  test('a missing closing brace causes no other diagnostic', () => {
    const others = findBraces(lines).flatMap(({ at }) =>
      read(lines.filter((_, line) => line !== at))
        .filter(({ rule }) => rule !== 'missing-brace' && !usual.has(rule))
        .map(({ text }) => `without line ${at + 1}: ${text}`),
    )
    expect(others).toEqual([])
  })
})

test('a missing brace and the lines that it swallowed', () => {
  const lines = linesOf('dr-pair')
  const [first] = findBraces(lines).filter(({ begin }) => lines[begin]?.startsWith('vrrp_instance'))
  const found = read(lines.filter((_, at) => at !== first?.at))
  expect(found[0]).toMatchObject({
    rule: 'missing-brace',
    text: expect.stringMatching(
      /^vrrp_instance VI_WEB on line 17 .*virtual_server 192\.0\.2\.10 80 on line \d+ /,
    ),
    hint: [{ text: expect.stringMatching(/^Add \} before line \d+$/) }],
  })
  expect(found[0]?.related?.map(({ text }) => text)).toEqual(
    expect.arrayContaining([expect.stringContaining('virtual_server 192.0.2.10 443')]),
  )
})

test('reports a separate mistake besides the missing brace', () => {
  const lines = linesOf('dr-pair').map(line => line.replace('router_id', 'rooter_id'))
  const [brace] = findBraces(lines).filter(({ begin }) => lines[begin]?.startsWith('virtual_server'))
  const found = read(lines.filter((_, at) => at !== brace?.at))
  expect(found.map(each => each.rule)).toEqual(expect.arrayContaining(['missing-brace', 'unknown-keyword']))
})

test('reports a separate mistake far behind the missing brace', () => {
  const lines = [...linesOf('vrrp'), 'nonsense']
  const [brace] = findBraces(lines).filter(({ begin }) => lines[begin]?.startsWith('vrrp_script'))
  const found = read(lines.filter((_, at) => at !== brace?.at))
  expect(found.filter(({ rule }) => rule === 'unknown-keyword')).toMatchObject([
    { mark: { line: lines.length - 1 } },
  ])
})

test('reads a correct configuration after any change', () => {
  const lines = linesOf('checkers')
  const line = fc.nat(lines.length - 1)
  const edit = fc.record({
    at: line,
    from: line,
    kind: fc.constantFrom('drop', 'copy', 'swap', 'cut', 'join'),
  })
  fc.assert(
    fc.property(fc.array(edit, { minLength: 1, maxLength: 6 }), edits => {
      const changed = [...lines]
      for (const { at, from, kind } of edits) {
        const other = changed[from] ?? ''
        if (kind === 'drop') changed.splice(at, 1)
        else if (kind === 'copy') changed.splice(at, 0, other)
        else if (kind === 'swap') [changed[at], changed[from]] = [other, changed[at] ?? '']
        else if (kind === 'cut') changed[at] = changed[at]?.slice(0, from % 20) ?? ''
        else changed.splice(at, 2, `${changed[at] ?? ''} ${changed[at + 1] ?? ''}`)
      }
      const { model, diagnostics } = readConfig(sourcesOf(changed.join('\n')), { configId: 'lvs1' })
      expect(model.virtualServers.every(({ realServers }) => realServers.length > 0)).toBe(true)
      for (const { mark } of diagnostics) expect(mark?.line ?? 1).toBeLessThanOrEqual(changed.length)
    }),
    { numRuns: 200 },
  )
})
