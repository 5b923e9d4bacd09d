import { Session } from 'node:inspector/promises'

/**
 * Measures work without a clock: the calls of functions in lib/, and the array elements that `includes` and `indexOf` pass.
 * The result does not depend on the load of the machine. Nothing else may run in this process meanwhile.
 */
export async function countSteps(work: () => Promise<unknown>): Promise<number> {
  const { includes, indexOf } = Array.prototype
  let steps = 0
  const counting = (search: (item: unknown, from?: number) => unknown) =>
    function (this: unknown[], item: unknown, from?: number): unknown {
      steps += indexOf.call(this, item, from) + 1 || this.length
      return search.call(this, item, from)
    }
  const session = new Session()
  session.connect()
  try {
    await session.post('Profiler.enable')
    await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: false })
    Object.assign(Array.prototype, { includes: counting(includes), indexOf: counting(indexOf) })
    await work()
    const { result } = await session.post('Profiler.takePreciseCoverage')
    const ranges = result.filter(({ url }) => url.includes('/lib/')).flatMap(({ functions }) => functions)
    return ranges.flatMap(range => range.ranges).reduce((sum, { count }) => sum + count, steps)
  } finally {
    Object.assign(Array.prototype, { includes, indexOf })
    session.disconnect()
  }
}
