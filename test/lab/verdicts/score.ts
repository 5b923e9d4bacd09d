import type { JudgedVerdict } from '../runner/judge/verdict.ts'

export interface Result extends JudgedVerdict {
  /** It has no weakness, and forgets no step. */
  readonly isHealthy: boolean
}

/** Good: no false all-clear, 80 % of the harm predicted, at most 2 % false alarms, and at most 10 % "cannot tell" if healthy. */
export function score(all: readonly Result[]): { lines: string[]; isGood: boolean } {
  const count = (judgement: Result['judgement'], among: readonly Result[] = all): number =>
    among.filter(each => each.judgement === judgement).length
  const harmful: Result[] = all.filter(({ harm }) => harm !== 'none')
  const outages: Result[] = all.filter(({ harm }) => harm === 'outage')
  const harmless: Result[] = all.filter(({ harm }) => harm === 'none')
  const healthy: Result[] = all.filter(({ isHealthy }) => isHealthy)
  return {
    lines: [
      `${all.length} events: ${count('false safe')} false "safe", ${count('false degraded')} outages called "degraded", ${count('false alarm')} false alarms`,
      `predicted: ${count('right', harmful)} of ${harmful.length} harmful events, among them ${count('right', outages)} of ${outages.length} outages`,
      `"cannot tell": ${count('cannot tell', healthy)} of ${healthy.length} in healthy clusters, and ${count('cannot tell')} in all`,
      `"degraded" without harm: ${harmless.filter(({ verdict }) => verdict === 'degraded').length} of ${harmless.length}`,
    ],
    isGood:
      count('false safe') + count('false degraded') === 0 &&
      count('right', harmful) >= 0.8 * harmful.length &&
      count('false alarm') <= 0.02 * all.length &&
      count('cannot tell', healthy) <= 0.1 * healthy.length,
  }
}
