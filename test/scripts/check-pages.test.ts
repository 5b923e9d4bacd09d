import { describe, expect, test } from 'vitest'
import { parts } from '../../lib/checks/registry.ts'
import { readCall } from '../../lib/plugin/run/call.ts'
import { splitWords } from '../../lib/plugin/text/shell-word.ts'
import { listExamples, readRun, replayRun, scenes } from '../../scripts/generate/check-pages/examples.ts'
import { type Label, perfdata } from '../../scripts/generate/check-pages/perfdata.ts'
import { parseOutput } from '../support/output.ts'
import { pages } from './example-files.ts'

const placeholders: Readonly<Record<string, string>> = {
  SERVICE: '[\\d.:]+ TCP',
  SERVER: '[\\d.:]+',
  PORT: '\\d+',
}

/** True if a label on a page stands for this label of the output. */
function fits([described]: Label, printed: string): boolean {
  return new RegExp(`^${described.replace(/[A-Z]+/g, word => placeholders[word] ?? word)}$`).test(printed)
}

describe.each(pages)('the page of $check.name', ({ check, page }) => {
  const { usual = [], added = [] } = perfdata[check.name] ?? {}
  const described: Label[] = [...usual, ...added.flatMap(({ labels }) => labels)]
  const runs = listExamples(check).flatMap(({ command, runs }) => runs.map(run => ({ command, run })))
  const [first] = runs
  if (first === undefined) throw new Error(`${check.name} has no example`)

  test('has its sections in order', () => {
    expect(page.match(/(?<=^## ).*/gm)?.slice(0, 8)).toEqual([
      'Examples',
      'Common options',
      'States',
      'Performance data',
      'Permissions',
      'Define a service',
      'Other options',
      'Rules',
    ])
  })

  test('lists each option', () => {
    for (const name of check.modes.flatMap(({ options }) => Object.keys(options)))
      expect(page).toMatch(new RegExp(`^\\| \`(?:-\\w, )?--${name}[=[\`]`, 'm'))
  })

  test('begins with an OK result, and shows an alarm too', () => {
    expect(first.run.state).toBe('OK')
    expect(runs.map(({ run }) => run.state)).toEqual(
      expect.arrayContaining([expect.not.stringMatching('OK')]),
    )
  })

  test.each(runs)('$command has the state $run.state in the scene $run.scene', async ({ command, run }) => {
    expect(parseOutput(await replayRun(command, run)).state).toBe(run.state)
    if (run.state !== 'OK') expect(scenes[run.scene]).not.toBe('')
  })

  test('lists exactly the default labels, in their order', async () => {
    const printed = parseOutput(await replayRun(first.command, first.run)).perfdata
    expect(usual.map(([label]) => label)).toEqual(printed.map(({ label }) => label))
  })

  test('describes each label of its examples, with its unit', async () => {
    for (const { command, run } of runs) {
      for (const { label, value, unit } of parseOutput(await replayRun(command, run)).perfdata) {
        const [, expected] = described.find(each => fits(each, label)) ?? []
        expect(expected, label).toBeDefined()
        // `U` has no unit.
        if (value !== undefined) expect(unit, label).toBe(expected)
      }
    }
  })

  test.each(added)('$when adds the labels that the page names', ({ call: words, labels }) => {
    const call = readCall(check, splitWords(words))
    if ('exitCode' in call) throw new Error(call.stdout)
    // Only the labels of the IPVS table need facts.
    const facts: unknown =
      check.name === 'check_ipvs_drift' ? readRun(first.command, first.run).facts : undefined
    const printed: readonly string[] = call.mode.listLabels?.(call.values, facts) ?? []
    expect(labels.filter(label => !printed.some(each => fits(label, each)))).toEqual([])
    expect(printed.filter(each => !described.some(label => fits(label, each)))).toEqual([])
  })
})

test.each(pages.filter(({ check }) => check.name in parts))(
  'the page of $check.name does not mention the cluster tool',
  ({ page }) => {
    expect(
      page.match(/.{0,40}(?:site file|snapshot|lvs-checks (?:serve|status|setup|what-if)).{0,40}/gi),
    ).toBeNull()
  },
)
