import { parseEndpoint } from '../../core/endpoint.ts'
import type { View } from '../wire/answer.ts'
import type { NamedHost } from '../wire/layout.ts'

/** The back ends that the agents have reported. Each name once, with its addresses: with and without their ports. */
export function listBackEnds(views: readonly Pick<View, 'programs'>[]): NamedHost[] {
  const servers = views.flatMap(({ programs = [] }) =>
    programs.flatMap(({ pools }) => pools.flatMap(each => each.servers)),
  )
  return [...Map.groupBy(servers, ({ name }) => name)].map(([name, same]) => ({
    name,
    addresses: [
      ...new Set(same.flatMap(({ address }) => [address, parseEndpoint(address)?.host ?? address])),
    ],
  }))
}
