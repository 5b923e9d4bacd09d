import { limitWaiting } from './timer.ts'

/** The part of an AbortSignal that checks use. */
export interface Signal {
  readonly aborted: boolean
  addEventListener(type: 'abort', listener: () => void): void
  removeEventListener(type: 'abort', listener: () => void): void
}

/** A signal that its owner can abort. In a process with many checks, AbortController would cost about 5 % of a check. */
export class AbortableSignal implements Signal {
  aborted = false
  readonly #listeners = new Set<() => void>()

  /**
   * Returns a signal that aborts after `ms` milliseconds, or when the outer signal does.
   * Its timer does not keep the process alive.
   */
  static within(ms: number, outer: Signal): AbortableSignal {
    const inner = new AbortableSignal()
    const abort = () => {
      timer.stop()
      outer.removeEventListener('abort', abort)
      inner.abort()
    }
    const timer = limitWaiting(ms, abort)
    if (outer.aborted) abort()
    else outer.addEventListener('abort', abort)
    return inner
  }

  addEventListener(_: 'abort', listener: () => void): void {
    this.#listeners.add(listener)
  }

  removeEventListener(_: 'abort', listener: () => void): void {
    this.#listeners.delete(listener)
  }

  abort(): void {
    if (this.aborted) return
    this.aborted = true
    for (const listener of this.#listeners) listener()
  }
}
