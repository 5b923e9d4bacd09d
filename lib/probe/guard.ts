import type { ChildProcess } from 'node:child_process'
import type { Socket } from 'node:net'

/**
 * Monitoring systems end a late check with SIGKILL, so the check cannot kill its programs. The guard does it: a shell that reads
 * the list of running programs after each change. If its stdin ends, it kills those of the last list.
 */
const script =
  'while read -r line; do last=$line; done; for each in $last; do kill -s "${each%:*}" -- "-${each#*:}"; done'

/** All checks of a process share one guard, because it waits for the end of this process. */
let guard: ChildProcess | undefined
const running = new Set<string>()
/** A check has ended while programs were running. */
let isReleased = false
let ended: Promise<unknown> | undefined

/**
 * Starts a program, which gets a signal when this process ends.
 * @param start must give the program its own process group
 */
export function startGuarded(start: () => ChildProcess, signal: NodeJS.Signals): ChildProcess {
  guard ??= startGuard()
  const child = start()
  if (child.pid === undefined) return child
  const entry = `${signal.slice(3)}:${child.pid}`
  running.add(entry)
  sendList()
  child.once('exit', () => {
    running.delete(entry)
    sendList()
    if (isReleased) void releaseGuard()
  })
  return child
}

/** Ends the guard as soon as no program runs. Waits for it, because it would remain as a zombie in a container without init. */
export async function releaseGuard(): Promise<void> {
  isReleased = running.size > 0
  const shell = guard
  if (shell !== undefined && !isReleased) {
    guard = undefined
    ended = new Promise(resolve => shell.once('exit', resolve))
    shell.ref()
    shell.kill('SIGKILL')
  }
  await ended
}

function sendList(): void {
  guard?.stdin?.write(`${[...running].join(' ')}\n`)
}

/** Returns undefined on a host without a shell. The programs still run there. */
function startGuard(): ChildProcess | undefined {
  // Not imported: checks that run no program need releaseGuard() too.
  const { spawn } = process.getBuiltinModule('node:child_process')
  const shell = spawn('/bin/sh', ['-c', script], {
    env: {},
    cwd: '/',
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  })
  shell.on('error', () => undefined)
  if (shell.pid === undefined) return undefined
  shell.unref()
  ;(shell.stdin as Socket).unref().on('error', () => undefined)
  return shell.once('exit', () => {
    if (guard === shell) guard = undefined
  })
}
