import type { Deadline } from '../../../../probe/deadline.ts'
import type { Probes } from '../../../../probe/probes.ts'
import { readSettled } from '../../../../probe/second-look.ts'
import type { TableLocation } from '../../daemon/gather/namespace.ts'
import type { ExpectedFacts, LocalFacts } from '../../facts.ts'
import { gatherSyncDaemons } from '../../ipvs/gather.ts'
import { locateVips, roleOf } from '../vip-locations.ts'
import { gatherNetwork } from './network.ts'

/** Milliseconds until a failover is complete. */
const settling = 1_000

/**
 * Reads where the VIPs are, and then which sync daemons run. If the two do not fit, there may have been a failover in
 * between: both are read again.
 */
export async function gatherRoles(
  expected: ExpectedFacts | undefined,
  vrrp: number | undefined,
  table: TableLocation,
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<LocalFacts, 'network' | 'syncDaemons'>> {
  const read = async () => {
    const network = await gatherNetwork(expected ?? { instances: [] }, vrrp, probes, deadline)
    const daemon = expected?.syncDaemon
    if (daemon === undefined || table === 'unseen') return { network }
    return { network, syncDaemons: await gatherSyncDaemons(daemon, table, probes) }
  }
  return readSettled(read, first => !doRolesFit(expected, first), settling, deadline)
}

function doRolesFit(
  expected: ExpectedFacts | undefined,
  { network, syncDaemons }: Pick<LocalFacts, 'network' | 'syncDaemons'>,
): boolean {
  const leading = expected?.instances.find(({ name }) => name === expected.syncDaemon?.instance)
  if (leading === undefined || !network.ok || syncDaemons?.ok !== true) return true
  const role = roleOf(locateVips(leading, network.value.holdings))
  if (role !== 'MASTER' && role !== 'BACKUP') return true
  return syncDaemons.value.includes(role === 'MASTER' ? 'master' : 'backup')
}
