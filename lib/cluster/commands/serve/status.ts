/** Reports the status of `lvs-checks serve`: on a Unix socket for `serve --status`, and to systemd. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { rmSync } from 'node:fs'
import { connect, createServer, type Server, type Socket } from 'node:net'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { describeAge } from '@lvs/host/data'
import { fix, inspect } from '@lvs/host/findings'
import { group, type Metric, state } from '@lvs/plugin'
import { codeOf, count } from '@lvs/plugin/text'
import type { Finding } from '#rules/findings.ts'
import type { CheckReceiver } from './receiver.ts'
import type { Runner } from './runner/runner.ts'

const socketIn = (directory: string) => join(directory, 'status')

/** Describes what this process does. The result contains no command lines, so every user may see it. */
export function describeWork(
  { turns, threads, connections, counts }: Runner,
  receivers: readonly CheckReceiver[],
): Finding {
  const { user, system } = process.cpuUsage()
  const [cpuSeconds, memory] = [(user + system) / 1e6, process.memoryUsage.rss()]
  const [running, waiting] = [turns.running + threads.turns.running, turns.waiting + threads.turns.waiting]
  const metrics: Metric[] = [
    { label: 'checks', value: counts.done, unit: 'c' },
    { label: 'running', value: running, unit: '' },
    { label: 'waiting', value: waiting, unit: '' },
    { label: 'threads', value: threads.started, unit: '' },
    { label: 'cpu', value: cpuSeconds, unit: 's' },
    { label: 'memory', value: memory, unit: 'B' },
  ]
  const systems = receivers.flatMap(receiver => receiver.describe() ?? [])
  const actions = [fix('Use --nagios SOCKET or --icinga DIR')]
  // These counts appear as advice, whose state is OK.
  const lost = [
    [counts.crowdedOut, 'waited too long for a turn'],
    [counts.broken, 'hung or crashed'],
  ] as const
  const now = `${count(running, 'check')} running, ${waiting} waiting, ${count(threads.started, 'thread')}`
  return group(
    `process ${process.pid} has run ${count(counts.done, 'check')} in ${describeAge(process.uptime())}`,
    [
      ...(systems.length > 0
        ? systems
        : [state('WARNING', 'no monitoring system was found on this host', { actions })]),
      state(
        'OK',
        `${now}, ${Math.round(memory / 1e6)} MB of memory, ${cpuSeconds.toFixed(1)} s of CPU so far`,
      ),
      ...(connections.count === 0
        ? []
        : [state('OK', `it keeps ${count(connections.count, 'ssh connection')}`)]),
      ...lost
        .filter(([number]) => number > 0)
        .map(([number, what]) => state('advice', `${count(number, 'check')} ${what}`, { actions: readLog })),
    ],
    { metrics },
  )
}

const readLog = [inspect('Read the log', "journalctl -u 'lvs-checks@*'")]

/** Serves the status on a Unix socket in the directory. Throws EADDRINUSE if another process uses this directory. */
export async function listenForStatus(directory: string, describe: () => Finding): Promise<Server> {
  if ((await queryServeStatus(directory)).state === 'CRITICAL') rmSync(socketIn(directory), { force: true })
  const server = createServer(socket => {
    socket.on('error', () => undefined).end(JSON.stringify(describe()), () => socket.destroy())
  })
  await once(server.listen({ path: socketIn(directory), writableAll: true }), 'listening')
  return server
}

/** Asks the running process for its status. CRITICAL means that none listens, so its socket is stale or missing. */
export async function queryServeStatus(directory: string): Promise<Finding> {
  try {
    return JSON.parse(await text(connect({ path: socketIn(directory), signal: AbortSignal.timeout(5_000) })))
  } catch (error) {
    const code: string = codeOf(error)
    if (code !== 'ENOENT' && code !== 'ECONNREFUSED') {
      const problem =
        code === 'ABORT_ERR' ? 'does not answer within 5 s' : `cannot be asked: ${code || error}`
      return state('UNKNOWN', `lvs-checks serve ${problem}`, { actions: readLog })
    }
    const actions = [
      fix('Start it as the user of the monitoring system', 'systemctl enable --now lvs-checks@nagios'),
    ]
    return state('CRITICAL', 'lvs-checks serve is not running: each check starts a process', { actions })
  }
}

/**
 * A shell loop that runs systemd-notify for each line of its input, and ends with that input.
 * A fork of this large process would double the cost.
 */
const relay = 'while read -r status; do systemd-notify --ready "--status=$status" WATCHDOG=1; done'

/**
 * Reports to systemd that this process is ready, and again and again that it does not hang. Node has no datagram sockets for
 * that, so systemd-notify sends the message.
 * @param describe the line for `systemctl status`
 */
export function reportToSystemd(describe: () => string): void {
  const { NOTIFY_SOCKET, WATCHDOG_USEC } = process.env
  // Programs that Nagios runs through us must not speak for this service.
  delete process.env.NOTIFY_SOCKET
  if (NOTIFY_SOCKET === undefined) return
  const env = { NOTIFY_SOCKET, PATH: '/usr/bin:/bin' }
  const shell = spawn('/bin/sh', ['-c', relay], { env, stdio: ['pipe', 'ignore', 'ignore'] })
  // Without the shell, systemd misses the messages, and starts this service again.
  shell.on('error', () => undefined).unref()
  const input = (shell.stdin as Socket).unref().on('error', () => undefined)
  const report = () => input.write(`${describe().replaceAll('\n', ' ')}\n`)
  report()
  // Before version 246, systemd loses the message of a program that has already ended.
  setTimeout(report, 1_000)
  // Report three times in each period of the watchdog.
  setInterval(report, Number(WATCHDOG_USEC ?? 60e6) / 1000 / 3)
}
