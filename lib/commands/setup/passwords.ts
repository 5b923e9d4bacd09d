import type { Terminal } from './terminal.ts'

const mostTries: number = 3

/** The passwords for sudo. They exist only in the memory of this process. */
export class Passwords {
  readonly #terminal: Terminal
  readonly #byHost = new Map<string, string>()
  #latest: string | undefined

  constructor(terminal: Terminal) {
    this.#terminal = terminal
  }

  /**
   * The answer to a question of sudo. undefined gives up.
   * @param rejected how many answers this sudo has rejected
   */
  async find(host: string, rejected: number): Promise<string | undefined> {
    if (rejected >= mostTries) return undefined
    const known: string | undefined = rejected === 0 ? (this.#byHost.get(host) ?? this.#latest) : undefined
    const question: string =
      rejected === 0
        ? `Password for sudo on ${host}, and for the other hosts:`
        : `sudo on ${host} has rejected the password. Password for it:`
    const password: string | undefined = known ?? (await this.#terminal.ask(question, true))
    if (password === undefined) return undefined
    this.#byHost.set(host, password)
    this.#latest = password
    return password
  }
}
