import { formatService } from '#addresses/service.ts'
import { readEndpoint } from './parse-sockets.ts'

/**
 * Counts the connections in the output of `ss -Htn state established`, by local address and port as `formatService` writes
 * them.
 */
export function parseEstablished(text: string): ReadonlyMap<string, number> {
  const written = new Map<string, number>()
  for (const line of text.split('\n')) {
    const [, , local = ''] = line.split(/ +/, 3)
    written.set(local, (written.get(local) ?? 0) + 1)
  }
  const counts = new Map<string, number>()
  for (const [local, number] of written) {
    const socket = readEndpoint('tcp', local)
    const key = socket && formatService({ kind: 'address', ...socket })
    if (key !== undefined) counts.set(key, (counts.get(key) ?? 0) + number)
  }
  return counts
}
