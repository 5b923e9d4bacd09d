/** All that a user would read in a scenario, with today's code. */
import { posix } from 'node:path'
import { askWhatIf, describeClients, judgeAgain, showStatus } from './answers.ts'
import type { Listed } from './catalog.ts'
import { listFailures, type Predicted, parsePredictions } from './predictions.ts'
import { type Recording, readRecording, type Setup, type Stop } from './recordings.ts'
import { openSnapshot } from './snapshot-files.ts'

/** The output.txt of a folder. */
export async function renderFolder(scenarios: readonly Listed[]): Promise<string> {
  const texts: string[] = [
    'Generated from the recordings: do not edit. $ is an ordinary user, # is root.\nPerformance data and the details of good results are omitted.\n',
  ]
  for (const each of scenarios) texts.push(await renderScenario(each, readRecording(each.name)))
  return texts.join('\n')
}

export async function renderScenario(scenario: Listed, recording: Recording): Promise<string> {
  const { name, title, knownMiss, cause, topology } = scenario
  const { setup, clients, looks, followed, remarks = [] } = recording
  const [look = ''] = Object.values(looks)
  const questions = cause === undefined && look !== '' ? (topology.questions ?? []) : []
  const parts: (string | undefined)[] = [
    `=== ${posix.basename(name)}: ${title}\n`,
    knownMiss && `Known miss: ${knownMiss}\n`,
    setup && renderSetup(setup),
    await renderPrediction(scenario, recording),
    clients && describeClients(clients),
    ...(await renderOutputs(scenario, recording)),
    ...(await Promise.all(questions.map(words => renderWhatIf(look, words)))),
    followed && `The printed steps: ${[followed.outcome, followed.note].filter(Boolean).join('; ')}\n`,
    ...remarks.map(each => `${each}\n`),
  ]
  return parts.filter(Boolean).join('\n')
}

function renderSetup({ run, siteFile }: Setup): string {
  const printed: string = run
    ? `monitor# lvs-checks setup DIRECTOR... --cluster shop --yes\n${run.output}\n`
    : ''
  return `${printed}monitor# grep -v '^ *#' /etc/lvs-checks/shop.yaml\n${siteFile.replace(/^ *(?:#.*)?\n/gm, '')}`
}

async function renderWhatIf(look: string, words: readonly string[]): Promise<string> {
  return `monitor# ${['lvs-checks what-if', ...words].join(' ')}\n${await askWhatIf(look, words)}`
}

async function renderPrediction(
  { expect: { prediction } }: Listed,
  { before = {}, stop, predicted: json }: Recording,
): Promise<string | undefined> {
  const [look] = Object.values(before)
  if (json !== undefined) return parsePredictions(json).map(renderPredicted).join('')
  if (prediction === undefined || look === undefined) return undefined
  if ('question' in prediction) return renderWhatIf(look, prediction.question)
  if ('stop' in prediction)
    return `${await renderWhatIf(look, ['--stop', prediction.stop])}\n${renderSteps(stop)}`
  const predicted = (await listFailures(look)).get(prediction.failure)
  return predicted && `Predicted: ${predicted.verdict}: ${predicted.concerns[0]?.text ?? predicted.outcome}\n`
}

function renderPredicted({ verdict, condition, outcome, concerns }: Predicted): string {
  const lines: string[] = concerns.map(
    ({ text, because }) => `  ${text}${because ? `, because ${because}` : ''}\n`,
  )
  return `Predicted: ${verdict}: if ${condition}:\n${lines.join('') || `  ${outcome}\n`}`
}

function renderSteps({ steps, blockedAt }: Stop = { steps: [] }): string {
  return steps.map(step => `Done: ${step}\n`).join('') + (blockedAt ? `Not possible: ${blockedAt}\n` : '')
}

/** After a cause, it omits the checks that are rightly OK. */
async function renderOutputs(
  { cause, expect }: Listed,
  { answers = [], looks }: Recording,
): Promise<string[]> {
  const shown = (await Promise.all(answers.map(judgeAgain))).filter(
    ({ by, finding }) =>
      cause === undefined || finding.state !== 'OK' || expect.alarms?.some(each => each.by === by),
  )
  const outputs: [prompt: string, text: string][] = [
    ...shown.map(({ host, user, words, text }): [string, string] => [
      `${host}${user === 'root' ? '#' : '$'} ${words.join(' ')}`,
      shorten(text),
    ]),
    ...Object.entries(looks).map(([way, look]): [string, string] => [
      `monitor# lvs-checks status${way === 'ssh' ? ' DIRECTOR... --ssh' : ''}`,
      showStatus(openSnapshot(look)),
    ]),
  ]
  // Calls with the same output share it.
  return [...Map.groupBy(outputs, ([, text]) => text)].map(
    ([text, same]) => `${[...new Set(same.map(([prompt]) => prompt))].join('\n')}\n${text}`,
  )
}

/** Removes the perfdata, and the lines of the tree that only confirm something. */
function shorten(output: string): string {
  return output.replace(/ \| .*/, '').replace(/^ *\\_ \[OK\] (?!.*not checked).*\n/gm, '')
}
