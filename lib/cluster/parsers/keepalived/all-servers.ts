import type { DescribedModel, DescribedVirtualServer, OtherServer } from '@lvs/checks/parsers'

/** All virtual servers of a director, whoever provides them. */
export function listAllServers({
  virtualServers,
  otherServers,
}: Pick<DescribedModel, 'virtualServers' | 'otherServers'>): readonly (DescribedVirtualServer &
  Partial<OtherServer>)[] {
  return otherServers === undefined ? virtualServers : [...virtualServers, ...otherServers]
}
