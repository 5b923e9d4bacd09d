/** Lets a check that is in a hurry (`isHurried` of its deadline) give up early on a port that responds to no connection attempt. */

import { connect as connectSocket, type Socket } from 'node:net'
import { type Deadline, remaining } from '@lvs/plugin'
import { limitWaiting, type Timer } from '@lvs/plugin/runner'
import { codeOf } from '@lvs/plugin/text'

interface WatchedPort {
  /** An address. */
  readonly host: string
  readonly port: number
  readonly source: string | undefined
  /** Closes the extra connection that only tested whether the port responds. */
  leave(socket: Socket): void
}

/** Seconds after which a check in a hurry gives up on a port that responds to no connection at all. */
export const silentSeconds = 4
/**
 * Milliseconds after which one more connection is tried.
 * A BACKUP takes the VIP of a dead MASTER within 3.6 s, but many kernels repeat a SYN after 3 s and then after 7 s.
 */
export const lastTryMs = 3_700

/** Watches a connection that waits for its first response. */
export interface SilenceWatch {
  /**
   * Ends the watch. `isAnswered` means that the port has accepted or refused the connection.
   * The other connections then get their full timeout.
   */
  stop(isAnswered: boolean): void
}

/** Watches all pending connections of one check to one port. */
class PortWatch {
  readonly #target: WatchedPort
  readonly #waiting = new Set<() => void>()
  #isAlive = false
  #timer: Timer | undefined
  #lastTry: Socket | undefined

  constructor(target: WatchedPort) {
    this.#target = target
  }

  watch(giveUp: () => void): SilenceWatch | undefined {
    if (this.#isAlive) return undefined
    this.#waiting.add(giveUp)
    this.#timer ??= limitWaiting(lastTryMs, () => this.#tryAgain())
    return {
      stop: isAnswered => {
        this.#waiting.delete(giveUp)
        if (isAnswered || this.#waiting.size === 0) this.#stop(isAnswered)
      },
    }
  }

  #tryAgain(): void {
    const { host, port, source, leave } = this.#target
    const socket = connectSocket({ host, port, localAddress: source, autoSelectFamily: false })
    this.#lastTry = socket
      .on('connect', () => {
        this.#lastTry = undefined
        this.#stop(true)
        leave(socket)
      })
      .on('error', error => codeOf(error) === 'ECONNREFUSED' && this.#stop(true))
    this.#timer = limitWaiting(silentSeconds * 1000 - lastTryMs, () => {
      for (const giveUp of this.#waiting) giveUp()
    })
  }

  #stop(isAnswered: boolean): void {
    this.#isAlive ||= isAnswered
    this.#timer?.stop()
    this.#lastTry?.destroy()
    this.#timer = this.#lastTry = undefined
  }
}

const portsOfChecks = new WeakMap<Deadline, Map<string, PortWatch>>()

/**
 * If the check is in a hurry, calls `giveUp` when a port has responded to none of its connections, nor to one last try.
 * Any response shows a lossy or slow service, which is worth the full timeout.
 */
export function watchSilence(
  target: WatchedPort,
  deadline: Deadline,
  giveUp: () => void,
): SilenceWatch | undefined {
  if (!deadline.isHurried || remaining(deadline) <= silentSeconds * 1000) return undefined
  const ports = portsOfChecks.getOrInsertComputed(deadline, () => new Map())
  return ports.getOrInsertComputed(`${target.host} ${target.port}`, () => new PortWatch(target)).watch(giveUp)
}
