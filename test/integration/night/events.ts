export const directors = ['lvs1', 'lvs2'] as const
export type Director = (typeof directors)[number]

/** The ports of HAProxy. */
export const ports = [80, 443, 8080] as const
export type Port = (typeof ports)[number]

export const directorFaults = [
  'keepalived is stopped',
  'HAProxy is stopped',
  'the network is down',
  'the agent is silent',
  'keepalived.conf has a mistake',
] as const
export type DirectorFault = (typeof directorFaults)[number]

/** More servers for port 80, which a deploy stops. */
export const backEnds = { app1: 9001, app2: 9002 } as const
export const deploys = ['app1 is stopped', 'app2 is stopped'] as const

export const ownFaults = ['the monitoring host is cut off', 'the monitoring host is overloaded'] as const
export type OwnFault = (typeof ownFaults)[number]

/** Something that lasts for a part of the night: a fault, or a downtime in the monitoring system. */
export type Condition =
  | `${DirectorFault} on ${Director}`
  | `${Director} has a downtime`
  | `port ${Port} fails`
  | 'port 8080 is slow'
  | (typeof deploys)[number]
  | OwnFault

export const questions = ['Clients', 'Redundancy'] as const
export type Question = (typeof questions)[number]

export interface Change {
  readonly kind: 'start' | 'end'
  readonly conditions: readonly Condition[]
}

export type Event =
  | Change
  /** A sticky acknowledgement. */
  | { readonly kind: 'acknowledge'; readonly service: Question }
  | { readonly kind: 'reload' }

export function describeEvent(event: Event): string {
  if (event.kind === 'reload') return 'reload'
  if (event.kind === 'acknowledge') return `acknowledge: ${event.service}`
  return `${event.kind}: ${event.conditions.join(', ')}`
}

/** True if this director can answer clients. */
export function canServe(director: Director, conditions: ReadonlySet<Condition>): boolean {
  return canHoldVip(director, conditions) && !conditions.has(`HAProxy is stopped on ${director}`)
}

export function canHoldVip(director: Director, conditions: ReadonlySet<Condition>): boolean {
  return (
    !conditions.has(`keepalived is stopped on ${director}`) &&
    !conditions.has(`the network is down on ${director}`)
  )
}

/** The director that must have the VIP. lvs1 has the higher priority. */
export function findMaster(conditions: ReadonlySet<Condition>): Director | undefined {
  return (
    directors.find(each => canServe(each, conditions)) ?? directors.find(each => canHoldVip(each, conditions))
  )
}
