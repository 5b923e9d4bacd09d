import type { Deadline } from '../../probe/deadline.ts'
import { sharedRoutes } from '../../probe/host/local-addresses.ts'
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

/** Hundreds of services share the routes of the monitoring host. */
export function shareRoutes(probes: Probes, deadline: Deadline): Probes {
  const kept = new Map<string, { readonly until: number; readonly read: ReturnType<Probes['readFile']> }>()
  const readFile: Probes['readFile'] = (path, limit, piece) => {
    if (!sharedRoutes.files.includes(path)) return probes.readFile(path, limit, piece)
    const known = kept.get(path)
    if (known !== undefined && deadline.elapsed() < known.until) return known.read
    const read = probes.readFile(path, limit, piece)
    kept.set(path, { until: deadline.elapsed() + sharedRoutes.ms, read })
    return read
  }
  return { ...probes, readFile }
}
