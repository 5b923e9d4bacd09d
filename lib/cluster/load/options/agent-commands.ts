import { quoteWords } from '@lvs/plugin/text'

/**
 * The names of the commands that an agent offers. `status` runs all checks of a host.
 * `history` adds the log of a director, and `describe` returns its configuration.
 * `services` checks what a director serves itself, and `requests` sends requests to these services on its loopback.
 * `boot` reports what the host would restore after a reboot, and `readiness` which clients it could serve as a real server.
 */
export const agentCommands = {
  status: 'lvs_status',
  history: 'lvs_history',
  describe: 'lvs_describe',
  services: 'lvs_services',
  requests: 'lvs_requests',
  boot: 'lvs_boot',
  readiness: 'lvs_readiness',
} as const

/**
 * Returns the arguments that run check_lvs_cluster as the agent on a director or a real server.
 * `since` is the number of seconds of the log to send.
 */
export function agentWords(calls: readonly (readonly string[])[], seconds: number, since?: number): string[] {
  return [
    ...['--agent', '-t', `${seconds}`],
    ...(since === undefined ? [] : ['--since', `${since}`]),
    ...calls.flatMap(words => ['--call', quoteWords(words)]),
  ]
}

/** The options of check_lvs_cluster for the description of a director. */
export function describeWords(call: readonly string[], seconds: number): string[] {
  return [...agentWords(call.length === 0 ? [] : [call], seconds), '--describe']
}

/** The options of check_lvs_cluster for what a host would restore after a reboot. */
export function bootWords(calls: readonly (readonly string[])[], seconds: number): string[] {
  return [...agentWords(calls, seconds), '--boot']
}

/** The options of check_lvs_cluster for all that a host could serve as a real server. */
export function readinessWords(seconds: number): string[] {
  return [...agentWords([], seconds), '--readiness']
}
