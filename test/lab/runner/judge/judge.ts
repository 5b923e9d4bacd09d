/** Compares a recording with its scenario. A live play and a replay pass the same test. */
import { describeClients } from '../answers.ts'
import type { Recording } from '../recordings.ts'
import type { Scenario } from '../scenario.ts'
import { openSnapshot } from '../snapshot-files.ts'
import { compareChecks } from './checks.ts'
import type { Flaw } from './flaw.ts'
import { comparePrediction } from './prediction.ts'
import { compareStatus } from './status.ts'

/** Returns nothing if the recording is right, or if it has exactly the flaws of a known miss. */
export async function listProblems(scenario: Scenario, recording: Recording): Promise<string[]> {
  const flaws: Flaw[] = await listFlaws(scenario, recording)
  // A known miss is one of `status`.
  const knownMiss: string | undefined =
    Object.keys(recording.looks).length > 0 ? scenario.knownMiss : undefined
  if (summarizeFlaws(flaws) === (knownMiss ?? '')) return []
  const lines: string[] = flaws.map(({ text, detail }) =>
    detail === undefined ? text : `${text}:\n${detail}`,
  )
  if (knownMiss === undefined) return lines
  return flaws.length === 0
    ? ['it is right now: remove knownMiss']
    : [`knownMiss is "${knownMiss}"`, ...lines]
}

export function summarizeFlaws(flaws: readonly Flaw[]): string {
  return [...new Set(flaws.map(({ text }) => text))].join('; ')
}

export async function listFlaws(scenario: Scenario, recording: Recording): Promise<Flaw[]> {
  const { looks, clients, followed, problems = [] } = recording
  // Then the scenario proves nothing about the monitoring.
  const ofClients: Flaw[] = [...compareClients(scenario, recording)]
  if (ofClients.length > 0) return ofClients
  return [
    ...problems.map(text => ({ text })),
    ...compareSecrets(scenario, recording),
    ...compareSetup(scenario, recording),
    ...compareChecks(scenario, recording),
    ...Object.values(looks).flatMap(text => compareStatus(scenario, openSnapshot(text), clients)),
    ...(await comparePrediction(scenario, recording)),
    ...(followed?.outcome === 'failed' ? [{ text: 'the printed steps fail', detail: followed.note }] : []),
  ]
}

function* compareSecrets({ topology }: Scenario, recording: Recording): Generator<Flaw> {
  for (const secret of topology.judging?.secrets ?? [])
    if (JSON.stringify(recording).includes(secret))
      yield { text: `the recording contains the password ${secret}` }
}

function* compareSetup({ topology }: Scenario, { setup }: Recording): Generator<Flaw> {
  if (setup?.run === undefined) return
  const { exitCode, output } = setup.run
  const asksFor: RegExp | undefined = topology.judging?.asksFor
  if (asksFor === undefined && exitCode !== 0)
    yield { text: `the setup has ended with ${exitCode}`, detail: output }
  if (asksFor?.test(output + setup.siteFile) === false)
    yield { text: 'the setup has not asked for credentials', detail: output }
}

function* compareClients({ clients: expected, expect }: Scenario, { clients }: Recording): Generator<Flaw> {
  if (clients === undefined) return
  const detail: string = describeClients(clients)
  if (typeof expected === 'string' && clients.result !== expected)
    yield { text: `the clients ${clients.result}`, detail }
  if (expect.answering !== undefined && clients.servers?.length !== expect.answering)
    yield { text: `expected answers from ${expect.answering} real servers`, detail }
}
