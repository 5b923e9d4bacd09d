import { type Run, runProgram } from '../../support/binary.ts'

export const requirements = ['root', 'netns', 'ipv6', 'curl', 'nginx', 'haproxy', 'peers'] as const

/** Runs the oracle in a process of its own, because it needs its own ports and /etc/hosts. */
export function runOracle(...words: string[]): Promise<Run> {
  const seed = process.env.TEST_SEED ?? '1'
  const command = `${import.meta.dirname}/command.ts`
  return runProgram([process.execPath, command, ...words, '--seed', seed], { seconds: 1_500 })
}
