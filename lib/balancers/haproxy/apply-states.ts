/** Turns the states that HAProxy reports into those of the tree. */
import { isVaultStandby } from '@lvs/host/keepalived-conf'
import { locateDefect } from '#pools/defect.ts'
import type { ConfiguredBackend, ConfiguredPool } from '#proxy/proxy.ts'
import type { ServerState } from './state.ts'

/** Seconds beside its interval, until the first health check of a server has a result. */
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
    case 'changing':
    case 'no check':
      return used
    case 'weight 0':
      // With use-server, its file counts it as usable although it has this weight.
      return listed.weight === 0 && listed.inUse !== 'no'
        ? used
        : { ...server, inUse: 'no', whyUnused: 'draining' }
    case 'maintenance':
    case 'draining':
      return { ...server, inUse: 'no', whyUnused: status }
    case 'down':
      if (needs === 'any' || !mayHaveOtherRole(server, isFromLog))
        return { ...server, inUse: 'no', whyUnused: 'failed', alive: 'no' }
      // Its manager gives the same answer if the database is dead, so only a connection shows that it is alive.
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
