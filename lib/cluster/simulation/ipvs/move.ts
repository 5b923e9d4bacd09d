import type { DescribedModel } from '@lvs/checks/parsers'
import type { Course, Director, Situation, VipCourse } from '@lvs/checks/simulation'
import type { ServiceCourse } from './course.ts'
import { gatewaysOf } from './gateways.ts'
import type { Leaders } from './holders.ts'
import { serve } from './outcome.ts'
import { countOpen, poolsOf, type SimulatedPool } from './pool.ts'
import { takeOver } from './take-over.ts'
import { translateKey } from './twins.ts'

/** Clients go from one director to another. */
interface Move {
  readonly from?: Director
  readonly to: Director
  readonly course: VipCourse
}

/** The virtual servers whose clients get another director, and those that lose the gateway of their real servers. */
export function moveServices(
  before: Situation,
  course: Course,
  leaders: Leaders = new Map(),
): ServiceCourse[] {
  const moves = course.vips.flatMap(each => findMove(each, before, course.after) ?? [])
  if (moves.length === 0) return []
  const found = new Map<string, ServiceCourse>()
  const add = (key: string, move: Move, mayStay?: true) => {
    if (!found.has(key)) found.set(key, { ...moveService(key, move, before), mayStay })
  }
  const led = Map.groupBy(leaders.keys(), key => leaders.get(key))
  for (const move of moves) {
    const { vips, instance } = move.course
    // A director that only has the virtual server afterwards has not had clients for it.
    const owner = move.from ?? move.to
    const pools = poolsOf(owner)
    for (const vip of vips) for (const key of listKeys(owner.model, vip)) add(key, move)
    for (const leader of [...vips, instance])
      for (const key of led.get(leader) ?? []) if (pools.has(key)) add(key, move)
  }
  for (const [from, own] of Map.groupBy(moves, each => each.from)) {
    const [move] = own
    if (move === undefined) continue
    const keeps = course.vips.some(({ after }) => from !== undefined && after.includes(from.name))
    const isSure = !keeps && own.every(({ to }) => to === move.to)
    for (const key of listKeys((from ?? move.to).model, undefined))
      if (!leaders.has(key)) add(key, move, isSure ? undefined : true)
  }
  for (const parted of findParted(course, leaders, found)) found.set(parted.key, parted)
  return [...found.values()]
}

/** Of several holders afterwards, the new one counts. */
function findMove(course: VipCourse, before: Situation, after: Situation): Move | undefined {
  const name = course.after.find(each => !course.before.includes(each))
  if (name === undefined) return undefined
  const to = after.directors.find(each => each.name === name)
  const from = before.directors.find(each => course.before.includes(each.name))
  return to && { from, to, course }
}

function moveService(key: string, { from, to, course }: Move, before: Situation): ServiceCourse {
  const earlier = before.directors.find(({ name }) => name === to.name)
  const own = translateKey(key, to, before)
  // A reload adds this virtual server, so the table cannot have it yet.
  const isNew = earlier !== undefined && earlier.model !== to.model && !poolsOf(earlier).has(own)
  const old = from && poolsOf(from).get(key)
  const pool = poolsOf(isNew ? { model: to.model } : to).get(own)
  const place = { key, vip: (old ?? pool)?.vip, director: to.name }
  if (pool === undefined) {
    const { after = [], outcome: was } = old ? serve(old) : {}
    const broken = old && from?.kernel && countOpen(old.members)
    const lost = { outcome: 'missing', cause: 'not configured' } as const
    return { ...place, from: from?.name, before: after, was, after: [], ...lost, broken }
  }
  const isStarting = earlier?.keepalived === 'stopped' || earlier?.keepalived === 'host down'
  const started = isStarting ? (course.settled ?? { least: 0, most: 0 }) : undefined
  return {
    ...place,
    ...takeOver(from && old && { director: from, pool: old }, { director: to, pool }, started),
  }
}

const knownKeys = new WeakMap<DescribedModel, ReadonlyMap<string | undefined, readonly string[]>>()

/** @param vip undefined for the firewall marks */
function listKeys(model: DescribedModel, vip: string | undefined): readonly string[] {
  const byVip = knownKeys.getOrInsertComputed(model, () => {
    const pools = poolsOf({ model })
    return Map.groupBy(pools.keys(), key => pools.get(key)?.vip)
  })
  return byVip.get(vip) ?? []
}

/** With NAT, the answers must pass the director that has the VIP. So the gateway of the real servers must be there too. */
function findParted(
  { after, vips }: Course,
  leaders: Leaders,
  moved: ReadonlyMap<string, ServiceCourse>,
): ServiceCourse[] {
  if (after.directors.every(({ model }) => gatewaysOf(model).size === 0)) return []
  const courseOf = new Map(vips.flatMap(each => [each.instance, ...each.vips].map(name => [name, each])))
  return after.directors.flatMap(director =>
    [...gatewaysOf(director.model)].flatMap(([key, gateways]) => {
      const pool = poolsOf(director).get(key)
      const own = courseOf.get(leaders.get(key) ?? pool?.vip ?? '')
      if (pool === undefined || own?.after.length !== 1 || own.after[0] !== director.name) return []
      const gateway = findGateway(own, gateways, courseOf)
      return gateway === undefined ? [] : cutOff(pool, director.name, gateway, moved.get(key))
    }),
  )
}

/** Of several addresses, the real servers use one that was with the VIP before. undefined if one of these is still with it. */
function findGateway(
  own: VipCourse,
  gateways: readonly string[],
  courseOf: ReadonlyMap<string, VipCourse>,
): ServiceCourse['gateway'] {
  let parted: ServiceCourse['gateway']
  for (const address of gateways) {
    const { before = [], after = [] } = courseOf.get(address) ?? {}
    if (own.before.length > 0 && !before.some(name => own.before.includes(name))) continue
    if (after.some(name => own.after.includes(name))) return undefined
    if (after[0] !== undefined) parted ??= { address, director: after[0] }
  }
  return parted
}

function cutOff(
  pool: SimulatedPool,
  director: string,
  gateway: ServiceCourse['gateway'],
  moved: ServiceCourse | undefined,
): ServiceCourse {
  const { after, outcome } = serve(pool)
  const { from, before = after, was = outcome } = moved ?? {}
  // The other director can translate the answers of connections that it has copies of, so their number is unknown.
  return { key: pool.key, vip: pool.vip, director, from, before, after, was, outcome: 'no way back', gateway }
}
