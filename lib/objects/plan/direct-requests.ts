import type { DescribedRealServer } from '@lvs/host/keepalived-conf'
import type { Site } from '#site/site.ts'
import { type CheckCall, dropSwitchedOff } from './call.ts'
import type { ConfiguredService } from './configured-services.ts'
import type { Plan, PlanService } from './plan.ts'
import { endpointOf, listDirectRequests, listRemoteServers, type VipEndpoint } from './virtual-services.ts'

/** Sends each test request to the real servers too, so that the cluster tool sees whether a director or a server is at fault. */
export function addDirectRequests({ services, hosts }: Plan, site: Site): PlanService[] {
  // A real server with `isRedundant` is listed under unreachable-hosts in the site file.
  const unreachable = new Set(hosts.flatMap(({ isRedundant, addresses }) => (isRedundant ? addresses : [])))
  return services.map(service => {
    const { tested, call } = service
    const given = tested && site.services[tested.key]
    const endpoint = tested && endpointOf(tested, given)
    if (!tested || !call || !endpoint || given?.['ask-real-servers'] !== undefined) return service
    if (tested.block.realServers.some(({ address }) => unreachable.has(address))) return service
    const { port = '', connections = '' } = call.options
    const direct = chooseDirectRequests(tested, endpoint)
    // A direct request with TLS reads the certificate anyway, so `false` removes the option --certificate-server.
    const read = direct.realserver && call.options.ssl && { 'certificate-server': false as const }
    const options = dropSwitchedOff({ port, connections, ...direct, ...call.options, ...read })
    return { ...service, call: { ...call, options } }
  })
}

/** Returns the option --realserver, if the monitoring host probably reaches the real servers. */
export function chooseDirectRequests(
  { block }: ConfiguredService,
  endpoint: VipEndpoint,
): CheckCall['options'] {
  return areReachable(listRemoteServers(block, endpoint.vip)) ? listDirectRequests(block, endpoint) : {}
}

/**
 * Whether the monitoring host can check each real server directly, and they are at most 32.
 * With NAT, they are in a network behind the directors.
 * If a health check uses another address or port, the service may not be available at its own.
 */
function areReachable(servers: readonly DescribedRealServer[]): boolean {
  return (
    servers.length <= 32 &&
    servers.every(
      ({ method, address, port, checkers }) =>
        method !== 'NAT' &&
        checkers.every(
          checker => (checker.address ?? address) === address && (checker.port ?? port) === port,
        ),
    )
  )
}
