import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { writeAnswer } from '../../lib/cluster/wire/write-answer.ts'
import { recorded } from '../lab/runner/recorded.ts'

/** What the agent of one host has gathered in a scene of the lab. */
export function factsOfHost(facts: Snapshot, name: string): Snapshot {
  return {
    ...facts,
    reports: facts.reports.filter(({ host }) => host === name),
    views: facts.views.filter(({ host }) => host === name),
  }
}

/** An answer of each form that today's agent has, by name. */
export function writeAnswers(): Map<string, string> {
  const killed = recorded('keepalived-killed')
  const healthy = recorded('reload')
  const director = factsOfHost(healthy, 'd1')
  const facts: Readonly<Record<string, Snapshot>> = {
    'killed-d1': factsOfHost(killed, 'd1'),
    'killed-d2': factsOfHost(killed, 'd2'),
    'healthy-director': director,
    'healthy-real-server': factsOfHost(healthy, 'r1'),
    packed: { ...director, reports: Array.from({ length: 200 }, () => director.reports).flat() },
    problem: {
      ...factsOfHost(healthy, ''),
      problem: { text: 'this host has no checks', actions: [{ kind: 'fix', text: 'Add some' }] },
    },
  }
  return new Map(Object.entries(facts).map(([name, each]) => [name, writeAnswer(each)]))
}
