import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { connect, type Socket } from 'node:net'
import { dirname, resolve } from 'node:path'
import { addAbortSignal } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { readFile } from '@lvs/host/files'
import { listSystems } from '@lvs/host/system'
import { codeOf } from '@lvs/plugin/text'

/**
 * The main configuration files of Debian, Red Hat, a build from source and Naemon, each with the socket that it uses by
 * default.
 */
const installations = [
  ...listSystems().map(({ nagios }) => [nagios.main, nagios.socket] as const),
  ['/usr/local/nagios/etc/nagios.cfg', '/usr/local/nagios/var/rw/nagios.qh'],
  ['/etc/naemon/naemon.cfg', '/var/lib/naemon/naemon.qh'],
] as const

/** The socket of the query handler of Nagios or Naemon; undefined if neither is installed. */
export function findQuerySocket(): string | undefined {
  const sockets = installations
    .filter(([config]) => existsSync(config))
    .map(([config, usual]) => {
      const read = readFile(config, 1_000_000)
      const [, named] = /^query_socket=(\S+)/m.exec(read.ok ? read.value.toString() : '') ?? []
      return named === undefined ? usual : resolve(dirname(config), named)
    })
  return sockets.find(existsSync) ?? sockets[0]
}

/**
 * The timeout of a registration and of a pause.
 * It is long, because a busy Nagios may respond late, and would then send jobs to a worker that has left.
 */
export const busyNagiosTimeoutMs: number = 30_000

/** The timeout of all other queries. */
export const nagiosQueryTimeoutMs: number = 5_000

/** Sends one query to the query handler. Returns undefined if it does not respond. */
export async function queryNagios(
  path: string,
  question: string,
  ms: number = nagiosQueryTimeoutMs,
): Promise<string | undefined> {
  if (ms <= 0) return undefined
  const signal = AbortSignal.timeout(Math.ceil(ms))
  try {
    const socket = addAbortSignal(signal, await connectToNagios(path, signal))
    for await (const answer of socket.end(`#${question}\0`)) return String(answer)
  } catch {
    // It is not running, or it hangs.
  }
  return undefined
}

export async function connectToNagios(path: string, signal: AbortSignal): Promise<Socket> {
  const socket = connect(path).on('error', () => undefined)
  try {
    await once(socket, 'connect')
    return socket
  } catch (error) {
    if (codeOf(error) !== 'EAGAIN') throw error
    // Only a few connections fit into the queue of the socket.
    await sleep(20, 0, { signal })
    return connectToNagios(path, signal)
  }
}
