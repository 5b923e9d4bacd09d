/** Formats the output of `lvs-checks diff` as text or JSON, and chooses its exit code. */

import { version } from '@lvs/checks/runtime'
import { groupAlike, type NonEmpty, orderBy } from '@lvs/host/data'
import { exitCodes } from '@lvs/plugin'
import { type Result, renderFacts } from '@lvs/plugin/runner'
import { clean, count, joinWords } from '@lvs/plugin/text'
import { hostsOf } from '#model/problem.ts'
import { joinHosts } from '#model/settings/changes.ts'
import {
  describeDifference,
  describeEdit,
  describePending,
  describeSpan,
  formatSection,
  publishDifference,
} from '#model/settings/sentences.ts'
import type { Diff } from './compare.ts'

/** Prints the differences. As with diff(1), the output is empty without a difference, so the summary goes to stderr. */
export function renderText(all: readonly Diff[]): Result {
  const lines: string[] = groupAlike(all, ({ cluster }) => cluster).flatMap(diffs =>
    groupAlike(diffs, diff => diff.with).flatMap(listLines),
  )
  const gaps: string[] = groupAlike(
    all.flatMap(diff => diff.gaps),
    ({ section, reason }) => `${section} ${reason}`,
  ).map(
    same =>
      `not compared on ${joinWords(hostsOf(same))}: ${formatSection(same[0].section)}: ${same[0].reason}`,
  )
  // The summary names the compared sections of settings, such as the routes, and the hosts on which any section was compared.
  const compared = new Set(all.flatMap(diff => diff.compared))
  const hosts = new Set(
    all.flatMap(({ other = [], host, compared }) => (compared.length > 0 ? [other, host].flat() : [])),
  )
  const summary: string = `${count(lines.length, 'difference')} found. Compared on ${joinWords([...hosts])}: ${[...compared].map(formatSection).join(', ')}`
  return {
    exitCode: findExitCode(all),
    stdout: [...lines, ...gaps].map(each => `${clean(each)}\n`).join(''),
    stderr: compared.size === 0 ? undefined : `${clean(summary)}\n`,
  }
}

/** Formats the comparisons of one cluster and one kind (`with`). A change that several hosts have is one line. */
function listLines(same: NonEmpty<Diff>): string[] {
  const { ended } = same[0].cluster
  if (same[0].with === 'host')
    return same.flatMap(({ differences, host, other = '' }) =>
      differences.map(difference => describeDifference(difference, other, host, ended)),
    )
  const joined = joinHosts(
    same.flatMap(({ differences, host }) =>
      differences.map(difference => ({ ...difference, hosts: [host] })),
    ),
  )
  if (same[0].with === 'disk') return joined.map(each => describePending(each, ended))
  return joined.sort(orderBy(each => each.until ?? 0)).map(each => {
    // The change has happened between the snapshots at `from` and `until`. With two --from files, both are undefined.
    const { from, until, hosts } = each
    const span: string = from && until ? ` ${describeSpan({ from, until }, ended)},` : ''
    return `changed${span} on ${joinWords(hosts, hosts.length)}: ${describeEdit(each, ended)}`
  })
}

export function renderJson(all: readonly Diff[]): Result {
  const comparisons = all.map(({ cluster, differences, gaps, ...rest }) => ({
    cluster: cluster.name,
    time: new Date(cluster.ended).toISOString(),
    ...rest,
    differences: differences.map(publishDifference),
    notCompared: gaps,
  }))
  const exitCode = findExitCode(all)
  return { exitCode, stdout: `${renderFacts({ version, exitCode, comparisons })}\n` }
}

/** 1 for a difference. Otherwise 3 if a section could not be compared (`gaps`), or else 0. */
function findExitCode(all: readonly Diff[]): Result['exitCode'] {
  if (all.some(({ differences }) => differences.length > 0)) return exitCodes.WARNING
  return all.some(({ gaps }) => gaps.length > 0) ? exitCodes.UNKNOWN : exitCodes.OK
}
