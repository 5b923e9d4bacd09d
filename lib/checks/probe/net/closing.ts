import { handleEvents, waitAtMost } from '../pause.ts'

/** The connections of this process that are saying goodbye. A probe has its result before, and does not wait for them. */
export const closing = new Set<Promise<void>>()

/** Call this before the process exits, because some servers take a sudden end for an error. Nobody waits for them again. */
export async function waitForClosing(ms = 10_000): Promise<void> {
  // A probe that was stopped a moment ago has not begun its goodbye yet.
  await handleEvents()
  if (closing.size === 0) return
  await waitAtMost(Math.max(0, ms), Promise.all(closing))
  closing.clear()
}
