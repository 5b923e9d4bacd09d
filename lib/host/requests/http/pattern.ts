import { type Context, createContext, Script } from 'node:vm'
import { fix } from '#findings/action.ts'
import { countGarbage } from '#probes/force-gc.ts'
import { failure, type Outcome, success } from '#probes/outcome.ts'

/** The `vm` context that all matches share. Each context needs memory, and a check may search hundreds of pages. */
let shared: Context | undefined

/**
 * Tests a regular expression with a time limit.
 * On the wrong text, a pattern such as `(a+)+$` runs for years, and no timer of this process can stop it.
 */
export function matchWithin(pattern: RegExp, text: string, ms: number): Outcome<boolean> {
  // The creation of the context needs milliseconds, which must not count for the pattern.
  shared ??= createContext()
  const began = process.threadCpuUsage()
  for (;;) {
    const outcome: Outcome<boolean> = matchOnce(shared, pattern, text, ms)
    const { user, system } = process.threadCpuUsage(began)
    // The limit also runs while the thread waits for a processor. So only CPU time proves that a pattern is slow.
    if (outcome.ok || outcome.kind !== 'timeout' || (user + system) / 1000 >= ms / 2) return outcome
  }
}

function matchOnce(context: Context, pattern: RegExp, text: string, ms: number): Outcome<boolean> {
  Object.assign(context, { source: pattern.source, flags: pattern.flags, text })
  try {
    const script = new Script('new RegExp(source, flags).test(text)')
    return success(script.runInContext(context, { timeout: Math.max(1, Math.ceil(ms)) }) === true)
  } catch (error) {
    // The error belongs to the other context, so `instanceof Error` does not work.
    const about = Object(error) as { readonly code?: unknown }
    if (about.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') {
      return failure('timeout', `the pattern did not finish within ${Math.ceil(ms)} ms`, [
        fix('Use a pattern without nested repeats'),
      ])
    }
    return failure('malformed', `the pattern failed: ${String(error)}`)
  } finally {
    context.text = ''
    countGarbage(2 * text.length)
  }
}
