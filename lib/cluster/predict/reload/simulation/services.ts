/** Predicts the virtual servers in the IPVS table after a reload of keepalived. */

import { addressesOf } from '@lvs/host/addresses'
import type { DescribedModel, DescribedRealServer, DescribedVirtualServer } from '@lvs/host/keepalived-conf'
import {
  idleWeightOfSorry,
  isDown,
  isServing,
  poolsOf,
  type SimulatedDirector,
  type SimulatedPool,
  type SimulatedServer,
} from '@lvs/host/simulation'
import { sumBy } from 'es-toolkit/math'
import { planServer, type ServerBeforeReload, type ServerPlan } from './servers.ts'

/** What a reload does to one service in the kernel. */
export interface ServicePlan {
  readonly key: string
  /** Absent for a firewall mark. */
  readonly vip?: string
  /** Absent if the loaded file lacks the service. */
  readonly before?: SimulatedPool
  readonly after?: SimulatedPool
  /** True if both files have the service, but in blocks that keepalived does not take for the same. */
  readonly isRemade?: boolean
  readonly servers: readonly ServerPlan[]
  /** The real servers that leave the kernel. */
  readonly removed: readonly SimulatedServer[]
  /** The real servers that somebody has added with ipvsadm. They stay. */
  readonly strangers: readonly SimulatedServer[]
  /** Only if the reload loses the quorum. */
  readonly quorum?: { readonly weight: number; readonly needed: number }
}

/** Returns a plan for each service of the loaded or the new file. `director` has the loaded model and the present table. */
export function planServices(
  director: Pick<SimulatedDirector, 'model' | 'table' | 'kernel'>,
  next: DescribedModel,
): ServicePlan[] {
  const [loaded, configured] = [poolsOf(director), poolsOf({ model: next })]
  const [oldKeys, newKeys] = [identifyBlocks(director.model), identifyBlocks(next)]
  const plans = [...configured.values()].map(pool => {
    const before = loaded.get(pool.key)
    const isKnown = before !== undefined && oldKeys.get(before.block) === newKeys.get(pool.block)
    return planService(pool, before, isKnown)
  })
  for (const [key, before] of loaded)
    if (!configured.has(key))
      plans.push({ key, vip: before.vip, before, servers: [], removed: [], strangers: [] })
  return plans
}

/**
 * Returns the identity of each block.
 * keepalived identifies a block of a group by its position among the users of this group, and any other by its service.
 */
function identifyBlocks({ virtualServers }: DescribedModel): ReadonlyMap<DescribedVirtualServer, string> {
  const groups = Map.groupBy(virtualServers, ({ name }) => (name.startsWith('group ') ? name : ''))
  return new Map(
    [...groups].flatMap(([name, blocks]) => blocks.map((block, at) => [block, name && `${name} ${at}`])),
  )
}

/**
 * Plans one service of the new file. `isKnown`: keepalived takes its block for the loaded one, and keeps its state.
 * A member without `weight` is not in the kernel, and one without `real` is not a configured real server.
 */
