import { type ChildProcess, execFileSync, type SpawnOptions, spawn } from 'node:child_process'
import { type Run, type RunOptions, usualPath } from '../binary.ts'

/**
 * A host of a test, from any driver. It ends at the latest with this process, so even a killed test leaves nothing running.
 * `await using` ends it. A host in a guest has no `pid`, `enter` and `path` on this machine: they throw an error there.
 */
export interface Host extends AsyncDisposable {
  readonly name: string
  /** Runs a program on the host, as root and in a clean environment. */
  run(words: readonly string[], options?: RunOptions): Promise<Run>
  /**
   * Runs a script of the shell as root, and returns its output.
   * @throws an error with the output if a command fails, or if the script takes longer than `seconds`
   */
  shell(script: string, seconds?: number): Promise<string>
  /** Runs a built check on the host as nobody, as NRPE does. */
  check(name: string, argv: readonly string[], options?: RunOptions): Promise<Run>
  /** The process id of its first process, as seen by this machine. */
  readonly pid: number
  /** The command that runs a program on the host: `runProgram(words, { inside: host.enter })`. */
  readonly enter: readonly string[]
  /** The path on this machine of a file of the host: `path('/run/keepalived.pid')`. */
  path(file: string): string
}

/** Returns the output of a script that has succeeded, and throws an error for any other. */
export function takeOutput(host: string, script: string, { exitCode, stdout, stderr }: Run): string {
  if (exitCode !== 0) throw new Error(`${host}: ${script}\n${stdout}${stderr}(exit ${exitCode})`)
  return stdout
}

/** Starts a program on a host, and does not wait for it. */
export function spawnOn(host: Host, words: readonly string[], options: SpawnOptions): ChildProcess {
  const [program = '', ...argv] = [...host.enter, ...words]
  return spawn(program, argv, { env: { PATH: usualPath }, ...options })
}

/** Runs a program on a host, for code that cannot await. Throws an error if the program fails. */
export function runSync(host: Pick<Host, 'enter'>, words: readonly string[], stdin: string = ''): string {
  const [program = '', ...argv] = [...host.enter, ...words]
  return execFileSync(program, argv, { env: { PATH: usualPath }, input: stdin, encoding: 'utf8' })
}

/** Gives a file such as /etc/resolv.conf another text, only on this host and until the end of `using`. */
export function replaceFile(host: Host, file: string, text: string): Disposable {
  const script: string = 'new=$(mktemp); cat >$new; chmod 644 $new; mount --bind $new "$0"; rm $new'
  runSync(host, ['sh', '-ec', script, file], text)
  return { [Symbol.dispose]: () => void runSync(host, ['umount', '--lazy', file]) }
}

/** The host shows a load of 0, whatever the load of this machine is. */
export async function hideLoad(host: Host): Promise<void> {
  await host.shell("echo '0.00 0.00 0.00 1/100 100' >/run/loadavg; mount --bind /run/loadavg /proc/loadavg")
}
