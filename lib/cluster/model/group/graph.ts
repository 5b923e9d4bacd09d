/** The dependency graph of a cluster, along which a symptom is traced to its causes. */

import { type Dependency, dependencies } from '@lvs/checks/rules'
import { addressesOf } from '@lvs/host/addresses'
import { namesOf } from '@lvs/host/data'
import type { ClusterComponent } from '@lvs/host/findings'
import { uniq } from 'es-toolkit/array'
import type { Subjects } from '#load/plan/address-index.ts'
import type { ConfiguredInstance } from '#wire/layout.ts'
import type { ClusterParts, Service, Vip } from '../parts.ts'
import { hasUnseenVipOwner } from '../vips.ts'

/**
 * A node of the graph: one component (`part`) on some hosts. `subjects` are the VIPs, services and servers that need it.
 * A kind of subject that is undefined stands for all of them.
 */
export interface DependencyNode {
  readonly part: ClusterComponent
  /** The hosts of the part; undefined for any host. */
  readonly hosts: readonly string[] | undefined
  readonly subjects: Subjects<Service>
  /** True if all dependencies on the path to it are certain. */
  readonly isCertain: boolean
}

/** The components that belong to a VIP or a service and not to one host, whichever host reports their problems. */
const shared: readonly ClusterComponent[] = [
  'service',
  'content',
  'VIP',
  'holder',
  'sole owner',
  'address',
  'roles',
  'adverts',
]

export function isShared(part: ClusterComponent | undefined): boolean {
  return part !== undefined && shared.includes(part)
}

/** What depends on what in one cluster, according to its configuration and to who has each VIP. */
export class DependencyGraph {
  readonly #parts: ClusterParts
  readonly #instances = new Map<string, ConfiguredInstance[]>()
  readonly #vips = new Map<string, string[]>()
  readonly #behindNat: ReadonlySet<string>

  constructor(parts: ClusterParts) {
    const { realServers } = parts
    this.#parts = parts
    this.#behindNat = new Set(realServers.flatMap(({ name, isBehindNat }) => (isBehindNat ? name : [])))
    for (const instance of parts.instances) {
      for (const vip of instance.vips) {
        this.#instances.getOrInsert(vip, []).push(instance)
        this.#vips.getOrInsert(instance.name, []).push(vip)
      }
    }
  }

  /**
   * Adds what the subjects depend on: the real servers of a service, and the instances of a VIP with all that they track.
   * A kind that the subjects already name stays as it is. An empty list becomes undefined, which stands for all.
   */
  complete(subjects: Subjects<Service>): Subjects<Service> {
    const known = <T>(list: readonly T[]) => (list.length === 0 ? undefined : new Set(list))
    const { services } = subjects
    const vips =
      subjects.vips ?? known([...(subjects.instances ?? [])].flatMap(name => this.#vips.get(name) ?? []))
    const own = uniq([...(vips ?? [])].flatMap(vip => this.#instances.get(vip) ?? []))
    const tracked = (key: 'interfaces' | 'trackers') =>
      subjects[key] ??
      (own.some(each => each[key] !== undefined) ? new Set(own.flatMap(each => each[key] ?? [])) : undefined)
    return {
      vips,
      services,
      servers:
        subjects.servers ??
        (services?.size
          ? new Set([...services].flatMap(service => this.#parts.index.serversOf(service)))
          : undefined),
      instances: subjects.instances ?? known(namesOf(own)),
      interfaces: tracked('interfaces'),
      trackers: tracked('trackers'),
    }
  }

  /**
   * Yields a node, and everything that it depends on. The table `dependencies` has the edges: the needed component (`on`),
   * its hosts (`at`), and the condition under which it is needed (`if`). A node whose list of hosts is empty is skipped.
   */
  *walk(node: DependencyNode): Generator<DependencyNode> {
    yield node
    for (const dependency of dependencies[node.part] ?? []) {
      const next = this.#follow(node, dependency)
      if (next !== undefined && next.hosts?.length !== 0) yield* this.walk(next)
    }
  }

  #follow(node: DependencyNode, dependency: Dependency): DependencyNode | undefined {
    const subjects = this.#narrow(node, dependency)
    if (subjects === undefined) return undefined
    const isCertain = node.isCertain && dependency.isUncertain !== true
    return { part: dependency.on, hosts: this.#locate(node, dependency, subjects), subjects, isCertain }
  }

  /** Returns the subjects that need a dependency; undefined if none does. */
  #narrow(
    { hosts = [], subjects }: DependencyNode,
    { if: condition }: Dependency,
  ): Subjects<Service> | undefined {
    switch (condition) {
      case undefined:
        return subjects
      case 'no director is MASTER':
        return this.#listVips(subjects).some(vip => !this.#parts.findVip(vip).hasMaster.or(true))
          ? subjects
          : undefined
      case 'owner is unseen':
        return this.#listVips(subjects).some(vip => hasUnseenVipOwner(this.#parts.findVip(vip)))
          ? subjects
          : undefined
      case 'behind NAT':
        // No service leads to this dependency. The empty set only matches the problems that name no service.
        return hosts.some(name => this.#behindNat.has(name)) ? { services: new Set() } : undefined
      // The VIP owner serves a service itself. Only a service of IPVS has a `scheduler`.
      case 'local': {
        const isLocal = ({ scheduler, vip }: Service) =>
          scheduler === undefined && this.#parts.findVip(vip).holders.length > 0
        return subjects.services?.values().some(isLocal) ? subjects : undefined
      }
      default: {
        // The remaining conditions are forwarding methods: only the real servers with that method need the dependency.
        const servers = [...(subjects.services ?? this.#parts.services)].flatMap(service => service.servers)
        const names = new Set(
          servers.flatMap(({ address, method }) =>
            method === condition ? this.#parts.index.nameOf(address) : [],
          ),
        )
        return names.size === 0
          ? undefined
          : { ...subjects, servers: subjects.servers?.intersection(names) ?? names }
      }
    }
  }

  /** Returns the hosts of a dependency. On the same host, it returns the same array: trace.ts compares it by identity. */
  #locate(
    { hosts }: DependencyNode,
    { at }: Dependency,
    subjects: Subjects<Service>,
  ): readonly string[] | undefined {
    const directors = namesOf(this.#parts.directors)
    switch (at) {
      case undefined:
        return hosts
      case 'anywhere':
        return undefined
      case 'each director':
        return directors
      case 'holder':
        return directors.filter(name =>
          this.#listVips(subjects).some(vip => mayHold(name, this.#parts.findVip(vip))),
        )
      case 'each real server':
        return [...(subjects.servers ?? namesOf(this.#parts.realServers))]
    }
  }

  #listVips({ vips }: Subjects<Service>): readonly string[] {
    return vips === undefined ? addressesOf(this.#parts.vips) : [...vips]
  }
}

/** True unless two sets of subjects name different things of the same kind. */
export function doOverlap(
  one: Subjects<Service>,
  other: Subjects<Service>,
  kinds: readonly (keyof Subjects<Service>)[],
): boolean {
  return kinds.every(kind => other[kind] === undefined || one[kind]?.isDisjointFrom(other[kind]) !== true)
}

/** True if this director has the VIP, or if nobody is known to have it and this director has not reported on it. */
function mayHold(director: string, { holders, instances }: Vip): boolean {
  // Without VRRP, a router may also send clients to a director that is down or has lost the VIP.
  if (instances.size === 0) return true
  return holders.length > 0 ? holders.includes(director) : !instances.has(director)
}
