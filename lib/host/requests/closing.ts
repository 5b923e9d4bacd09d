import { handleEvents, waitAtMost } from '#probes/pause.ts'

/** The connections of this process that are being closed in the background. A probe returns its result without waiting for them. */
export const closingConnections = new Set<Promise<void>>()

/**
 * Waits at most `ms` for the connections that are being closed, and then forgets them.
 * Call this before the process exits, because some servers treat an abrupt end as an error.
 */
export async function waitForClosing(ms = 10_000): Promise<void> {
  // A probe that was stopped a moment ago has not begun to close its connection yet.
  await handleEvents()
  if (closingConnections.size === 0) return
  await waitAtMost(Math.max(0, ms), Promise.all(closingConnections))
  closingConnections.clear()
}
