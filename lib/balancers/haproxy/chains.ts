/** Follows chains of frontends. A pool may lead to another frontend of the same HAProxy, through a socket such as `abns@NAME`. */

import { formatCount } from '@lvs/plugin/text'
import type { WebsiteRoute } from '#pools/tree.ts'
import type { ConfiguredPool } from '#proxy/proxy.ts'
import type { Bind } from './conditions.ts'
import { type HaproxySection, select } from './sections.ts'
import { followRules, type HaproxyRouting, type Targets } from './websites.ts'

type Website = HaproxyRouting['websites'][number]

/** The next frontend, as the clients of a pool reach it. */
interface Link extends Bind {
  readonly section: HaproxySection
}

export type Follow = (
  section: HaproxySection,
  bind: Bind,
  certified: readonly (readonly string[])[],
) => HaproxyRouting

/** The limits for following chains. Beyond `depth`, `links` or `websites`, the result has a gap: a note on what is unchecked. */
const max = { depth: 3, links: 10, routes: 100, websites: 2_000 }

/**
 * Returns a function that lists the websites of a frontend for one bind line, with the pools at the end of each chain.
 * That function takes the host names of each certificate of the bind line as `certified`.
 */
export function followChains(
  fronts: readonly HaproxySection[],
  pools: readonly ConfiguredPool[],
  targets: Targets,
): Follow {
  const links: ReadonlyMap<string | undefined, Link> = findLinks(fronts, pools)
  const known = new Map<string, HaproxyRouting>()
  const follow = (outer: HaproxyRouting, depth: number): HaproxyRouting => {
    if (links.size === 0) return outer
    const inner = new Map<string | undefined, HaproxyRouting>()
    const gaps = [...outer.gaps]
    for (const pool of new Set(outer.websites.flatMap(({ routes }) => routes.map(route => route.pool)))) {
      const link: Link | undefined = links.get(pool)
      if (link === undefined) continue
      if (
        depth < max.depth &&
        (known.has(`${pool}`) || known.size < max.links) &&
        outer.websites.length <= max.websites
      )
        inner.set(
          pool,
          known.getOrInsertComputed(`${pool}`, () =>
            follow(followRules(link.section, link, targets, []), depth + 1),
          ),
        )
      else
        gaps.push({
          subject: `the websites of ${link.section.name}`,
          reason: `its chain of frontends exceeds the limit of ${max.depth} levels, ${max.links} links or ${formatCount(max.websites)} websites`,
        })
    }
    return {
      ...outer,
      websites: outer.websites.flatMap(website => continueWebsite(website, inner)),
      forAcme: [...outer.forAcme, ...inner.values().flatMap(each => each.forAcme)],
      gaps: [...gaps, ...inner.values().flatMap(each => each.gaps)],
    }
  }
  return (section, bind, certified) => follow(followRules(section, bind, targets, certified), 0)
}

/** Maps the name of each pool whose servers all lead to one frontend to that frontend. */
function findLinks(fronts: readonly HaproxySection[], pools: readonly ConfiguredPool[]): Map<string, Link> {
  const sockets = new Map<string, Link>()
  for (const section of fronts)
    for (const [address = '', ...options] of select(section.lines, 'bind'))
      if (/^(?:abnsz?@|unix@|\/)/.test(address))
        sockets.set(address.replace(/^unix@/, ''), {
          section,
          ports: [0, 65_535],
          usesTls: options.includes('ssl'),
        })
  return new Map(
    pools.flatMap(({ name, servers }) => {
      const [link, ...others] = servers.map(({ address }) => sockets.get(address))
      return link !== undefined && others.every(other => other?.section === link.section)
        ? [[name, link]]
        : []
    }),
  )
}

/**
 * Replaces each route to a chained pool with the routes of the next frontend. `inner` has those frontends by pool name.
 * A website without names that sends everything there is replaced with the websites of that frontend.
 */
function continueWebsite(
  website: Website,
  inner: ReadonlyMap<string | undefined, HaproxyRouting>,
): readonly Website[] {
  const { names, routes } = website
  const [only, other] = routes
  const whole: HaproxyRouting | undefined =
    names.length === 0 && other === undefined && only?.path === undefined ? inner.get(only?.pool) : undefined
  if (whole !== undefined) return whole.websites
  const continued = routes.slice(0, max.routes).flatMap((route): WebsiteRoute | WebsiteRoute[] => {
    const { websites } = inner.get(route.pool) ?? {}
    if (websites === undefined) return route
    const named = websites.filter(website => names.length === 0 || website.names.includes(names[0] ?? ''))
    return (named.length > 0 ? named : websites.filter(website => website.names.length === 0))
      .flatMap(website => website.routes)
      .slice(0, max.routes)
      .map(({ path, pool }) => ({ path: route.path ?? path, pool }))
  })
  return [{ ...website, routes: [...continued, ...routes.slice(max.routes)] }]
}
