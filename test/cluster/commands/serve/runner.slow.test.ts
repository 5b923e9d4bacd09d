import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Worker, type WorkerOptions } from 'node:worker_threads'
import { expect, test } from 'vitest'
import { Runner } from '../../../../lib/cluster/commands/serve/runner/runner.ts'
import { keepBusy } from '../../../support/busy.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { until } from '../../../support/until.ts'
import { registry } from './bad-checks.ts'

function makeRunner(max = 2, thread: WorkerOptions = {}) {
  const lines: string[] = []
  const note = (line: string) => void lines.push(line)
  const file = new URL('./bad-checks.ts', import.meta.url)
  const start = (options: object) => new Worker(file, { ...options, execArgv: [], ...thread })
  const runner = new Runner(registry, { checks: max, threads: max }, start, { event: note, seldom: note })
  const run = async (words: string) =>
    (await runner.run({ name: 'bad', words: words.split(' '), signal: new AbortController().signal })).stdout
  return { run, lines, runner }
}

test.concurrent('a check that computes for ever is UNKNOWN at its deadline, its program dies, and others go on', async () => {
  using folder = makeDirectory()
  const { run, lines } = makeRunner()
  const pidFile = join(folder.path, 'pid')
  let hasEnded = false
  const hanging = run(`--do hang=${pidFile} -t 6`).finally(() => {
    hasEnded = true
  })
  const pid = await until(
    'the program',
    () => (existsSync(pidFile) && readFileSync(pidFile, 'utf8').trim()) || undefined,
  )
  expect(await run('--light')).toBe('BAD OK - done\n')
  expect(hasEnded).toBe(false)
  expect(await hanging).toBe('BAD UNKNOWN - bad did not finish within 6 s\n')
  expect(lines).toEqual(['bad did not finish within 6 s: its thread was ended'])
  await until('no process and no zombie', () => (existsSync(`/proc/${pid}`) ? undefined : true))
})

test.concurrent.each([
  ['grow', /^BAD UNKNOWN - bad needed more than 640 MB of memory/],
  ['throw', /^BAD UNKNOWN - internal error: SyntaxError/],
])('a check that does %s costs only itself', async (what, expected) => {
  const { run } = makeRunner(1)
  expect(await run(`--do ${what} -t 25`)).toMatch(expected)
  expect(await run('-t 25')).toBe('BAD OK - done\n')
})

test.concurrent.each([0, 3_000])(
  'a slow pattern moves to a thread that starts after %i ms',
  async startMs => {
    const { run, runner } = makeRunner(2, { workerData: { startMs } })
    expect(await run('--light --do match -t 25')).toContain('the pattern did not finish within 1000 ms')
    expect(runner.threads.started).toBe(1)
  },
)

test.concurrent('a quick pattern needs no thread', async ({ expect }) => {
  const countThreads = async () => {
    const { run, runner } = makeRunner()
    expect(await run('--light --do quick')).toBe('BAD OK - {"ok":true,"value":true}\n')
    return runner.threads.started
  }
  // A busy virtual machine may charge a single match for the milliseconds that its hypervisor took.
  await expect.poll(countThreads).toBe(0)
})

test.concurrent('if the thread of a slow pattern fails, the result and the log report that', async () => {
  const { run, lines } = makeRunner(2, { execArgv: ['--unknown-option'] })
  expect(await run('--light --do match')).toContain('the pattern is slow, and its thread has failed')
  expect(lines).toEqual([
    expect.stringMatching(/^the thread of a slow pattern has failed: .*--unknown-option/),
  ])
})

test.concurrent('checks wait for their turn; those that lack the time then are UNKNOWN, never CRITICAL', async () => {
  const { run, runner } = makeRunner(1)
  const results = ['wait=3000', 'wait=1 -t 1', 'wait=5000 -t 6', 'wait=1 -t 20'].map(words =>
    run(`--light --do ${words}`),
  )
  await until('three to wait', () => (runner.turns.waiting === 3 ? true : undefined))
  expect(await Promise.all(results)).toEqual([
    'BAD OK - done\n',
    expect.stringMatching(
      /^BAD UNKNOWN - bad did not start: it waited .* for other checks\nhint: Raise --max-checks/,
    ),
    expect.stringMatching(/^BAD UNKNOWN - bad did not finish within 6 s: it waited/),
    'BAD OK - done\n',
  ])
  expect(runner.turns.running).toBe(0)
})

test.concurrent('a check gets no thread if it has too little time left to finish there', async () => {
  const { run, runner } = makeRunner(1, { workerData: { startMs: 4_000 } })
  runner.threads.turns.take()
  const late = run('-t 6')
  await until('it to wait', () => runner.threads.turns.waiting === 1 || undefined)
  setTimeout(() => runner.threads.turns.giveBack(), 5_000)
  expect(await late).toMatch(/^BAD UNKNOWN - bad did not start: it waited 4\.\d s for other checks/)
  expect(runner.counts).toMatchObject({ crowdedOut: 1, broken: 0 })
})

test.concurrent('an urgent check gets its turn before those that have waited longer', async () => {
  const { run } = makeRunner(1)
  const calls = ['--light --do wait=500', '--light --do wait=1', '--light --do wait=2', '--light --urgent']
  const ended: number[] = []
  await Promise.all(calls.map((words, at) => run(words).then(() => ended.push(at))))
  expect(ended).toEqual([0, 3, 1, 2])
})

test('a check that has lost its time while the process stood still runs again, but no later one does', async () => {
  const { run, lines } = makeRunner()
  const words = '--light --do steps -t 3'
  await run(words)
  const result = run(words)
  keepBusy(3_200)
  expect(await result).toBe('BAD OK - done\n')
  expect(await run('--light --do wait=2000 -t 1')).toMatch(/^BAD CRITICAL/)
  expect(lines).toEqual([expect.stringContaining('has stood still')])
})

test('a check that gets no turn on a starved host reports the overload, not the limit', async () => {
  const { run, runner } = makeRunner(1)
  runner.turns.take()
  const result = run('--light -t 6')
  // Each pause is too short for a standstill.
  const starving = setInterval(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 900), 1_000)
  expect(await result.finally(() => clearInterval(starving))).toMatch(/for other checks: .*overloaded/)
})

test.concurrent('each run reads the file of --extra-opts again, and finds it by the variables of its job', async () => {
  using folder = makeDirectory()
  const { runner } = makeRunner()
  const variables = { MP_CONFIG_FILE: folder.write('plugins.ini', '[bad]\nlight=\n') }
  const order = { name: 'bad', words: ['--extra-opts'], variables, signal: new AbortController().signal }
  expect((await runner.run(order)).stdout).toBe('BAD OK - done\n')
  expect(runner.threads.started).toBe(0)
  folder.write('plugins.ini', '[bad]\noutput=json\ntimeout=25\n')
  expect(JSON.parse((await runner.run(order)).stdout)).toMatchObject({ text: 'done' })
  expect(runner.threads.started).toBe(1)
})
