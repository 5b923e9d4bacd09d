/** Measures the statistical evidence that a share of failed requests is not due to chance. */
import { shareOf, type TrafficSample } from './traffic.ts'

/**
 * The evidence that each decision requires. Chance produces the evidence n once in e^n trials.
 * `ofImpact`: requests fail. `ofVisitors`: not only those of a few visitors. `ofCritical`: they have reached a threshold.
 * `ofEnd`: they have stopped failing. `ofOpenAlarm`: the same for an open alarm, which has a trial in each run, for hours.
 */
export const evidence = { ofImpact: 6.5, ofVisitors: 8, ofEnd: 7, ofCritical: 2, ofOpenAlarm: 14 }
/**
 * The bounds for the assumed failure share of a fault.
 * Even a total outage lets some requests succeed, and a tiny share must not need more requests than a host keeps.
 */
const faultShares = { min: 0.03, max: 0.76 }

/** Returns the evidence that the true failure share is above `share`. */
export function evidenceAboveShare(sample: TrafficSample, share: number): number {
  return shareOf(sample) > share ? sample.requests * klDivergence(shareOf(sample), share) : 0
}

/** Returns the evidence that the true share is below that of a fault. */
export function evidenceBelowShare(sample: TrafficSample, ofFault: number): number {
  const share: number = Math.min(faultShares.max, Math.max(faultShares.min, ofFault))
  return shareOf(sample) < share ? sample.requests * klDivergence(shareOf(sample), share) : 0
}

/** Returns the Kullback-Leibler divergence: the evidence that each request gives against the expected share. */
export function klDivergence(share: number, expected: number): number {
  const term = (seen: number, other: number): number => (seen <= 0 ? 0 : seen * Math.log(seen / other))
  return term(share, expected) + term(1 - share, 1 - expected)
}
