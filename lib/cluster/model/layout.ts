/** The passes that correct the layout of a look. */

import { fix } from '../../core/action.ts'
import { groupAlike } from '../../core/group-alike.ts'
import { findOwnServers } from '../../parsers/keepalived/own-servers.ts'
import { translateKey } from '../../simulation/ipvs/twins.ts'
import { describeFailure } from '../agent/summarize.ts'
import { emptyLayout, listServices } from '../site/plan/layout.ts'
import type { Snapshot, Source } from '../wire/look.ts'

/** The facts, for directors that have themselves as a server: each has that address, and only that of the holder serves. */
export function followOwnServers(facts: Snapshot): Snapshot {
  const { layout, sources = [], views } = facts
  const found = findOwnServers(
    sources.map(({ name, model, description }) => ({
      name,
      model,
      addresses: description?.addresses ?? layout.directors.find(each => each.name === name)?.addresses,
      isDescribed: description !== undefined,
    })),
  )
  if (found.length === 0) return facts
  const listHeld = (name: string): string[] =>
    views.flatMap(({ host, instances = [] }) => (host === name ? instances.flatMap(({ held }) => held) : []))
  const active = new Map(
    found.flatMap(({ director, block }) => {
      const held = listHeld(director.name)
      return listServices([{ virtualServers: [block] }]).flatMap(({ key, vip = '', servers }) =>
        held.includes(vip) ? [[key, servers] as const] : [],
      )
    }),
  )
  const directors = layout.directors.map(each => {
    const own = found.flatMap(({ director, address }) =>
      director.name === each.name && !director.isDescribed ? address : [],
    )
    return { ...each, addresses: [...new Set([...each.addresses, ...own])] }
  })
  const services = layout.services.map(each => ({ ...each, servers: active.get(each.key) ?? each.servers }))
  return { ...facts, layout: { ...layout, directors, services } }
}

/** The facts, for directors that give the same clients different firewall marks: one service, with the mark of the active one. */
export function joinTwinMarks(facts: Snapshot): Snapshot {
  const { layout, sources = [], views } = facts
  const isActive = (name: string): boolean =>
    views.some(({ host, instances = [] }) => host === name && instances.some(({ held }) => held.length > 0))
  const active = sources.find(({ name }) => isActive(name)) ?? sources[0]
  if (active === undefined) return facts
  const byKey = Map.groupBy(layout.services, ({ key }) => translateKey(key, active, { directors: sources }))
  if (byKey.size === layout.services.length) return facts
  // The site file names the address of only one of them.
  const services = [...byKey].flatMap(([key, same]) => {
    const named = same.find(({ vip }) => vip !== undefined) ?? same[0]
    return named === undefined ? [] : { ...named, key }
  })
  return { ...facts, layout: { ...layout, services } }
}

/** One host under two names would look like a split brain, or would hide that nobody watches the other director. */
export function refuseTwins(snapshot: Snapshot): Snapshot {
  const { layout, began, ended, sources = [] } = snapshot
  const described = sources.filter(({ silence, description }) => !silence && description?.addresses.length)
  const keyOf = ({ description: each }: Source) =>
    JSON.stringify([each?.hostName, each?.addresses, each?.file, each?.configId])
  const [one, other] = groupAlike(described, keyOf).find(({ length }) => length > 1) ?? []
  if (one === undefined || other === undefined) return snapshot
  const problem = describeFailure(`${one.name} and ${other.name} are the same host`, [
    fix('Name each director once, by its own address'),
  ])
  return makeFailedLook(layout.name, problem, began, ended)
}

/** The look of a run that has checked nothing. */
export function makeFailedLook(
  name: string,
  problem: Snapshot['problem'],
  began: number,
  ended = began,
): Snapshot {
  return { problem, layout: emptyLayout(name), began, ended, reports: [], views: [] }
}
