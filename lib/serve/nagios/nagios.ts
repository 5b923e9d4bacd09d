import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { connect, Socket } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { state } from '../../core/finding.ts'
import { count, quote } from '../../core/text.ts'
import { Stamps } from '../../probe/stamps.ts'
import { codeOf } from '../../probe/system-error.ts'
import type { Front } from '../front.ts'
import type { Log } from '../log.ts'
import type { Runner } from '../runner/runner.ts'
import { ownWords, runAfterDeath } from '../self.ts'
import { Jobs } from './jobs.ts'
import { Journal } from './journal.ts'
import { Link } from './link.ts'
import { findQuerySocket } from './query-socket.ts'

/**
 * Nagios sends SIGKILL to the pid of a worker at each reload, and Naemon hangs without one. No process can have this one.
 * Naemon drops checks beyond max_jobs, so our own queue sets the limit.
 */
const registration = '@wproc register name=lvs-checks;pid=2147483647;max_jobs=20000'

const hasClosed = 'Nagios has closed the connection'
const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'Nagios is not running',
  ECONNREFUSED: 'Nagios is not running',
  ECONNRESET: hasClosed,
  EACCES: 'permission denied: run lvs-checks serve as the user of Nagios',
}

/**
 * Works for Nagios or Naemon whenever it runs.
 * @param given the socket of its query handler; by default it is searched for
 * @param folder for the journals
 */
export function serveNagios(given: string | undefined, folder: string, runner: Runner, log: Log): Front {
  const jobs = new Jobs(runner, log)
  const stopping = new AbortController()
  const rest = (ms: number) => sleep(ms, 0, { signal: stopping.signal }).catch(() => undefined)
  let path: string | undefined
  let problem: string | undefined = 'not connected yet'

  /** One connection for each check: of a worker with several plugins, Nagios would later use freed memory. */
  const work = async (socket: string) => {
    const links: Link[] = []
    const file = new Stamps()
    file.stat(socket)
    try {
      const add = async (name: string) =>
        links.push(await register(socket, name, folder, jobs, stopping.signal))
      for (const each of await Promise.allSettled(runner.names.map(add)))
        if (each.status === 'rejected') throw each.reason
      problem = undefined
      log.event(`working for Nagios at ${socket}`)
      // A child of Naemon may keep our connections open after a reload, but the socket is a new file then.
      while (links.every(link => link.isOpen) && file.areUnchanged() && !stopping.signal.aborted)
        await rest(500)
      problem = hasClosed
    } finally {
      await Promise.all(links.map(link => link.leave()))
    }
  }
  const keepWorking = async () => {
    while (!stopping.signal.aborted) {
      path = given ?? findQuerySocket()
      const before = problem
      if (path !== undefined) {
        await work(path).catch(error => {
          problem = reasons[codeOf(error)] ?? String(Object(error).message)
        })
      }
      if (problem !== before && !stopping.signal.aborted) log.event(`waiting for ${path}: ${problem}`)
      await rest(path === undefined ? 10_000 : 500)
    }
  }
  const ended = keepWorking()
  return {
    describe: () => {
      if (path === undefined) return undefined
      const { all, inShell } = jobs.counts
      const sent = `has sent ${count(all, 'check')}${inShell === 0 ? '' : `, and ${inShell} of them needed a process`}`
      if (problem === undefined) return state('OK', `Nagios at ${path} ${sent}`)
      return state('WARNING', `no checks come from ${path}: ${problem}`)
    },
    stop: () => {
      stopping.abort()
      return ended
    },
  }
}

async function register(
  path: string,
  plugin: string,
  folder: string,
  jobs: Jobs,
  signal: AbortSignal,
): Promise<Link> {
  const socket = connect(path)
  try {
    await once(socket, 'connect', { signal })
    const journal = Journal.create(join(folder, randomUUID()))
    socket.once('close', () => journal.close())
    socket.once('close', runAfterDeath([...ownWords, 'serve', '--heir'], socket, journal.descriptor))
    socket.write(`${registration};plugin=${plugin}\0`)
    await once(socket, 'readable', { signal })
    const answer = String(socket.read(3) ?? '')
    if (answer === '') throw new Error(hasClosed)
    if (answer !== 'OK\0')
      throw new Error(`Nagios has refused the worker: ${quote(answer + (socket.read() ?? ''))}`)
    return new Link(socket, journal, jobs.run, jobs.log)
  } catch (error) {
    socket.destroy()
    if (codeOf(error) !== 'EAGAIN') throw error
    // Only a few connections fit into the queue of the socket.
    await sleep(50, 0, { signal })
    return register(path, plugin, folder, jobs, signal)
  }
}

/** Finishes the jobs of a process that has died. Its connection and its journal are the file descriptors 3 and 4. */
export async function inheritJobs(runner: Runner, log: Log): Promise<void> {
  const journal = new Journal(4)
  const { size } = journal.open
  if (size > 0) log.event(`lvs-checks serve has died: finishing ${count(size, 'check')} that it had begun`)
  const link = new Link(new Socket({ fd: 3 }), journal, new Jobs(runner, log).run, log)
  // Only the number of the next job shows whether the journal lacks one.
  await sleep(1_100)
  await link.leave()
}
