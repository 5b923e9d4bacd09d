import { quoteWord } from '../../core/shell-word.ts'

/** These commands run all checks of a host for `lvs-checks status`. The second one adds the log of a director. */
export const agentCommands = { status: 'lvs_status', history: 'lvs_history' } as const

/**
 * The options of check_lvs_cluster on a director or a real server.
 * @param since seconds of the log
 */
export function agentWords(calls: readonly (readonly string[])[], seconds: number, since?: number): string[] {
  return [
    ...['--agent', '-t', `${seconds}`],
    ...(since === undefined ? [] : ['--since', `${since}`]),
    ...calls.flatMap(words => ['--call', words.map(quoteWord).join(' ')]),
  ]
}
