/**
 * Splits the VRRP instances of a cluster into elections that cannot affect each other, so that an event is only simulated
 * where it has an effect.
 */
import type { DescribedInstance, DescribedModel } from '#keepalived-conf/configuration.ts'
import type { SimulatedDirector } from '../cluster-state.ts'
import { familyOf, identifyInstance } from './identity.ts'
import { findDevice, keyOfTracker, listUses } from './trackers.ts'

export type Host = Pick<SimulatedDirector, 'name' | 'model' | 'addresses'>

/** One VRRP instance on one director. */
export interface DirectorInstance {
  readonly director: string
  readonly host: Host
  readonly instance: DescribedInstance
  /** The position of the instance in the file. */
  readonly order: number
  /** True if the instance is in the new file of a reload. */
  readonly isNext: boolean
  /** The members of its sync group, or itself alone. */
  unit: readonly DirectorInstance[]
  /** All instances with the same network, address family and virtual_router_id. Its adverts are meant for them. */
  circle: readonly DirectorInstance[]
}

/** VIPs that the same instances claim on the same interfaces. */
export interface ClaimedVips {
  readonly vips: readonly string[]
  readonly claims: readonly VipClaim[]
}

export interface VipClaim {
  readonly member: DirectorInstance
  readonly device: string | undefined
}

/** An election: the instances that are connected by adverts, sync groups or VIPs. */
export interface VrrpElection {
  readonly instances: readonly DirectorInstance[]
  readonly claimedVips: readonly ClaimedVips[]
}

export interface ElectionLayout {
  readonly elections: readonly VrrpElection[]
  /** The elections in which a director uses a tracker, by the name of the director and `keyOfTracker`. */
  readonly users: ReadonlyMap<string, ReadonlyMap<string, ReadonlySet<VrrpElection>>>
}

/** The cached layout. All simulated failures of a cluster start from the same models. */
const latest = new WeakMap<
  DescribedModel,
  { readonly hosts: readonly Host[]; readonly layout: ElectionLayout }
>()

/** Splits the instances of these directors into elections. `next` is a director with the model that it reloads. */
export function findLayout(hosts: readonly Host[], next?: Host): ElectionLayout {
  const first = hosts[0]?.model
  if (first === undefined || next !== undefined) return makeLayout(hosts, next)
  const known = latest.get(first)
  const isSame = (one: Host, other: Host | undefined): boolean =>
    one.name === other?.name && one.model === other.model && one.addresses === other.addresses
  if (known?.hosts.length === hosts.length && hosts.every((host, at) => isSame(host, known.hosts[at])))
    return known.layout
  const layout = makeLayout(hosts)
  latest.set(first, { hosts, layout })
  return layout
}

function makeLayout(hosts: readonly Host[], next?: Host): ElectionLayout {
  const present = hosts.flatMap(host => listDirectorInstances(host, false))
  const instances = next === undefined ? present : [...present, ...listDirectorInstances(next, true)]
  const networkOf = findNetworks(next === undefined ? [instances] : [present, instances])
  const circles = Map.groupBy(
    instances,
    instance => `${networkOf(instance)} ${familyOf(instance.instance)} ${instance.instance.routerId?.value}`,
  )
  for (const circle of circles.values()) for (const instance of circle) instance.circle = circle
  const claimedVips = listClaimedVips(instances)
  const successions = Map.groupBy(
    instances.filter(({ director }) => director === next?.name),
    // An instance and its successor after the reload belong to one election. Version 0 gives the least strict key.
    ({ instance }) => identifyInstance(instance, '0'),
  )
  const rootOf = connect([
    ...new Set(instances.map(({ unit }) => unit)),
    ...circles.values(),
    ...successions.values(),
    ...claimedVips.map(({ claims }) => claims.map(({ member: instance }) => instance)),
  ])
  const claimedVipsByRoot = Map.groupBy(claimedVips, ({ claims }) => rootOf((claims[0] as VipClaim).member))
  const elections = [...Map.groupBy(instances, rootOf)].map(([root, own]) => ({
    instances: own,
    claimedVips: claimedVipsByRoot.get(root) ?? [],
  }))
  return { elections, users: indexUsers(elections) }
}

