import type { Probes } from '../../../probe/probes.ts'

/** Both the packet filter and the path of packets need the output of these commands. */
const shared: readonly string[] = ['tc qdisc show', 'ss -Hton state syn-recv', 'ip tcp_metrics show']

/** The probes for one run of the check. They start each shared command only once, because programs cost most of its time. */
export function askOnce(probes: Probes): Probes {
  const answers = new Map<string, ReturnType<Probes['command']>>()
  const command: Probes['command'] = (program, argv, deadline) => {
    const line = [program, ...argv].join(' ')
    const answer = answers.get(line) ?? probes.command(program, argv, deadline)
    if (shared.includes(line)) answers.set(line, answer)
    return answer
  }
  return { ...probes, command }
}
