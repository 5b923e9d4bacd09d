import { groupAlike, type NonEmpty, unique } from '@lvs/checks/core'
import { version } from '@lvs/checks/runtime'
import { exitCodes } from '@lvs/plugin'
import { type Result, renderFacts } from '@lvs/plugin/runner'
import { clean, count, joinWords } from '@lvs/plugin/text'
import { joinHosts } from '#model/settings/changes.ts'
import {
  describeDifference,
  describeEdit,
  describePending,
  describeSpan,
  publishDifference,
} from '#model/settings/words.ts'
import type { Diff } from './compare.ts'

/** As with diff(1), the output is empty without a difference. So the sum goes to stderr. */
export function renderText(all: readonly Diff[]): Result {
  const lines: string[] = groupAlike(all, ({ cluster }) => cluster).flatMap(own =>
    groupAlike(own, each => each.with).flatMap(listLines),
  )
  const gaps: string[] = groupAlike(
    all.flatMap(each => each.gaps),
    ({ section, reason }) => `${section} ${reason}`,
  ).map(
    same =>
      `not compared on ${joinWords(unique(same.map(({ host }) => host)))}: ${same[0].section}: ${same[0].reason}`,
  )
  const compared = new Set(all.flatMap(each => each.compared))
  const hosts = new Set(
    all.flatMap(({ other = [], host, compared }) => (compared.length > 0 ? [other, host].flat() : [])),
  )
  const sum: string = `${count(lines.length, 'difference')} found. Compared on ${joinWords([...hosts])}: ${[...compared].join(', ')}`
  return {
    exitCode: findExitCode(all),
    stdout: [...lines, ...gaps].map(each => `${clean(each)}\n`).join(''),
    stderr: compared.size === 0 ? undefined : `${clean(sum)}\n`,
  }
}

function listLines(same: NonEmpty<Diff>): string[] {
  const { ended } = same[0].cluster
  if (same[0].with === 'host')
    return same.flatMap(({ differences, host, other = '' }) =>
      differences.map(each => describeDifference(each, other, host, ended)),
    )
  const joined = joinHosts(
    same.flatMap(({ differences, host }) => differences.map(each => ({ ...each, hosts: [host] }))),
  )
  if (same[0].with === 'disk') return joined.map(each => describePending(each, ended))
  return joined
    .sort((one, other) => (one.until ?? 0) - (other.until ?? 0))
    .map(each => {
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

function findExitCode(all: readonly Diff[]): Result['exitCode'] {
  if (all.some(({ differences }) => differences.length > 0)) return exitCodes.WARNING
  return all.some(({ gaps }) => gaps.length > 0) ? exitCodes.UNKNOWN : exitCodes.OK
}