function listDirectorInstances(host: Host, isNext: boolean): DirectorInstance[] {
  const { instances, syncGroups } = host.model
  const groups = new Map(syncGroups.flatMap(group => group.members.map(({ value }) => [value, group])))
  const members = instances.map(
    (instance, order): DirectorInstance => ({
      director: host.name,
      host,
      instance,
      order,
      isNext,
      unit: [],
      circle: [],
    }),
  )
  for (const unit of Map.groupBy(
    members,
    instance => groups.get(instance.instance.name) ?? instance,
  ).values())
    for (const instance of unit) instance.unit = unit
  return members
}

/** What two instances may have in common if they are on the same network, the strongest evidence first. */
const clues: readonly ((instance: DescribedInstance) => readonly string[])[] = [
  ({ vips }) => vips.map(({ address }) => address),
  ({ name }) => [name],
  ({ interface: device }) => (device === undefined ? [] : [device.value]),
  ({ routerId }) => [String(routerId?.value)],
]

interface Network {
  readonly id: number
  /** The interface of each director. */
  readonly ports: Map<string, string>
}

/**
 * Numbers the networks. No file says which interfaces are connected, and their names may differ between hosts.
 * So two interfaces count as connected if their instances have something in common. Two interfaces of one director never do.
 * A later one of `batches` cannot change what an earlier one has shown.
 */
function findNetworks(
  batches: readonly (readonly DirectorInstance[])[],
): (instance: DirectorInstance) => number {
  const networks = new Map<string, Network>()
  const find = ({ director, instance }: DirectorInstance): Network => {
    const port = `${director}\0${instance.interface?.value ?? `\0${instance.name}`}`
    return networks.getOrInsertComputed(port, () => ({
      id: networks.size,
      ports: new Map([[director, port]]),
    }))
  }
  const join = (one: Network, other: Network): void => {
    if (other.ports.keys().some(director => one.ports.has(director))) return
    for (const [director, port] of other.ports) {
      one.ports.set(director, port)
      networks.set(port, one)
    }
  }
  for (const batch of batches) {
    for (const listClues of clues) {
      const first = new Map<string, DirectorInstance>()
      for (const instance of batch)
        for (const clue of listClues(instance.instance))
          join(find(first.getOrInsert(clue, instance)), find(instance))
    }
  }
  return instance => find(instance).id
}

function listClaimedVips(instances: readonly DirectorInstance[]): ClaimedVips[] {
  const wanted = new Map<string, { readonly claims: VipClaim[]; signature: string }>()
  for (const [at, member] of instances.entries()) {
    const { instance } = member
    const vips = instance.vips.map(vip => ({ address: vip.address, device: findDevice(instance, vip) }))
    // An instance without VIPs is known by its name, which no address can equal.
    if (vips.length === 0) vips.push({ address: `\0${instance.name}`, device: undefined })
    for (const { address, device } of vips) {
      const entry = wanted.getOrInsertComputed(address, () => ({ claims: [], signature: '' }))
      if (entry.claims.at(-1)?.member === member) continue
      entry.claims.push({ member, device })
      entry.signature += `${at} ${device}\0`
    }
  }
  return [...Map.groupBy(wanted, ([, { signature }]) => signature).values()].map(same => ({
    vips: same.map(([address]) => address).filter(address => !address.startsWith('\0')),
    claims: same[0]?.[1].claims ?? [],
  }))
}

/** Union-find: returns a function that gives the same representative for all instances that the lists connect. */
function connect(
  lists: readonly (readonly DirectorInstance[])[],
): (instance: DirectorInstance) => DirectorInstance {
  const parents = new Map<DirectorInstance, DirectorInstance>()
  const findRoot = (instance: DirectorInstance): DirectorInstance => {
    const path: DirectorInstance[] = []
    let root = instance
    for (let above = parents.get(root); above !== undefined; above = parents.get(root)) {
      path.push(root)
      root = above
    }
    for (const instance of path) parents.set(instance, root)
    return root
  }
  for (const list of lists) {
    for (const instance of list) {
      const [root, own] = [findRoot(list[0] as DirectorInstance), findRoot(instance)]
      if (root !== own) parents.set(own, root)
    }
  }
  return findRoot
}

function indexUsers(elections: readonly VrrpElection[]): ElectionLayout['users'] {
  const users = new Map<string, Map<string, Set<VrrpElection>>>()
  for (const election of elections) {
    for (const { director, instance } of election.instances) {
      const own = users.getOrInsertComputed(director, () => new Map())
      for (const use of listUses(instance))
        own.getOrInsertComputed(keyOfTracker(use), () => new Set()).add(election)
    }
  }
  return users
}
