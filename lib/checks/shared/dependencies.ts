/**
 * The dependency graph between the parts of a cluster, such as service, VIP and pool.
 * It is used to find which problem causes which.
 */

import type { CausalLinks, ClusterComponent, Rule } from '@lvs/host/findings'

/** A part of the cluster that another part needs. */
export interface Dependency {
  readonly on: ClusterComponent
  /**
   * Where the needed part is; by default on the same host. `holder`: the VIP owner.
   * `anywhere`: the part belongs to no single host.
   */
  readonly at?: 'holder' | 'each director' | 'each real server' | 'anywhere'
  /**
   * When the dependency applies. `NAT`, `TUN`: only for real servers with this forwarding method.
   * `local`: the VIP owner is known, and serves the VIP itself. `owner is unseen`: its agent does not respond.
   */
  readonly if?: 'no director is MASTER' | 'behind NAT' | 'NAT' | 'TUN' | 'local' | 'owner is unseen'
  /** A problem there may be the cause, but it need not be. */
  readonly isUncertain?: true
}

const at = (place: Dependency['at'], ...parts: readonly ClusterComponent[]): Dependency[] =>
  parts.map(on => ({ on, at: place }))
const here = (...parts: readonly ClusterComponent[]): Dependency[] => at(undefined, ...parts)
const perhaps = (all: readonly Dependency[]): Dependency[] =>
  all.map(dependency => ({ ...dependency, isUncertain: true }))

const realServers: readonly Dependency[] = [
  ...at('each real server', 'program', 'delivery'),
  { on: 'tunnel', at: 'each real server', if: 'TUN' },
  { on: 'gateway', at: 'each real server', if: 'NAT' },
  ...perhaps(at('each real server', 'other')),
]

const ownProgram: readonly Dependency[] = [
  { on: 'program', at: 'holder', if: 'local' },
  { on: 'delivery', at: 'holder', if: 'local' },
]

/**
 * If the agent of the VIP owner does not respond, the pool of a standby stands in for it, because all directors use the same
 * servers.
 */
const poolOfStandby: Dependency = { on: 'pool', at: 'each director', if: 'owner is unseen' }

/**
 * What each part depends on. A part that a check observes directly is not listed as a dependency: its symptom passes the
 * failure on. So a wrong password explains a failing service only if two directors really respond for its VIP.
 *
 * Less obvious parts of a director: `arrival` (packets for a VIP get in), `choice` (IPVS picks the right servers), `way` (its
 * packets reach a real server), `member` (keepalived keeps a real server), `answers` (forwarded clients get responses).
 * Of a real server: `program` (its service runs), `delivery` (it accepts packets for the VIP, and its responses arrive).
 * Of any host: `reach` (the monitoring host reaches it), `other` (any other problem).
 */
export const dependencies: Readonly<Partial<Record<ClusterComponent, readonly Dependency[]>>> = {
  service: [
    ...at('anywhere', 'VIP'),
    ...at('holder', 'answers'),
    ...realServers,
    ...ownProgram,
    ...perhaps(at('holder', 'member')),
    poolOfStandby,
  ],
  content: [
    ...at('holder', 'choice'),
    poolOfStandby,
    ...perhaps([...at('holder', 'instance', 'other'), ...at('each real server', 'program', 'other')]),
  ],
  VIP: [
    ...at('anywhere', 'holder'),
    ...at('holder', 'arrival'),
    ...perhaps(at('holder', 'instance', 'other')),
  ],
  holder: [
    { on: 'instance', at: 'each director', if: 'no director is MASTER' },
    { on: 'other', at: 'each director', if: 'no director is MASTER', isUncertain: true },
  ],
  'sole owner': at('anywhere', 'adverts'),
  roles: [...at('each director', 'instance'), ...at('anywhere', 'sole owner')],

  answers: [
    ...here('arrival', 'forwarding', 'choice', 'way'),
    { on: 'NAT', if: 'NAT' },
    ...at('anywhere', 'VIP'),
    ...realServers,
  ],
  pool: here('health check'),
  member: here('health check'),
  'health check': [
    ...here('way'),
    ...at('each real server', 'program'),
    ...perhaps([...here('other'), ...at('each real server', 'other')]),
  ],
  way: at('each real server', 'host'),
  entry: here('table', 'loaded file'),
  table: here('keepalived'),
  instance: here('host', 'keepalived', 'interface', 'tracker'),

  program: here('host'),
  agent: here('reach'),
  reach: [
    ...here('host'),
    { on: 'VIP', at: 'anywhere', if: 'behind NAT' },
    { on: 'NAT', at: 'holder', if: 'behind NAT' },
  ],
}

/**
 * Returns the links of a rule or its variant: which part it shows, which parts it breaks, and which rules it explains.
 * An unknown rule has none.
 */
export function linksOf(rule: Rule | undefined, variant: string | undefined): CausalLinks {
  const { variants = {} } = rule ?? {}
  const {
    shows,
    breaks = shows && [shows],
    explains,
  } = (variant !== undefined && Object.hasOwn(variants, variant) ? variants[variant] : rule) ?? {}
  return { shows, breaks, explains }
}

/** True if `explains` of these links lists the rule of the problem, with or without its variant. */
export function isListedInExplains(
  { explains = [] }: CausalLinks,
  { rule = '', variant }: { rule?: string; variant?: string },
): boolean {
  return explains.includes(rule) || explains.includes(`${rule}:${variant}`)
}
