import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import type { Case, Target } from './target.ts'

export interface Runner extends AsyncDisposable {
  readonly targets: readonly Omit<Target, 'run'>[]
  /** What is wrong with a case; undefined if nothing is. */
  run(each: Case): Promise<string | undefined>
}

/** Milliseconds after which a case hangs. */
const patience = 30_000

export async function startRunner(): Promise<Runner> {
  const start = () =>
    new Worker(new URL('./worker.ts', import.meta.url), {
      execArgv: [],
      resourceLimits: { maxOldGenerationSizeMb: 512, maxYoungGenerationSizeMb: 32, stackSizeMb: 1 },
    })
  let worker = start()
  const [targets] = await once(worker, 'message')
  return {
    targets,
    async run(each) {
      try {
        worker.postMessage(each)
        return (await once(worker, 'message', { signal: AbortSignal.timeout(patience) }))[0]
      } catch (error) {
        await worker.terminate()
        worker = start()
        await once(worker, 'message')
        return Object(error).name === 'AbortError' ? 'it does not end' : String(error)
      }
    },
    [Symbol.asyncDispose]: async () => void (await worker.terminate()),
  }
}
