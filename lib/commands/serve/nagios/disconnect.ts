import { setImmediate as afterReading, setTimeout as sleep } from 'node:timers/promises'
import { count } from '../../../core/text.ts'
import type { Log } from '../log.ts'
import { patienceMs } from '../receiver.ts'
import type { Link } from './link.ts'
import { pauseNagios } from './pause.ts'
import { askNagios } from './query-socket.ts'

/** A job that has run for so long is slow, so Nagios does not have to pause for it. */
const quickMs = 300

/**
 * Closes the connections without losing a job. Nagios would lose one that crosses our goodbye, so it has to pause for a moment.
 * @param path the socket of the query handler
 */
export async function leaveNagios(links: readonly Link[], path: string, log: Log): Promise<void> {
  const close = () => Promise.all(links.map(link => link.close()))
  // Naemon gives the open jobs to its own workers.
  if (!links.some(link => link.isOpen) || (await askNagios(path, 'command help'))?.includes('naemon')) {
    await close()
    return
  }
  const end = performance.now() + patienceMs
  const hasNoJobFor = (ms: number) => () => links.every(link => link.waitingMs <= ms)
  for (;;) {
    const hasTime = await waitUntil(hasNoJobFor(quickMs), end)
    await using _ = await pauseNagios(path)
    const isIdle = await waitUntil(hasNoJobFor(0), performance.now() + (hasTime ? quickMs : 1_000))
    if (hasTime && !isIdle) continue
    for (const link of links) link.interrupt()
    await close()
    break
  }
  const lost = links.reduce((sum, link) => sum + link.crossed, 0)
  if (lost > 0)
    log.event(
      `Nagios has sent ${count(lost, 'check')} just as we left, and waits eleven minutes for the result`,
    )
}

async function waitUntil(isTrue: () => boolean, end: number): Promise<boolean> {
  while (performance.now() < end) {
    await sleep(5)
    await afterReading()
    if (isTrue()) return true
  }
  return false
}
