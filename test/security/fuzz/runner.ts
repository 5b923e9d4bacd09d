import { type ChildProcess, fork } from 'node:child_process'
import type { Case, Target } from './target.ts'

export interface Runner extends Disposable {
  readonly targets: readonly Omit<Target, 'run'>[]
  /** What is wrong with a case; undefined if nothing is. */
  run(each: Case): Promise<string | undefined>
}

/** Milliseconds after which a case hangs. */
const patience = 90_000

/** The cases run in another process, so the fuzzer survives even a crash of Node, and knows the case. */
export async function startRunner(): Promise<Runner> {
  let { child, targets } = await startWorker()
  const run = async (each: Case): Promise<string | undefined> => {
    const timer = setTimeout(() => child.kill('SIGKILL'), patience)
    child.send(each, () => undefined)
    const answer = await listen<{ problem?: string }>(child).finally(() => clearTimeout(timer))
    if (typeof answer !== 'string') return answer.problem
    const problem = child.killed ? 'it does not end' : `Node has ended with ${answer}`
    child = (await startWorker()).child
    return problem
  }
  return { targets, run, [Symbol.dispose]: () => void child.kill('SIGKILL') }
}

async function startWorker() {
  const execArgv = ['--max-old-space-size=512', '--max-semi-space-size=10']
  const child = fork(new URL('./worker.ts', import.meta.url), { execArgv, serialization: 'advanced' })
  const targets = await listen<Runner['targets']>(child)
  if (typeof targets === 'string') throw new Error(`the worker has ended with ${targets}`)
  return { child, targets }
}

/** The next message of the worker, or the signal or exit code with which it ends. */
function listen<T extends object>(child: ChildProcess): Promise<T | string> {
  const { promise, resolve } = Promise.withResolvers<T | string>()
  const end = () => resolve(child.signalCode ?? `exit code ${child.exitCode}`)
  if (child.signalCode !== null || child.exitCode !== null) end()
  child.once('exit', end).once('message', resolve)
  return promise.finally(() => child.off('exit', end))
}
