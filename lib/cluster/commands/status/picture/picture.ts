import { addressesOf } from '@lvs/host/addresses'
import { groupAlike, orderBy } from '@lvs/host/data'
import { joinWords } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import { findRole } from '#model/hosts.ts'
import type { Director, Vip } from '#model/parts.ts'
import { indexRates, type RatesOfParts } from '#report/rates.ts'
import type { Summary } from '#report/summary.ts'
import { type Marked, type Marks, placeMarks } from './marks.ts'
import { drawService, type ServiceRow } from './services.ts'

/**
 * The diagram of a cluster as operators sketch it, from the clients to the real servers.
 * The terminal output and the HTML page both render it.
 */
export interface Picture {
  readonly vips: readonly VipGroup[]
  /** In the order of the site file or the command line, so that a failover moves no host. */
  readonly directors: readonly DirectorBox[]
  readonly services: readonly ServiceRow[]
}

export interface VipGroup extends Marked {
  readonly addresses: readonly string[]
  /** `on lvs1`, `on no director` */
  readonly holder: string
  /** The names of the directors that have them. */
  readonly holders: readonly string[]
}

export interface DirectorBox extends Marked {
  readonly name: string
  /** `MASTER`, `MASTER 2, BACKUP 1`, `no answer` */
  readonly role: string
  /** True if it has a VIP, or does not use VRRP. */
  readonly isActive: boolean
}

export function drawPicture(summary: Summary): Picture {
  const { cluster } = summary
  const { directors } = cluster
  const marks = placeMarks(summary)
  const rates: RatesOfParts = indexRates(cluster)
  const services = cluster.services.map(service => drawService(service, marks, rates, cluster))
  return {
    vips: groupVips(cluster, marks),
    directors: directors.map(director => ({
      name: director.name,
      role: describeRole(director, cluster) + (director.isPlanned ? ', planned' : ''),
      isActive: director.isActive,
      mark: marks.get(`host ${director.name}`) ?? marks.get('directors'),
    })),
    services,
  }
}

function groupVips({ vips, isOneHost }: Cluster, marks: Marks): VipGroup[] {
  const describe = ({ holders, instances, isCertain }: Vip) => {
    if (holders.length > 0) return `on ${joinWords(holders, 2)}`
    if (isOneHost) return instances.size > 0 ? 'not on this host' : ''
    return isCertain ? 'on no director' : 'owner unknown'
  }
  const draw = (vip: Vip) => ({
    holder: describe(vip),
    holders: vip.holders,
    mark: marks.get(`vip ${vip.address}`),
  })
  return groupAlike(vips, vip => JSON.stringify(draw(vip)))
    .map(same => ({ addresses: addressesOf(same), ...draw(same[0]) }))
    .toSorted(orderBy(({ mark }) => mark === undefined))
}

function describeRole(director: Director, { directors }: Cluster): string {
  if (!director.agent.or(false)) return 'no answer'
  const instances = director.instances.or(undefined)
  // All directors must lack instances, because a single broken keepalived.conf has none either.
  // `or(x)` returns the observed value, or x if it is unknown.
  if (directors.every(director => director.instances.or([]).length === 0) && instances !== undefined)
    return 'without VRRP'
  const known = instances?.map(findRole).filter(role => role !== 'unknown') ?? []
  const roles = [...Map.groupBy(known, role => (role === 'stopped' ? 'no keepalived' : role))]
  return (
    roles.map(([role, { length }]) => (roles.length === 1 ? role : `${length} ${role}`)).join(', ') ||
    'role unknown'
  )
}
