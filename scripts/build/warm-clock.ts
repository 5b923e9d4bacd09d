import { setInterval } from 'node:timers'

/** These kinds of resources never keep a call waiting: the servers run in the same process, and the loopback delivers at once. */
const idleResources: RegExp = /^(?:Timeout|TCP|UDP|PipeWrap|TTYWrap)/
/** The turns of the event loop in which a server and its client can finish an exchange. */
const quietTurns: number = 10
/** After so many turns, time passes although a program runs. The agent keeps a shell that never ends. */
const busyTurns: number = 3_000

interface Pending {
  readonly due: number
  readonly fire: () => void
}

/**
 * Replaces the clocks of this process. Time stands still while it computes, or waits for a file or a program, and then jumps to the next timer.
 * So the checks run the same code on a busy machine and in an emulator.
 */
export function simulateTime(): void {
  const [setRealTimeout, clearRealTimeout] = [setTimeout, clearTimeout]
  const pending = new Map<NodeJS.Timeout, Pending>()
  let now: number = 0
  let [turns, allTurns] = [0, 0]
  Object.assign(globalThis, {
    setTimeout(callback: (...values: unknown[]) => void, ms: number = 0, ...values: unknown[]) {
      const timer: NodeJS.Timeout = setRealTimeout(() => undefined, 2 ** 31 - 1)
      pending.set(timer, { due: now + ms, fire: () => callback(...values) })
      turns = allTurns = 0
      return timer
    },
    clearTimeout(timer: NodeJS.Timeout) {
      pending.delete(timer)
      clearRealTimeout(timer)
    },
  })
  Object.assign(process, {
    // The checks measure with this one how much time an overloaded host takes from them.
    uptime: () => 0,
    hrtime: ([seconds, ns] = [0, 0]) => [-seconds, now * 1e6 - ns],
  })
  setInterval(() => {
    turns = process.getActiveResourcesInfo().every(kind => idleResources.test(kind)) ? turns + 1 : 0
    allTurns++
    const [next] = [...pending].sort(([, one], [, other]) => one.due - other.due)
    if ((turns < quietTurns && allTurns < busyTurns) || next === undefined) return
    const [timer, { due, fire }] = next
    clearTimeout(timer)
    now = Math.max(now, due)
    turns = allTurns = 0
    fire()
  }, 1)
}
