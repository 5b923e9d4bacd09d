import { pause } from '@lvs/host/probes'
import { type Deadline, remaining } from '@lvs/plugin'

/**
 * Reads a second time if the first result may be from the middle of a change, such as a failover or a reload. If there is
 * no time left for that, returns the first result.
 * @param settling milliseconds until the change is complete
 */
export async function readSettled<T>(
  read: () => Promise<T>,
  isChanging: (first: T) => boolean | Promise<boolean>,
  settling: number,
  deadline: Deadline,
): Promise<T> {
  const began = deadline.elapsed()
  const first = await read()
  if (!(await isChanging(first))) return first
  // The second reading takes as long as the first.
  if (remaining(deadline) < deadline.elapsed() - began + settling) return first
  await pause(settling, deadline)
  return read()
}
