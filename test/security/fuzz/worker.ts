/** Runs the cases in a process that can be killed if one hangs. */
import { listChecks } from './checks.ts'
import { listParsers } from './parsers.ts'
import type { Case, Target } from './target.ts'

const targets = [...(await listParsers()), ...(await listChecks())]

process.on('message', async ({ target: name, input }: Case) => {
  const target = targets.find(each => each.name === name)
  if (target === undefined) return process.send?.({ problem: 'this target does not exist' })
  return process.send?.({ problem: await findProblem(target, input) })
})
process.send?.(targets.map(({ name, group, seeds }) => ({ name, group, seeds })))

async function findProblem(target: Target, input: string): Promise<string | undefined> {
  try {
    // The first run may have paid for compiling, or for the garbage of others. So it only warms up if it is too expensive.
    return (await findExcess(target, input)) && (await findExcess(target, input))
  } catch (error) {
    return String(error instanceof Error ? error.stack : error)
      .split('\n', 3)
      .join('\n')
      .slice(0, 500)
  }
}

async function findExcess({ run, expands }: Target, input: string): Promise<string | undefined> {
  const before = measure()
  await run(input)
  const after = measure()
  // A fixed amount, and 15 µs and 500 bytes for each byte. Waiting does not count, so a busy machine changes little.
  const limits = {
    ms: (expands ? 4_000 : 500) + input.length * 0.015,
    MB: (expands ? 200 : 50) + input.length * 0.0005,
  }
  const unit = (['ms', 'MB'] as const).find(each => after[each] - before[each] > limits[each])
  return (
    unit &&
    `${input.length} bytes need ${Math.round(after[unit] - before[unit])} ${unit}, expected at most ${Math.round(limits[unit])}`
  )
}

function measure() {
  const { user, system } = process.threadCpuUsage()
  const { heapUsed, external } = process.memoryUsage()
  return { ms: (user + system) / 1000, MB: (heapUsed + external) / 1e6 }
}
