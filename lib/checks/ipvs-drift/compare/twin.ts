import { formatService } from '#core/service.ts'
import type { TableServer } from '#parsers/ipvs/table.ts'
import type { Verdict } from '#probe/host/health/verdict.ts'
import type { ExpectedService } from './expected.ts'

/** The results of repeated health checks, by `VIRTUAL_SERVER REAL_SERVER`. */
export type Verdicts = ReadonlyMap<string, Verdict>

/** Whose entry the kernel has. `either`: only the health check of the real server can tell. */
export type TwinRole = 'real server' | 'sorry server' | 'either'

/**
 * A real server that is also the sorry server has one entry for both. When keepalived loses its quorum, it withdraws all
 * real servers, and gives this entry weight 1 and the method of the sorry server (update_quorum_state in ipwrapper.c).
 * @param entries the real servers of the kernel, by their names
 * @returns undefined if the kernel has no such entry
 */
export function findTwinRole(
  { service, block: { quorum, hysteresis }, servers, sorry }: ExpectedService,
  entries: ReadonlyMap<string, TableServer>,
  verdicts: Verdicts,
): TwinRole | undefined {
  const twin = servers.find(({ name }) => name === sorry?.name)
  const found = twin && entries.get(twin.name)
  if (twin === undefined || found === undefined) return undefined
  const { real, name } = twin
  const others = servers.filter(each => each !== twin).map(each => entries.get(each.name))
  if (found.weight !== 1 || others.some(each => (each?.weight ?? 0) > 0)) return 'real server'
  const hasOwnMethod = sorry?.real.method !== real.method
  if (hasOwnMethod && found.forward === real.method) return 'real server'
  if (hasOwnMethod && found.forward === sorry?.real.method) return 'sorry server'
  const weight = real.dynamicWeight ? found.weight : real.weight
  if (weight < Math.max(1, quorum - hysteresis)) return 'sorry server'
  const verdict = verdicts.get(`${formatService(service)} ${name}`)
  if (real.checkers.length === 0 || verdict?.result === 'passed') {
    // Within the hysteresis, a lost quorum stays lost.
    return weight !== 1 && weight < quorum + hysteresis ? 'sorry server' : 'real server'
  }
  // keepalived may have more permissions than this check.
  const hasFailed = verdict?.result === 'failed' && verdict.kind !== 'denied'
  return hasFailed || weight !== 1 ? 'sorry server' : 'either'
}
