/** What today's code answers for the facts and looks of a recording. It asks no host. */
import type { Snapshot } from '../../../lib/cluster/wire/look.ts'
import { makeStatus } from '../../../lib/commands/status/output/status.ts'
import { renderStatus } from '../../../lib/commands/status/output/text.ts'
import { runWhatIf } from '../../../lib/commands/what-if/command.ts'
import type { Finding } from '../../../lib/core/finding.ts'
import { type PublishedFinding, publish, renderText } from '../../../lib/core/render.ts'
import { success } from '../../../lib/probe/outcome.ts'
import { world } from '../../../lib/runtime/real-probes.ts'
import { applyStates, present, readCall } from '../../../lib/runtime/run.ts'
import { registry } from '../../../plugins/index.ts'
import { parts } from '../../../plugins/parts.ts'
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
  const judged: Finding = applyStates(call, call.mode.judge(recorded.facts, call.values))
  const finding: Finding = { ...judged, unchecked: recorded.finding.unchecked }
  return {
    ...recorded,
    finding: publish(finding),
    text: present(call, { finding }).stdout,
  }
}

export function showStatus(look: Snapshot): string {
  return renderStatus(makeStatus(look), { colour: false, isVerbose: false })
}

/** The output of `what-if --from` for the text of a saved look. */
export async function askWhatIf(look: string, words: readonly string[]): Promise<string> {
  const probes = { ...world, readFile: async () => success(Buffer.from(look)) }
  const program = { checks: parts, probes, siteFolder: '/etc/lvs-checks', colour: false }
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
