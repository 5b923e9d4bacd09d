import { fix } from '@lvs/host/findings'
import { UserError } from '@lvs/objects/site'
import { containsFlag, type Result, renderSections, startDeadline, validateCommon } from '@lvs/plugin/runner'
import { joinWords } from '@lvs/plugin/text'
import { makeResult, parseCommand } from '#load/options/command.ts'
import {
  type ClusterOptions,
  defaultClusterOptions,
  namesCluster,
  validateCluster,
} from '#load/options/options.ts'
import { expandWords } from '#load/options/positional-arguments.ts'
import { joinMoment } from '#load/options/time-option.ts'
import { toUserError } from '#load/user-error.ts'
import { askWhatIf, predictFromSnapshot, type WhatIfResult } from '#run/what-if.ts'
import type { SavedSnapshot } from '#wire/saved-snapshot.ts'
import { renderUsage } from '../help/usage.ts'
import { adviseSudo } from '../status/advise-sudo.ts'
import type { CommandContext } from '../status/command.ts'
import { loadSnapshots, mentionMoment } from '../status/from.ts'
import { withProgress } from '../status/progress.ts'
import { chooseSiteFiles, listSiteFiles, nameAfterFile } from '../status/site-files.ts'
import { listQuestions, validateWhatIf, type WhatIfOptions, whatIfOptions } from './options.ts'
import { renderJson, renderJsonRefusal } from './output/json.ts'
import { renderRefusal, renderText } from './output/text.ts'
import { findVerdict } from './output/verdict.ts'

/**
 * `lvs-checks what-if`: will clients notice a failure, a stop, a reboot or a reload?
 * Without an option such as --fail or --stop, it predicts each single failure, in a table. `saved` is set with --from and --at.
 */
export async function runWhatIf(
  words: readonly string[],
  signal: AbortSignal,
  program: CommandContext,
): Promise<Result> {
  if (containsFlag(whatIfOptions, words, 'help')) return makeResult('UNKNOWN', whatIfHelp())
  const parsed = parseCommand(whatIfOptions, joinMoment(words), 'config')
  if (!parsed.ok) return makeResult('UNKNOWN', renderRefusal(new UserError(parsed.problem), program))
  const values = await expandWords(parsed.values, program.probes)
  const isJson = values.output === 'json'
  try {
    const mistake = validateWhatIf(values)
    if (mistake !== undefined) throw new UserError(mistake)
    const given = { ...defaultClusterOptions(), ...values, help: undefined }
    const now = Date.now()
    const saved = await loadSnapshots(values, given, program, now)
    const answer = await runPrediction(values, given, saved, signal, program)
    const style = {
      colour: program.colour,
      isVerbose: values.verbose > 0,
      isTable: listQuestions(values).length === 0,
    }
    const result = makeResult(
      findVerdict(answer.predictions),
      isJson ? renderJson(answer, style) : renderText(answer, style),
    )
    return saved
      ? mentionMoment(result, saved, { ...values, colour: program.colour }, now)
      : await adviseSudo(result, program.probes)
  } catch (error) {
    const refusal: UserError = toUserError(error)
    return makeResult('UNKNOWN', isJson ? renderJsonRefusal(refusal) : renderRefusal(refusal, program))
  }
}

/** Makes the prediction, from a saved snapshot or from the live cluster. Throws `UserError` for wrong options and on a timeout. */
async function runPrediction(
  values: WhatIfOptions,
  given: ClusterOptions,
  saved: SavedSnapshot | undefined,
  signal: AbortSignal,
  program: CommandContext,
): Promise<WhatIfResult> {
  if (saved?.others?.length)
    refuseSeveral(
      values.at === undefined ? 'the file' : 'the history',
      [saved.snapshot, ...saved.others].map(({ layout }) => layout.name),
    )
  // Without a snapshot, a site file or directors, the site files of this host are searched. --cluster only chooses among them.
  const options: ClusterOptions =
    saved !== undefined || namesCluster(given)
      ? given
      : { ...given, cluster: undefined, site: await findSite(given, program) }
  const problem = validateCommon(options) ?? validateCluster(options)
  if (problem !== undefined) throw new UserError(problem)
  const { checks, probes } = program
  using deadline = startDeadline(options.timeout, signal)
  const answer = await withProgress(values.output, progress => {
    const context = { checks, probes, deadline, progress }
    return Promise.race([
      saved ? predictFromSnapshot(values, saved.snapshot, context) : askWhatIf(values, options, context),
      deadline.overdue,
    ])
  })
  if (signal.aborted) throw new UserError('lvs-checks what-if was stopped before it finished')
  // `deadline.overdue` has won the race.
  if (answer === undefined)
    throw new UserError(`the checks did not finish within ${options.timeout} s`, [fix('Use a larger -t')])
  return answer
}

/**
 * Finds the site file on this monitoring host.
 * It must be only one, because a host name could mean something else in each of several clusters.
 */
async function findSite(
  { cluster }: ClusterOptions,
  { siteDirectory, probes }: CommandContext,
): Promise<string> {
  const found = await listSiteFiles(siteDirectory, probes)
  if (!found.ok) throw new UserError(found.text, found.hint)
  if (found.value.length === 0)
    throw new UserError('no cluster is given', [
      fix('Name its directors, or use --site FILE', 'lvs-checks what-if lvs1 lvs2 --ssh'),
    ])
  const paths = cluster === undefined ? found.value : await chooseSiteFiles(cluster, found.value, probes)
  if (typeof paths === 'string') throw new UserError(paths)
  const [only = '', other] = paths
  return other === undefined ? only : refuseSeveral('this host', paths.map(nameAfterFile), ', or --site FILE')
}

function refuseSeveral(owner: string, names: readonly string[], more = ''): never {
  throw new UserError(`${owner} has several clusters: ${joinWords(names)}`, [
    fix(`Choose one with --cluster NAME${more}`),
  ])
}

const examples = {
  'lvs-checks what-if lvs1 lvs2 --ssh':
    'Every single failure, in a table. Name the cluster as for lvs-checks status.',
  'lvs-checks what-if --site shop.yaml --fail lvs1:chk_haproxy': 'One tracker fails on one director.',
  'lvs-checks what-if --site shop.yaml --stop web2':
    'May I take this host out now, and what is the next step?',
  'lvs-checks what-if --site shop.yaml --reboot lvs2': 'The same, and will it come back as it is?',
  'lvs-checks what-if --site shop.yaml --reload lvs2=new.conf':
    'What does loading this file do? Afterwards: has it arrived?',
  'lvs-checks what-if --site shop.yaml --restart lvs2': 'May I restart its keepalived now?',
  'lvs-checks what-if --from snapshot.json --stop lvs1':
    'A prediction for a snapshot from lvs-checks status --save FILE.',
  'lvs-checks what-if --files-only lvs1=a.conf lvs2=b.conf': 'Without any host, for CI and Ansible.',
}

export function whatIfHelp(): string {
  return renderUsage(
    'what-if',
    'Will clients notice a failure, a stop, a reboot or a reload? It changes nothing.',
    examples,
    [
      ...renderSections(whatIfOptions, ''),
      '',
      'Exit codes',
      '  0  safe: clients are served, after the usual short gap',
      '  1  degraded: they are served, but something gets worse',
      '  2  not safe: clients are affected',
      '  3  cannot tell',
      '',
      'How to read the output: lvs-checks docs what-if',
    ],
  )
}
