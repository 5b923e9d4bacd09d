/** A shape is one way to build a cluster with IPVS. docs/dev/lab.md explains the files in its folder. */

import type { HostPlan } from '../../../support/hosts/wiring.ts'
import type { NeedName } from '../../../support/requirements.ts'
import { scenarioRoot } from '../../runner/recordings.ts'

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

export interface Shape {
  /** It has the files of the hosts. */
  readonly folder: string
  readonly title: string
  /** The first director starts first, and dies in the failover. Without a client, the monitoring host is one. */
  readonly hosts: Readonly<Record<string, Member>>
  /** What clients ask for. */
  readonly urls: readonly string[]
  /** A notify script sets the MASTER up. The monitoring then has the declaration that `init` and the alarms offer. */
  readonly isSetUpAtFailover?: true
  /** Replaces `--config` in the command check_lvs_realserver of lvs.cfg, if the file of a standby has no virtual server. */
  readonly service?: string
  /** How many real servers answer one client: fewer than all with persistence. Default: all. */
  readonly answering?: number
  /** The calls on the monitoring host. */
  readonly fromOutside: readonly string[]
  /** The value of --assume-rule in lvs.cfg. An ordinary user cannot read the rules of the real servers. */
  readonly assumedRule?: string
  /** Programs of this machine that the hosts use. */
  readonly needs?: readonly NeedName[]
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

export function countAnswering(shape: Shape): number {
  return shape.answering ?? listHosts(shape, 'real server').length
}

/** @param name a folder of test/scenarios/shapes/ */
export async function loadShape(name: string): Promise<Shape> {
  return (await import(`${scenarioRoot}shapes/${name}/scenarios.ts`)).shape
}
