/** Corrects the layout of a snapshot, which lists the configured directors, real servers, VIPs and services. */

import { findNamed, groupAlike } from '@lvs/host/data'
import { fix } from '@lvs/host/findings'
import { findOwnServers } from '@lvs/host/keepalived-conf'
import { translateKey } from '@lvs/host/simulation'
import { uniq } from 'es-toolkit/array'
import { emptyLayout, listServices } from '#load/plan/layout.ts'
import type { Layout } from '#wire/layout.ts'
import type { DirectorConfiguration, Snapshot } from '#wire/snapshot.ts'
import { describeFailure } from '#wire/summarize.ts'

/** Returns the layout from the configuration files, completed with the responses of the directors. */
export function readLayout(snapshot: Snapshot): Layout {
  const { directors, services } = readOwnServers(snapshot)
  return { ...snapshot.layout, directors, services: joinMarks(services, snapshot) }
}

/**
 * Adjusts the layout if the keepalived.conf of each director names that director as the real server. A director without a
 * description gets that address, and the service gets the servers of the VIP owner, because only they serve clients.
 */
function readOwnServers({ layout, sources = [], views }: Snapshot): Pick<Layout, 'directors' | 'services'> {
  const ownServers = findOwnServers(
    sources.map(({ name, model, description }) => ({
      name,
      model,
      addresses: description?.addresses ?? findNamed(layout.directors, name)?.addresses,
      isDescribed: description !== undefined,
    })),
  )
  if (ownServers.length === 0) return layout
  const listHeld = (name: string): string[] =>
    views.flatMap(({ host, instances = [] }) => (host === name ? instances.flatMap(({ held }) => held) : []))
  const serversOfVipOwner = new Map(
    ownServers.flatMap(({ director, block }) => {
      const held = listHeld(director.name)
      return listServices([{ virtualServers: [block] }]).flatMap(({ key, vip = '', servers }) =>
        held.includes(vip) ? [[key, servers] as const] : [],
      )
    }),
  )
  const directors = layout.directors.map(each => {
    const own = ownServers.flatMap(({ director, address }) =>
      director.name === each.name && !director.isDescribed ? address : [],
    )
    return { ...each, addresses: uniq([...each.addresses, ...own]) }
  })
  const services = layout.services.map(service => ({
    ...service,
    servers: serversOfVipOwner.get(service.key) ?? service.servers,
  }))
  return { directors, services }
}

/**
 * Merges services for which the directors give the same clients different firewall marks.
 * The result has the mark of the active director.
 */
function joinMarks(services: Layout['services'], { sources = [], views }: Snapshot): Layout['services'] {
  const isActive = (name: string): boolean =>
    views.some(({ host, instances = [] }) => host === name && instances.some(({ held }) => held.length > 0))
  const active = sources.find(({ name }) => isActive(name)) ?? sources[0]
  if (active === undefined) return services
  // translateKey() returns the mark that the active director uses for the same clients. Any other key stays as it is.
  const byKey = Map.groupBy(services, ({ key }) => translateKey(key, active, { directors: sources }))
  if (byKey.size === services.length) return services
  // The site file names the address of only one of them.
  return [...byKey].flatMap(([key, same]) => {
    const named = same.find(({ vip }) => vip !== undefined) ?? same[0]
    return named === undefined ? [] : { ...named, key }
  })
}

/**
 * Returns an error if two directors are the same host.
 * That would look like a split brain, or would hide that the other director is not monitored.
 */
export function findDuplicateHost({ sources = [] }: Snapshot): Snapshot['problem'] {
  // `silence` marks a director that has not described itself in this run.
  const described = sources.filter(({ silence, description }) => !silence && description?.addresses.length)
  const keyOf = ({ description: each }: DirectorConfiguration) =>
    JSON.stringify([each?.hostName, each?.addresses, each?.file, each?.configId])
  const [one, other] = groupAlike(described, keyOf).find(({ length }) => length > 1) ?? []
  if (one === undefined || other === undefined) return undefined
  return describeFailure(`${one.name} and ${other.name} are the same host`, [
    fix('Name each director once, by its own address'),
  ])
}

/** Returns the snapshot of a run that could check nothing. */
export function makeFailedSnapshot(
  name: string,
  problem: Snapshot['problem'],
  began: number,
  ended = began,
): Snapshot {
  return { problem, layout: emptyLayout(name), began, ended, reports: [], views: [] }
}
