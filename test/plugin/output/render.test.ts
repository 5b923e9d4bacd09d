import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { renderJson, renderLine, renderText } from '../../../lib/plugin/output/render.ts'
import {
  type Finding,
  group,
  makeReporter,
  metricsOf,
  override,
  state,
} from '../../../lib/plugin/result/finding.ts'
import type { Metric } from '../../../lib/plugin/result/metric.ts'
import type { State } from '../../../lib/plugin/result/state.ts'
import { anyCharacter } from '../../support/any-character.ts'
import { harmful, parseOutput } from '../../support/output.ts'
import { fix, inspect } from '../support.ts'

const plain = { service: 'VIP PING', verbosity: 0, colour: false, explainCommand: 'lvs-checks explain' }
const metric = (label: string): Metric => ({ label, value: 1, unit: 'ms', min: 0 })
const report = makeReporter({
  refused: { state: 'CRITICAL', when: '' },
  prefix: { state: 'advice', when: '' },
})
const refused = report('refused', '192.0.2.12:80 refuses', {
  actions: [inspect('Check what listens', 'ss -ltn')],
  details: ['connected from 198.51.100.7'],
  metrics: [metric('time_2')],
})
const well = state('OK', '192.0.2.11:80 answers', { metrics: [metric('time_1')] })
const slow = state('WARNING', '192.0.2.13:80 is slow')

describe('text', () => {
  test('a single statement appears only once', () => {
    expect(renderText(well, plain)).toBe('VIP PING OK - 192.0.2.11:80 answers | time_1=1ms;;;0\n')
  })
  test('the first line of a group shows its worst problem and the number of others', () => {
    expect(renderText(group('all answer', [well, slow, refused]), plain)).toBe(
      [
        'VIP PING CRITICAL - 192.0.2.12:80 refuses (and 1 more) | time_1=1ms;;;0 time_2=1ms;;;0',
        '\\_ [CRITICAL] all answer',
        '  \\_ [CRITICAL] 192.0.2.12:80 refuses',
        '    hint: Check what listens: ss -ltn',
        '    more: lvs-checks explain refused',
        '  \\_ [WARNING] 192.0.2.13:80 is slow',
        '  \\_ [OK] 192.0.2.11:80 answers',
        '',
      ].join('\n'),
    )
  })
  test('advice is counted on the first line, and shown before what is simply OK', () => {
    const hint = report('prefix', 'VIP ::1 has /64', { actions: [fix('Write: ::1/128')] })
    expect(renderText(group('all is correct', [well, hint]), plain)).toBe(
      [
        'VIP PING OK - all is correct (1 piece of advice) | time_1=1ms;;;0',
        '\\_ [OK] all is correct',
        '  \\_ [ADVICE] VIP ::1 has /64',
        '    hint: Write: ::1/128',
        '    more: lvs-checks explain prefix',
        '  \\_ [OK] 192.0.2.11:80 answers',
        '',
      ].join('\n'),
    )
    expect(renderText(hint, plain)).toBe(
      'VIP PING OK - VIP ::1 has /64 (1 piece of advice)\nhint: Write: ::1/128\nmore: lvs-checks explain prefix\n',
    )
  })
  test('a problem that --state sets to OK is still reported', () => {
    const accepted = override(group('all answer', [well, refused]), new Map([['refused', 'OK']]))
    expect(renderText(accepted, plain)).toMatch(/^VIP PING OK - 192\.0\.2\.12:80 refuses \|/)
  })
  test('a group that is OK shows its own text', () => {
    expect(renderText(group('all answer', [well]), plain)).toMatch(/^VIP PING OK - all answer \| time_1/)
  })
  test('a span is shown as file:line:column', () => {
    const span = { file: '/etc/keepalived/keepalived.conf', line: 42, column: 5 }
    const tree = group('', [state('WARNING', 'no such keyword', { span })])
    const [first, , second] = renderText(tree, plain).split('\n')
    expect(first).toMatch(/WARNING - no such keyword\. See \/etc\/keepalived\/keepalived\.conf:42:5$/)
    expect(second).toMatch(/\[WARNING\] no such keyword\. See \/etc\/keepalived\/keepalived\.conf:42:5$/)
  })
  test('spaces at the start of a sentence are removed', () => {
    expect(renderText(state('OK', '\t\0 x'), plain)).toBe('VIP PING OK - \\x00 x\n')
  })
  test('-v adds details, and only problems have hints', () => {
    const verbose = renderText(group('', [refused, { ...well, actions: [fix('nothing to do')] }]), {
      ...plain,
      verbosity: 1,
    })
    expect(verbose).toContain('\n    connected from 198.51.100.7\n')
    expect(verbose).not.toContain('nothing to do')
    expect(renderText(group('', [refused]), plain)).not.toContain('198.51.100.7')
  })
  test('each action has its own line, and no full stop follows a command', () => {
    const actions = [
      fix('Start it', 'systemctl start keepalived'),
      inspect('Find the cause', 'journalctl -u keepalived -n 50'),
    ]
    expect(renderText({ ...refused, actions }, plain)).toContain(
      '\nhint: Start it: systemctl start keepalived\nhint: Find the cause: journalctl -u keepalived -n 50\n',
    )
  })
  test('facts come last, as JSON', () => {
    const facts = { banner: 'a|b<c>\x1b\u2028' }
    const last = renderText(well, plain, facts).trimEnd().split('\n').at(-1) ?? ''
    expect(last).toMatch(/^facts: /)
    expect(last).not.toMatch(harmful)
    expect(JSON.parse(last.slice('facts: '.length))).toEqual(facts)
  })
  test('the output has colours only if they are requested', () => {
    expect(renderText(refused, { ...plain, colour: true })).toContain('\x1b[1;31mCRITICAL\x1b[0m')
    expect(renderText(refused, plain)).not.toContain('\x1b')
  })
})

