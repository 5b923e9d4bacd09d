/** Compares the answers of the single checks with `alarms` and `quiet`. */

import { renderJson } from '../../../../lib/plugin/output/render.ts'
import type { PublishedFinding } from '../../../support/published.ts'
import { readVerdict } from '../../../support/verdict.ts'
import { showFinding } from '../answers.ts'
import type { Answer, Recording } from '../recordings.ts'
import type { Alarm, Scenario } from '../scenario.ts'
import type { Flaw } from './flaw.ts'

/** A recording without answers has only asked `status`. */
export function* compareChecks(scenario: Scenario, { answers }: Recording): Generator<Flaw> {
  if (answers === undefined) return
  const { alarms = [] } = scenario.expect
  for (const { by, endsFault } of alarms)
    if (!endsFault && !answers.some(each => each.by === by)) yield { text: `${by} was not asked` }
  for (const answer of answers) {
    const own: Alarm[] = alarms.filter(({ by }) => by === answer.by)
    const flaws =
      own.length === 0 ? [compareQuiet(scenario, answer)] : own.map(each => compareAlarm(each, answer))
    yield* flaws.filter(each => each !== undefined)
  }
}

/** @param more further watches */
export function listQuiet({ expect }: Scenario, more: readonly string[]): string[] {
  const { quiet = [], alarms = [] } = expect
  return [...new Set([...quiet, ...more])].filter(name => !alarms.some(({ by }) => by === name))
}

export function compareAlarm(alarm: Alarm, answer: Answer): Flaw | undefined {
  const { state, rule, or = [], below = [], names = [], advice, needsRoot } = alarm
  // If only root can find the fault, any answer of an ordinary user passes.
  if (needsRoot !== undefined && answer.user !== 'root') return undefined
  const verdict = readVerdict(answer.finding)
  const [first = 'without a rule'] = verdict.rules.filter(each => !below.includes(each))
  if (verdict.state !== state || ![rule, ...or].includes(first))
    return makeFlaw(answer, `reports ${verdict.state} ${first}, expected ${state} ${rule}`)
  const { text }: { text: string } = JSON.parse(renderJson(answer.finding, {}))
  const missing = names.filter(name => !(typeof name === 'string' ? text.includes(name) : name.test(text)))
  if (missing.length > 0) return makeFlaw(answer, `does not name ${missing.join(', ')}`)
  if (advice !== undefined && !listHints(answer.finding).some(hint => hint.includes(advice)))
    return makeFlaw(answer, `does not advise ${advice}`)
  return undefined
}

export function compareQuiet(scenario: Scenario, answer: Answer): Flaw | undefined {
  const allowed: string[] = [
    ...(scenario.expect.mayAlarm?.[answer.by] ?? []),
    ...(scenario.topology.judging?.tolerate?.(scenario) ?? []),
  ]
  const strange: string[] = readVerdict(answer.finding)
    .problems.map(({ rule = 'a problem' }) => rule)
    .filter(rule => !allowed.includes(rule))
  return strange.length === 0 ? undefined : makeFlaw(answer, `reports ${strange.join(', ')}, expected OK`)
}

function makeFlaw({ by, user, finding, seconds }: Answer, text: string): Flaw {
  const when: string = seconds === undefined ? '' : `after ${seconds} s: `
  return { text: `${by} as ${user} ${text}`, detail: when + showFinding(finding) }
}

function listHints({ hint, children }: PublishedFinding): string[] {
  return [...(hint === undefined ? [] : [hint]), ...children.flatMap(listHints)]
}
