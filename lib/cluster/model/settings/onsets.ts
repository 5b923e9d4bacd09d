/** A cluster may have some warning for months. So each problem has its own last good look. */
import { checksum } from '../../../core/checksum.ts'
import type { GoodLook, SettingsPast } from '../../wire/settings/schema.ts'
import { doClientsNotice, type Problem } from '../problem.ts'

type Onsets = SettingsPast['onsets']

/** Its family, and what tells it from the others. */
export function identifyProblem(problem: Problem): string {
  const { rule, host, about } = problem
  const subjects: string = `${rule} ${host} ${Object.values(about).flat().filter(Boolean).sort().slice(0, 20)}`
  return `${doClientsNotice(problem) ? 'harm' : rule} ${checksum(subjects).toString(16)}`
}

/**
 * A fault may show in another way from look to look. So a problem continues one of its family that has just ended.
 * @param last the look before, with its problems
 */
export function continueOnsets(
  problems: readonly Problem[],
  last: (GoodLook & { readonly onsets: Onsets }) | undefined,
): Onsets {
  const present = new Set(problems.map(identifyProblem))
  if (last === undefined) return [...present].map(problem => ({ problem }))
  const { onsets, ...before } = last
  const findFamily = (problem: string): string | undefined => problem.split(' ', 1)[0]
  const known = new Map(onsets.map(each => [each.problem, each]))
  const ended = new Map(
    onsets.flatMap(each => (present.has(each.problem) ? [] : [[findFamily(each.problem), each]])),
  )
  return [...present].map(problem => ({
    ...(known.get(problem) ?? ended.get(findFamily(problem)) ?? { before }),
    problem,
  }))
}
