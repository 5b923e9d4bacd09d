import { connect as connectSocket, type Socket } from 'node:net'
import { type Deadline, remaining } from '@lvs/plugin'
import { limitWaiting, type Timer } from '@lvs/plugin/runner'
import { codeOf } from '@lvs/plugin/text'

interface WatchedPort {
  /** An address. */
  readonly host: string
  readonly port: number
  readonly source: string | undefined
  /** Ends a connection that was only a try. */
  leave(socket: Socket): void
}

/** Seconds after which a check in a hurry gives up a port that answers no connection at all. */
export const silentSeconds = 4
/** Milliseconds. A BACKUP takes the VIP of a dead MASTER within 3.6 s, but many kernels repeat a SYN after 3 s and then after 7 s. */
export const lastTryMs = 3_700

/** A connection that waits for its first answer. */
export interface SilenceWatch {
  /** @param isAnswered the port has accepted or refused it: then the other connections get all their time */
  stop(isAnswered: boolean): void
}

/** The connections of one check to one port. */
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
 * In a hurry, calls `giveUp` if a port has answered none of the connections of this check, nor a last try. Any answer shows a
 * lossy or slow service, which is worth the whole time limit.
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
