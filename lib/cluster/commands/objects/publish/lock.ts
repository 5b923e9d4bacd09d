import { statSync } from 'node:fs'
import { createServer, type Server } from 'node:net'
import { fix } from '@lvs/host/findings'
import { pause } from '@lvs/host/probes'
import { quotePath, UserError } from '@lvs/objects/site'
import type { Deadline } from '@lvs/plugin'
import { codeOf } from '@lvs/plugin/text'

/** Returns a name that no other directory of this machine has. */
export function keyOf(directory: string): string {
  const { dev, ino } = statSync(directory)
  return `lvs-checks-${dev}-${ino}`
}

/**
 * Waits until no other run writes to a directory, and locks it until the returned function is called.
 * The lock is an abstract socket, which the kernel removes with the process, even after SIGKILL.
 * Runs in other network namespaces do not see it: then commit() still refuses to replace a file that has changed.
 */
export async function lockDirectory(directory: string, deadline: Deadline): Promise<() => void> {
  for (;;) {
    const server = await listen(`\0${keyOf(directory)}`)
    if (server !== undefined) return () => server.close()
    if (deadline.signal.aborted)
      throw new UserError(`another run writes to ${quotePath(directory)}`, [
        fix('Wait until it has finished, then run this again'),
      ])
    await pause(50, deadline)
  }
}

/** Resolves to undefined if another process has the socket. */
function listen(name: string): Promise<Server | undefined> {
  const { promise, resolve, reject } = Promise.withResolvers<Server | undefined>()
  const server = createServer(socket => socket.destroy())
  server.once('error', error => (codeOf(error) === 'EADDRINUSE' ? resolve(undefined) : reject(error)))
  server.listen(name, () => resolve(server))
  return promise
}
