/**
 * Turns the states that HAProxy reports into `inUse`, `alive` and `role` of each server.
 * `needs` of a pool is the database role that its health check asks for, or `any`.
 */
import { isVaultStandby } from '@lvs/host/keepalived-conf'
import { locateDefect } from '#pools/defect.ts'
import type { ConfiguredBackend, ConfiguredPool } from '#proxy/proxy.ts'
import type { ServerState } from './state.ts'

/** The first health check of a server is assumed to have a result within its interval plus so many seconds. */
export const firstCheckSeconds: number = 15

export interface Reported {
  readonly server: ConfiguredBackend
  /** undefined if no source shows it. */
  readonly state: ServerState | undefined
}

/** Applies the reported states to the servers of a pool. `age` is the seconds since HAProxy has loaded its files. */
export function applyStates(pool: ConfiguredPool, all: readonly Reported[], age: number): ConfiguredPool {
  const hasBeenUp = ({ server, state }: Reported): boolean => {
    if (state === undefined || server.inUse === 'no') return false
    // `state.seconds` is the time since the last change. A server that went down long after the start was up until then.
    const isLater: boolean =
      age - (state.seconds ?? age) > firstCheckSeconds + (server.link.checkSeconds ?? 0)
    return state.wasUp === true || isLater || !['down', 'no check', 'changing'].includes(state.status)
  }
  return {
    ...pool,
    servers: all.map(({ server, state }) => (state === undefined ? server : applyState(server, state, pool))),
    hadServer: all.some(hasBeenUp) || (all.every(({ state }) => state !== undefined) ? false : undefined),
  }
}

function applyState(
  listed: ConfiguredBackend,
  state: ServerState,
  { needs }: ConfiguredPool,
): ConfiguredBackend {
  const { status, address, wasUp: _, isFromLog, ...facts } = state
  // A server without a port gets that of the client.
  const isKnown: boolean = address !== undefined && address !== 'unix' && !address.endsWith(':0')
  const server: ConfiguredBackend = { ...listed, ...facts, address: (isKnown && address) || listed.address }
  const used: ConfiguredBackend = { ...server, inUse: 'yes', whyUnused: undefined }
  switch (status) {
    case 'up':
      return { ...used, alive: 'yes', role: needs === 'any' ? 'none' : needs }
    // Up, but its last health check has failed, or its first one has not ended. So `alive` stays as it is.
    case 'changing':
    case 'no check':
      return used
    case 'weight 0':
      // A use-server rule also sends clients to a server with weight 0. Only then does the file not give `inUse: 'no'`.
      return listed.weight === 0 && listed.inUse !== 'no'
        ? used
        : { ...server, inUse: 'no', whyUnused: 'draining' }
    case 'maintenance':
    case 'draining':
      return { ...server, inUse: 'no', whyUnused: status }
    case 'down':
      if (needs === 'any' || !mayHaveOtherRole(server, isFromLog))
        return { ...server, inUse: 'no', whyUnused: 'failed', alive: 'no' }
      // The role check fails in the same way if the database is dead. So `alive` stays as it is, until a connection shows it.
      return {
        ...server,
        inUse: 'no',
        whyUnused: 'other role',
        defect: undefined,
        role: server.defect?.kind === 'recovering' ? needs : needs === 'leader' ? 'follower' : 'unknown',
      }
  }
}

/**
 * True if a server may only be down because it has the other database role. With `isFromLog`, a connection error counts too:
 * a follower stays down after its restart, so the log keeps the reason from the time before.
 */
function mayHaveOtherRole({ defect, link }: ConfiguredBackend, isFromLog: boolean = false): boolean {
  const kind = defect?.kind
  // After a switchover, the new role must pass several health checks.
  if (kind === 'recovering') return true
  if (isFromLog && kind !== undefined && ['port', 'way'].includes(locateDefect(kind))) return true
  if (link.isVault) return isVaultStandby(defect?.code)
  return (
    kind === 'status' ||
    kind === 'error' ||
    kind === 'wrong answer' ||
    (kind === 'check timeout' && link.isRedis === true)
  )
}
