/** What today's code answers for the facts and looks of a recording. It asks no host. */

import { parts } from '../../../lib/checks/registry.ts'
import { makeStatus } from '../../../lib/cluster/commands/status/output/status.ts'
import { renderStatus } from '../../../lib/cluster/commands/status/output/text.ts'
import { runWhatIf } from '../../../lib/cluster/commands/what-if/command.ts'
import { registry } from '../../../lib/cluster/registry.ts'
import type { Finding } from '../../../lib/cluster/rules/findings.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { publish, renderText } from '../../../lib/plugin/output/render.ts'
import { readCall } from '../../../lib/plugin/run/call.ts'
import { present } from '../../../lib/plugin/run/present.ts'
import { applyStates } from '../../../lib/plugin/run/run.ts'
import type { PublishedFinding } from '../../support/published.ts'
import type { Answer, Clients, Recording } from './recordings.ts'

/** The recording with today's answers of the single checks. */
export async function replay(recording: Recording): Promise<Recording> {
  const { answers } = recording
  return { ...recording, answers: answers && (await Promise.all(answers.map(judgeAgain))) }
}

/** Judges the facts of an answer again. `text` is what the check prints. */
export async function judgeAgain(recorded: Answer): Promise<Answer & { readonly text: string }> {
  const [name = '', ...words] = recorded.words
  const check = await registry[name]?.()
  const call = check && readCall(check, words)
  if (call === undefined || 'exitCode' in call) throw new Error(`invalid call: ${recorded.words.join(' ')}`)
  if (recorded.facts === undefined) return { ...recorded, text: `${recorded.finding.text}\n` }
  const facts: unknown = call.mode.selectFacts ? { snapshot: recorded.facts } : recorded.facts
  const judged = applyStates(call, await call.mode.judge(facts, call.values)) as Finding
  const finding: Finding = { ...judged, unchecked: recorded.finding.unchecked }
  return {
    ...recorded,
    finding: publish(finding) as PublishedFinding,
    text: present(call, { finding }).stdout,
  }
}

export function showStatus(snapshot: Snapshot): string {
  return renderStatus(makeStatus(snapshot), { colour: false, isVerbose: false })
}

/** The output of `what-if --from` for the text of a saved look. */
export async function askWhatIf(look: string, words: readonly string[]): Promise<string> {
  const probes = { ...realProbes, readFile: async () => success(Buffer.from(look)) }
  const program = { checks: parts, probes, siteDirectory: '/etc/lvs-checks', colour: false }
  return (await runWhatIf(['--from', 'look.json', ...words], new AbortController().signal, program)).stdout
}

/** The whole output of a check, for the description of a flaw. */
export function showFinding(finding: PublishedFinding): string {
  return renderText(finding, { service: '', verbosity: 2, colour: false })
}

export function describeClients({
  requests,
  failed,
  servers,
  slow,
  reasons,
  traffic,
  failing,
  broken,
  deadFlows,
}: Clients): string {
  if (traffic !== undefined) {
    const lines: string[] = Object.entries(traffic).map(([name, each]) => {
      const end: string = failing?.includes(name) ? ', and still fails' : ''
      return `  ${name}: lost ${each.lost} of ${each.requests} requests, waited up to ${each.longestWait} s${end}\n`
    })
    if (deadFlows) lines.push(`  ${deadFlows} UDP clients that keep their port get no answer\n`)
    if (broken) lines.push(`  ${broken} open connections broke\n`)
    return `Real clients:\n${lines.join('')}`
  }
  const why: string = Object.keys(reasons ?? {})
    .toSorted()
    .join(', ')
  const sentences: (string | undefined)[] = [
    `${failed} of ${requests} requests failed${why && ` (${why})`}.`,
    slow ? `${slow} were slow.` : undefined,
    servers && `Answers came from ${servers.join(', ') || 'nobody'}.`,
  ]
  return `Real clients: ${sentences.filter(Boolean).join(' ')}\n`
}
