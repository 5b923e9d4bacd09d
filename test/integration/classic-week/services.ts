/** The hosts and services that the monitoring system must have, as `host!service`. A host is a service without a name. */
import type { Pool } from './keepalived.ts'
import { ownServices } from './own-objects.ts'
import { directors, type Name, vip } from './plan.ts'

/** The hosts whose name in the monitoring system differs from that in DNS. */
export type HostNames = Readonly<Partial<Record<Name, string>>>

export const vipHost: string = `lvs-vip-${vip}`

const ofHost = (host: string, ...services: readonly string[]): string[] =>
  ['', ...services].map(service => `${host}!${service}`)

export function listServices(pools: readonly Pool[], names: HostNames): string[] {
  const realServer: string = `Real server DR ${vip}`
  const all: string[] = [
    ...ownServices,
    ...directors.flatMap(name =>
      ofHost(name, 'NRPE', 'Director', 'IPVS table', 'keepalived.conf', 'VIP holders'),
    ),
    ...ofHost('lvs-cluster', 'Configuration'),
    ...pools.flatMap(({ port, servers, sorry }) => [
      ...ofHost(vipHost, 'Ping', `TCP ${port}`, `Pool TCP ${port}`),
      ...servers.flatMap(name => ofHost(names[name] ?? name, 'NRPE', 'Health checks', realServer)),
      ...(sorry === undefined ? [] : ofHost(names[sorry] ?? sorry, 'NRPE', realServer)),
    ]),
  ]
  return [...new Set(all)].sort()
}
