/** The four states of a Nagios plugin. */
export type State = 'OK' | 'WARNING' | 'CRITICAL' | 'UNKNOWN'

/** The state of a finding, or `advice`: a recommendation is OK, and WARNING with `--strict`. */
export type Level = State | 'advice'

/** Exit code of each state (Monitoring Plugins Development Guidelines, "Plugin Return Codes"). */
export const exitCodes: Readonly<Record<State, 0 | 1 | 2 | 3>> = {
  OK: 0,
  WARNING: 1,
  CRITICAL: 2,
  UNKNOWN: 3,
}

/** The states, worst first. UNKNOWN must not hide a known outage, and WARNING must not hide that half of the facts are missing. */
const worstFirst: readonly State[] = ['CRITICAL', 'UNKNOWN', 'WARNING', 'OK']

/** The rank of a state for sorting; 0 is the worst. Advice comes before what is simply OK. */
export function severity(level: Level): number {
  return level === 'advice' ? severity('OK') - 0.5 : worstFirst.indexOf(level)
}

/** The worst of these states. Without any it is UNKNOWN: a check that examined nothing must not report OK. */
export function worst(states: readonly State[]): State {
  return worstFirst.find(state => states.includes(state)) ?? 'UNKNOWN'
}

/** Reads a state, in upper or lower case. */
export function parseState(text: string): State | undefined {
  const upper = text.toUpperCase()
  return worstFirst.find(state => state === upper)
}
