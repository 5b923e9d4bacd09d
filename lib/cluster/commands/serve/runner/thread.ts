/** The code of a worker thread of `lvs-checks serve`, and the functions that it and the main thread call on each other. */

import { parentPort } from 'node:worker_threads'
import { type CommandOutcome, type Probes, realProbes } from '@lvs/host/probes'
import type { PingRequest } from '@lvs/host/requests'
import type { Signal } from '@lvs/plugin'
import { type Result, run } from '@lvs/plugin/runner'
import type { CheckLoaders } from '#agent/run-check.ts'
import { collectInThread } from '../garbage.ts'
import { openChannel } from './channel.ts'
import { type Variables, withVariables } from './check-request.ts'
import { type SerializedDeadline, serializeDeadline, toDeadline } from './serialized-deadline.ts'
import type { SshConnections } from './ssh-connections.ts'
import { cacheFiles } from './unchanged-files.ts'

/**
 * The functions that the main thread runs for worker threads.
 * It starts all programs, because the children of a terminated thread would remain as zombies.
 */
export type MainThreadFunctions = {
  command(
    signal: Signal,
    program: string,
    argv: readonly string[],
    limit: SerializedDeadline,
  ): Promise<CommandOutcome>
  keptSsh(
    signal: Signal,
    argv: readonly string[],
    mayStay: boolean,
    limit: SerializedDeadline,
  ): Promise<CommandOutcome>
  ping(signal: Signal, request: PingRequest, limit: SerializedDeadline): ReturnType<Probes['ping']>
}

export function makeMainThreadFunctions(connections: SshConnections): MainThreadFunctions {
  return {
    command: (signal, program, argv, limit) => realProbes.command(program, argv, toDeadline(limit, signal)),
    keptSsh: (signal, argv, mayStay, limit) => connections.run(argv, mayStay, toDeadline(limit, signal)),
    ping: (signal, request, limit) => realProbes.ping(request, toDeadline(limit, signal)),
  }
}

export type WorkerThreadFunctions = {
  check(signal: Signal, name: string, words: readonly string[], variables: Variables): Promise<Result>
  match(signal: Signal, ...asked: Parameters<Probes['match']>): ReturnType<Probes['match']>
}

/** The main function of a worker thread: it runs the checks and patterns that the main thread sends. */
export function serveThread(registry: CheckLoaders): void {
  if (parentPort === null) throw new Error('only a thread may call this')
  collectInThread()
  const offer: WorkerThreadFunctions = {
    check: async (signal, name, words, variables) => {
      const check = await registry[name]?.()
      if (check === undefined) throw new Error(`unknown check ${name}`)
      return run(check, words, signal, { probes: withVariables(probes, variables), colour: false })
    },
    match: (_, ...asked) => realProbes.match(...asked),
  }
  const main = openChannel<MainThreadFunctions>(parentPort, offer)
  const probes = cacheFiles({
    ...realProbes,
    command: (program, argv, deadline) =>
      main.call('command', deadline.signal, program, argv, serializeDeadline(deadline)),
    runKeptSsh: (argv, mayStay, deadline) =>
      main.call('keptSsh', deadline.signal, argv, mayStay, serializeDeadline(deadline)),
    ping: (request, deadline) => main.call('ping', deadline.signal, request, serializeDeadline(deadline)),
  })
}
