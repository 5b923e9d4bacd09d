import type { Deadline } from '@lvs/plugin'
import type { KeptConfigs } from './files/config-files.ts'
import type { Probes } from './probes.ts'

/** These programs only read this host. */
const reading = ['ip', 'ss', 'tc', 'nft', 'netstat', 'iptables-save', 'ip6tables-save']

/** Each check of a host needs the rules of the packet filter, often with sudo. No check waits for them to change. */
const filterCommand =
  /^(?:sudo .*\/)?(?:nft -j list |ip6?tables\S*(?:-save$| --version$)|tc (?:qdisc|filter) show)/

/** Milliseconds. A check that looks at the processes again waits longer than this. */
const momentMs = 900

type Share = NonNullable<Probes['share']>

/** Runs a program through `share`. A timeout is not shared, because it comes from the deadline of another caller. */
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

/** Callers with the same name get the same result while it is being read, and for so many milliseconds after its start. */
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
 * Programs cost most of the time of a check, and checks often ask the same question at the same time. They share a program
 * while it runs, so a second look still gets a new answer.
 * @param isKept whether a command line runs only once: later callers get the first answer too
 */
export function shareCommands(probes: Probes, isKept: (line: string) => boolean): Probes {
  const [once, whileRunning] = [makeShare(Number.POSITIVE_INFINITY), makeShare(0)]
  return throughShare(probes, words => {
    if (isKept(words.join(' '))) return once
    return reading.includes(words[0] ?? '') ? whileRunning : undefined
  })
}

/**
 * Probes for several checks that run together. They share programs, the packet filter and the list of processes. keepalived.conf is only read and
 * parsed again if it has changed.
 */
export function shareSources(probes: Probes, deadline: Deadline): Probes {
  const configs: KeptConfigs = new Map()
  return {
    ...shareCommands(probes, line => filterCommand.test(line)),
    share: makeShare(momentMs, () => deadline.elapsed()),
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
export function forFirstReading(probes: Probes): Probes {
  return throughShare(probes, () => probes.share)
}
