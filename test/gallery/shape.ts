/** A shape is one way to build a cluster. docs/dev/gallery.md explains the files in its folder. */
import { readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { State } from '../../lib/core/state.ts'
import type { Reader } from '../lab/follow.ts'
import type { HostPlan } from '../support/hosts/wiring.ts'

export type Role = 'director' | 'real server' | 'monitor' | 'client'

/** A host without a role is a router. */
export interface Member extends HostPlan {
  readonly roles: readonly Role[]
  /** Commands of root before the service and keepalived start. The scripts of the shape are on the PATH. */
  readonly setup?: string
  /** A director without keepalived: `setup` fills its table. */
  readonly lacksKeepalived?: true
  /** Its web server listens on these ports, with TLS on 443. Default: 80 on a real server. */
  readonly ports?: readonly number[]
  /** The address that its web server listens on. Default: all. */
  readonly listensOn?: string
}

/** Scripts of root, by their hosts, in the order in which they run. The host `lab` is the switch. */
export type Work = Readonly<Record<string, string>>

/** What a check must report. */
export interface Alarm {
  readonly on: string
  /** A command of nagios-cfg/nrpe/lvs.cfg, or on the monitoring host a whole call. */
  readonly call: string
  readonly state: State
  readonly rule: string
  /** Why an ordinary user cannot find this fault. */
  readonly needsRoot?: string
}

export interface Fault {
  readonly title: string
  /** The checks and `status` run once before the cause, so that the agents know the healthy table. */
  readonly isSeenHealthy?: true
  readonly cause: Work
  /** What real clients must notice. */
  readonly clients: 'fail' | 'are served'
  readonly alarms: readonly Alarm[]
  /** The first cause of `status`. Default: the rule and the host of the first alarm. */
  readonly named?: { readonly rule: string; readonly on?: string }
  /** For the steps that `status` prints. */
  readonly reader?: Reader<Work>
}

export interface Shape {
  readonly title: string
  /** The first director starts first, and dies in the failover. Without a client, the monitoring host is one. */
  readonly hosts: Readonly<Record<string, Member>>
  /** What clients ask for. */
  readonly urls: readonly string[]
  /** How many real servers answer one client: fewer than all with persistence. Default: all. */
  readonly answering?: number
  /** The calls on the monitoring host. */
  readonly fromOutside: readonly string[]
  readonly failover?: {
    /** What else happens when the first director dies, for example on a router. */
    readonly also?: Work
    /** The rules that the other hosts rightly report afterwards, beside recent-failover. */
    readonly reported?: readonly string[]
    /** The verdict of `what-if --fail`. Default: safe. */
    readonly verdict?: 'safe' | 'degraded' | 'cannot tell'
  }
  readonly faults: Readonly<Record<string, Fault>>
}

type Rest = Partial<Member>

/** A host with one link in the /24 of its address. `rest` may replace `links` and `roles`. */
function makeMember(roles: readonly Role[], address: string, rest: Rest): Member {
  return { roles, links: [{ addresses: [`${address}/24`] }], ...rest }
}

export const director = (address: string, rest: Rest = {}): Member => makeMember(['director'], address, rest)
export const realServer = (address: string, rest: Rest = {}): Member =>
  makeMember(['real server'], address, rest)
export const monitor = (address: string, rest: Rest = {}): Member => makeMember(['monitor'], address, rest)

export function router(links: HostPlan['links'], rest: Rest = {}): Member {
  return { roles: [], links, sysctls: ['net.ipv4.ip_forward=1'], ...rest }
}

/** The names of the hosts with one of these roles. */
export function listHosts({ hosts }: Shape, ...roles: readonly Role[]): string[] {
  return Object.keys(hosts).filter(name => hosts[name]?.roles.some(role => roles.includes(role)))
}

export function findMonitor(shape: Shape): string {
  const [name] = listHosts(shape, 'monitor')
  if (name === undefined) throw new Error(`${shape.title}: the monitoring host is missing`)
  return name
}

/** The first address of a host is that of its name. */
export function findAddress({ hosts }: Shape, name: string): string {
  return hosts[name]?.links?.[0]?.addresses?.[0]?.replace(/\/.*/, '') ?? ''
}

/** A shape in another folder has its absolute path as its name. */
export const locateShape = (name: string): string => resolve(import.meta.dirname, 'shapes', name)

export const shapeNames: readonly string[] = readdirSync(locateShape('')).toSorted()

export async function loadShape(name: string): Promise<Shape> {
  return (await import(join(locateShape(name), 'shape.ts'))).shape
}

/** A shape has these scenes. Each gets a new cluster. */
export function listScenes({ faults }: Shape): string[] {
  return ['healthy', ...Object.keys(faults)]
}
