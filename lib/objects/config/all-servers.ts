import type { DescribedModel, DescribedVirtualServer, OtherServer } from '@lvs/host/keepalived-conf'

/** Returns all virtual servers of a director, whichever program provides them. */
export function listAllServers({
  virtualServers,
  otherServers,
}: Pick<DescribedModel, 'virtualServers' | 'otherServers'>): readonly (DescribedVirtualServer &
  Partial<OtherServer>)[] {
  return otherServers === undefined ? virtualServers : [...virtualServers, ...otherServers]
}
