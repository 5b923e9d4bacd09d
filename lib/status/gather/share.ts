import type { Probes } from '../../probe/probes.ts'

/** These programs only read this host. */
const reading = ['ip', 'ss', 'tc', 'nft', 'netstat', 'iptables-save', 'ip6tables-save']

/**
 * Checks that run at the same time often ask the same question: a real server has one check for each VIP. They share a program
 * while it runs, so a second look still gets a new answer.
 */
export function shareCommands(probes: Probes): Probes {
  const running = new Map<string, ReturnType<Probes['command']>>()
  const command: Probes['command'] = async (program, argv, deadline) => {
    if (!reading.includes(program)) return probes.command(program, argv, deadline)
    const key = JSON.stringify([program, argv])
    const shared = running.get(key)
    if (shared !== undefined) {
      const answer = await shared
      // It may have ended with the check that started it.
      if (answer.ok || answer.kind !== 'timeout') return answer
    }
    const own = probes.command(program, argv, deadline).finally(() => running.delete(key))
    running.set(key, own)
    return own
  }
  return { ...probes, command }
}
