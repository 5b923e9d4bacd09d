import type { DescribedInstance, DescribedModel } from '../../parsers/keepalived/configuration.ts'
import { identifyInstance } from '../vrrp/identity.ts'

/** An instance of the new file, and the loaded one that it follows. */
export interface Succession {
  readonly instance: DescribedInstance
  /** Absent: it is new. */
  readonly predecessor?: DescribedInstance
  /** keepalived does not recognise it: it gives up the old one, and starts this one from the beginning. */
  readonly isRemade: boolean
}

/** keepalived ignores the names. But people mean the same instance if it has the same name or VIP. */
export function matchInstances(loaded: DescribedModel, next: DescribedModel): Succession[] {
  const identify = (instance: DescribedInstance) => identifyInstance(instance, loaded.global.version)
  const known = new Map(loaded.instances.map(each => [identify(each), each]))
  const kept = new Set(next.instances.map(identify))
  const free = new Set(loaded.instances.filter(each => !kept.has(identify(each))))
  const byName = new Map(free.values().map(each => [each.name, each]))
  const byVip = new Map(
    free.values().flatMap(each => each.vips.map(({ address }) => [address, each] as const)),
  )
  return next.instances.map(instance => {
    const same = known.get(identify(instance))
    if (same !== undefined) return { instance, predecessor: same, isRemade: false }
    const similar = [byName.get(instance.name), ...instance.vips.map(({ address }) => byVip.get(address))]
    const predecessor = similar.find(each => each !== undefined && free.delete(each))
    return { instance, predecessor, isRemade: predecessor !== undefined }
  })
}

export interface MovedVip {
  readonly address: string
  /** The name of the loaded instance. */
  readonly from: string
  readonly to: DescribedInstance
}

/** VIPs that go from one instance to another one, while both go on. One may add the address before the other removes it. */
export function listMovedVips(successions: readonly Succession[]): MovedVip[] {
  const kept = successions.flatMap(({ instance, predecessor, isRemade }) =>
    predecessor === undefined || isRemade ? [] : { instance, predecessor },
  )
  const owners = new Map(kept.flatMap(each => each.predecessor.vips.map(({ address }) => [address, each])))
  return kept.flatMap(({ instance }) =>
    instance.vips.flatMap(({ address }) => {
      const owner = owners.get(address)
      const isKept =
        owner === undefined ||
        owner.instance === instance ||
        owner.instance.vips.some(each => each.address === address)
      return isKept ? [] : { address, from: owner.predecessor.name, to: instance }
    }),
  )
}
