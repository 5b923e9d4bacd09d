/** Clusters that the lab does not have, made from its recordings. */

import type { NamedHost, VirtualService } from '../../../../lib/cluster/wire/layout.ts'
import type { Snapshot } from '../../../../lib/cluster/wire/snapshot.ts'
import type { TableRow } from '../../../../lib/host/simulation/cluster-state.ts'
import { healthy } from '../../support.ts'

export function rename(facts: Snapshot, name: string): Snapshot {
  return { ...facts, layout: { ...facts.layout, name } }
}

export function addDomain(facts: Snapshot): Snapshot {
  return JSON.parse(JSON.stringify(facts).replace(/\b(lvs|web)\d\b/g, '$&.production.example.com'))
}

/** The third director is a copy of the standby in the `calm` run. */
export function addThirdDirector(facts: Snapshot, calm: Snapshot = healthy): Snapshot {
  const second = calm.layout.directors[1]?.name ?? ''
  const name = second.replace('2', '3')
  const directors = [...facts.layout.directors, { name, addresses: ['192.0.2.4'] }]
  const copies = calm.views.flatMap(view => (view.host === second ? { ...view, host: name } : []))
  return { ...facts, layout: { ...facts.layout, directors }, views: [...facts.views, ...copies] }
}

/** 2,000 real servers in so many services. The last but one is missing from the table. */
export function makeLarge(serviceCount: number): Snapshot {
  const realServers = Array.from(
    { length: 2_000 },
    (_, at): NamedHost => ({ name: `web${at + 1}`, addresses: [`2001:db8:2::${at + 1}`] }),
  )
  const size = realServers.length / serviceCount
  const services = Array.from({ length: serviceCount }, (_, at): VirtualService => {
    const servers = realServers
      .slice(at * size, (at + 1) * size)
      .map(({ addresses: [address = ''] }) => ({ address, port: 80, method: 'DR', weight: 1 }) as const)
    return {
      key: `TCP 192.0.2.10:${9000 + at}`,
      vip: '192.0.2.10',
      port: 9000 + at,
      scheduler: 'wlc',
      servers,
    }
  })
  const table = services.map(
    ({ key, servers }): TableRow => ({
      key,
      scheduler: 'wlc',
      servers: servers.flatMap(({ address }) =>
        address.endsWith('::1999') ? [] : [[address, 80, 'DR', 1, 10]],
      ),
    }),
  )
  return {
    ...healthy,
    layout: { ...healthy.layout, realServers, services },
    reports: healthy.reports.filter(({ check }) => check !== 'check_vip_service'),
    views: healthy.views.flatMap(view => (view.table === undefined ? [] : { ...view, table })),
  }
}