function planService(
  configured: SimulatedPool,
  before: SimulatedPool | undefined,
  isKnown: boolean,
): ServicePlan {
  const { key, vip, block } = configured
  // A real server without a port has that of its service.
  const keyOf = ({ address, port }: DescribedRealServer) =>
    `${address} ${port ?? key.slice(key.lastIndexOf(':') + 1)}`
  const serversBefore = new Map(listServersBefore(before).map(former => [keyOf(former.loaded), former]))
  const reals = configured.members.flatMap(({ real }) => real ?? [])
  const configuredKeys = new Set(reals.map(keyOf))
  const addresses = new Set(addressesOf(reals))
  const servers = reals.map(real => planServer(real, serversBefore.get(keyOf(real)), isKnown))
  const inTable = (before?.members ?? []).filter(({ weight }) => weight !== undefined)
  const strangers = inTable.filter(
    ({ real, isSorry, address }) => isKnown && !real && !isSorry && !addresses.has(address),
  )
  const hadQuorum = isKnown && before !== undefined && hasQuorum(before)
  // Hysteresis: keeping the quorum needs less weight than gaining it.
  const needed = Math.max(1, block.quorum + (hadQuorum ? -block.hysteresis : block.hysteresis))
  const weight = sumBy(servers, server => (server.isAlive ? server.real.weight : 0))
  const usesSorryServer = weight < needed && block.sorryServer !== undefined
  const withdraw = (plan: ServerPlan) => ({ ...plan, weight: plan.real.inhibitOnFailure ? 0 : undefined })
  const sorry = configured.members.flatMap(member =>
    member.isSorry ? { ...member, weight: usesSorryServer ? 1 : idleWeightOfSorry(block) } : [],
  )
  // keepalived does not add a known virtual server again that the table lacks.
  const isMissing = isKnown && before?.isMissing === true
  return {
    key,
    vip,
    before,
    after: {
      ...configured,
      // If the file keeps its scheduler, so does the kernel, although somebody may have changed that with ipvsadm.
      scheduler: isKnown && before?.block.scheduler === block.scheduler ? before.scheduler : block.scheduler,
      isMissing,
      members: [...(usesSorryServer ? servers.map(withdraw) : servers), ...strangers, ...sorry],
      load: before?.load,
    },
    isRemade: before !== undefined && !isKnown,
    servers,
    removed: inTable.filter(({ real }) => real !== undefined && !configuredKeys.has(keyOf(real))),
    strangers,
    quorum: weight < needed && (before === undefined || hasQuorum(before)) ? { weight, needed } : undefined,
  }
}

function listServersBefore(pool: SimulatedPool | undefined): ServerBeforeReload[] {
  if (pool === undefined) return []
  const isReplaced = isReplacedBySorry(pool)
  // With a quorum of 1, only the death of all real servers calls the sorry server.
  const areAllDown = isReplaced && pool.block.quorum + pool.block.hysteresis <= 1
  return pool.members.flatMap(member => {
    const loaded = member.real
    if (loaded === undefined) return []
    const isDead = (areAllDown && loaded.weight > 0) || (!isReplaced && isDown(member, pool))
    return { member, loaded, isDown: isDead, isReplaced: isReplaced && !isDead && loaded.weight > 0 }
  })
}

export function isReplacedBySorry({ members }: SimulatedPool): boolean {
  return members.some(member => member.isSorry && isServing(member))
}

function hasQuorum(pool: SimulatedPool): boolean {
  const { quorum, hysteresis } = pool.block
  const alive = pool.members.filter(member => member.real !== undefined && !isDown(member, pool))
  const weight = sumBy(alive, ({ real }) => real?.weight ?? 0)
  return !isReplacedBySorry(pool) && weight >= Math.max(1, quorum - hysteresis)
}

/** Returns the table and the connections of a director after a reload. */
export function applyServices(
  { table, kernel }: Pick<SimulatedDirector, 'table' | 'kernel'>,
  pools: readonly SimulatedPool[],
): Pick<SimulatedDirector, 'table' | 'kernel'> {
  if (table === undefined) return { table, kernel }
  const present = pools.flatMap(pool =>
    pool.isMissing ? [] : { pool, members: pool.members.filter(({ weight }) => weight !== undefined) },
  )
  const rows = present.map(({ pool: { key, scheduler, block }, members }) => ({
    key,
    scheduler,
    servers: members.map(({ address, real, isSorry, weight = 0, entries }) => {
      const { port = 0, method = block.method } = (isSorry ? block.sorryServer : real) ?? {}
      return [address, port, method, weight, entries] as const
    }),
  }))
  const loads = present.flatMap(({ pool: { load }, members }) =>
    load === undefined ? [] : { ...load, open: members.map(({ open = 0 }) => open) },
  )
  return { table: rows, kernel: kernel && { ...kernel, services: kernel.services && loads } }
}
