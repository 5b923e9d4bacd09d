/** The things that a scenario does to its hosts. */

/** Running hosts. */
export interface Shell {
  /**
   * Runs a script as root, with -e, and returns its output. In a guest, the host `lab` is the switch.
   * @throws an error with the whole output, if it fails
   */
  shell(host: string, script: string): Promise<string>
}

/** Scripts by their hosts, or a list, both in their order. A function can do anything else. */
export type Work<Hosts = Shell> =
  | Readonly<Record<string, string>>
  | readonly Work<Hosts>[]
  | ((hosts: Hosts, during: During) => Promise<unknown>)

/** Planned work is watched while it runs. */
export interface During {
  /** Waits while the monitoring runs. */
  wait(seconds: number): Promise<void>
  /** Waits until the monitoring has run once more. */
  round(): Promise<void>
  /** Reports what the work itself has found, such as failed requests. */
  problem(text: string): void
}

const unwatched: During = {
  wait: pause,
  round: async () => undefined,
  problem(text) {
    throw new Error(text)
  },
}

export async function perform<Hosts extends Shell>(
  hosts: Hosts,
  work: Work<NoInfer<Hosts>> | undefined,
  during: During = unwatched,
): Promise<void> {
  if (typeof work === 'function') await work(hosts, during)
  else if (Array.isArray(work)) for (const each of work) await perform(hosts, each, during)
  else for (const [host, script] of Object.entries(work ?? {})) await hosts.shell(host, script)
}

/** The same script on several hosts, one after the other. */
export function onEach(hosts: readonly string[], script: string): Record<string, string> {
  return Object.fromEntries(hosts.map(host => [host, script]))
}

/** The same work, but its scripts continue after an error. */
export function ignoreErrors<Hosts>(work: Work<Hosts>): Work<Hosts> {
  if (typeof work === 'function') return work
  if (Array.isArray(work)) return work.map(each => ignoreErrors<Hosts>(each))
  return Object.fromEntries(Object.entries(work).map(([host, script]) => [host, `set +e\n${script}\ntrue`]))
}

/** Gives the hosts time between two questions. */
export function pause(seconds: number = 0.5): Promise<void> {
  return new Promise(resolve => setTimeout(resolve, seconds * 1000))
}
