/**
 * Returns the health check to suggest for real servers that have none.
 * It must fit the protocol: a check for another protocol fails, and empties the pool.
 * `services` are in the form of `formatService`.
 */
export function suggestCheck(services: readonly string[]): string {
  const [only, other] = new Set(services.map(suggestFor))
  return only !== undefined && other === undefined ? only : 'a health check for the protocol of each service'
}

function suggestFor(service: string): string {
  // Neither a firewall mark nor port 0 shows where the real server listens.
  if (service.startsWith('FWM') || service.endsWith(':0'))
    return 'a health check for the protocol and the port of the service'
  if (service.startsWith('TCP')) return 'a health check such as TCP_CHECK'
  // keepalived has no check for SCTP.
  if (service.startsWith('SCTP')) return 'a MISC_CHECK that tests the service'
  // By default, DNS_CHECK queries the root zone, which an authoritative server refuses.
  return service.endsWith(':53')
    ? 'a DNS_CHECK with a name that the server knows'
    : 'a UDP_CHECK or MISC_CHECK'
}
