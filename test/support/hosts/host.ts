import type { Run, RunOptions } from '../binary.ts'

/**
 * A simulated host. It has its own network, processes, host name, /run, /dev, /var/log, /etc/keepalived and caches,
 * and sees the other files of this machine. It ends at the latest with this process, so even a killed test leaves nothing behind.
 * `await using` ends it and all its processes.
 */
export interface Host extends AsyncDisposable {
  readonly name: string
  /** The process id of its first process, as seen by this machine. */
  readonly pid: number
  /** The command that runs a program on the host. */
  readonly enter: readonly string[]
  /** The path on this machine of a file of the host: `path('/run/keepalived.pid')`. */
  path(file: string): string
  /** Runs a program on the host. */
  run(words: readonly string[], options?: RunOptions): Promise<Run>
  /** Runs a shell command on the host as root, and returns its output. Throws an error if the command fails. */
  shell(line: string): Promise<string>
  /** Runs a built check on the host as nobody, as NRPE does. */
  check(name: string, argv: readonly string[], options?: RunOptions): Promise<Run>
}

/** The host shows a load of 0, whatever the load of this machine is. */
export async function hideLoad(host: Host): Promise<void> {
  await host.shell("echo '0.00 0.00 0.00 1/100 100' >/run/loadavg; mount --bind /run/loadavg /proc/loadavg")
}
