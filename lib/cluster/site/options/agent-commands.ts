import { quoteWords } from '@lvs/plugin/text'

/**
 * `status` runs all checks of a host. `history` adds the log of a director, and `describe` asks for its configuration.
 * `services` checks what a director serves itself, and `requests` asks these services on its loopback.
 * `boot` asks what the host would restore after a reboot, and `readiness` which clients it could serve as a real server.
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
 * The options of check_lvs_cluster on a director or a real server.
 * @param since seconds of the log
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
