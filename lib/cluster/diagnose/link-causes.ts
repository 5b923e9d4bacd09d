import { serversLacking } from '../../checks/symptoms.ts'
import type { Effect } from '../../core/effect.ts'
import type { Atlas } from '../address-index.ts'
import type { Layout } from '../facts.ts'
import type { Holders } from '../holders.ts'
import { isAmong } from './rule-index.ts'
import type { Statement } from './statements.ts'

/** The cluster in which causes have their effects. */
export interface Scene {
  readonly layout: Layout
  readonly atlas: Atlas
  readonly holders: Holders
}

/** A cause of a statement. */
export interface Link {
  readonly cause: Statement
  /** It only explains what the statement says about these real servers. */
  readonly servers?: ReadonlySet<string>
}

/** Returns undefined if this effect of a cause cannot be the statement. */
export function link(cause: Statement, effect: Effect, statement: Statement, scene: Scene): Link | undefined {
  if (cause === statement || !isAmong(statement, effect.rules) || !isThere(cause, effect, statement, scene))
    return undefined
  if (!isSame(cause, effect, statement) || !isOnTheWay(cause, effect, statement, scene)) return undefined
  if (!isAboutServers(cause, effect, statement)) return { cause }
  const concerned = statement.servers.size > 0 ? statement.servers : listBehind(statement, scene)
  return concerned.isDisjointFrom(cause.servers) ? undefined : { cause, servers: cause.servers }
}

/** A statement about several real servers needs a cause for each of them. */
export function isExplained(statement: Statement, links: readonly Link[], scene: Scene): boolean {
  if (links.length === 0) return false
  if (links.some(({ servers }) => servers === undefined)) return true
  const explained = new Set(links.flatMap(({ servers = [] }) => [...servers]))
  if (!statement.servers.isSubsetOf(explained)) return false
  // A scheduler that hashes sends all connections of one client to the same real server.
  const isSpread = [...statement.services].every(({ scheduler = '' }) => !/^[smd]h$|^lblc/.test(scheduler))
  const needsAll =
    (statement.isTotal === true && isSpread) ||
    (statement.servers.size === 0 && serversLacking.includes(statement.rule))
  return !needsAll || listBehind(statement, scene).isSubsetOf(explained)
}

function listBehind({ services }: Statement, { atlas }: Scene): Set<string> {
  return new Set([...services].flatMap(service => atlas.serversOf(service)))
}

function isThere(cause: Statement, { on }: Effect, { host, place }: Statement, { layout }: Scene): boolean {
  switch (on) {
    case 'this host':
      return host === cause.host
    case 'directors':
      return place === 'director'
    case 'services':
      return place === 'service'
    case 'VIPs':
      return place === 'service' || place === 'VIP'
    case 'hosts behind NAT':
      return (
        place === 'real server' &&
        layout.realServers.some(({ name, isBehindNat }) => isBehindNat && name === host)
      )
  }
}

function isSame(cause: Statement, { same = [], method }: Effect, { vips, services }: Statement): boolean {
  if (
    method !== undefined &&
    ![...services].some(({ servers }) => servers.some(each => each.method === method))
  )
    return false
  // Its list is incomplete.
  if (/ \d+ more(?! instance| like)/.test(cause.text) && cause.place !== 'real server') return true
  if (same.includes('service') && cause.services.size > 0 && services.isDisjointFrom(cause.services))
    return false
  return !same.includes('VIP') || cause.vips.size === 0 || vips.size === 0 || !vips.isDisjointFrom(cause.vips)
}

function isOnTheWay(
  { host }: Statement,
  effect: Effect,
  { vips: own }: Statement,
  { layout, holders }: Scene,
): boolean {
  if (effect.if === undefined) return true
  const vips = own.size > 0 && effect.on !== 'hosts behind NAT' ? [...own] : layout.vips
  if (effect.if === 'no director is MASTER') return vips.some(vip => holders.hasNoMaster(vip))
  return vips.some(vip => holders.mayHold(host, vip))
}

function isAboutServers(cause: Statement, { on, same }: Effect, statement: Statement): boolean {
  if (cause.place !== 'real server') return same?.includes('real server') === true && cause.servers.size > 0
  // A real server that takes a VIP disturbs all services, whether it serves them or not.
  return on === 'VIPs' ? statement.place === 'VIP' && statement.servers.size > 0 : on !== 'this host'
}
