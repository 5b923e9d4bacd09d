import { setTimeout as sleep } from 'node:timers/promises'
import { programService } from '@lvs/checks/runtime'
import {
  afterFailedWrite,
  containsFlag,
  describeUnwritten,
  type Result,
  renderSections,
} from '@lvs/plugin/runner'
import { codeOf, quote } from '@lvs/plugin/text'
import { makeResult, parseCommand, reportUnknown } from '#load/options/command.ts'
import { type ClusterOptions, defaultClusterOptions } from '#load/options/options.ts'
import { expandWords } from '#load/options/positional-arguments.ts'
import { type StatusOptions, statusOptions } from '#load/options/status-options.ts'
import { joinMoment } from '#load/options/time-option.ts'
import { ignoreExpiring } from '#model/certificates.ts'
import { tables } from '#rules/findings.ts'
import { findRule } from '#rules/rule-index.ts'
import type { SavedSnapshot } from '#wire/saved-snapshot.ts'
import { renderUsage } from '../help/usage.ts'
import { adviseSudo } from './advise-sudo.ts'
import { formatRefusal, loadSnapshots, mentionMoment } from './from.ts'
import { renderStatusJson, renderStatusMetrics } from './output/data.ts'
import { makeStatusResult, type StatusResult } from './output/status.ts'
import { renderStatusText } from './output/text.ts'
import { addRuns, type ChartSamples, makeClusterDashboard } from './page/board.ts'
import { renderPage } from './page/page.ts'
import { withProgress } from './progress.ts'
import { replaceFile } from './replace-file.ts'
import { type StatusContext, type TakenSnapshots, takeSnapshots } from './take-snapshots.ts'

export interface CommandContext extends StatusContext {
  /** Whether stdout is a terminal with colours. */
  readonly colour: boolean
}

const clearScreen = '\x1b[H\x1b[2J'

/**
 * `lvs-checks status`: what is wrong with this host, this cluster, or all clusters of this monitoring host.
 * Each run takes or loads the snapshots, writes --save, judges them, writes --html, and renders the output.
 * Without --every, it returns the result of one run. With it, it prints each result itself until `signal` aborts.
 */
export async function runStatus(
  words: readonly string[],
  signal: AbortSignal,
  program: CommandContext,
): Promise<Result> {
  if (containsFlag(statusOptions, words, 'help')) return makeResult('UNKNOWN', statusHelp())
  const parsed = parseCommand(statusOptions, joinMoment(words), 'config')
  if (!parsed.ok) return refuse(parsed.problem)
  const values = await expandWords(parsed.values, program.probes)
  const options: ClusterOptions = {
    ...defaultClusterOptions(),
    ...values,
    help: undefined,
  }
  const mistake = validateOptions(values)
  if (mistake !== undefined) return refuse(mistake)
  if (values.history) {
    const { showHistory } = await import('./history/list.ts')
    return showHistory(values, options, program, Date.now()).then(
      stdout => makeResult('OK', stdout),
      error => refuse(formatRefusal(error)),
    )
  }
  // Repeated runs record their snapshots in the history. A timer repeats the output for Prometheus.
  const isRepeated = values.every !== undefined || values.output === 'prometheus'
  const recording = isRepeated ? { interval: values.every } : undefined
  // A run for a page also collects the logs and the predictions. A saved snapshot may become a page later.
  const isForPage = (values.html ?? values.save) !== undefined
  const renderNextPage = startPages(values)
  for (let isFirst = true; ; isFirst = false) {
    const began = Date.now()
    const found = await findSnapshots(values, options, signal, { ...program, isForPage, recording }, began)
    if (signal.aborted) break
    if (typeof found === 'string') return refuse(found)
    const taken = { ...found, since: values.since ?? found.since }
    const { saved, failure: saveError } =
      values.save === undefined ? { saved: taken } : await save(values.save, taken)
    const status = makeStatusResult(
      // `--certificates ignore` shows the status as if no certificate were about to expire. The models in `clusters` still
      // know of them, so they are built again.
      values.certificates === undefined
        ? saved
        : {
            ...saved,
            snapshot: ignoreExpiring(saved.snapshot),
            others: saved.others?.map(ignoreExpiring),
            clusters: undefined,
          },
    )
    const writeError =
      (values.html && replaceFile(values.html, renderNextPage(status, saved.since))) ?? saveError
    const result = addFailure(
      // With --from or --at, this adds the time of the snapshot.
      mentionMoment(
        makeResult(status.worst.state, render(status, values, program)),
        saved,
        { ...values, colour: program.colour },
        began,
      ),
      writeError,
      values,
    )
    // With --every, only a failed write of the first run ends the loop: a disk that is full for a moment must not stop it.
    if (values.every === undefined || (writeError !== undefined && isFirst))
      return values.from === undefined ? adviseSudo(result, program.probes) : result
    const error = await print(process.stdout, (program.colour ? clearScreen : '') + result.stdout)
    if (error) {
      // A reader that has ended, such as head, needs no message.
      const stderr = codeOf(error) === 'EPIPE' ? undefined : describeUnwritten(programService, error)
      return { exitCode: afterFailedWrite(result.exitCode), stdout: '', stderr }
    }
    if (result.stderr !== undefined) await print(process.stderr, result.stderr)
    const pauseMs = Math.max(0, values.every * 1000 - (Date.now() - began))
    await sleep(pauseMs, undefined, { signal }).catch(() => undefined)
    if (signal.aborted) break
  }
  return values.every === undefined
    ? refuse('lvs-checks status was stopped before it finished')
    : makeResult('OK', '')
}

