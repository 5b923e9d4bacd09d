import { describe, expect, test } from 'vitest'
import { explain } from '../../../../lib/cluster/commands/explain/explain.ts'
import { guideNames, readGuide } from '../../../../lib/cluster/commands/explain/troubleshooting-guides.ts'
import { checks } from '../../../support/contract.ts'
import { commandsOf, explainedRules, pages } from './steps.ts'

const runExplain = (...words: readonly string[]) => explain(words, checks, pages)
const rules = checks.flatMap(({ name, rules }) => Object.keys(rules).map(rule => ({ check: name, rule })))

describe('lvs-checks explain', () => {
  test('without arguments: lists the checks and the objects', () => {
    const { exitCode, stdout } = runExplain()
    expect(exitCode).toBe(0)
    for (const word of [...checks.map(({ name }) => name), ...guideNames])
      expect(stdout).toMatch(new RegExp(`^  ${word}( |$)`, 'm'))
  })

  test.each(checks)('$name lists its rules with their states', ({ name, rules: own }) => {
    const { exitCode, stdout } = runExplain(name)
    expect(exitCode).toBe(0)
    for (const [id, { state }] of Object.entries(own))
      expect(stdout).toContain(`\n  ${id} (${state === 'range' ? 'by thresholds' : state})\n`)
  })

  test.each(explainedRules)(
    '$check $rule shows its remedy, and the text fits a terminal',
    ({ check, rule, remedy }) => {
      const { exitCode, stdout } = runExplain(check, rule)
      expect(exitCode).toBe(0)
      expect(stdout).toMatch(new RegExp(`^${rule} of ${check}: `))
      for (const title of ['When', 'What it means', 'How to confirm it', 'How to fix it'])
        expect(stdout).toContain(`\n${title}\n`)
      expect(tooWide(stdout, commandsOf([...remedy.confirm, ...remedy.fix]))).toEqual([])
    },
  )

  test.each(guideNames)('%s prints the whole troubleshooting guide, and the text fits a terminal', word => {
    const { exitCode, stdout } = runExplain(word)
    expect(exitCode).toBe(0)
    const listWords = (text: string) => text.match(/\w+/g)
    const [, page = ''] = /^# (.*)^---$/ms.exec(pages.get(word) ?? '') ?? []
    expect(listWords(stdout.replace(/^Run the commands.*/m, ''))).toEqual(listWords(page))
    const steps = readGuide(word, pages).stages.flatMap(({ steps }) => steps)
    expect(tooWide(stdout, commandsOf(steps))).toEqual([])
  })

  test('prints the limits of a rule', () => {
    const remedy = 'What it means: Loss.\nTo confirm it:\n- Ping.\nTo fix it:\n1. Replace the cable.'
    const own = new Map([['loss', `## check_vip_ping\n${remedy}\nLimits:\n- Five packets.`]])
    expect(explain(['check_vip_ping', 'loss'], checks, own).stdout).toContain('\nLimits\n  Five packets.\n')
  })

  test('door leads to the privileged helper', () => {
    expect(runExplain('door')).toEqual({
      exitCode: 0,
      stdout: expect.stringContaining('lvs-checks docs door'),
    })
  })

  test('a rule of several checks is explained for each check', () => {
    const having = rules.filter(({ rule }) => rule === 'config-unreadable')
    const { stdout } = runExplain('config-unreadable')
    expect(having.length).toBeGreaterThan(2)
    for (const { check } of having) expect(stdout).toContain(`config-unreadable of ${check}: UNKNOWN\n`)
  })

  test('mentions if keepalived itself does not report a mistake', () => {
    const { rules = {} } = checks.find(({ name }) => name === 'check_keepalived_config') ?? {}
    const [rule] = Object.entries(rules).filter(([, { silence }]) => silence !== undefined)
    const { stdout } = runExplain('check_keepalived_config', rule?.[0] ?? '')
    expect(stdout.replaceAll(/\s+/g, ' ')).toContain(rule?.[1].silence)
  })

  test('no rule has the name of an object or of a check', () => {
    const words = [...guideNames, ...checks.map(({ name }) => name)]
    expect(rules.filter(({ rule }) => words.includes(rule))).toEqual([])
  })
})

test.each([
  [['keepalived-not-runing'], "'keepalived-not-runing'", 'keepalived-not-running?'],
  [['check_lvs_directer'], "'check_lvs_directer'", 'check_lvs_director?'],
  [['qqqq'], "'qqqq'", 'lvs-checks explain CHECK'],
  [['check_vip_pink', 'loss'], "'check_vip_pink'", 'check_vip_ping?'],
  [['check_vip_ping', 'los'], "'los'", 'loss?'],
  [['check_vip_ping', 'toString'], "'toString'", 'lvs-checks explain check_vip_ping'],
  [['check_vip_ping', 'loss', 'slow'], 'RULE', 'CHECK RULE'],
])('%j is unknown: one line suggests what to type', (words, ...names) => {
  const { exitCode, stdout } = runExplain(...words)
  expect(exitCode).toBe(3)
  expect(stdout).toMatch(/^LVS UNKNOWN - .*\n$/)
  for (const name of names) expect(stdout).toContain(name)
})

/** Lines that do not fit a terminal of 80 columns. Commands may be longer, because readers copy them. */
function tooWide(stdout: string, commands: readonly string[]): string[] {
  return stdout.split('\n').filter(line => line.length > 79 && !commands.some(each => line.endsWith(each)))
}
