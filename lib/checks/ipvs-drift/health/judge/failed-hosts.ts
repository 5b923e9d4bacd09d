import type { About } from '../../../../core/finding.ts'
import type { ServerPair, ServiceDrift } from '../../compare/compare.ts'
import { aboutServices, hostOf } from '../../names.ts'

/** A real server, and the virtual server that lacks it. */
export interface DownServer {
  readonly drift: ServiceDrift
  readonly pair: ServerPair
}

/** A host with a failed health check. */
export interface FailedHost {
  readonly address: string
  readonly failures: readonly DownServer[]
  /** It has failed in several virtual servers. */
  readonly isSpread: boolean
  /** The number of virtual servers that should use it. */
  readonly expectedIn: number
  /** No virtual server uses it any more. Otherwise one of its services has failed, but not the host. */
  readonly isDown: boolean
}

export type FailedHosts = ReadonlyMap<string, FailedHost>

/** Its health check has probably failed. */
export function isFailed({ status }: ServerPair): boolean {
  return status === 'missing' || status === 'inhibited'
}

export function findFailedHosts(services: readonly ServiceDrift[]): FailedHosts {
  const all = services.flatMap(drift => drift.pairs.map(pair => ({ drift, pair })))
  const places = Map.groupBy(all, ({ pair }) => hostOf(pair))
  const hosts = [...places].map(([address, own]): FailedHost => {
    const failures = own.filter(({ pair }) => isFailed(pair))
    return {
      address,
      failures,
      isSpread: countServices(failures) > 1,
      expectedIn: countServices(own),
      // keepalived always uses a real server without health checks.
      isDown: !own.some(({ pair }) => pair.status === 'up' && pair.expected.real.checkers.length > 0),
    }
  })
  return new Map(hosts.filter(({ failures }) => failures.length > 0).map(host => [host.address, host]))
}

export function countServices(servers: readonly DownServer[]): number {
  return new Set(servers.map(({ drift }) => drift)).size
}

export function aboutServers(servers: readonly DownServer[]): About {
  return aboutServices(
    servers.map(({ drift }) => drift),
    servers.map(({ pair }) => hostOf(pair)),
  )
}
