import { once } from 'node:events'
import { existsSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { isMainThread } from 'node:worker_threads'
import { explainCommand, version } from '@lvs/checks/runtime'
import { statOf } from '@lvs/host/files'
import { fix, inspect } from '@lvs/host/findings'
import { delegateCommands, explainSystemError } from '@lvs/host/probes'
import { exitCodes, state } from '@lvs/plugin'
import { containsFlag, defaultsOf, mayColour, type Result, renderText } from '@lvs/plugin/runner'
import { codeOf, formatPhrase, quote } from '@lvs/plugin/text'
import type { CheckLoaders } from '#agent/run-check.ts'
import { parseCommand } from '#load/options/command.ts'
import type { Finding } from '#rules/findings.ts'
import { collectByGrowth } from './garbage.ts'
import { serveIcinga } from './icinga/icinga.ts'
import { type Log, openLog } from './log.ts'
import { inheritJobs, serveNagios } from './nagios/nagios.ts'
import { endForgottenPause, resumeNagios } from './nagios/pause.ts'
import { findQuerySocket } from './nagios/query-socket.ts'
import { type ServeOptions, serveHelp, serveOptions } from './options.ts'
import type { CheckReceiver } from './receiver.ts'
import { Launcher, launchPrograms } from './runner/launcher.ts'
import { Runner } from './runner/runner.ts'
import { serveThread } from './runner/thread.ts'
import { selfCommand, startThread } from './self.ts'
import { describeWork, listenForStatus, queryServeStatus, reportToSystemd } from './status.ts'

const ended: Result = { exitCode: exitCodes.OK, stdout: '' }

/**
 * `lvs-checks serve`: one resident process that runs the checks for Nagios, Naemon or Icinga 2.
 * It also calls itself: with `--thread` in each thread, and with `--launcher` to start programs.
 * After its death, `--heir` finishes the open jobs of Nagios, and `--resume` ends a pause in which Nagios starts no checks.
 */
export async function runServe(
  words: readonly string[],
  signal: AbortSignal,
  registry: CheckLoaders,
): Promise<Result> {
  if (!isMainThread) {
    // An error ends only this thread, and the main thread reports it.
    process.removeAllListeners('uncaughtException')
    serveThread(registry)
    // The thread serves the main thread until that terminates it.
    return new Promise(() => undefined)
  }
  if (words[0] === '--heir') {
    await inheritJobs(words.slice(1), ...prepareProcess(defaultsOf(serveOptions), registry))
    return ended
  }
  if (words[0] === '--launcher') return launchPrograms().then(() => ended)
  if (words[0] === '--resume') return resume(words[1], words[2]).then(() => ended)
  if (containsFlag(serveOptions, words, 'help')) return { exitCode: exitCodes.UNKNOWN, stdout: serveHelp() }
  const parsed = parseCommand(serveOptions, words)
  if (!parsed.ok) return present(state('UNKNOWN', parsed.problem))
  const options = parsed.values
  return options.status ? present(await queryServeStatus(options.folder)) : serve(options, signal, registry)
}

/** How long `serve --resume` tries to end a pause of Nagios. After that, only the next `serve` ends it. */
const guardMs: number = 120_000

/**
 * Ends a pause of Nagios. The guard process of a pause passes the socket and the earlier settings of Nagios.
 * ExecStopPost of the systemd unit knows neither.
 */
async function resume(path = findQuerySocket(), settings?: string): Promise<void> {
  if (path === undefined) return
  await (settings === undefined ? endForgottenPause(path, openLog()) : resumeNagios(path, settings, guardMs))
}

/**
 * Runs the resident process until a signal or an upgrade. The status socket comes first, because it also keeps a second process
 * from using the same directory. A receiver waits by itself until its monitoring system is installed and runs.
 */
async function serve(options: ServeOptions, signal: AbortSignal, registry: CheckLoaders): Promise<Result> {
  if (signal.aborted) return ended
  const stopped = once(signal, 'abort').then(() => 'stopping')
  const [runner, log] = prepareProcess(options, registry)
  // A small child process starts the programs of the checks, because a fork of this large one would cost more.
  delegateCommands(new Launcher([...selfCommand, 'serve', '--launcher'], log).run)
  const receivers: CheckReceiver[] = []
  const describe = () => describeWork(runner, receivers)
  try {
    // With `recursive`, Node would try for ever below /proc.
    if (!existsSync(options.folder)) mkdirSync(options.folder)
    await using _ = await listenForStatus(options.folder, describe)
    log.event(`lvs-checks serve ${version} has started`)
    await runner.connections.open(join(options.folder, 'ssh'))
    receivers.push(
      serveIcinga(options, runner, log),
      serveNagios(options.nagios, options.folder, runner, log),
    )
    reportToSystemd(() => formatPhrase(describe().text))
    log.event(await Promise.race([stopped, waitForUpgrade()]))
    await Promise.all(receivers.map(receiver => receiver.stop()))
    await runner.connections.close()
    log.event(`stopped: ${describe().text}`)
    return ended
  } catch (error) {
    if (codeOf(error) === 'EADDRINUSE')
      return present(
        state('UNKNOWN', 'lvs-checks serve is already running', {
          actions: [inspect('Run', 'lvs-checks serve --status')],
        }),
      )
    const { text } = explainSystemError(`cannot use ${quote(options.folder)}`, error)
    return present(
      state('UNKNOWN', text, {
        actions: [fix('Create the directory for this user, or use another --folder')],
      }),
    )
  }
}

function prepareProcess(options: ServeOptions, registry: CheckLoaders): [Runner, Log] {
  // DNS lookups run in this pool. With its default size, two lookups without an answer would block those of all other checks.
  process.env.UV_THREADPOOL_SIZE = '128'
  collectByGrowth()
  const log = openLog()
  // The check that has caused the error ends at its deadline.
  process.removeAllListeners('uncaughtException')
  process.on('uncaughtException', error => log.seldom(`internal error: ${error.stack ?? error}`))
  const limits = { checks: options['max-checks'], threads: options['max-threads'] }
  return [new Runner(registry, limits, startThread, log), log]
}

/**
 * Waits until the executable is replaced or removed, and returns the line for the log.
 * After an upgrade, this process would give other results than the executable. systemd starts the new one.
 */
async function waitForUpgrade(): Promise<string> {
  const started: string | undefined = identifyProgram()
  while (identifyProgram() === started) await sleep(5_000)
  return `stopping, because ${process.execPath} was ${identifyProgram() === undefined ? 'removed' : 'replaced'}`
}

/**
 * Identifies the executable by device, inode and mtime.
 * The ctime is useless, because it also changes with a new label or a hard link.
 */
function identifyProgram(): string | undefined {
  const about = statOf(process.execPath)
  return about instanceof Error ? undefined : `${about.dev} ${about.ino} ${about.mtimeMs}`
}

function present(finding: Finding): Result {
  const style = { service: 'LVS SERVE', verbosity: 0, colour: mayColour() }
  return {
    exitCode: exitCodes[finding.state],
    stdout: renderText(finding, { ...style, isWhole: true, explainCommand }),
  }
}
