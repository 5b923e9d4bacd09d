import type { Probes } from '../probes.ts'

/** These programs only read this host. */
const reading = ['ip', 'ss', 'tc', 'nft', 'netstat', 'iptables-save', 'ip6tables-save']

/**
 * Programs cost most of the time of a check, and checks often ask the same question at the same time. They share a program
 * while it runs, so a second look still gets a new answer.
 * @param once command lines that run only once: later callers get the first answer too
 */
export function shareCommands(probes: Probes, once: readonly string[] = []): Probes {
  const answers = new Map<string, ReturnType<Probes['command']>>()
  const command: Probes['command'] = async (program, argv, deadline) => {
    if (!reading.includes(program)) return probes.command(program, argv, deadline)
    const key = JSON.stringify([program, argv])
    const shared = answers.get(key)
    if (shared !== undefined) {
      const answer = await shared
      // It may have ended with the deadline of its first caller.
      if (answer.ok || answer.kind !== 'timeout') return answer
    }
    const isKept = once.includes([program, ...argv].join(' '))
    const own = probes.command(program, argv, deadline).finally(() => isKept || answers.delete(key))
    answers.set(key, own)
    return own
  }
  return { ...probes, command }
}