/**
 * Loads the snapshots for --from or --at, or else takes new ones.
 * Returns an error message if the options or the file are wrong.
 */
async function findSnapshots(
  values: StatusOptions,
  options: ClusterOptions,
  signal: AbortSignal,
  context: StatusContext,
  now: number,
): Promise<TakenSnapshots | string> {
  return (
    (await loadSnapshots(values, options, context, now).catch(formatRefusal)) ??
    withProgress(values.output, progress => takeSnapshots(options, signal, { ...context, progress }))
  )
}

/** Returns an error message if the options do not fit together, or if no check has a rule that --state names. */
function validateOptions(values: StatusOptions): string | undefined {
  const unknownRule = values.state.find(({ rule }) =>
    Object.keys(tables).every(check => !findRule(check, rule)),
  )
  if (unknownRule !== undefined) return `--state: unknown rule ${quote(unknownRule.rule)}`
  if (values['html-details'] && values.html === undefined) return '--html-details requires --html'
  if (values.at !== undefined && values.every !== undefined) return 'use only one of --at and --every'
  // The two options that change the saved state need a single live run.
  const replayOption = (['at', 'from', 'every', 'history'] as const).find(name => values[name])
  const changingOption = (['forget-sources', 'confirm-repair'] as const).find(name => values[name])
  if (changingOption && replayOption) return `use only one of --${changingOption} and --${replayOption}`
  if (!values.history) return undefined
  if (values.output === 'prometheus') return '--history has no metrics: use --output text or json'
  const other = (
    [
      'at',
      'from',
      'every',
      'html',
      'save',
      'call',
      'planned',
      'preference',
      'leader-script',
      'state',
    ] as const
  ).find(name => [values[name] ?? []].flat().length > 0)
  return other && `use only one of --history and --${other}`
}

/** Writes the file of --save. Returns the snapshots as --from will read them, so that both runs print the same. */
async function save(path: string, taken: SavedSnapshot): Promise<{ saved: SavedSnapshot; failure?: string }> {
  const { readSavedSnapshot, writeSavedSnapshot } = await import('#wire/saved-snapshot.ts')
  const text = writeSavedSnapshot(taken)
  const read = readSavedSnapshot(text)
  if (!read.ok) return { saved: taken, failure: `cannot write ${quote(path)}: ${read.text}` }
  return { saved: read.value, failure: replaceFile(path, text, 'private') }
}

function render(
  answer: StatusResult,
  { output, verbose }: StatusOptions,
  { colour }: CommandContext,
): string {
  const { worst, others } = answer
  if (output === 'json') return renderStatusJson(worst, others)
  if (output === 'prometheus') return renderStatusMetrics(worst, others)
  return renderStatusText(answer, { colour, isVerbose: verbose > 0 })
}

/** Returns a function that renders the page of each run, with charts of the runs before it. */
function startPages({
  every,
  timeout,
  'html-details': isDetailed,
}: StatusOptions): (answer: StatusResult, since?: number) => string {
  let runs: ChartSamples = new Map()
  return ({ worst, others = [] }, since) => {
    const boards = [
      makeClusterDashboard(worst, since, isDetailed),
      ...others.map(other => makeClusterDashboard(other, since, isDetailed)),
    ] as const
    runs = addRuns(runs, boards)
    return renderPage(
      boards,
      // The page marks itself as out of date after two missed runs.
      every === undefined ? undefined : { every, staleAfter: 2 * (every + timeout), runs },
    )
  }
}

/** Adds the message why a file was not written. With JSON or metrics it goes to stderr, so that programs can still parse stdout. */
function addFailure(result: Result, failed: string | undefined, { output }: StatusOptions): Result {
  if (failed === undefined) return result
  const { stdout: line } = refuse(failed)
  const texts = output === 'text' ? { stdout: result.stdout + line } : { stdout: result.stdout, stderr: line }
  return { exitCode: afterFailedWrite(result.exitCode), ...texts }
}

/** Writes a text to a stream. Returns the error if that fails. */
function print(stream: NodeJS.WriteStream, text: string): Promise<Error | null | undefined> {
  if (stream.listenerCount('error') === 0) stream.on('error', () => undefined)
  return new Promise(resolve => stream.write(text, resolve))
}

function refuse(text: string): Result {
  return reportUnknown(text, 'LVS STATUS')
}

const examples = {
  'lvs-checks status lvs1 lvs2 --ssh': 'A whole cluster, by the names of its directors.',
  'lvs-checks status jane@lvs1:2222 lvs2:2222 --ssh': 'The same with another user and port.',
  'lvs-checks status':
    'On a director or a real server: all checks of this host.\nOn a monitoring host: every cluster in /etc/lvs-checks, the worst first.',
  'lvs-checks status --cluster shop': 'Only one of these clusters.',
  'lvs-checks status shop.yaml': 'The cluster of a site file in any directory.',
  'lvs-checks status --since 3h': 'Also show what has happened.',
  'lvs-checks status --history': 'On the monitoring host: list the incidents of the last days.',
  'lvs-checks status --at 03:12': 'Show the cluster as it was then, with the cause.',
  'lvs-checks status --save snapshot.json': 'Save a snapshot, for example for a bug report.',
  'lvs-checks status --from snapshot.json': 'Show the same status again, on any host.',
  'lvs-checks status --html /var/www/html/lvs.html --every 30s': 'Keep a page for a wall screen up to date.',
}

export function statusHelp(): string {
  return renderUsage('status', 'What is wrong with this cluster, and how to fix it', examples, [
    ...renderSections(statusOptions, ''),
    '',
    'The exit code is that of a check. How to read the output: lvs-checks docs status',
  ])
}