describe('limits', () => {
  test('a long sentence is shortened, but not the perfdata', () => {
    const output = parseOutput(renderText({ ...refused, text: 'x'.repeat(5000) }, plain))
    expect(output.sentence.length).toBeLessThan(500)
    expect(output.perfdata).toHaveLength(1)
  })
  test('a long tree is shortened: it shows the worst findings and the number of the others', () => {
    const many = Array.from({ length: 2000 }, (_, at) => ({
      ...well,
      text: `${at} ${'x'.repeat(100)}`,
      metrics: [],
    }))
    const output = parseOutput(renderText(group('all answer', [...many, refused]), plain))
    expect(output.more[1]).toContain('192.0.2.12:80 refuses')
    expect(output.more.at(-1)).toMatch(/^… \d+ more: .* 60,000 bytes$/)
  })
  test('perfdata that is too long loses whole items, and the output reports how many', () => {
    const metrics = Array.from({ length: 5000 }, (_, at) => metric(`connections_of_real_server_${at}`))
    const output = parseOutput(renderText({ ...refused, metrics }, plain))
    expect(output.perfdata.length).toBeGreaterThan(500)
    expect(output.perfdata[0]?.label).toBe('connections_of_real_server_0')
    expect(output.more[0]).toEqual(expect.stringContaining(`${5000 - output.perfdata.length} metrics`))
  })
})

test('renderLine returns one line for any text', () => {
  const line = renderLine('VIP PING', 'UNKNOWN', `bad |\n${'x'.repeat(5000)}`)
  expect(parseOutput(line)).toMatchObject({ service: 'VIP PING', state: 'UNKNOWN', more: [] })
  expect(line.length).toBeLessThan(1100)
})

test('JSON contains the same verdict', () => {
  const tree = group('all answer', [well, refused])
  const text = renderJson(tree, { check: 'check_vip_ping', version: '1.2.3' }, { a: 1 })
  expect(text.split('\n')).toHaveLength(2)
  expect(JSON.parse(text)).toMatchObject({
    check: 'check_vip_ping',
    version: '1.2.3',
    state: 'CRITICAL',
    exitCode: 2,
    text: '192.0.2.12:80 refuses',
    perfdata: ['time_1=1ms;;;0', 'time_2=1ms;;;0'],
    finding: { kind: 'group', children: [{ state: 'OK' }, { state: 'CRITICAL', rule: 'refused' }] },
    facts: { a: 1 },
  })
})

const hostile = fc
  .string({ unit: anyCharacter, minLength: 1, maxLength: 300 })
  .filter(text => text.trim() !== '')
const anyState = fc.constantFrom<State>('OK', 'WARNING', 'CRITICAL', 'UNKNOWN')
const { tree } = fc.letrec<{ tree: Finding; leaf: Finding }>(tie => ({
  leaf: fc
    .record({ state: anyState, text: hostile, hint: hostile, detail: hostile, label: hostile })
    .map(each =>
      state(each.state, each.text, {
        actions: [fix(each.hint, each.hint)],
        details: [each.detail],
        metrics: [metric(each.label)],
      }),
    ),
  tree: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    tie('leaf'),
    fc
      .tuple(hostile, fc.array(tie('tree'), { maxLength: 6 }))
      .map(([text, children]) => group(text, children)),
  ),
}))

test('consumers read the right state and perfdata, whatever the texts contain', () => {
  fc.assert(
    fc.property(tree, fc.integer({ min: 0, max: 3 }), fc.json(), (finding, verbosity, facts) => {
      const output = parseOutput(
        renderText(finding, { ...plain, verbosity }, verbosity > 2 ? facts : undefined),
      )
      expect(output.state).toBe(finding.state)
      expect(output.perfdata).toHaveLength(metricsOf(finding).length)
    }),
  )
})

test('the JSON is valid and harmless, whatever the texts contain', () => {
  fc.assert(
    fc.property(tree, finding => {
      const text = renderJson(finding, { check: 'x' })
      expect(text.slice(0, -1)).not.toMatch(harmful)
      expect(text).not.toContain('|')
      expect(JSON.parse(text)).toMatchObject({ state: finding.state })
    }),
  )
})
