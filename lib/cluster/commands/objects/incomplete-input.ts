/** Guards `lvs-checks objects` against an incomplete copy of keepalived.conf, which would silently remove hosts and services. */

import { readSummary } from '@lvs/checks/runtime'
import { fix, inspect } from '@lvs/host/findings'
import type { Probes } from '@lvs/host/probes'
import type { ConfigCopy, Plan } from '@lvs/objects/plan'
import { UserError } from '@lvs/objects/site'
import { type Deadline, exitCodes } from '@lvs/plugin'
import { clean, joinWords, quoteWords } from '@lvs/plugin/text'
import type { DirectorSource } from '#load/file/directors.ts'
import { listUnseenIncludes } from './advice.ts'
import type { ObjectsContext } from './context.ts'
import type { Format, GeneratedFile } from './files.ts'
import type { ObjectsOptions } from './options.ts'
import { type EarlierOutput, listMonitored } from './publish/earlier-output.ts'

interface InspectedCopies {
  readonly copies: readonly ConfigCopy[]
  /** Their serious errors, which --anyway has accepted. */
  readonly errors: readonly string[]
}

/**
 * Runs check_keepalived_config on the copy of each director that has not sent its own description.
 * If keepalived does not understand a file as its author meant it, part of the cluster would not be monitored.
 * @throws UserError for CRITICAL or UNKNOWN, except with --anyway
 */
export async function inspectCopies(
  sources: readonly DirectorSource[],
  { anyway }: ObjectsOptions,
  program: ObjectsContext,
  deadline: Deadline,
): Promise<InspectedCopies> {
  const copies = sources.flatMap(({ given, copy, description }) =>
    copy && !description ? { given, ...copy } : [],
  )
  const errors: string[] = []
  for (const { path, given, id } of copies) {
    const words = [
      'check_keepalived_config',
      path,
      '--copy',
      ...(id === undefined ? [] : ['--config-id', id]),
    ]
    // If the user has not named the id, describeUnreadLines() reports that no line is for it.
    const ignoreIdRule = given['config-id'] === undefined ? ['--state', 'config-id=ok'] : []
    const { exitCode, stdout } = await program.runCheck([...words, ...ignoreIdRule], deadline.signal)
    if (exitCode !== exitCodes.CRITICAL && exitCode !== exitCodes.UNKNOWN) continue
    if (!anyway)
      throw new UserError(readSummary(stdout), [
        fix('Correct it, or use --anyway'),
        inspect('All problems', `lvs-checks ${quoteWords(words)} -v`),
      ])
    errors.push(readSummary(stdout))
  }
  return { copies, errors }
}

/**
 * Refuses files that monitor nothing, or less than the earlier ones, if a part of the input is missing: an include matches
 * no file, a copy has errors, or it has @ID lines only for other hosts (`unreadIds`).
 * @throws UserError
 */
export async function refuseIncomplete(
  {
    format,
    plan,
    files,
  }: { readonly format: Format; readonly plan: Plan; readonly files: readonly GeneratedFile[] },
  { copies, errors }: InspectedCopies,
  earlier: EarlierOutput,
  probes: Probes,
  deadline: Deadline,
): Promise<void> {
  const unread = copies.flatMap(({ path, id, unreadIds = [] }) =>
    unreadIds.length === 0 ? [] : `${path} has no line for ${id}`,
  )
  const unmatchedIncludes: string[] = await listUnseenIncludes(copies, probes, deadline)
  const [reason] = [...unmatchedIncludes, ...errors, ...unread]
  if (reason === undefined) return
  // `earlier.monitored` only covers the files of this format, so the NRPE files of --classic are skipped.
  const stillMonitored = new Set(
    files.flatMap(file => ((file.format ?? format) === format ? listMonitored(file, format) : [])),
  )
  const lost: string[] = [...earlier.monitored.difference(stillMonitored)]
  // A plan without VIPs and real servers is refused even in the first run, but only if an include may be the reason.
  const isEmpty: boolean =
    unmatchedIncludes.length > 0 && !plan.hosts.some(({ kind }) => kind === 'VIP' || kind === 'real server')
  if (lost.length === 0 && !isEmpty) return
  const effect: string = isEmpty
    ? 'they would monitor no VIP and no real server'
    : `they would lose ${joinWords(lost, 3)}`
  const hint =
    unmatchedIncludes.length > 0
      ? [
          fix('Copy all of /etc/keepalived from each director, and name the keepalived.conf in it'),
          fix('If the pattern matches nothing there either, create an empty file here that it matches'),
        ]
      : [fix('Correct the copy or its --config-id, and run this again')]
  throw new UserError(`the files were not written, because ${effect}: ${clean(reason)}`, hint)
}
