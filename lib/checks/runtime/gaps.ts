import { type Gap, statementsOf } from '@lvs/plugin'
import { gapLimit } from '@lvs/plugin/runner'
import { formatPhrase } from '@lvs/plugin/text'
import type { FindingOf } from '#core/finding.ts'

/** Adds the gaps that the judge has not reported as problems, one for each subject. */
export function withGaps(finding: FindingOf, gaps: readonly Gap[]): FindingOf {
  if (gaps.length === 0) return finding
  const texts = statementsOf(finding)
    .filter(({ state }) => state !== 'OK')
    .map(({ text }) => formatPhrase(text))
  const unchecked = [...Map.groupBy(gaps, ({ subject }) => subject).values()]
    .flatMap(same => same.slice(0, 1))
    .filter(({ reason }) => !texts.some(text => text.includes(reason)))
    .toSorted((one, other) => (one.subject < other.subject ? -1 : 1))
    .slice(0, gapLimit)
  return unchecked.length === 0
    ? finding
    : { ...finding, unchecked: [...(finding.unchecked ?? []), ...unchecked].slice(0, gapLimit) }
}
