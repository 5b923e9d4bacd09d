/** Compares the websites of a standby with those of the director that has the clients. */

import { hasServer, listPoolNames, type WebsiteRoute } from '@lvs/balancers/pools'
import { uniq } from 'es-toolkit/array'
import type { Director, Service, ServiceBranch } from './parts.ts'

/** The websites and paths that the director with the clients serves from a pool, but a standby does not. */
export function listMissingWebsites(
  { branches }: Service,
  standby: string,
  directors: readonly Director[],
): string[] {
  const activeBranch: ServiceBranch | undefined = branches.find(({ isActive }) => isActive)
  const standbyBranch: ServiceBranch | undefined = branches.find(({ director }) => director === standby)
  if (activeBranch === undefined || standbyBranch === undefined || activeBranch === standbyBranch) return []
  const standbyRoutes = new Map<string, WebsiteRoute[]>()
  for (const { names, routes } of standbyBranch.websites)
    for (const name of names) standbyRoutes.getOrInsert(name, []).push(...routes.filter(({ pool }) => pool))
  const forAnyName = new Set(
    listPoolNames(standbyBranch.websites.filter(({ names, isDefault }) => names.length === 0 || isDefault)),
  )
  const working = new Set(activeBranch.pools.flatMap(pool => (hasServer(pool) === 'no' ? [] : pool.name)))
  // A website that is named after a director may exist only there, so it is not missing.
  const namesDirector = (name: string): boolean =>
    directors.some(director => director.name.split('.')[0] === name.split('.')[0])
  const missing = activeBranch.websites.flatMap(({ names, routes }) => {
    const [name] = names
    if (name === undefined || names.some(namesDirector)) return []
    const routesThere: WebsiteRoute[] | undefined = names.map(name => standbyRoutes.get(name)).find(Boolean)
    // A route with a working pool is lost unless the standby has a route with the same pool or path for that name.
    // If the standby does not know the name, its default website may still lead to the pool.
    const lost: WebsiteRoute[] = routes.filter(
      ({ path, pool = '' }) =>
        working.has(pool) &&
        !(routesThere?.some(route => route.pool === pool || route.path === path) ?? forAnyName.has(pool)),
    )
    return lost.map(({ path = '' }) => (routesThere === undefined ? name : name + path))
  })
  return uniq(missing)
}
