/** Writes or checks the files of `lvs-checks objects`, and describes the result as a finding. */

import { fix, inspect } from '@lvs/host/findings'
import type { Plan, PlanHost } from '@lvs/objects/plan'
import { type Deadline, group, state } from '@lvs/plugin'
import { count, formatAction, plural, say } from '@lvs/plugin/text'
import type { Finding } from '#rules/findings.ts'
import type { Publication, PublishReport, PublishSettings } from './publish/publication.ts'
import { previewPublication, publish } from './publish/publish.ts'

/** Checks that the files in the directory are up to date, and writes nothing. `contents` sums them up for the first line. */
export function inspectFiles(publication: Publication, contents: string, settings: PublishSettings): Finding {
  const { written, removed, unchanged, refused } = previewPublication(publication, settings)
  const { folder } = publication
  const actions = [fix('Run the same command without --check')]
  const problems = [
    ...refused.map(({ message, hint }) => state('WARNING', message, { actions: hint })),
    ...written.map(path => state('WARNING', `${folder}/${path} is out of date`, { actions })),
    ...removed.map(path => state('WARNING', `${folder}/${path} is obsolete`, { actions })),
  ]
  if (problems.length > 0) return group(`${folder} is not up to date`, problems)
  return state('OK', `${describeCurrent(unchanged, folder)}: ${contents}`)
}

export async function publishFiles(
  publication: Publication,
  contents: string,
  settings: PublishSettings,
  deadline: Deadline,
): Promise<Finding> {
  return describeReport(await publish(publication, deadline, settings), publication, contents)
}

export function describeReport(report: PublishReport, publication: Publication, contents: string): Finding {
  const { written, removed, unchanged, kept, refused, remarks } = report
  const { folder } = publication
  const problems = refused.map(({ message, hint, details }) =>
    state('UNKNOWN', message, { actions: hint, details }),
  )
  const [first, ...others] = problems
  if (others.length > 0) return group('nothing was written', problems)
  if (first !== undefined) return { ...first, text: say`${first.text}; nothing was written` }
  const work =
    written.length + removed.length + kept.length === 0
      ? describeCurrent(unchanged, folder)
      : `${count(written.length, 'file')} written to ${folder}${countOthers({ removed, kept, unchanged })}`
  return state('OK', `${work}: ${contents}`, {
    details: [
      ...written.map(path => `written: ${path}`),
      ...removed.map(path => `removed: ${path}`),
      ...kept.map(path => `kept: ${path}`),
      ...describeVerification(report, publication),
      ...remarks,
    ],
  })
}

function describeCurrent(unchanged: readonly string[], directory: string): string {
  return `${count(unchanged.length, 'file')} in ${directory} ${plural(unchanged.length, 'is', 'are')} up to date`
}

/** Formats the counts that are not zero, such as `, 1 removed, 3 unchanged`. */
function countOthers(others: Readonly<Record<string, readonly string[]>>): string {
  return Object.entries(others)
    .map(([what, { length }]) => (length === 0 ? '' : `, ${length} ${what}`))
    .join('')
}

function describeVerification({ verification }: PublishReport, { format }: Publication): string[] {
  if (verification.kind === 'unasked') return []
  if (verification.kind === 'verified')
    return [
      `verified${format === 'prometheus' ? '' : ' together with the current configuration'}: ${verification.command}`,
    ]
  const { reason, command, hint = [] } = verification
  return [
    `not verified: ${reason}`,
    ...[...hint, inspect('Verify them yourself', command)].map(action => `hint: ${formatAction(action)}`),
  ]
}

export function describePlan({ hosts, services, cluster }: Plan): string {
  const countOf = (kind: PlanHost['kind']) => count(hosts.filter(host => host.kind === kind).length, kind)
  return `${cluster} has ${countOf('director')}, ${countOf('real server')} and ${countOf('VIP')}, with ${count(services.length, 'service')}`
}
