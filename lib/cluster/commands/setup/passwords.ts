import type { Terminal } from './terminal.ts'

const maxTries: number = 3

/** The passwords for sudo. They exist only in the memory of this process. */
export class Passwords {
  readonly #terminal: Terminal
  readonly #byHost = new Map<string, string>()
  /**
   * The first password that sudo has accepted, which is tried on all hosts.
   * One that the administrator types later is only for its host.
   */
  #common: string | undefined

  constructor(terminal: Terminal) {
    this.#terminal = terminal
  }

  /**
   * Returns the password for a prompt of sudo, or undefined to give up.
   * `rejected` is the number of passwords that this sudo has rejected.
   */
  async find(host: string, rejected: number): Promise<string | undefined> {
    if (rejected >= maxTries) return undefined
    const known: string | undefined = rejected === 0 ? (this.#byHost.get(host) ?? this.#common) : undefined
    const start: string = rejected === 0 ? '' : `sudo on ${host} has rejected the password. `
    const question = `${start}Password for sudo on ${host}${this.#common === undefined ? ' and the other hosts' : ''}:`
    const password: string | undefined = known ?? (await this.#terminal.ask(question, true))
    if (password === undefined) return undefined
    this.#byHost.set(host, password)
    return password
  }

  /** Records that sudo on this host has accepted the last password. */
  confirm(host: string): void {
    this.#common ??= this.#byHost.get(host)
  }
}
