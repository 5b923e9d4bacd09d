import fc from 'fast-check'
import type { SentProblem } from '../../../lib/cluster/wire/answer.ts'
import type { Look } from '../../../lib/cluster/wire/look.ts'
import { diagnose } from '../diagnose.ts'

/** All that the diagnosis has decided, without a sentence. */
export function listDecisions(facts: Look): unknown[] {
  return diagnose(facts).causes.map(({ cause, alike, consequences, state, clients, hurtsUsers, steps }) => {
    const name = ({ rule, host, check, about }: typeof cause) =>
      `${rule} ${host} ${check} ${JSON.stringify(about)}`
    const statements = { cause: name(cause), alike: alike.map(name), consequences: consequences.map(name) }
    return { ...statements, state, clients, hurtsUsers, steps: steps.length }
  })
}

/** Words that would mislead a diagnosis which reads them. */
const nonsense = [
  'blah',
  'this host has expired for 10.0.1.1:8001 and 2 more: clients fail, so 1 of 9 connections failed (x)',
]

/** The same facts, but each sentence is nonsense. An older agent sends only sentences, so these stay. */
export function garble(facts: Look): Look {
  let turn = 0
  const next = () => `${nonsense[turn++ % nonsense.length]} ${turn}`
  const garbleProblem = (problem: SentProblem): SentProblem => ({
    ...problem,
    text: next(),
    phrase: undefined,
    hint: next(),
    mentions: [],
    actions: problem.actions?.map(action => ({ ...action, text: next() })),
  })
  const reports = facts.reports.map(report => ({
    ...report,
    problems: report.problems.map(each => (each.about === undefined ? each : garbleProblem(each))),
  }))
  return { ...facts, reports }
}

/** The same answers in another order. */
export function shuffle(facts: Look, seed: number): Look {
  const mix = <T>(items: readonly T[]) =>
    fc
      .sample(fc.noBias(fc.shuffledSubarray([...items], { minLength: items.length })), { seed, numRuns: 1 })
      .flat() as T[]
  return { ...facts, reports: mix(facts.reports), views: mix(facts.views) }
}
