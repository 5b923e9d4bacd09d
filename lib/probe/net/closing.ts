/** The connections of this process that are saying goodbye. A probe has its result before, and does not wait for them. */
export const closing = new Set<Promise<void>>()

/** Call this before the process exits, because some servers take a sudden end for an error. Nobody waits for them again. */
export async function waitForClosing(ms = 10_000): Promise<void> {
  // A probe that was stopped a moment ago has not begun its goodbye yet.
  await new Promise(resolve => setImmediate(resolve))
  if (closing.size === 0) return
  const { promise: isLate, resolve } = Promise.withResolvers<void>()
  const timer = setTimeout(resolve, Math.max(0, ms))
  await Promise.race([Promise.all(closing), isLate])
  clearTimeout(timer)
  closing.clear()
}
