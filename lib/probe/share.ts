import type { Deadline } from './deadline.ts'
import type { KeptConfigs } from './files/config-files.ts'
import type { Probes } from './probes.ts'

/** These programs only read this host. */
const reading = ['ip', 'ss', 'tc', 'nft', 'netstat', 'iptables-save', 'ip6tables-save']

/** Each check of a host needs the rules of the packet filter, often with sudo. No check waits for them to change. */
const filterCommand =
  /^(?:sudo .*\/)?(?:nft -j list |ip6?tables\S*(?:-save$| --version$)|tc (?:qdisc|filter) show)/

/**
 * Programs cost most of the time of a check, and checks often ask the same question at the same time. They share a program
 * while it runs, so a second look still gets a new answer.
 * @param isKept whether a command line runs only once: later callers get the first answer too
 */
export function shareCommands(probes: Probes, isKept: (line: string) => boolean): Probes {
  const answers = new Map<string, ReturnType<Probes['command']>>()
  const command: Probes['command'] = async (program, argv, deadline) => {
    const isOnce: boolean = isKept([program, ...argv].join(' '))
    if (!isOnce && !reading.includes(program)) return probes.command(program, argv, deadline)
    const key = JSON.stringify([program, argv])
    const shared = answers.get(key)
    if (shared !== undefined) {
      const answer = await shared
      // It may have ended with the deadline of its first caller.
      if (answer.ok || answer.kind !== 'timeout') return answer
    }
    const own = probes.command(program, argv, deadline).finally(() => isOnce || answers.delete(key))
    answers.set(key, own)
    return own
  }
  return { ...probes, command }
}

/** Milliseconds. A check that looks at the processes again waits longer than this. */
const momentMs = 900

/**
 * Probes for several checks that run together. They share programs, the packet filter and the list of processes. keepalived.conf is only read and
 * parsed again if it has changed.
 */
export function shareSources(probes: Probes, deadline: Deadline): Probes {
  const configs: KeptConfigs = new Map()
  const readings = new Map<string, { readonly until: number; readonly value: Promise<unknown> }>()
  const share = <T>(name: string, read: () => Promise<T>): Promise<T> => {
    const known = readings.get(name)
    if (known !== undefined && deadline.elapsed() < known.until) return known.value as Promise<T>
    const value: Promise<T> = read()
    readings.set(name, { until: deadline.elapsed() + momentMs, value })
    return value
  }
  return {
    ...shareCommands(probes, line => filterCommand.test(line)),
    share,
    configFiles: (path, id, own, reader, owner) => probes.configFiles(path, id, own, reader, owner, configs),
  }
}

/** A first look at a source. It may be that of another check, a moment ago. */
export function readShared<T>(
  name: string,
  read: () => Promise<T>,
  probes: Pick<Probes, 'share'>,
): Promise<T> {
  return probes.share?.(name, read) ?? read()
}

/** Probes for a first look at this host: the output of a program may be that of another check, a moment ago. */
export function forFirstLook(probes: Probes): Probes {
  const command: Probes['command'] = (program, argv, deadline) =>
    readShared(JSON.stringify([program, argv]), () => probes.command(program, argv, deadline), probes)
  return { ...probes, command }
}
