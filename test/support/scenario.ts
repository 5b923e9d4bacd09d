import { readdirSync, readFileSync } from 'node:fs'
import { hostname } from 'node:os'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { withoutMetrics } from '../../lib/checks/core/finding.ts'
import type { AnyMode, Check } from '../../lib/checks/runtime/check.ts'
import { explainCommand } from '../../lib/checks/runtime/program.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { renderText } from '../../lib/plugin/output/render.ts'
import { formatAction } from '../../lib/plugin/result/action.ts'
import { levelOf, metricsOf, statementsOf, worstFirst } from '../../lib/plugin/result/finding.ts'
import type { State } from '../../lib/plugin/result/state.ts'
import { readCall } from '../../lib/plugin/run/call.ts'
import { run } from '../../lib/plugin/run/run.ts'
import { completeCall, expectStableLabels } from '../checks/contract/stable-labels.ts'
import { describeKinds } from '../lab/fixes/kinds.ts'
import { describeLabels } from '../releases/labels.ts'
import { listFlaws } from './hint.ts'
import { isHardToRead } from './lines.ts'
import { deafProbes } from './probes.ts'
import type { PublishedFinding } from './published.ts'

/** A situation, and what a check must report. The sentences themselves are reviewed in wording.txt. */
export interface Scenario {
  /** The words after the name of the check. */
  readonly argv?: readonly string[]
  /** What the check has gathered: only its judge runs. */
  readonly facts?: unknown
  /** The world that the check asks, if its gathering is part of the scenario. */
  readonly probes?: Probes
  readonly state: State
  /** The rules of everything that is wrong, worst first, and then those of the advice. */
  readonly rules?: readonly string[]
  /** Values that the first problem names, or the whole result if nothing is wrong. */
  readonly names?: readonly string[]
  /** Values that its hint contains. */
  readonly hints?: readonly string[]
}

const usualNames =
  /\b(?:(?:eth|ens|bond|dummy|tunl|lan|wg|tun|docker|vrrp\.)\d+|chk_\w+|keepalived\.conf|INPUT)\b/g

export type Scenarios = Readonly<Record<string, Scenario>>

/**
 * Tests each scenario, and compares all that the check reports in them with `wording.txt` next to the test. After a
 * change of wording, `vitest run test/checks -u` writes these files again: read their diff.
 * @param folder of the test: import.meta.dirname
 */
