import { afterAll, beforeAll, vi } from 'vitest'

/** Some code continues with setImmediate(), so one turn of the event loop does not end all work. */
const turnsPerJump = 4

/**
 * Gives the tests of this file a clock that jumps to the next timer whenever the process has nothing else to do.
 * It does not wait for files, sockets, programs, `node:timers/promises` or `expect.poll`. So use it only with doubles of all probes.
 */
export function simulateClock(): void {
  let next: NodeJS.Immediate | undefined
  const advance = (turn: number): void => {
    if (turn % turnsPerJump === 0) vi.advanceTimersToNextTimer()
    next = setImmediate(advance, turn + 1)
  }
  beforeAll(() => {
    vi.useFakeTimers({
      toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date', 'hrtime'],
    })
    // All simulated time is idle time.
    const readUtilization = () => ({ idle: Date.now(), active: 0, utilization: 0 })
    vi.spyOn(performance, 'eventLoopUtilization').mockImplementation(readUtilization)
    advance(1)
  })
  afterAll(() => {
    clearImmediate(next)
    vi.mocked(performance.eventLoopUtilization).mockRestore()
    vi.useRealTimers()
  })
}
