import { type Probes, success } from '@lvs/host/probes'
import type { Signal } from '@lvs/plugin'

/** Environment variables that the monitoring system sets for one check. */
export type Variables = Readonly<Record<string, string>> | undefined

/** A request of the monitoring system to run one check. */
export interface CheckRequest {
  readonly name: string
  readonly words: readonly string[]
  readonly variables?: Variables
  /** Aborted when nobody waits for the result any more. */
  readonly signal: Signal
}

export function withVariables(probes: Probes, variables: Variables): Probes {
  if (variables === undefined) return probes
  const environment = (name: string) =>
    Object.hasOwn(variables, name) ? success(variables[name] ?? '') : probes.environment(name)
  return { ...probes, environment }
}