export function testScenarios(check: Check, directory: string, scenarios: Scenarios): void {
  // Some scenarios wait for a second look. So each runs only once, and several run at the same time.
  const results = new Map<Scenario, Promise<JsonResult>>()
  const runOnce = (scenario: Scenario) =>
    results.getOrInsertComputed(scenario, () => runScenario(check, scenario))
  const judgeOnce = async (scenario: Scenario) => (await runOnce(scenario)).finding

  describe('scenarios', () => {
    test.concurrent.each(Object.entries(scenarios))('%s', async (_, scenario) => {
      const finding = await judgeOnce(scenario)
      const problems = remarksOf(finding)
      const [first = finding] = problems
      expect({ state: finding.state, rules: problems.map(({ rule }) => rule) }, first.text).toEqual({
        state: scenario.state,
        rules: scenario.rules ?? [],
      })
      for (const name of scenario.names ?? []) expect(first.text).toContain(name)
      for (const hint of scenario.hints ?? []) expect(first.hint).toContain(hint)
      const lines = renderText(withoutMetrics(finding), {
        service: check.service,
        verbosity: 0,
        colour: false,
        explainCommand,
      }).split('\n')
      expect(lines.filter(isHardToRead)).toEqual([])
      if (finding.state !== 'OK') expect(lines[0]?.length).toBeLessThanOrEqual(160)
    })

    test('each command works as printed, names the clients that it cuts off, and its fix lasts', async () => {
      const findings = await Promise.all(Object.values(scenarios).map(judgeOnce))
      expect([...new Set(findings.flatMap(remarksOf).flatMap(listFlaws))]).toEqual([])
    })

    test('each call only reports rules that its mode lists, so that --state gets no false note', async () => {
      for (const scenario of Object.values(scenarios)) {
        const call = readCall(check, scenario.argv ?? [])
        const listed = 'exitCode' in call ? undefined : call.mode.listRules?.(call.values)
        const reported = listRules(await judgeOnce(scenario))
        expect(
          reported.filter(rule => listed && !(rule in listed)),
          `${scenario.argv}`,
        ).toEqual([])
      }
    })

    test('one call with one configuration prints the same labels in each state', async () => {
      const runs = Object.entries(scenarios).map(async ([title, scenario]) => {
        const { facts } = await runOnce(scenario)
        const argv: string[] = completeCall(check, scenario.argv ?? [], facts)
        return { ...(await runScenario(check, { argv, facts })), title, argv }
      })
      expectStableLabels(check, await Promise.all(runs))
    })

    test('a rule with the basis risk or lint claims no harm to clients', async () => {
      const findings = await Promise.all(Object.values(scenarios).map(judgeOnce))
      const claims = findings
        .flatMap(remarksOf)
        .filter(({ clients = '' }) => ['all fail', 'some fail', 'slow'].includes(clients))
        .filter(({ rule = '' }) => ['risk', 'lint'].includes(`${check.rules[rule]?.basis}`))
      expect([...new Set(claims.map(({ rule }) => rule))]).toEqual([])
    })

    test('hints quote the names of interfaces, files and scripts for the shell', async () => {
      const unquoted = new Set<string>()
      for (const { argv, facts } of Object.values(scenarios).filter(
        scenario => scenario.facts !== undefined,
      )) {
        // Some facts contain a finished command.
        function rename(this: { readonly kind?: unknown }, key: string, value: unknown): unknown {
          const isFinished =
            ['command', 'hint', 'removal'].includes(key) || this.kind === 'fix' || this.kind === 'look'
          return typeof value === 'string' && !isFinished ? value.replace(usualNames, '$&$(id)') : value
        }
        const finding = await judge(check, {
          argv,
          facts: JSON.parse(JSON.stringify(facts, rename).replace(/"(eth\d|tunl0)":/g, '"$1$(id)":')),
        })
        for (const hint of remarksOf(finding).flatMap(finding => hintsOf(finding)))
          if (hint.replace(/'[^']*'/g, '').includes('$(id)')) unquoted.add(hint)
      }
      expect([...unquoted]).toEqual([])
    })

    test('the results are those of wording.txt, perfdata.txt and fixes.txt, and every rule has a scenario', async () => {
      const entries: string[] = []
      const findings: PublishedFinding[] = []
      const silent = new Set(Object.keys(check.rules))
      // The runtime reports this rule: test/checks/runtime/door.test.ts has its scenarios.
      silent.delete('door-failed')
      for (const [title, scenario] of Object.entries(scenarios)) {
        const finding = await judgeOnce(scenario)
        findings.push(finding)
        const remarks = [...remarksOf(finding), ...notesOf(check, finding)]
        for (const { rule = '' } of remarks) silent.delete(rule)
        const lines = (remarks.length === 0 ? [finding] : remarks).flatMap(describeFinding)
        entries.push([title, ...lines.map(line => `  ${line}`), ''].join('\n'))
      }
      await expect(entries.join('\n')).toMatchFileSnapshot(`${directory}/wording.txt`)
      await expect(describeLabels(check.name, findings.flatMap(metricsOf))).toMatchFileSnapshot(
        `${directory}/perfdata.txt`,
      )
      const actions = findings.flatMap(remarksOf).flatMap(finding => finding.actions ?? [])
      await expect(describeKinds(actions)).toMatchFileSnapshot(`${directory}/fixes.txt`)
      expect([...silent], 'rules without a scenario').toEqual([])
    })
  })
}

export const savedFacts = fileURLToPath(new URL('../fixtures/facts', import.meta.url))

/** The scenarios that test/integration/keepalived has recorded on a real LAN. */
export function savedScenarios({ name }: Check): Scenarios {
  const files = readdirSync(`${savedFacts}/${name}`).filter(file => file.startsWith('lan-'))
  return Object.fromEntries(
    files.map(file => [
      `in a real LAN: ${file.slice('lan-'.length, -'.json'.length)}`,
      JSON.parse(readFileSync(`${savedFacts}/${name}/${file}`, 'utf8')),
    ]),
  )
}

/** The finding of a check for a scenario. */
export async function judge(check: Check, scenario: Omit<Scenario, 'state'>): Promise<PublishedFinding> {
  return (await runScenario(check, scenario)).finding
}

/** The output of `--output json`, with the facts that the check has judged. */
export interface JsonResult {
  readonly finding: PublishedFinding
  readonly perfdata: readonly string[]
  readonly facts: unknown
  readonly omitted?: readonly string[]
}

/** Turns the facts that -vvv prints into those that the judge reads. */
export function wrapFacts(mode: AnyMode, facts: unknown): unknown {
  return mode.selectFacts ? { snapshot: facts } : facts
}

/** The result of a check for a scenario. The check parses its real command line. */
export async function runScenario(
  check: Check,
  { argv = [], facts, probes = deafProbes }: Omit<Scenario, 'state'>,
): Promise<JsonResult> {
  let gathered: unknown
  const modes = check.modes.map(
    (mode): AnyMode => ({
      ...mode,
      validate: facts === undefined ? mode.validate : undefined,
      gather: async (...given) => {
        const all = facts === undefined ? await mode.gather(...given) : wrapFacts(mode, facts)
        gathered = mode.selectFacts?.(all) ?? all
        return all
      },
    }),
  ) as unknown as Check['modes']
  const words = [...argv, '--output', 'json']
  const result = await run({ ...check, modes }, words, new AbortController().signal, {
    probes,
    colour: false,
  })
  if (!result.stdout.startsWith('{')) throw new Error(result.stdout)
  return { ...JSON.parse(result.stdout), facts: gathered }
}

function listRules({ rule, children }: PublishedFinding): string[] {
  return [...(rule === undefined ? [] : [rule]), ...children.flatMap(listRules)]
}

function remarksOf(finding: PublishedFinding): PublishedFinding[] {
  return worstFirst(statementsOf(finding)).filter(finding => levelOf(finding) !== 'OK') as PublishedFinding[]
}

/** The findings of rules whose state is OK: they are not problems. */
function notesOf({ rules }: Check, finding: PublishedFinding): PublishedFinding[] {
  return statementsOf(finding).filter(
    ({ state, rule = '' }) => state === 'OK' && rules[rule]?.state === 'OK',
  ) as PublishedFinding[]
}

function describeFinding(finding: PublishedFinding): string[] {
  const { rule, span, text } = finding
  const level = levelOf(finding)
  const place = span === undefined ? '' : `${span.file}:${span.line}:${span.column}: `
  return [
    rule === undefined ? level : `${level} ${rule} | ${describeFacts(finding)}`,
    `  ${place}${text}`,
    ...(level === 'OK' ? [] : hintsOf(finding).map(each => `  hint: ${each}`)),
  ]
}

function hintsOf({ actions = [] }: PublishedFinding): string[] {
  return actions.map(formatAction)
}

/** What it means for clients, what it is about, its values, and the kinds of its actions. */
function describeFacts({ clients, about = {}, values = {}, actions = [] }: PublishedFinding): string {
  const list = (all: object) =>
    Object.entries(all).map(([key, value]) => `${key}=${String(value).slice(0, 200)}`)
  const todo = actions.map(({ kind, isElsewhere }) => (isElsewhere ? `${kind} elsewhere` : kind))
  return [[clients], list(about).filter(each => each !== `host=${hostname()}`), list(values), todo]
    .map(each => each.join(' ') || '-')
    .join(' | ')
}
