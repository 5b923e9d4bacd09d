/** Lets checks that run together share the output of commands and the parsed keepalived.conf, so that each is read only once. */

import type { Deadline } from '@lvs/plugin'
import type { ConfigFilesCache } from '#keepalived-conf/probe/config-files.ts'
import type { Probes } from './probes.ts'

/** Programs that only read the state of this host. */
const readOnlyPrograms = ['ip', 'ss', 'tc', 'nft', 'netstat', 'iptables-save', 'ip6tables-save']

/**
 * Matches the commands that list the firewall rules.
 * They run only once: each check of a host needs the rules, often with sudo, and no check waits for them to change.
 */
const filterCommand =
  /^(?:sudo .*\/)?(?:nft -j list |ip6?tables\S*(?:-save$| --version$)|tc (?:qdisc|filter) show)/

/** Milliseconds for which a result is shared. A check that lists the processes a second time waits longer than this. */
const momentMs = 900

type Share = NonNullable<Probes['share']>

/**
 * Returns probes that run commands through the `Share` that `findShare` picks.
 * A timeout is not shared, because it comes from the deadline of another caller.
 */
function throughShare(probes: Probes, findShare: (words: readonly string[]) => Share | undefined): Probes {
  const command: Probes['command'] = async (program, argv, deadline) => {
    let isOwn: boolean = false
    const run = (): ReturnType<Probes['command']> => {
      isOwn = true
      return probes.command(program, argv, deadline)
    }
    const words: string[] = [program, ...argv]
    const answer = await (findShare(words)?.(JSON.stringify(words), run) ?? run())
    return isOwn || answer.ok || answer.kind !== 'timeout' ? answer : run()
  }
  return { ...probes, command }
}

/**
 * Returns a cache.
 * Callers with the same name get the same result while it is being read, and for `keptMs` milliseconds after its start.
 */
function makeShare(keptMs: number, now: () => number = () => 0): Share {
  const readings = new Map<string, { readonly until: number; value: Promise<unknown>; isDone: boolean }>()
  return <T>(name: string, read: () => Promise<T>): Promise<T> => {
    const known = readings.get(name)
    if (known !== undefined && (!known.isDone || now() < known.until)) return known.value as Promise<T>
    const own = { until: now() + keptMs, isDone: false, value: read().finally(() => (own.isDone = true)) }
    readings.set(name, own)
    return own.value
  }
}

/**
 * Returns probes whose callers share a read-only program while it runs, so a later call still gets new output.
 * Programs cost most of the time of a check, and checks often run the same one at the same time.
 * If `isKept` is true for a command line, it runs only once, and later callers get the first output too.
 */
export function shareCommands(probes: Probes, isKept: (line: string) => boolean): Probes {
  const [once, whileRunning] = [makeShare(Infinity), makeShare(0)]
  return throughShare(probes, words => {
    if (isKept(words.join(' '))) return once
    return readOnlyPrograms.includes(words[0] ?? '') ? whileRunning : undefined
  })
}

/**
 * Returns probes for several checks that run together. They share programs, the firewall rules and the list of processes.
 * keepalived.conf is only read and parsed again if it has changed.
 */
export function shareSources(probes: Probes, deadline: Deadline): Probes {
  const configs: ConfigFilesCache = new Map()
  return {
    ...shareCommands(probes, line => filterCommand.test(line)),
    share: makeShare(momentMs, () => deadline.elapsed()),
    configFiles: (path, id, deadline, reader, owner) =>
      probes.configFiles(path, id, deadline, reader, owner, configs),
  }
}

/** Calls `read`, or reuses what another check got a moment ago. Do not use it to see whether something has just changed. */
export function readShared<T>(
  name: string,
  read: () => Promise<T>,
  probes: Pick<Probes, 'share'>,
): Promise<T> {
  return probes.share?.(name, read) ?? read()
}

/**
 * Returns probes that may reuse the output which another check got from a program a moment ago.
 * They suit the first reading of a source, but not a second one that looks for changes.
 */
export function forFirstReading(probes: Probes): Probes {
  return throughShare(probes, () => probes.share)
}
