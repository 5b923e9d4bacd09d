/** The back ends of the proxies on the directors. They are real servers whose state the proxy observes, not IPVS. */
import type { ServedPool } from '../../checks/lvs-realserver/proxy/facts.ts'
import type { Director, Parts, Service } from './parts.ts'

/** The pools behind a service on one director. Empty if it has none, or if they are unknown. */
export function listPools(director: Pick<Director, 'programs'> | undefined, key: string): ServedPool[] {
  return (director?.programs ?? []).flatMap(({ pools }) =>
    pools.filter(({ services }) => services.includes(key)),
  )
}

/** The director whose pools clients use, or else the first one that has any. */
export function findProxyHost(
  { key, vip }: Pick<Service, 'key' | 'vip'>,
  { directors, findVip }: Pick<Parts, 'directors' | 'findVip'>,
): Director | undefined {
  const able: Director[] = directors.filter(each => listPools(each, key).length > 0)
  return able.find(({ name }) => findVip(vip).holders.includes(name)) ?? able[0]
}
