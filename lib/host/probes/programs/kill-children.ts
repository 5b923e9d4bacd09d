import type { ChildProcess, spawn } from 'node:child_process'
import type { Socket } from 'node:net'
import { attempt } from '../attempt.ts'

/**
 * The script of the guard, a shell that kills the child programs when this process ends.
 * Monitoring systems end a late check with SIGKILL, so the check cannot do that itself.
 * The guard keeps each running program in a numbered variable, and kills them when its stdin ends.
 * A shell reads byte by byte, so it gets only the changes.
 */
const script =
  'n=0; while read -r at each; do eval "p$at=\\$each"; n=$((at < n ? n : at + 1)); done; ' +
  'while [ $((n -= 1)) -ge 0 ]; do eval "each=\\$p$n"; [ -z "$each" ] || kill -s "${each%:*}" -- "-${each#*:}"; done'

/** The guard process. All checks of a process share one, because it waits for the end of this process. */
let guard: ChildProcess | undefined
let isWanted = false
let isOwnGuard = false
/** `KILL:1234` for each variable of the guard; empty if it is free. */
const running: string[] = []

/**
 * Runs the whole work of a process, so that its child programs are killed when it ends.
 * The guard starts with the first program.
 */
export async function withGuard<T>(work: () => Promise<T> | T): Promise<T> {
  isWanted = true
  const result = await work()
  // In a container without init, the guard would remain as a zombie unless this process waits for its end.
  if (guard)
    await new Promise(resolve => {
      guard?.once('exit', resolve).stdin?.destroy()
      setTimeout(resolve, 200)
    })
  return result
}

/**
 * Makes this process kill its child programs itself at exit, which costs less than a guard.
 * Use it in a process that no monitoring system kills, such as one behind sshd.
 */
export function guardSelf(): void {
  isOwnGuard = true
  process.once('exit', () => {
    // A group may have ended already.
    for (const [signal, pid] of running.filter(Boolean).map(each => each.split(':')))
      attempt(() => process.kill(-Number(pid), `SIG${signal}`))
  })
}

/**
 * Starts a program. Inside `withGuard`, the program gets `signal` when this process ends.
 * `start` must give the program its own process group.
 */
export function startGuarded(start: () => ChildProcess, signal: NodeJS.Signals): ChildProcess {
  if (!isWanted) return start()
  startGuard()
  const child = start()
  if (child.pid === undefined) return child
  const at: number = running.includes('') ? running.indexOf('') : running.length
  notifyGuard(at, `${signal.slice(3)}:${child.pid}`)
  child.once('exit', () => notifyGuard(at, ''))
  return child
}

/** Returns `spawn` of Node.js. Its module is slow to load, and many calls that load this file run no program. */
export function loadSpawn(): typeof spawn {
  return process.getBuiltinModule('node:child_process').spawn
}

function notifyGuard(at: number, entry: string): void {
  running[at] = entry
  guard?.stdin?.write(`${at} ${entry}\n`)
}

/** Starts the guard, unless there is one. On a host without a shell, the programs run without it. */
function startGuard(): void {
  if (isOwnGuard || guard) return
  const shell = loadSpawn()('/bin/sh', ['-c', script], {
    env: {},
    cwd: '/',
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  }).on('error', () => undefined)
  if (shell.pid === undefined) return
  shell.unref()
  ;(shell.stdin as Socket).unref().on('error', () => undefined)
  guard = shell.once('exit', () => {
    guard = undefined
  })
  // Somebody may have killed an earlier guard.
  for (const [at, entry] of running.entries()) notifyGuard(at, entry)
}
