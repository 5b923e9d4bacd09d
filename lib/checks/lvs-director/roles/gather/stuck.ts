import { familyOf } from '../../../../core/address.ts'
import { formats } from '../../../../parsers/host/formats.ts'
import { parseVrrpSockets } from '../../../../parsers/host/parse-sockets.ts'
import { readKernelFile } from '../../../../probe/host/sources.ts'
import type { Probes } from '../../../../probe/probes.ts'
import type { ExpectedInstance } from '../../facts.ts'
import type { LogFacts } from '../../log/facts.ts'
import type { StuckInstance } from '../facts.ts'

/** Milliseconds that keepalived gets to open its sockets. The log is exact to a second. */
const settling = 2_000

/** Finds instances that are BACKUP on an interface that was deleted and created again, but that have no socket for adverts. */
export async function findStuck(
  instances: readonly ExpectedInstance[],
  log: LogFacts,
  now: number,
  probes: Probes,
): Promise<StuckInstance[]> {
  const deletions = (log.lasting ?? []).filter(({ id }) => id === 'link-deleted')
  const stuck: StuckInstance[] = []
  for (const { name, interface: device, ownInterface, source, group, peers = [] } of instances) {
    const deleted =
      deletions.find(({ subject }) => subject === device) ??
      deletions.find(({ subject }) => subject === ownInterface)
    const { last } = log.instances.find(({ instance }) => instance === name) ?? {}
    if (deleted?.subject === undefined || last?.to !== 'BACKUP' || now - last.time < settling) continue
    const file: string = familyOf(group ?? peers[0] ?? '') === 6 ? 'raw6' : 'raw'
    const table = await readKernelFile(`/proc/net/${file}`, 1_000_000, formats.sockets, probes)
    if (table.ok && lacksSocket(parseVrrpSockets(table.value), group === undefined ? source : undefined))
      stuck.push({ instance: name, device: deleted.subject, deleted: deleted.time })
  }
  return stuck
}

/** The table does not show interfaces. So the sockets of other instances can only be told apart by unicast_src_ip. */
function lacksSocket(addresses: readonly string[], source: string | undefined): boolean {
  const isBound = (address: string): boolean => address !== '0.0.0.0' && address !== '::'
  return (
    addresses.length === 0 || (source !== undefined && addresses.some(isBound) && !addresses.includes(source))
  )
}
