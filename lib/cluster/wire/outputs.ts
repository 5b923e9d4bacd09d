/** What a check of an agent would print by itself: its command line, its exit code and its text. */
export type Output = readonly [words: readonly string[], exitCode: number, text: string]

/** The command line that only tests whether the agent runs. */
export const versionCall = ['check_lvs_cluster', '--version'] as const

/**
 * Finds one command line in the outputs that an agent has sent. No schema reads them: most generated services do nothing
 * else, and loading it would double their cost.
 */
export function findOutput(sent: string, words: readonly string[]): Output | undefined {
  try {
    const expected: string = JSON.stringify(words)
    const [, exitCode, text] = JSON.parse(sent).find((each: Output) => JSON.stringify(each[0]) === expected)
    return typeof exitCode === 'number' && typeof text === 'string' ? [words, exitCode, text] : undefined
  } catch {
    return undefined
  }
}
