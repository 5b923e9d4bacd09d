import { sumBy } from 'es-toolkit/math'
import { isOverloaded, predictOutcome } from './outcome.ts'
import { isServing, type SimulatedPool, type SimulatedServer } from './pool.ts'

/**
 * True if weight 0 moves all new clients of the leaving real servers to the others, and the others can serve them.
 * `settings` are the IPVS sysctls of the kernel.
 */
export function canDrain(
  pool: SimulatedPool,
  isLeaving: (member: SimulatedServer) => boolean,
  settings: Readonly<Record<string, number>> = {},
): boolean {
  const { persistence, quorum, hysteresis } = pool.block
  // Without this sysctl, persistence outlasts weight 0. Each connection renews it, so an active client never leaves.
  if (persistence !== undefined && settings.expire_quiescent_template !== 1) return false
  const members: SimulatedServer[] = pool.members.map(member =>
    isLeaving(member) ? { ...member, weight: 0, hadWeight: true } : member,
  )
  const drained: SimulatedPool = { ...pool, members }
  const weight: number = sumBy(members.filter(isServing), ({ real }) => real?.weight ?? 0)
  // A reload would keep the quorum with less, but the next start of keepalived would not reach it.
  return (
    weight >= quorum + hysteresis &&
    predictOutcome(drained).outcome === 'served' &&
    !isOverloaded(drained, pool)
  )
}
