import { type Check, type CheckEnvironment, parts } from '@lvs/checks/runtime'
import { realProbes } from '@lvs/host/probes'
import type { Signal } from '@lvs/plugin'
import { type Result, run } from '@lvs/plugin/runner'
import { unknownCheck } from './load/options/command.ts'

/** All checks by name, loaded on demand. */
export const registry: Readonly<Record<string, () => Promise<Check>>> = {
  check_lvs_cluster: async () => (await import('./checks/lvs-cluster.ts')).check,
  check_lvs_failover: async () => (await import('./checks/lvs-failover.ts')).check,
  ...parts,
}

/**
 * Runs a check by name. Re-entrant: a thousand checks can run at the same time in one process.
 * @param argv the name of the check and its arguments
 * @param signal stops it early; the result is then UNKNOWN
 */
export async function runCheck(
  argv: readonly string[],
  signal: Signal,
  surroundings: CheckEnvironment = { probes: realProbes, colour: false },
): Promise<Result> {
  const [name = '', ...words] = argv
  const load = Object.hasOwn(registry, name) ? registry[name] : undefined
  if (load === undefined) return unknownCheck(name, Object.keys(registry))
  return run(await load(), words, signal, surroundings)
}
