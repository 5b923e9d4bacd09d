/** Random pairs with a proxy for several websites, each with one event. */
import type { Random } from '../../random.ts'
import { addresses, directors, type Name } from '../design.ts'

export const hostAddresses = { ...addresses, r1: '192.0.2.21', r2: '192.0.2.22' } as const
export type HostName = keyof typeof hostAddresses
export const vip = '192.0.2.10'

/** A web server. It may share its host with others, or with a director. */
export interface Server {
  readonly name: string
  readonly host: HostName
  readonly port: number
}

export interface Pool {
  /** Also the first word in the name of its website. */
  readonly name: string
  readonly servers: readonly string[]
  /** One of its servers. */
  readonly backup?: string | undefined
}

const faults = ['dead', 'unhealthy', 'maintenance', 'drained', 'unreachable', 'no website'] as const
const blindSpots = ['no socket', 'no socket or log', 'no login', 'no proxy file'] as const

export interface PoolsDesign {
  readonly proxy: 'haproxy' | 'nginx'
  readonly hasHealthChecks: boolean
  readonly servers: readonly Server[]
  readonly pools: readonly Pool[]
  /** The first pool also gets unknown names. Otherwise the proxy answers those itself. */
  readonly hasDefault: boolean
  /** The pool of port 5000. Its first server is the leader, and nobody promotes another one. */
  readonly writers?: readonly string[] | undefined
  /** What is broken before the event. Only some kinds concern one director, and `no website` concerns the first pool. */
  readonly fault?:
    | { readonly kind: (typeof faults)[number]; readonly server: string; readonly on: Name }
    | undefined
  readonly blindSpot?:
    | { readonly kind: (typeof blindSpots)[number]; readonly on: readonly Name[] }
    | undefined
  readonly event:
    | { readonly kind: 'server dies'; readonly on: string }
    | { readonly kind: 'dies' | 'link'; readonly on: HostName }
}

export function makePoolsDesign(random: Random): PoolsDesign {
  const proxy = random.chance(0.7) ? 'haproxy' : 'nginx'
  const hasHealthChecks = proxy === 'haproxy' && random.chance(0.88)
  const places: HostName[] = random.chance(0.5) ? ['r1', 'r2'] : ['r1', 'r2', ...directors]
  const all = [1, 2, 3, 4, 5].map(at => ({ name: `app${at}`, host: random.pick(places), port: 8000 + at }))
  const draw = (count: number): string[] => random.shuffle(all.map(({ name }) => name)).slice(0, count)
  const pools = ['shop', 'wiki', 'blog'].slice(0, random.pick([2, 2, 3])).map((name): Pool => {
    const servers = draw(random.pick([1, 2, 2, 2, 3]))
    return { name, servers, backup: servers.length > 1 && random.chance(0.35) ? servers.at(-1) : undefined }
  })
  const writers = hasHealthChecks && random.chance(0.3) ? draw(2) : undefined
  const used = new Set([...pools.flatMap(each => each.servers), ...(writers ?? [])])
  const servers = all.filter(({ name }) => used.has(name))
  // Without a health check, a dead server hurts a share of the clients before the event, and after it.
  const possible = hasHealthChecks
    ? faults
    : proxy === 'nginx'
      ? (['dead', 'maintenance', 'unreachable', 'no website'] as const)
      : (['maintenance', 'drained', 'no website'] as const)
  const fault = random.chance(0.55)
    ? { kind: random.pick(possible), server: random.pick(servers).name, on: random.pick(directors) }
    : undefined
  const hidden = random.pick(proxy === 'haproxy' ? blindSpots : blindSpots.slice(1))
  const blindSpot = random.chance(0.4)
    ? { kind: hidden, on: random.pick<readonly Name[]>([['d1'], ['d2'], directors]) }
    : undefined
  const event = random.pick<PoolsDesign['event']>([
    { kind: 'server dies', on: random.pick(servers).name },
    { kind: 'server dies', on: random.pick(servers).name },
    { kind: 'dies', on: random.pick(servers).host },
    { kind: 'dies', on: 'd1' },
    { kind: random.pick(['dies', 'link'] as const), on: random.pick(directors) },
  ])
  const hasDefault = fault?.kind !== 'no website' && random.chance(0.5)
  return { proxy, hasHealthChecks, servers, pools, hasDefault, writers, fault, blindSpot, event }
}

export function findServer({ servers }: PoolsDesign, name: string): Server {
  const server = servers.find(each => each.name === name)
  if (server === undefined) throw new Error(`the design has no server ${name}`)
  return server
}

export const addressOf = ({ host, port }: Server): string => `${hostAddresses[host]}:${port}`

/** What the proxy calls it. */
export function nameOf(design: PoolsDesign, name: string): string {
  return design.proxy === 'nginx' ? addressOf(findServer(design, name)) : name
}

/** One client for each website. A follower has no page for writers. */
export function listTargets({ pools, writers }: PoolsDesign): string[] {
  return [
    ...pools.map(({ name }) => `${vip}:80,${name}.example.com,/`),
    ...(writers ? [`${vip}:5000,db,/primary`] : []),
  ]
}
