import type { HttpAttempt } from '../../../lib/checks/shared/requests/facts.ts'
import { inspect } from '../../../lib/host/findings/action.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import type { Scenario } from '../../support/scenario.ts'
import { page, status, vip } from './attempts.ts'

type Expected = Pick<Scenario, 'argv' | 'rules' | 'names' | 'hints'>

export const endpoint = `${vip}:80`
export const missing = status(404, 'Not Found')
export const slow = page({ totalMs: 1_500 })
export const unresolved: HttpAttempt = {
  endpoint,
  hops: [],
  trouble: failure('unresolved', 'the name has no address', [inspect('Check the name', 'getent hosts x')]),
}
export const times = (number: number, attempt: HttpAttempt) => Array.from({ length: number }, () => attempt)

/** Several connections through the VIP. */
export function connect(
  attempts: readonly HttpAttempt[],
  state: Scenario['state'],
  expected: Expected = {},
): Scenario {
  const { argv = [], ...more } = expected
  return { argv: ['-H', vip, ...argv], facts: { vip: attempts, realServers: [] }, state, ...more }
}

/** One or more connections through the VIP, and one to each real server: 192.0.2.11, .12, … */
export function compare(
  through: readonly HttpAttempt[],
  direct: readonly HttpAttempt[],
  state: Scenario['state'],
  expected: Expected = {},
): Scenario {
  const realServers = direct.map((attempt, at) => ({ ...attempt, endpoint: `192.0.2.${11 + at}:80` }))
  const argv = ['-H', vip, '-w', '1', ...realServers.flatMap(({ endpoint: name }) => ['--realserver', name])]
  return { argv, facts: { vip: through, realServers }, state, ...expected }
}

export const [one, two] = ['192.0.2.11:80', '192.0.2.12:80']
export const failed = { rules: ['vip-failed'] }
