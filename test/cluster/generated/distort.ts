import fc from 'fast-check'
import type { Summary } from '../../../lib/cluster/report/summary.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { logNotes } from '../../../lib/cluster/wire/write-answer.ts'

/** All that the diagnosis has decided, without a sentence. */
export function listDecisions({ causes, explain }: Summary): unknown[] {
  return causes.map(fault => {
    const { cause, alike, consequences, state, clients, hurtsUsers } = fault
    const name = ({ rule, host, check, about }: typeof cause) =>
      `${rule} ${host} ${check} ${JSON.stringify(about)}`
    const statements = { cause: name(cause), alike: alike.map(name), consequences: consequences.map(name) }
    return { ...statements, state, clients, hurtsUsers, steps: explain(fault).steps.length }
  })
}

/** Words that would mislead a diagnosis which reads them. */
const nonsense = [
  'blah',
  'this host has expired for 10.0.1.1:8001 and 2 more: clients fail, so 1 of 9 connections failed (x)',
]

/** Fields that contain a sentence or a command, wherever they are. */
const sentences: ReadonlySet<string> = new Set(
  'text hint command symptom silence whyNoServices problem notes filterGrant'.split(' '),
)
/** Their `reason` is the message of another program. Hosts with the same message share one sentence, so equal ones stay equal. */
const quoting: readonly unknown[] = ['agent-silent', 'not-checked', 'description-missing']

/** The same look, but each sentence is other nonsense. An agent before 0.10.0 sends only sentences, so these stay. */
export function garble(snapshot: Snapshot): Snapshot {
  let turn = 0
  const next = () => `${nonsense[turn++ % nonsense.length]} ${turn}`
  const messages = new Map<unknown, string>()
  const visit = (value: unknown, key: string): unknown => {
    // Hosts with the same command share a step, so equal commands must stay equal.
    if (key === 'command' && typeof value === 'string') return messages.getOrInsertComputed(value, next)
    if (typeof value === 'string') return sentences.has(key) && value !== '' ? next() : value
    if (Array.isArray(value)) return value.map(each => visit(each, key))
    if (typeof value !== 'object' || value === null || key === 'model' || key === 'layout') return value
    const copy = Object.fromEntries(Object.entries(value).map(([name, each]) => [name, visit(each, name)]))
    if (key === 'unchecked') return { ...copy, reason: next() }
    if (key === 'events' && copy.kind === 'note' && !Object.values<unknown>(logNotes).includes(copy.subject))
      return { ...copy, subject: next() }
    if (!('rule' in copy && 'about' in copy)) return copy
    const { reason, ...values } = Object(copy.values)
    const message = quoting.includes(copy.rule) ? messages.getOrInsertComputed(reason, next) : reason
    return { ...copy, phrase: undefined, values: { ...values, reason: message } }
  }
  return visit(snapshot, '') as Snapshot
}

/** The same answers in another order. */
export function shuffle(facts: Snapshot, seed: number): Snapshot {
  const mix = <T>(items: readonly T[]) =>
    fc
      .sample(fc.noBias(fc.shuffledSubarray([...items], { minLength: items.length })), { seed, numRuns: 1 })
      .flat() as T[]
  return { ...facts, reports: mix(facts.reports), views: mix(facts.views) }
}
