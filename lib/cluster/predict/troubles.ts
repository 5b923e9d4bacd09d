import type { Gathered } from '../agent/run-check.ts'
import { Graph } from '../diagnose/graph.ts'
import { findFilteredAdverts } from '../model/problems/filtered-adverts.ts'
import { addLocalServices } from '../model/problems/local-services.ts'
import { listStatements, type Statement } from '../model/problems/statements.ts'
import { describeStatement } from '../tell/words/sentence.ts'

/** Something that is wrong now. */
export interface Trouble extends Statement {
  /** For a reader who does not know where its check ran. */
  readonly sentence: string
}

/** Each failure asks for them. */
const known = new WeakMap<Gathered, readonly Trouble[]>()

/** The problems that the checks report, without those that the answer of a service refutes. */
export function listTroubles(gathered: Gathered): readonly Trouble[] {
  return known.getOrInsertComputed(gathered, findTroubles)
}

/** A service at one of these VIPs fails. */
export function isOutageAt(
  { place, state, services = new Set() }: Trouble,
  vips: ReadonlySet<string>,
): boolean {
  return place === 'service' && state === 'CRITICAL' && [...services].some(({ vip = '' }) => vips.has(vip))
}

function findTroubles(gathered: Gathered): Trouble[] {
  const facts = { began: 0, ended: 0, ...gathered }
  const reports = [...facts.reports, ...findFilteredAdverts(facts)]
  if (reports.every(({ problems }) => problems.length === 0) && !facts.direct?.some(each => each.problem))
    return []
  const graph = new Graph(facts)
  const states = new Map(facts.states?.map(({ rule, state }) => [rule, state]))
  const statements = listStatements({ ...facts, reports }, graph, states)
  return addLocalServices(statements, facts, graph, states).map(each => ({
    ...each,
    sentence: describeStatement(each, graph, true),
  }))
}
