import { type Deadline, raceDeadline } from '@lvs/plugin'

/** Waits, at most until the deadline. */
export async function pause(milliseconds: number, deadline: Deadline): Promise<void> {
  let timer: NodeJS.Timeout | undefined
  const wait = (done: () => void) => {
    timer = setTimeout(done, milliseconds)
  }
  await raceDeadline<void>(deadline, () => undefined, wait)
  clearTimeout(timer)
}

/** Lets this process read what has arrived, before it continues. */
export function handleEvents(): Promise<void> {
  return new Promise(resolve => setImmediate(resolve))
}

/** The value of a promise that ends with the deadline; undefined if it takes longer than so many milliseconds. */
export function waitAtMost<T>(milliseconds: number, promise: Promise<T>): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(resolve, milliseconds, undefined)
    promise.then(resolve, reject).finally(() => clearTimeout(timer))
  })
}
